package dev.minos.scenario.internal.judge.failure;

import dev.minos.scenario.internal.record.Clause;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys that release 0.5.0 gave to failures. Users' files of known findings have them, so these rules must not change. */
final class ReleasedKeys {
    private static final Pattern ERROR =
            Pattern.compile("(?i)error|exception|fatal|panic|assert|abort|corrupt|checksum|\\bbad\\b");

    /** Quoted words and paths. Longer quoted text is the message itself in a structured log. */
    private static final Pattern VALUE = Pattern.compile("(?<![\\w\"])'[^'\\s]*'|(?<!\\S)/\\S+");
    /** A word with a digit, or a run of them: numbers, times, addresses, identifiers and the names of nodes. */
    private static final Pattern NUMBERS = Pattern.compile("(?:[\\w.:+/@-]*\\d[\\w.:+/@-]*[\\s,]*)+");

    private static final Pattern CONTROL = Pattern.compile("\\e\\[[\\d;]*m|[\\p{Cntrl}\\s]+");
    /** A key has the whole masked line up to this length, which is far below that at which a line is cut before masking. */
    private static final int COMPARED = 1000;

    /** The lines that release 0.5.0 did not take for crash lines. It knew such a crash by the exit that followed. */
    private static final Pattern UNRECOGNIZED = Pattern.compile(
            " panicked at |: Assertion `|^terminate called |^Fatal Python error"
                    + "|\\[BUG]|AddressSanitizer|^(\\S+: line .*)?(Segmentation fault|Bus error|Illegal instr|Floating point|Aborted)");

    private ReleasedKeys() {}

    /** @param occurrences the crash lines and exits of one crash */
    static List<String> of(List<Clause> occurrences) {
        boolean hadLine = occurrences.stream()
                .anyMatch(one -> one.kind() == Clause.Kind.CRASH_LINE
                        && !UNRECOGNIZED.matcher(one.logged()).find());
        return occurrences.stream()
                .filter(one -> !hadLine || one.kind() == Clause.Kind.CRASH_LINE)
                // A node's only crash line lost its full stop.
                .flatMap(one -> one.kind() == Clause.Kind.CRASH_LINE
                        ? Stream.of(of(one), ofLine(one.logged().replaceFirst("[.]$", "")))
                        : Stream.of(of(one)))
                // A secret with a digit was masked as a number.
                .flatMap(key -> Stream.of(key, key.replace("***", "#").replaceAll("#([ ,]*#)+", "#")))
                .distinct()
                .toList();
    }

    static String of(Clause crash) {
        String last = crash.logged();
        if (crash.kind() == Clause.Kind.CRASH_LINE) {
            return ofLine(last);
        }
        // After a silent exit the last line is an arbitrary one.
        String first = ERROR.matcher(last.split(" \\| ", 2)[0]).find() ? last.split(" \\| ", 2)[0] : last;
        return CrashKey.RELEASED_EXIT.with(
                crash.exitCode() + (ERROR.matcher(first).find() ? ": " + masked(first) : ""));
    }

    private static String ofLine(String line) {
        return CrashKey.RELEASED_LINE.with(masked(line));
    }

    static String masked(String line) {
        String plain = CONTROL.matcher(line).replaceAll(" ");
        String text = NUMBERS.matcher(VALUE.matcher(plain).replaceAll("0"))
                .replaceAll(number -> number.group().endsWith(" ") ? "# " : "#")
                .strip();
        int cut = text.endsWith("…") ? text.lastIndexOf(' ') : text.length();
        return text.substring(0, Math.min(cut < 0 ? text.length() : cut, COMPARED))
                .strip();
    }
}
