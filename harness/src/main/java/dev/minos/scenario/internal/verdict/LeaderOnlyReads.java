package dev.minos.scenario.internal.verdict;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.system.UnexplainedResponses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Recognises a described store whose followers reject the reads of a mode by design, instead of redirecting them. */
public final class LeaderOnlyReads {
    /** So many reads at each node show how it behaves on a healthy cluster. */
    private static final int FIRST_READS = 3;

    /**
     * The part of an error that shows a rejection, whatever text surrounds it: an HTTP status, a client program's code
     * for a node that does not serve, a SQLSTATE other than a lost connection, or the error of a Redis replica.
     */
    private static final Pattern REJECTION = Pattern.compile(
            "^HTTP \\d+$|^error 11 \\(temporarily-unavailable\\)|(?<=\\()SQLSTATE (?!08)\\w{5}(, code \\d+)?|^READONLY\\b");

    private LeaderOnlyReads() {}

    /** An error as {@link #rejections} lists it. */
    public static String kindOf(@Nullable String error) {
        Matcher rejection = REJECTION.matcher(String.valueOf(error));
        return rejection.find() ? rejection.group() : String.valueOf(error);
    }

    /**
     * The errors with which followers reject reads of this mode; empty unless at most one node served its first reads
     * and the others rejected all of theirs with a status that the system file explains.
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
        Set<String> unknown = unexplained.stream()
                .filter(one -> one.request().equals(mode + " read"))
                .map(one -> one.status() > 0 ? "HTTP " + one.status() : kindOf(one.example()))
                .collect(Collectors.toSet());
        Set<String> rejections = new HashSet<>();
        int serving = 0;
        for (List<Integer> reads : firstReads.values()) {
            if (reads.stream().anyMatch(i -> history.outcome(i) == Outcome.OK)) {
                serving++;
            } else {
                reads.stream()
                        .map(i -> REJECTION.matcher(String.valueOf(history.error(i))))
                        .filter(Matcher::find)
                        .forEach(rejection -> rejections.add(rejection.group()));
            }
        }
        rejections.removeAll(unknown);
        return serving <= 1 ? rejections : Set.of();
    }
}
