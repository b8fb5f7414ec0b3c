package dev.minos.scenario.internal.execute.event;

import dev.minos.fault.internal.support.DiskCall;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Numbers the files that take one step, for each process. The list of calls and the triggers both use it, so that they
 * mean the same file by a number. It is thread-safe.
 */
final class FileNumbers {

    private final Map<Life, Set<Long>> files = new HashMap<>();
    private final int most;

    private record Life(String node, long processNanos) {}

    FileNumbers(int most) {
        this.most = most;
    }

    /** Returns the number of the call's file, from 1; or 0 if the call is idle, or its file is not new or is one too many. */
    synchronized int next(String node, DiskCall call) {
        Set<Long> seen = files.computeIfAbsent(new Life(node, call.processNanos()), unused -> new HashSet<>());
        return !call.isIdle() && seen.size() < most && seen.add(call.file()) ? seen.size() : 0;
    }
}
