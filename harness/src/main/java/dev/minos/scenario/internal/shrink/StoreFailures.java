package dev.minos.scenario.internal.shrink;

import dev.minos.system.NodeOutput;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The kinds of the failures that no history shows. A run stores these only as sentences. */
final class StoreFailures {
    static final String CRASH_KEY = "crash/";
    static final String EXIT_KEY = "exit/";

    private static final Pattern CRASH_LINE = Pattern.compile(
            "(?is)the log of \\S+ reports a crash, line \\d+: (.*?)(?: \\(and \\d+ more such lines\\))?\\.?");
    private static final Pattern EXIT = Pattern.compile(
            "(?is)node (\\w+) (?:crashed with exit|exited with) code (-?\\d+)(?: \\(the end of its log: (.*)\\))?.*");
    private static final Pattern ERROR =
            Pattern.compile("(?i)error|exception|fatal|panic|assert|abort|corrupt|checksum|\\bbad\\b");
    private static final Pattern DIVERGED =
            Pattern.compile("(?is)the replicas still differ.*|a key of an earlier episode .*, even after \\d+ s\\.?");
    /** One long run with the same faults shows this as lost writes, so a scenario file can reproduce it. */
    private static final Pattern REREAD = Pattern.compile("(?is)a key of an earlier episode .*");

    private static final Pattern STUCK = Pattern.compile("(?is)(the cluster did not recover|after all faults were).*");
    private static final Pattern STALL = Pattern.compile("(?is)no (write was acknowledged|\\S+ read succeeded).*");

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

    /** The kinds of the earliest stage among the sentences; the later stages follow from it. */
    static List<FailureKind> kinds(List<String> sentences, Path nodes) {
        List<Symptom> symptoms = sentences.stream()
                .map(sentence -> symptom(sentence, nodes))
                .distinct()
                .sorted(Comparator.comparing(Symptom::stage).thenComparing(Symptom::key))
                .toList();
        return symptoms.stream()
                .filter(symptom -> symptom.stage() == symptoms.get(0).stage())
                .map(symptom -> new FailureKind(symptom.key(), symptom.description(), null))
                .toList();
    }

    private static Symptom symptom(String sentence, Path nodes) {
        Matcher crash = CRASH_LINE.matcher(sentence);
        if (crash.matches()) {
            String line = masked(crash.group(1));
            return new Symptom(Stage.CRASH_LINE, CRASH_KEY + line, "a node logs a crash: " + line);
        }
        Matcher exit = EXIT.matcher(sentence);
        if (exit.matches()) {
            String last =
                    exit.group(3) == null ? new NodeOutput(nodes.resolve(exit.group(1))).lastWords() : exit.group(3);
            // After a silent exit the last line is an arbitrary one.
            String first = ERROR.matcher(last.split(" \\| ", 2)[0]).find() ? last.split(" \\| ", 2)[0] : last;
            String how = exit.group(2) + (ERROR.matcher(first).find() ? ": " + masked(first) : "");
            return new Symptom(Stage.EXIT, EXIT_KEY + how, "a node exits with code " + how);
        }
        if (DIVERGED.matcher(sentence).matches()) {
            return new Symptom(Stage.DIVERGED, "diverged", "the replicas do not converge");
        }
        if (REREAD.matcher(sentence).matches()) {
            return new Symptom(Stage.OTHER, FailureKind.LOST_WRITES.key(), FailureKind.LOST_WRITES.description());
        }
        if (STUCK.matcher(sentence).matches()) {
            return new Symptom(Stage.STUCK, "no-recovery", "the cluster does not recover after its faults");
        }
        if (STALL.matcher(sentence).matches()) {
            return new Symptom(Stage.STALL, "stall", "the cluster stalls although a majority is connected");
        }
        // What follows a colon is the occurrence, such as the line that a node wrote.
        String text = masked(sentence.split(": ", 2)[0]);
        return new Symptom(Stage.OTHER, "failure/" + text, text.isEmpty() ? "the store failed" : text);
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
