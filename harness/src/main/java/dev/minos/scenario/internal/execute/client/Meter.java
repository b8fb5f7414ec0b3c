package dev.minos.scenario.internal.execute.client;

import dev.minos.history.Outcome;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Counts what clients see, by kind, for those who watch a run that goes on. The class is thread-safe. */
public final class Meter {
    private static final long HIGHEST_MICROS = 3_600_000_000L;

    /**
     * What clients saw of one kind of operation.
     *
     * @param answered counts since the start
     * @param medianNanos of the operations completed since the last reading; -1 when there was none
     */
    public record Reading(long answered, long failed, long unknown, long medianNanos, long p99Nanos) {}

    private final Map<String, Kind> kinds = new ConcurrentHashMap<>();

    /** One read mode, or everything that changes keys. */
    private static final class Kind {
        private final LongAdder answered = new LongAdder();
        private final LongAdder failed = new LongAdder();
        private final LongAdder unknown = new LongAdder();
        private final Recorder micros = new Recorder(2);
    }

    /** Counts an operation that has ended. A refused compare-and-set is a response like any other. */
    void completed(String kind, Outcome outcome, boolean refused, long nanos) {
        Kind its = kinds.computeIfAbsent(kind, name -> new Kind());
        if (outcome == Outcome.OK || refused) {
            its.answered.increment();
            its.micros.recordValue(Math.min(HIGHEST_MICROS, Math.max(0, nanos / 1000)));
        } else {
            (outcome == Outcome.INFO ? its.unknown : its.failed).increment();
        }
    }

    /** Returns what was counted so far, and the latencies since the last reading. */
    public synchronized Map<String, Reading> read() {
        Map<String, Reading> readings = new TreeMap<>();
        kinds.forEach((name, kind) -> {
            Histogram micros = kind.micros.getIntervalHistogram();
            boolean none = micros.getTotalCount() == 0;
            readings.put(
                    name,
                    new Reading(
                            kind.answered.sum(),
                            kind.failed.sum(),
                            kind.unknown.sum(),
                            none ? -1 : micros.getValueAtPercentile(50) * 1000,
                            none ? -1 : micros.getValueAtPercentile(99) * 1000));
        });
        return readings;
    }
}
