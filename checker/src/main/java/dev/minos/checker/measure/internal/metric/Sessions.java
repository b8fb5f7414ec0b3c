package dev.minos.checker.measure.internal.metric;

import dev.minos.checker.measure.internal.key.Evidence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The session guarantees (Terry et al. 1994), each per key; a session is the operations of one process. Only proved
 * violations are counted: those on non-linearizable keys that follow from real time, or from the server's versions
 * where these are consistent. 0 does not prove that a guarantee holds.
 *
 * @param guarantees all four, in the order of {@link Guarantee}
 */
public record Sessions(List<Tally> guarantees) {
    public Sessions {
        guarantees = List.copyOf(guarantees);
    }

    /** A session guarantee. */
    public enum Guarantee {
        READ_YOUR_WRITES("read your writes"),
        MONOTONIC_READS("monotonic reads"),
        MONOTONIC_WRITES("monotonic writes"),
        WRITES_FOLLOW_READS("writes follow reads");

        private final String words;

        Guarantee(String words) {
            this.words = words;
        }

        /** Its name in plain words. */
        public String words() {
            return words;
        }
    }

    /**
     * The violations of one guarantee.
     *
     * @param operations how many operations violated it
     * @param sessions how many processes they belong to
     * @param evidence evidence of the first; null if there are none
     * @param tested whether any observation could have violated it; if not, 0 violations mean nothing
     */
    public record Tally(
            Guarantee guarantee,
            int operations,
            int sessions,
            @Nullable Evidence evidence,
            boolean tested) {}

    /** The violations of that guarantee. */
    public Tally of(Guarantee guarantee) {
        return guarantees.get(guarantee.ordinal());
    }
}
