package dev.minos.kv.cluster;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The record of a Raft server without a node directory: it reads its identity from the store at each start. */
final class MemoryRecord implements ClusterRecord {
    private volatile @Nullable UUID cluster;

    @Override
    public @Nullable UUID cluster() {
        return cluster;
    }

    @Override
    public void recordCluster(UUID id) {
        cluster = id;
    }

    @Override
    public boolean isFounding() {
        return false;
    }

    @Override
    public void endFounding() {
        // It was never founding.
    }

    @Override
    public @Nullable String backup() {
        return null;
    }

    @Override
    public boolean holdsData() {
        return false;
    }
}
