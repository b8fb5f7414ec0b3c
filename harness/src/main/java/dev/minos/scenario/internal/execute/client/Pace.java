package dev.minos.scenario.internal.execute.client;

import dev.minos.scenario.Load;
import java.util.DoubleSummaryStatistics;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Fits the rates of a run's clients to the machine, within the scenario's {@link Load}. It follows the utilization of
 * the processors for the whole run, since a store gets cheaper as it warms up and a node that restarts needs a core to
 * itself. The class is thread-safe.
 */
public final class Pace {
    /** Above this, requests spend much of their time waiting for a processor. */
    private static final double TARGET_UTILIZATION = 0.6;

    private static final double LARGEST_RISE = 1.4;
    /** No client is slowed to fewer operations a second, so that each one still meets every fault and times outages. */
    private static final int LEAST_RATE = 5;

    private final @Nullable Load load;
    private volatile double percent;
    private final DoubleSummaryStatistics past = new DoubleSummaryStatistics();

    /** @param load null keeps the rates as they are stated */
    public Pace(@Nullable Load load) {
        this.load = load;
        this.percent = load == null ? 100 : Math.sqrt(load.minPercent() * load.maxPercent());
    }

    public boolean canVary() {
        return load != null && load.minPercent() < load.maxPercent();
    }

    /** Returns the operations a second of a client whose group states this rate; 0 is a closed loop. */
    public static double rate(double stated, double percent) {
        return Math.max(Math.min(stated, LEAST_RATE), stated * percent / 100);
    }

    /**
     * Returns the time between two operations. It varies under a load and at low rates, because clients in step would
     * queue behind each other.
     */
    long intervalNanos(double stated, RandomGenerator random) {
        double spread = load == null && (stated == 0 || stated >= LEAST_RATE) ? 1 : random.nextDouble(0.5, 1.5);
        return stated == 0 ? 0 : (long) (spread * 1e9 / rate(stated, percent));
    }

    /**
     * Adjusts the rates to what was measured in the last interval. It must be called at regular intervals.
     *
     * @param utilization from 0 to 1; NaN where it is unknown, which counts as idle
     * @param writes how many were acknowledged. A cluster that serves none is idle whatever it could sustain
     */
    public synchronized void adjust(double utilization, long writes) {
        past.accept(percent);
        if (load != null) {
            double room = utilization > 0 ? TARGET_UTILIZATION / utilization : LARGEST_RISE;
            double next = percent * Math.min(room, writes == 0 ? 1 : LARGEST_RISE);
            percent = Math.max(load.minPercent(), Math.min(load.maxPercent(), next));
        }
    }

    /** Returns the mean share of the stated rates so far. */
    public synchronized int meanPercent() {
        return (int) Math.round(past.getCount() == 0 ? percent : past.getAverage());
    }
}
