package dev.minos.scenario.internal.verdict;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.system.internal.spi.Sends;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognises a store whose followers reject the reads of a mode by design, instead of redirecting them. */
public final class LeaderOnlyReads {
    /** So many reads at each node show how it behaves on a healthy cluster. */
    private static final int FIRST_READS = 3;

    /** The part of an error that names its kind, whatever text surrounds it: an HTTP status, or a code. */
    private static final Pattern CODE = Pattern.compile(
            "^HTTP \\d+$|^error \\d+ \\([a-z-]+\\)|(?<=\\()SQLSTATE \\w{5}(, code \\d+)?|^(?!HTTP )[A-Z]{4,}(?= )");
    /** A read also fails if the node does not respond, or crashes on it. That is no rejection. */
    private static final Pattern BROKEN = Pattern.compile("(?i)time(d )?out|connect|reset|closed|crash|SQLSTATE 08");

    /** The body of an HTTP response is recorded for the reader, and decides nothing. */
    private static final Pattern BODY = Pattern.compile("(?s)^((?:" + Sends.notSent("") + ")*HTTP \\d+): .*");

    private LeaderOnlyReads() {}

    /** An error as {@link #rejections} lists it. */
    public static String kindOf(@Nullable String error) {
        String text = BODY.matcher(String.valueOf(error)).replaceFirst("$1");
        Matcher code = CODE.matcher(text);
        // Words with digits are keys, nodes and addresses, which change.
        return code.find() ? code.group() : text.replaceAll("\\S*\\d\\S*", "#");
    }

    /**
     * The errors with which followers reject reads of this mode; empty unless at most one node served its first reads
     * and the others rejected all of theirs with any error but those that a system file does not explain.
     */
    public static Set<String> rejections(History history, String mode, List<UnexplainedResponses> unexplained) {
        Map<String, List<Integer>> firstReads = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            if (mode.equals(history.mode(i))) {
                List<Integer> reads = firstReads.computeIfAbsent(history.node(i), node -> new ArrayList<>());
                if (reads.size() < FIRST_READS) {
                    reads.add(i);
                }
            }
        }
        Set<String> rejections = new HashSet<>();
        int serving = 0;
        for (List<Integer> reads : firstReads.values()) {
            if (reads.stream().anyMatch(i -> history.outcome(i) == Outcome.OK)) {
                serving++;
            } else {
                reads.stream()
                        .map(i -> kindOf(history.error(i)))
                        .filter(kind -> isRejection(kind, mode, unexplained))
                        .forEach(rejections::add);
            }
        }

        return serving <= 1 ? rejections : Set.of();
    }

    /** Whether an error of this {@linkplain #kindOf kind} is a response, and one that the system file explains. */
    public static boolean isRejection(String kind, String mode, List<UnexplainedResponses> unexplained) {
        return !BROKEN.matcher(kind).find()
                && unexplained.stream()
                        .filter(one -> one.request().equals(mode + " read"))
                        .noneMatch(
                                one -> kind.equals(one.status() > 0 ? "HTTP " + one.status() : kindOf(one.example())));
    }
}
