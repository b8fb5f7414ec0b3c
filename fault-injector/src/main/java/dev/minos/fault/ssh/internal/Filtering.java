package dev.minos.fault.ssh.internal;

import dev.minos.fault.internal.language.Trouble;
import java.time.Duration;
import java.util.Collection;

/**
 * What a host does to the packets that come from one peer: of all troubles of the link the hardest, and how late it learns
 * that a stream has ended.
 */
public record Filtering(Kind kind, Duration lateEnd) {
    public static final Filtering NONE = new Filtering(Kind.PASS, Duration.ZERO);

    /** The harder ones last. */
    public enum Kind {
        PASS,
        /** Connections are reset. */
        RESET,
        /** Connections are made, and carry nothing. */
        STALL,
        CUT
    }

    public static Filtering of(Collection<Trouble> troubles) {
        Kind kind = Kind.PASS;
        Duration late = Duration.ZERO;
        for (Trouble trouble : troubles) {
            if (trouble instanceof Trouble.SlowClose slow) {
                late = late.plus(slow.delay());
            }
            Kind other = kind(trouble);
            kind = other.compareTo(kind) > 0 ? other : kind;
        }
        return new Filtering(kind, late);
    }

    private static Kind kind(Trouble trouble) {
        if (trouble instanceof Trouble.Cut) {
            return Kind.CUT;
        }
        if (trouble instanceof Trouble.Stall) {
            return Kind.STALL;
        }
        return trouble instanceof Trouble.Reset ? Kind.RESET : Kind.PASS;
    }
}
