package dev.minos.history.internal.block;

/**
 * How a stream is split and scanned. The history that is read does not depend on it.
 *
 * @param blockBytes the usual size of a block
 * @param scans whether the fast scanners run; without them the general parsers get every record
 */
public record BlockOptions(int blockBytes, boolean scans) {
    /** A block fits a core's cache. */
    public static final BlockOptions DEFAULT = new BlockOptions(1 << 17, true);
}
