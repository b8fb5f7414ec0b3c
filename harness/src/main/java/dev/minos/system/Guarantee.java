package dev.minos.system;

import java.util.Locale;

/** The consistency model that a system claims for a {@link ReadMode}. */
public enum Guarantee {
    LINEARIZABLE,
    SEQUENTIAL,
    EVENTUAL,
    STRICT_SERIALIZABLE,
    SERIALIZABLE,
    SNAPSHOT_ISOLATION,
    REPEATABLE_READ,
    READ_COMMITTED,
    READ_UNCOMMITTED,
    /** No claim. */
    NONE,
    /** A read sees every write that was acknowledged before it began. Reads may disagree about a write in flight. */
    READ_AFTER_WRITE;

    /** Whether operations on a single key must be linearizable under this model. */
    public boolean impliesLinearizability() {
        return this == LINEARIZABLE || this == STRICT_SERIALIZABLE;
    }

    /** As written in files, such as {@code snapshot-isolation}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
