package dev.minos.fault.internal.disk.fuse;

import dev.minos.fault.internal.linux.SyncTrap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides which syncfs(2) reports a failed fsync of any file. Linux tells each descriptor once, unless it was opened after
 * the first report. The disk's lock guards it.
 */
final class SyncfsErrors {
    private static final long NONE = -1;

    /** The inode of each open file or directory, by its handle. */
    private final Map<Long, Long> open = new HashMap<>();
    /** Those of them that are to report the latest failure. */
    private final Map<Long, Long> affected = new HashMap<>();

    private final Set<Descriptor> told = new HashSet<>();
    private long failedProcess = NONE;

    /** An intercepted call does not name its handle. */
    private record Descriptor(long process, int number, long inode) {}

    void mounted() {
        open.clear();
        affected.clear();
        failedProcess = NONE;
    }

    void opened(long handle, long inode) {
        open.put(handle, inode);
    }

    void released(long handle) {
        open.remove(handle);
        affected.remove(handle);
    }

    void fsyncFailed(int thread) {
        failedProcess = processOf(thread);
        affected.putAll(open);
        told.clear();
    }

    boolean isUnreported() {
        return failedProcess != NONE && told.isEmpty();
    }

    /** Whether the call fails. A restarted node is spared, because no fault would excuse its exit at that error. */
    boolean reportsTo(SyncTrap.Call call, long inode) {
        if (isUnreported() && ProcessHandle.of(failedProcess).isPresent()) {
            affected.putAll(open);
        }
        Integer number = call.descriptor();
        return number != null
                && affected.containsValue(inode)
                && told.add(new Descriptor(processOf(call.thread()), number, inode));
    }

    private static long processOf(int thread) {
        try {
            return Files.readAllLines(Path.of("/proc/" + thread + "/status"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith("Tgid:"))
                    .mapToLong(line ->
                            Long.parseLong(line.substring("Tgid:".length()).strip()))
                    .findFirst()
                    .orElse(thread);
        } catch (IOException gone) {
            return thread;
        }
    }
}
