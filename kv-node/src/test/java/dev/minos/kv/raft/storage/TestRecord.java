package dev.minos.kv.raft.storage;

import dev.minos.kv.cluster.ClusterRecord;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The record of a node, whose fields a test sets. */
final class TestRecord implements ClusterRecord {
    @Nullable
    UUID cluster;

    @Nullable
    String backup;

    long restoreIndex;
    boolean hasGroups;
    boolean wasUp;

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
    public void endFounding() {}

    @Override
    public @Nullable String backup() {
        return backup;
    }

    @Override
    public long restoreIndex() {
        return restoreIndex;
    }

    @Override
    public boolean hasGroups() {
        return hasGroups;
    }

    @Override
    public void recordGroups() {
        hasGroups = true;
    }

    @Override
    public boolean wasUpWithOlderBuild() {
        return wasUp;
    }

    @Override
    public boolean holdsData() {
        return false;
    }
}
