package dev.minos.scenario.internal.judge.service;

import dev.minos.fault.internal.life.UsableTime;
import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.system.internal.spi.Simulated;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * How busy this machine is: once a second a thread works for {@value #WORK_MILLIS} ms of processor time and looks how
 * long that took. On a machine that has too much to do, healthy nodes are late, and that must not be held against them.
 * The class is thread-safe.
 */
public final class MachineLoad implements AutoCloseable, UsableTime {
    /**
     * The slowdown from which lateness does not count against a store. Two cores with five nodes and their clients take
     * twice as long as a free machine, and ten times as long beside other programs of that size.
     */
    static final double TOO_BUSY = 5;

    static final Note OVERLOADED = Effect.FACT.of(Clause.Kind.OVERLOADED.saying("this machine was overloaded"));

    private static final int WORK_MILLIS = 10;
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** The samples of one day. Older ones are forgotten, because a run may last for weeks. */
    private static final int MOST_SAMPLES = 24 * 60 * 60;

    /** The slowdown in the time since the previous sample. */
    private record Sample(long fromNanos, long atNanos, double slowdown) {
        /** Returns how much of the sample's time lies between two moments. */
        long within(long from, long to) {
            return Math.max(0, Math.min(to, atNanos) - Math.max(from, fromNanos));
        }
    }

    private final LongSupplier nanos;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final Thread thread;
    private volatile boolean closed;
    private volatile long closedNanos = Long.MAX_VALUE;

    /** Creates a meter that takes no samples by itself. */
    public MachineLoad(LongSupplier nanos) {
        this.nanos = nanos;
        this.thread = Threads.daemon("machine-load", this::watch);
    }

    /** Returns the meter for a system's machine. The machine of a simulated store counts as idle. */
    public static MachineLoad of(SystemUnderTest system, LongSupplier nanos) {
        return ForwardingSystem.find(system, Simulated.class).isPresent() ? new MachineLoad(nanos) : start(nanos);
    }

    public static MachineLoad start(LongSupplier nanos) {
        MachineLoad load = new MachineLoad(nanos);
        load.thread.start();
        return load;
    }

    private void watch() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        if (!threads.isCurrentThreadCpuTimeSupported()) {
            return;
        }
        long parked = System.nanoTime();
        while (!closed) {
            long started = System.nanoTime();
            // Whoever stops the whole machine, or this testbed, lets nobody work.
            double late = (started - parked) / (double) INTERVAL.toNanos();
            long work = threads.getCurrentThreadCpuTime()
                    + Duration.ofMillis(WORK_MILLIS).toNanos();
            while (threads.getCurrentThreadCpuTime() < work) {
                Thread.onSpinWait();
            }
            parked = System.nanoTime();
            add(nanos.getAsLong(), Math.max(late, (parked - started) / 1e6 / WORK_MILLIS));
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }

    synchronized void add(long atNanos, double slowdown) {
        Sample last = samples.peekLast();
        samples.add(new Sample(last == null ? atNanos - INTERVAL.toNanos() : last.atNanos(), atNanos, slowdown));
        if (samples.size() > MOST_SAMPLES) {
            samples.remove();
        }
    }

    /** Returns the part of the time just past that the machine did not lose to overload. */
    @Override
    public Duration ofLast(Duration time) {
        long now = nanos.getAsLong();
        return usable(now - time.toNanos(), now);
    }

    /** Returns the time between two moments, without what was lost while the machine was overloaded. */
    synchronized Duration usable(long fromNanos, long toNanos) {
        double lost = upToNow()
                .filter(sample -> sample.slowdown() >= TOO_BUSY)
                .mapToDouble(sample -> sample.within(fromNanos, toNanos) * (1 - 1 / sample.slowdown()))
                .sum();
        return Duration.ofNanos(toNanos - fromNanos - (long) lost);
    }

    /** Records an overload between two moments of the run. That alone changes no verdict. */
    public Notes during(long fromNanos, long toNanos) {
        return slowdown(fromNanos, toNanos) >= TOO_BUSY ? Notes.of(OVERLOADED) : Notes.NONE;
    }

    /**
     * Returns how many times as long as on a free machine everything took between two moments of the run, or 1 if
     * nothing was measured.
     */
    synchronized double slowdown(long fromNanos, long toNanos) {
        double sum = 0;
        double total = 0;
        for (Sample sample : upToNow().toList()) {
            long within = sample.within(fromNanos, toNanos);
            sum += sample.slowdown() * within;
            total += within;
        }
        return total == 0 ? 1 : sum / total;
    }

    /**
     * Returns the samples up to now. The thread that measures may just be waking up from a standstill, so the time
     * since the last sample counts too.
     */
    private Stream<Sample> upToNow() {
        Sample last = samples.peekLast();
        if (last == null) {
            return Stream.empty();
        }
        long now = Math.min(nanos.getAsLong(), closedNanos);
        double late = Math.max(1, (now - last.atNanos()) / (double) INTERVAL.toNanos());
        return Stream.concat(samples.stream(), Stream.of(new Sample(last.atNanos(), now, late)));
    }

    @Override
    public void close() {
        closedNanos = nanos.getAsLong();
        closed = true;
        LockSupport.unpark(thread);
    }
}
