package dev.minos.scenario.internal.failure;

import dev.minos.scenario.Clause;
import dev.minos.scenario.internal.failure.FailureKind.Category;
import dev.minos.system.NodeOutput;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** The kinds of the failures that no history shows. */
public final class StoreFailures {
    private static final Pattern ERROR =
            Pattern.compile("(?i)error|exception|fatal|panic|assert|abort|corrupt|checksum|\\bbad\\b");

    /** Quoted words and paths. Longer quoted text is the message itself in a structured log. */
    private static final Pattern VALUE = Pattern.compile("(?<![\\w\"])'[^'\\s]*'|(?<!\\S)/\\S+");
    /** A word with a digit, or a run of them: numbers, times, addresses, identifiers and the names of nodes. */
    private static final Pattern NUMBERS = Pattern.compile("(?:[\\w.:+/@-]*\\d[\\w.:+/@-]*[\\s,]*)+");

    private static final Pattern CONTROL = Pattern.compile("\\e\\[[\\d;]*m|[\\p{Cntrl}\\s]+");
    /** A key has the whole masked line up to this length, which is far below that at which a line is cut before masking. */
    private static final int COMPARED = 1000;

    private static final int DESCRIBED = 200;

    private StoreFailures() {}

    /** Lost writes, and of the other failures those of the earliest category; the later categories follow from it. */
    public static List<FailureKind> kinds(List<Clause> failures, Path nodes) {
        List<FailureKind> kinds = failures.stream()
                .map(failure -> kind(failure, nodes))
                .distinct()
                .sorted(Comparator.comparing(FailureKind::category).thenComparing(FailureKind::key))
                .toList();
        Category earliest = kinds.stream()
                .filter(kind -> !kind.isWrongData())
                .map(FailureKind::category)
                .findFirst()
                .orElse(Category.OTHER);
        return kinds.stream()
                .filter(kind -> kind.isWrongData() || kind.category() == earliest)
                .toList();
    }

    private static FailureKind kind(Clause failure, Path nodes) {
        return switch (failure.kind()) {
            case CRASH_LINE -> {
                String line = masked(failure.logged());
                yield new FailureKind(
                        Category.CRASH_LINE, "crash/" + line, "a node logs a crash: " + described(line), null);
            }
            case EXIT -> exit(failure, nodes);
            case DIVERGED -> new FailureKind(Category.DIVERGED, "diverged", "the replicas do not converge", null);
            // One long run with the same faults shows this as lost writes, so a scenario file can reproduce it.
            case CHANGED_KEY -> FailureKind.LOST_WRITES;
            case NO_RECOVERY ->
                new FailureKind(
                        Category.NO_RECOVERY, "no-recovery", "the cluster does not recover after its faults", null);
            case STALL ->
                new FailureKind(Category.STALL, "stall", "the cluster stalls although a majority is connected", null);
            default -> other(failure.sentence());
        };
    }

    /** A workload may fail in any words. What follows a colon is the occurrence, such as a node's line. */
    static FailureKind other(String sentence) {
        String text = masked(sentence.split(": ", 2)[0]);
        return new FailureKind(Category.OTHER, "failure/" + text, text.isEmpty() ? "the store failed" : text, null);
    }

    private static FailureKind exit(Clause exit, Path nodes) {
        String last = exit.logged().isEmpty() ? new NodeOutput(nodes.resolve(exit.node())).lastWords() : exit.logged();
        // After a silent exit the last line is an arbitrary one.
        String first = ERROR.matcher(last.split(" \\| ", 2)[0]).find() ? last.split(" \\| ", 2)[0] : last;
        String how = exit.exitCode() + (ERROR.matcher(first).find() ? ": " + masked(first) : "");
        return new FailureKind(Category.EXIT, "exit/" + how, "a node exits with code " + described(how), null);
    }

    private static String described(String text) {
        return text.length() <= DESCRIBED ? text : text.substring(0, DESCRIBED) + "…";
    }

    private static String masked(String line) {
        String plain = CONTROL.matcher(line).replaceAll(" ");
        String text = NUMBERS.matcher(VALUE.matcher(plain).replaceAll("0"))
                .replaceAll(number -> number.group().endsWith(" ") ? "# " : "#")
                .strip();
        int cut = text.endsWith("…") ? text.lastIndexOf(' ') : text.length();
        return text.substring(0, Math.min(cut < 0 ? text.length() : cut, COMPARED))
                .strip();
    }
}
