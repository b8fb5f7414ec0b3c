package dev.minos.kv.internal.startup;

import java.nio.file.Path;

/** Tells an operator that a failure is due to a full disk, which is no reason to give up the data. */
public final class FullDisk {
    /** A failed write can leave this much free, because RocksDB deletes its unfinished file. */
    private static final long LOW_SPACE_BYTES = 128L << 20;

    private FullDisk() {}

    /** Whether the message of a failure's root cause is that of a full disk. Ratis drops the cause of a failed format. */
    public static boolean explains(String message, Path data) {
        return message.contains("No space left on device")
                || (message.startsWith("Failed to FORMAT a new storage dir") && isLow(data));
    }

    /** Adds how much space is left, if that is little. Ratis often reports only a consequence, such as a closed log. */
    public static String withSpaceLeft(String message, Path data) {
        return isLow(data)
                ? message + "; the disk of " + data + " has only "
                        + (data.toFile().getUsableSpace() >> 10) + " KiB of space left"
                : message;
    }

    private static boolean isLow(Path data) {
        return data.toFile().getUsableSpace() < LOW_SPACE_BYTES && data.toFile().getTotalSpace() > 0;
    }
}
