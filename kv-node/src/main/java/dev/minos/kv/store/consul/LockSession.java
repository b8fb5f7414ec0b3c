package dev.minos.kv.store.consul;

import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A session of Consul's API: a lease whose keys are the locks that it holds.
 *
 * @param id contains the id of the lease
 */
public record LockSession(UUID id, Terms terms) {
    /** Set in the lease ids of sessions, which puts them beyond those that {@code /lease} accepts. */
    private static final long LEASE_BIT = 1L << 62;

    /** Below this bit is the log index of a session's creation, and from it on its position among those of that entry. */
    private static final int POSITION_SHIFT = 48;

    private static final long INDEX_BITS = (1L << POSITION_SHIFT) - 1;
    private static final long POSITION_BITS = 0xffL << POSITION_SHIFT;
    private static final long LONGEST_DELAY_MILLIS = 60_000;
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /**
     * What the client asked for.
     *
     * @param deletes whether the session's end deletes its keys, instead of releasing them
     * @param ttl as the client wrote it; empty for none
     * @param hasNodeCheck whether it names the check serfHealth, and so ends when its node is removed
     * @param owner the name of the token that created it; empty where there are no tokens
     */
    public record Terms(
            String name,
            String node,
            long lockDelayNanos,
            boolean deletes,
            String ttl,
            boolean hasNodeCheck,
            String owner) {}

    public static UUID id(long random, long createIndex, int position) {
        return new UUID(random, random ^ (LEASE_BIT | (long) position << POSITION_SHIFT | createIndex));
    }

    /** Null if the text is no UUID. */
    public static @Nullable UUID parse(String text) {
        return ID.matcher(text).matches() ? UUID.fromString(text) : null;
    }

    /** For an id that no session can have, a lease that is never granted. */
    public static long lease(UUID id) {
        long lease = id.getMostSignificantBits() ^ id.getLeastSignificantBits();
        return (lease & ~(POSITION_BITS | INDEX_BITS)) == LEASE_BIT ? lease : LEASE_BIT;
    }

    public static boolean isSessionLease(long lease) {
        return (lease & LEASE_BIT) != 0;
    }

    /** The id that an ordinary lease of the same log entry would have. */
    public static long ordinaryLease(long lease) {
        return isSessionLease(lease) ? lease & INDEX_BITS : lease;
    }

    public long createIndex() {
        return ordinaryLease(lease(id));
    }

    /** How long its keys cannot be locked after its end. */
    public long lockDelayMillis() {
        return Math.min(LONGEST_DELAY_MILLIS, terms.lockDelayNanos() / 1_000_000);
    }
}
