package dev.minos.scenario.internal.judge.failure;

import dev.minos.system.internal.crash.CrashReader;
import dev.minos.system.internal.host.NodeOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Follows the log of one node, and keeps its unexcused crash lines with the lines around them. Each scan continues at
 * the first such line of the previous one, which may have been excused since, or at the end. An instance belongs to one
 * thread at a time.
 */
final class CrashLines {
    private static final int MOST_KEPT = 100_000;

    /** A crash line may only name a signal, and follow the message and its frames. */
    private static final int BEFORE = CrashReader.MOST_LINES;

    private final List<LogLine> kept = new ArrayList<>();
    private final Set<LogLine> unexcused = new HashSet<>();

    /** No line up to this one tells of a crash. */
    private LogLine harmless;

    /** The lines up to this index of {@link #kept} may belong to a crash. */
    private int needed;

    CrashLines(long startByte) {
        harmless = LogLine.before(startByte);
    }

    void scan(NodeOutput log, Predicate<LogLine> isUnexcused) throws IOException {
        if (harmless.endByte() > log.size()) {
            harmless = LogLine.before(0);
        }
        kept.removeIf(line -> line.number() > harmless.number());
        unexcused.clear();
        needed = 0;
        harmless.readOn(log, Long.MAX_VALUE, line -> {
            if (isFull()) {
                return;
            }
            kept.add(line);
            if (isUnexcused.test(line)) {
                unexcused.add(line);
                needed = kept.size() + CrashReader.MOST_LINES;
            } else if (kept.size() > needed + BEFORE) {
                kept.remove(needed);
            }
            if (unexcused.isEmpty() && line.isResumable()) {
                harmless = line;
            }
        });
    }

    /** Makes the next scan continue after the kept lines that precede this one. Returns false if that skips nothing. */
    boolean forgetBefore(LogLine line) {
        LogLine last = kept.get(kept.indexOf(line) - 1);
        if (last.number() <= harmless.number() || !last.isResumable()) {
            return false;
        }
        harmless = last;
        kept.clear();
        return true;
    }

    /** Returns whether the rest of the log was left unread. */
    boolean isFull() {
        return kept.size() >= MOST_KEPT;
    }

    List<LogLine> kept() {
        return unexcused.isEmpty() ? List.of() : List.copyOf(kept);
    }

    boolean isUnexcused(LogLine line) {
        return unexcused.contains(line);
    }
}
