package dev.minos.checker.txn.internal.graph;

import static dev.minos.checker.txn.IsolationLevel.READ_COMMITTED;
import static dev.minos.checker.txn.IsolationLevel.READ_UNCOMMITTED;
import static dev.minos.checker.txn.IsolationLevel.REPEATABLE_READ;
import static dev.minos.checker.txn.IsolationLevel.SERIALIZABLE;
import static dev.minos.checker.txn.IsolationLevel.SNAPSHOT_ISOLATION;
import static dev.minos.checker.txn.IsolationLevel.STRICT_SERIALIZABLE;
import static dev.minos.checker.txn.IsolationLevel.STRONG_READ_COMMITTED;
import static dev.minos.checker.txn.IsolationLevel.STRONG_READ_UNCOMMITTED;
import static dev.minos.checker.txn.IsolationLevel.STRONG_SESSION_READ_COMMITTED;
import static dev.minos.checker.txn.IsolationLevel.STRONG_SESSION_READ_UNCOMMITTED;
import static dev.minos.checker.txn.IsolationLevel.STRONG_SESSION_SERIALIZABLE;
import static dev.minos.checker.txn.IsolationLevel.STRONG_SESSION_SNAPSHOT_ISOLATION;
import static dev.minos.checker.txn.IsolationLevel.STRONG_SNAPSHOT_ISOLATION;

import dev.minos.checker.txn.IsolationLevel;
import org.jspecify.annotations.Nullable;

/** The cycles that an isolation level forbids. */
public record Criterion(Cycles cycles, Time time) {
    /** Each includes those before it. */
    public enum Cycles {
        WRITES,
        WRITES_AND_READS,
        /** Those without two rw edges in a row. */
        NONADJACENT,
        ALL
    }

    /** The order in time that counts as a dependency. Each includes those before it. */
    public enum Time {
        NONE,
        PROCESS,
        REALTIME;

        /** What the name of an anomaly ends with. */
        public String suffix() {
            return this == NONE ? "" : this == PROCESS ? "-process" : "-realtime";
        }
    }

    private static final IsolationLevel[][] LEVELS = {
        {READ_UNCOMMITTED, STRONG_SESSION_READ_UNCOMMITTED, STRONG_READ_UNCOMMITTED},
        {READ_COMMITTED, STRONG_SESSION_READ_COMMITTED, STRONG_READ_COMMITTED},
        {SNAPSHOT_ISOLATION, STRONG_SESSION_SNAPSHOT_ISOLATION, STRONG_SNAPSHOT_ISOLATION},
        {REPEATABLE_READ, STRONG_SESSION_SERIALIZABLE, STRICT_SERIALIZABLE}
    };

    /** Null for a level that cycles do not define. Without predicates, repeatable read forbids what serializable does. */
    public static @Nullable Criterion of(IsolationLevel level) {
        for (Cycles cycles : Cycles.values()) {
            for (Time time : Time.values()) {
                Criterion criterion = new Criterion(cycles, time);
                if (criterion.level() == (level == SERIALIZABLE ? REPEATABLE_READ : level)) {
                    return criterion;
                }
            }
        }
        return null;
    }

    /** The weakest level with this criterion. */
    public IsolationLevel level() {
        return LEVELS[cycles.ordinal()][time.ordinal()];
    }

    /** Whether it forbids every cycle that the other forbids. */
    public boolean includes(Criterion other) {
        return cycles.compareTo(other.cycles) >= 0 && time.compareTo(other.time) >= 0;
    }

    public boolean hasAntiDependencies() {
        return cycles.compareTo(Cycles.NONADJACENT) >= 0;
    }
}
