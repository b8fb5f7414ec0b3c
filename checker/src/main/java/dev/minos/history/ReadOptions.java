package dev.minos.history;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How to read a history.
 *
 * @param format null to find out from the content
 * @param keys where the keys of a Jepsen history are
 * @param timeUnit the unit of times that are bare numbers; null for nanoseconds in events, and for no unit in rows
 */
public record ReadOptions(
        @Nullable Format format, Keys keys, @Nullable TimeUnit timeUnit) {
    private static final Pattern OF_RUN = Pattern.compile("(history\\.(edn|txt|json)|jepsen\\.log)(\\.gz)?");

    /** Where the keys of a Jepsen history are. */
    public enum Keys {
        /** The keys are not in the values: they are in a field {@code key}, or there is one object. */
        NONE,
        /** Each value is {@code [key value]}, as Jepsen's independent workloads write it. */
        INDEPENDENT,
        /** All operations are on one object, even if they have a field {@code key}. */
        SINGLE
    }

    /** Creates options without a unit of time. */
    public ReadOptions(@Nullable Format format, Keys keys) {
        this(format, keys, null);
    }

    /** Returns options that find the format from the content and take values as they are. */
    public static ReadOptions detect() {
        return new ReadOptions(null, Keys.NONE);
    }

    /** Returns a copy for a known format. A file in another format is rejected. */
    public ReadOptions as(Format known) {
        return new ReadOptions(known, keys, timeUnit);
    }

    /** Returns a copy that reads each value as {@code [key value]}. */
    public ReadOptions independent() {
        return new ReadOptions(format, Keys.INDEPENDENT, timeUnit);
    }

    /** Returns a copy that ignores key fields, as Knossos does. */
    public ReadOptions singleKey() {
        return new ReadOptions(format, Keys.SINGLE, timeUnit);
    }

    /**
     * Returns the options that {@link Histories#read(Path, ReadOptions)} applies to this file. The history of a Jepsen
     * run has independent keys if the run has a directory {@code independent}.
     */
    public ReadOptions forFile(Path file) {
        String name = String.valueOf(file.getFileName());
        boolean ofRun = OF_RUN.matcher(name).matches();
        return keys == Keys.NONE && ofRun && Files.isDirectory(file.resolveSibling("independent"))
                ? independent()
                : this;
    }
}
