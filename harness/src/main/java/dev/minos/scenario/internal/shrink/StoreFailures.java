package dev.minos.scenario.internal.shrink;

import dev.minos.scenario.Clause;
import dev.minos.system.NodeOutput;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** The kinds of the failures that no history shows. */
final class StoreFailures {
    static final String CRASH_KEY = "crash/";
    static final String EXIT_KEY = "exit/";

    private static final Pattern ERROR =
            Pattern.compile("(?i)error|exception|fatal|panic|assert|abort|corrupt|checksum|\\bbad\\b");

    /** Quoted words and paths. Longer quoted text is the message itself in a structured log. */
    private static final Pattern VALUE = Pattern.compile("(?<![\\w\"])'[^'\\s]*'|(?<!\\S)/\\S+");
    /** A word with a digit, or a run of them: numbers, times, addresses, identifiers and the names of nodes. */
    private static final Pattern NUMBERS = Pattern.compile("(?:[\\w.:+/@-]*\\d[\\w.:+/@-]*[\\s,]*)+");

    private static final Pattern CONTROL = Pattern.compile("\\e\\[[\\d;]*m|[\\p{Cntrl}\\s]+");
    /** Masking moves the place at which a long line was cut, so only its start is compared. */
    private static final int COMPARED = 100;

    /** From cause to consequence: a node logs a crash, exits, and then the cluster does not recover. */
    private enum Stage {
        CRASH_LINE,
        EXIT,
        OTHER,
        DIVERGED,
        STUCK,
        STALL
    }

    private record Symptom(Stage stage, String key, String description) {}

    private StoreFailures() {}

    /** The kinds of the earliest stage among the failures; the later stages follow from it. */
    static List<FailureKind> kinds(List<Clause> failures, Path nodes) {
        List<Symptom> symptoms = failures.stream()
                .map(failure -> symptom(failure, nodes))
                .distinct()
                .sorted(Comparator.comparing(Symptom::stage).thenComparing(Symptom::key))
                .toList();
        return symptoms.stream()
                .filter(symptom -> symptom.stage() == symptoms.get(0).stage())
                .map(symptom -> new FailureKind(symptom.key(), symptom.description(), null))
                .toList();
    }

    private static Symptom symptom(Clause failure, Path nodes) {
        return switch (failure.kind()) {
            case CRASH_LINE -> {
                String line = masked(failure.logged());
                yield new Symptom(Stage.CRASH_LINE, CRASH_KEY + line, "a node logs a crash: " + line);
            }
            case EXIT -> exit(failure, nodes);
            case DIVERGED -> new Symptom(Stage.DIVERGED, "diverged", "the replicas do not converge");
            // One long run with the same faults shows this as lost writes, so a scenario file can reproduce it.
            case CHANGED_KEY ->
                new Symptom(Stage.OTHER, FailureKind.LOST_WRITES.key(), FailureKind.LOST_WRITES.description());
            case NO_RECOVERY ->
                new Symptom(Stage.STUCK, "no-recovery", "the cluster does not recover after its faults");
            case STALL -> new Symptom(Stage.STALL, "stall", "the cluster stalls although a majority is connected");
            default -> {
                // A workload may fail in any words. What follows a colon is the occurrence, such as a node's line.
                String text = masked(failure.sentence().split(": ", 2)[0]);
                yield new Symptom(Stage.OTHER, "failure/" + text, text.isEmpty() ? "the store failed" : text);
            }
        };
    }

    private static Symptom exit(Clause exit, Path nodes) {
        String last = exit.logged().isEmpty() ? new NodeOutput(nodes.resolve(exit.node())).lastWords() : exit.logged();
        // After a silent exit the last line is an arbitrary one.
        String first = ERROR.matcher(last.split(" \\| ", 2)[0]).find() ? last.split(" \\| ", 2)[0] : last;
        String how = exit.exitCode() + (ERROR.matcher(first).find() ? ": " + masked(first) : "");
        return new Symptom(Stage.EXIT, EXIT_KEY + how, "a node exits with code " + how);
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
