package dev.minos.drivers.maelstrom;

import java.util.List;

/**
 * Counts the recent messages between nodes. A message counts for both of its ends, so a leader, which takes part in
 * nearly all of them, is ahead of every follower whatever the protocol. Thread-safe.
 */
final class Activity {
    /** A message's weight falls to 1/e in this time, so a new leader overtakes the old one within a few heartbeats. */
    private static final double MEMORY_NANOS = 200e6;

    private final List<String> nodes;
    private final double[] weights;
    private long lastNanos;

    Activity(List<String> nodes, long nanos) {
        this.nodes = List.copyOf(nodes);
        this.weights = new double[nodes.size()];
        this.lastNanos = nanos;
    }

    synchronized void delivered(String from, String to, long nanos) {
        double remaining = Math.exp(-(nanos - lastNanos) / MEMORY_NANOS);
        lastNanos = nanos;
        for (int i = 0; i < weights.length; i++) {
            weights[i] *= remaining;
        }
        weights[nodes.indexOf(from)]++;
        weights[nodes.indexOf(to)]++;
    }

    /** Of equally busy nodes, the first. */
    synchronized String busiest() {
        int best = 0;
        for (int i = 1; i < weights.length; i++) {
            best = weights[i] > weights[best] ? i : best;
        }
        return nodes.get(best);
    }
}
