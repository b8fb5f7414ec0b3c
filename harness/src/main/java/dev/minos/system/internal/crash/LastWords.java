package dev.minos.system.internal.crash;

import dev.minos.fault.internal.process.ProcessGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Picks the lines with which a process explained its exit, in any format. The very last line is often the same for every
 * failure, so the errors before it count too. A line too many can only make a known crash look new.
 */
final class LastWords {
    /** The number of lines that are examined, apart from indented ones. */
    static final int REACH = 12;

    private static final Pattern ERROR = Pattern.compile("(?i)error|exception|fatal|panic|assert|abort|corrupt|checksum"
            + "|fail|cannot|can't|could not|unable|invalid|missing|mismatch|crash|terminat|\\bbad\\b| [CE] \\| ");

    /** Low log levels, PostgreSQL's refusals of clients, and what follows every uncaught exception of Node.js. */
    private static final Pattern ROUTINE = Pattern.compile("^.{0,80}?(\\b(TRACE|DEBUG|INFO|NOTICE|WARN|WARNING)\\b"
            + "|\\[(Note|Warning|INF|WRN)]|\\b(LOG|HINT|DETAIL|CONTEXT|STATEMENT): | [DINW] \\| |^[IW]\\d{4,8} \\d"
            + "|\\d [*-] (?!.*\\b(ERROR|CRITICAL|FATAL)\\b)"
            + "|level\"?[=:] ?\"?(debug|info|warn)|FATAL: +the database system is )|^Node\\.js v");

    private static final Pattern SERVING = Pattern.compile("(?i)\\b(listen|serving|ready|started|starting|running)");
    private static final Pattern TIME = Pattern.compile("\\d:\\d\\d:\\d\\d|^\\{\"");

    private static final Pattern CONNECTIONS =
            Pattern.compile("(?i)connect|ECONN|\\breach\\b|(is|are|host) unreachable|UNREACH\\b|timed? ?out|deadline"
                    + "|\\bdial|no (leader|primary|route|answer|response)|broken pipe");

    private static final Pattern MEMBERS =
            Pattern.compile("(?i)quorum|majority|\\bpeers?\\b|\\bjoin|state transfer|\\bSST\\b");

    private LastWords() {}

    static boolean isRoutine(String line) {
        return ROUTINE.matcher(line).find();
    }

    static boolean isError(String line) {
        return ERROR.matcher(line).find();
    }

    static boolean hasTime(String line) {
        return TIME.matcher(line).find();
    }

    static boolean isAboutPeers(String text) {
        return isAboutConnections(text) || MEMBERS.matcher(text).find();
    }

    static boolean isAboutConnections(String text) {
        return CONNECTIONS.matcher(text).find();
    }

    /** Returns the indexes of the last words, in order. Lines before {@code first} are left out. */
    static List<Integer> of(List<String> log, int first) {
        List<Integer> words = new ArrayList<>();
        List<Integer> between = new ArrayList<>();
        int examined = 0;
        for (int i = log.size() - 1; i >= first && examined < REACH; i--) {
            String line = log.get(i);
            if (line.isBlank() || line.startsWith(ProcessGroup.NOTE)) {
                continue;
            }
            if (StackTrace.isIndented(line)) {
                between.add(0, i);
                continue;
            }
            examined++;
            if (isRoutine(line)) {
                between.clear();
            } else if (isError(log, i, words) || ((examined == 1 || isOfTrace(log, i)) && !isOrdinary(log, i))) {
                words.addAll(0, between);
                words.add(0, i);
                between.clear();
            } else if (!hasTime(line) && !isOrdinary(log, i)) {
                between.add(0, i);
            }
        }
        return words;
    }

    /**
     * Returns whether a line is an error that may explain the exit. Under faults, a node complains of its peers all the
     * time, so that counts only as the last error.
     */
    private static boolean isError(List<String> log, int index, List<Integer> later) {
        String line = log.get(index);
        return isError(line) && (later.isEmpty() || !(isAboutPeers(line) || isRepeated(log, index)));
    }

    /** Returns whether the line may belong to the stack trace of a runtime that is not in the table. */
    private static boolean isOfTrace(List<String> log, int index) {
        String line = log.get(index);
        return !hasTime(line)
                && (StackTrace.isIndented(log.get(index + 1))
                        || !Masking.places(line).isEmpty());
    }

    static boolean isOrdinary(List<String> log, int index) {
        return SERVING.matcher(log.get(index)).find() || isRepeated(log, index);
    }

    /** Returns whether the process has survived such a line before. */
    private static boolean isRepeated(List<String> log, int index) {
        String masked = Masking.of(log.get(index));
        return log.subList(Math.max(0, index - 10 * REACH), index).stream()
                .map(Masking::of)
                .anyMatch(masked::equals);
    }

    /** Returns whether a logger wrote the line: it has a time or a level. */
    static boolean isRecord(String line) {
        return !StackTrace.isIndented(line)
                && (hasTime(line) || isRoutine(line) || line.matches("\\W?(ERROR|SEVERE)\\b.*"));
    }
}
