package dev.minos.kv.startup;

import java.nio.file.Path;
import java.util.OptionalLong;

/** Tells an operator that a failure is due to a full disk, which is no reason to give up the data. */
final class FullDisk {
    /** A failed write can leave this much free, because RocksDB deletes its unfinished file. */
    private static final long LOW_SPACE_BYTES = 128L << 20;

    private FullDisk() {}

    /** Whether the message of a failure's root cause is that of a full disk. Ratis drops the cause of a failed format. */
    static boolean explains(String message, Path data) {
        return message.contains("No space left on device")
                || (message.startsWith("Failed to FORMAT a new storage dir")
                        && spaceIfLow(data).isPresent());
    }

    /** Adds how much space is left, if that is little. Ratis often reports only a consequence, such as a closed log. */
    static String withSpaceLeft(String message, Path data) {
        OptionalLong left = spaceIfLow(data);
        return left.isEmpty()
                ? message
                : message + "; the disk of " + data + " has only " + (left.getAsLong() >> 10) + " KiB of space left";
    }

    /** The free bytes; empty if there are enough or their number is unknown. */
    private static OptionalLong spaceIfLow(Path data) {
        long left = data.toFile().getUsableSpace();
        return left < LOW_SPACE_BYTES && data.toFile().getTotalSpace() > 0
                ? OptionalLong.of(left)
                : OptionalLong.empty();
    }
}
