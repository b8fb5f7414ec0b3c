package dev.minos.system.internal.spi;

import java.util.List;

/**
 * The values that a search draws for one key of a workload. A file may go beyond them, but a short episode might then
 * get no verdict. Times are in milliseconds. If the key is an operation, the values are its percentage of the writes.
 */
public record Range(String key, int least, int usual, int most) {
    /** A built-in workload declares the ranges of its own keys, and may replace those of the common keys. */
    public interface Declared {
        List<Range> ranges();
    }
}
