package dev.minos.kv.client;

import java.time.Duration;
import java.util.List;

/**
 * Whether a {@link Watch} or a {@link Mirror} is in touch with the cluster, and how far it has read.
 *
 * @param connected whether a node serves the watch, and has sent something within four seconds. A node does so every
 *     second, however quiet the store is, and ends its watches after three seconds without a leader. With a node up to 0.9.0,
 *     the limit is eight seconds.
 * @param silence the time since a node last sent anything. It also grows while a watch's reader has left its queue full.
 * @param indexes for each Raft group, the log index up to which all changes have been consumed, so a write with at most this
 *     version is among them. The list is empty until a node has confirmed the watch.
 */
public record WatchStatus(boolean connected, Duration silence, List<Long> indexes) {
    public WatchStatus {
        indexes = List.copyOf(indexes);
    }
}
