package dev.minos.drivers.maelstrom;

import dev.minos.system.internal.spi.MaelstromTasks;
import java.util.Locale;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * How much later than planned messages were passed on: from reading a message, plus its latency and any delay by a fault,
 * until it is written to its receiver. A wait for a node that does not read its input is not counted.
 */
record AddedDelay(long messages, double medianMillis, double p99Millis, double maxMillis) {
    private static final double HARMLESS_MILLIS = 5;

    static AddedDelay of(Histogram micros) {
        return new AddedDelay(
                micros.getTotalCount(),
                micros.getValueAtPercentile(50) / 1e3,
                micros.getValueAtPercentile(99) / 1e3,
                micros.getMaxValue() / 1e3);
    }

    String text() {
        return String.format(
                Locale.ROOT, "median %.2f ms, p99 %.2f ms, maximum %.1f ms", medianMillis, p99Millis, maxMillis);
    }

    /** A sentence if the delay was long enough to distort latencies; otherwise null. */
    @Nullable
    String warning() {
        return (messages < MaelstromTasks.MESSAGES_FOR_P99 ? medianMillis : p99Millis) <= HARMLESS_MILLIS
                ? null
                : "The machine was too busy, with the nodes or other work, to deliver messages on time (added delay: "
                        + text() + "). Latencies are higher than the program alone would cause.";
    }
}
