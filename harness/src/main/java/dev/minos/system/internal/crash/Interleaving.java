package dev.minos.system.internal.crash;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Undoes what other threads have written into a stack trace. Python writes a traceback line by line, and the JVM writes
 * the name of a thread apart from its exception, so threads that crash together mix their reports. Lines are emptied
 * instead of removed, so that each keeps its position. An instance belongs to one thread.
 */
public final class Interleaving {
    private static final String TRACEBACK = StackTrace.TRACEBACK + ":";
    private static final Pattern PYTHON_THREAD = Pattern.compile("Exception in thread [^\"].*:");
    private static final Pattern JVM_THREADS = Pattern.compile("(Exception in thread \"[^\"]*\" )+");

    /** The name of a class, perhaps with a message. A word in capitals is the level of a log record. */
    private static final Pattern EXCEPTION = Pattern.compile("(Caused by: )?([\\w$]+\\.)*[\\w$]*\\p{Ll}[\\w$]*(: .*)?");

    private final List<String> log;
    private final Predicate<String> isCrashLine;

    private Interleaving(List<String> log, Predicate<String> isCrashLine) {
        this.log = new ArrayList<>(log);
        this.isCrashLine = isCrashLine;
    }

    /** Returns the log as if each stack trace had been written at once. Tracebacks that overlap become one. */
    public static List<String> untangled(List<String> log, Predicate<String> isCrashLine) {
        Interleaving lines = new Interleaving(log, isCrashLine);
        for (int i = 0; i < log.size(); i++) {
            String line = lines.log.get(i);
            if (line.equals(TRACEBACK) || PYTHON_THREAD.matcher(line).matches()) {
                lines.mergeTracebacks(i);
            } else if (JVM_THREADS.matcher(line).lookingAt()) {
                lines.joinThreadAndException(i);
            }
            lines.clearBeforeJvmFrame(i);
        }
        return lines.log;
    }

    /** Keeps the first copy of each line, up to the message of the last traceback that began before the others had ended. */
    private void mergeTracebacks(int from) {
        List<Integer> foreign = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        int announced = 0;
        int begun = 0;
        int ended = 0;
        for (int i = from; i < Math.min(log.size(), from + CrashReader.MOST_LINES); i++) {
            String line = log.get(i);
            boolean isOwn;
            if (PYTHON_THREAD.matcher(line).matches()) {
                announced++;
                isOwn = i == from;
            } else if (line.equals(TRACEBACK)) {
                isOwn = ++begun == 1;
            } else if (StackTrace.isIndented(line)) {
                isOwn = ended == 0 && (seen.add(line) || begun == 1);
            } else if (begun > ended && EXCEPTION.matcher(line).matches()) {
                isOwn = ++ended == 1;
            } else {
                isOwn = isCrashLine.test(line);
            }
            if (!isOwn) {
                foreign.add(i);
            }
            if (ended > 0 && ended >= Math.max(announced, begun)) {
                foreign.forEach(index -> log.set(index, ""));
                return;
            }
        }
    }

    /** Gives the exception of each thread that this line names a line with the name of one thread. */
    private void joinThreadAndException(int index) {
        Matcher threads = JVM_THREADS.matcher(log.get(index));
        if (!threads.lookingAt()) {
            return;
        }
        String rest = log.get(index).substring(threads.end());
        if (!EXCEPTION.matcher(rest).matches()) {
            int found = nextException(index, StackTrace.LEAD);
            if (found < 0) {
                return;
            }
            rest = log.set(found, "");
        }
        log.set(index, threads.group(1) + rest);
        int next = threads.start(1) == 0 ? -1 : nextException(index, CrashReader.MOST_LINES);
        if (next >= 0 && isCrashLine.test(log.get(next))) {
            log.set(next, threads.group().substring(0, threads.start(1)) + log.get(next));
        }
    }

    /** Returns the index of the next line that begins an exception of the JVM, or -1 if none follows within so many lines. */
    private int nextException(int index, int reach) {
        return IntStream.range(index + 1, Math.min(log.size(), index + reach))
                .filter(i -> log.get(i).matches("[\\w$]+\\..*")
                        && EXCEPTION.matcher(log.get(i)).matches())
                .findFirst()
                .orElse(-1);
    }

    /** Empties the log records directly before a frame. A line without a time or a level may continue a message, and stays. */
    private void clearBeforeJvmFrame(int index) {
        if (!log.get(index).startsWith("\tat ")) {
            return;
        }
        int first = index;
        while (first > 0 && LastWords.isRecord(log.get(first - 1)) && !isCrashLine.test(log.get(first - 1))) {
            first--;
        }
        String above = first == 0 ? "" : log.get(first - 1);
        if (above.startsWith("\tat ")
                ? log.subList(first, index).stream().noneMatch(line -> line.matches(".*\\w(Error|Exception)\\b.*"))
                : JVM_THREADS.matcher(above).lookingAt()) {
            Collections.fill(log.subList(first, index), "");
        }
    }
}
