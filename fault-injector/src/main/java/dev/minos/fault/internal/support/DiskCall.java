package dev.minos.fault.internal.support;

/**
 * One occurrence of a step.
 *
 * @param file identifies the file. It is new for each step in a directory, where one name stands for many files in turn
 * @param isIdle whether it is an fsync with nothing to make durable
 * @param processNanos the {@link System#nanoTime} at which the node was last started
 */
public record DiskCall(FileStep step, long file, boolean isIdle, long processNanos) {}
