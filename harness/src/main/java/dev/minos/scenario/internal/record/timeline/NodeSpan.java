package dev.minos.scenario.internal.record.timeline;

import org.jspecify.annotations.Nullable;

/** A time during which a node said the same of itself; {@code down} when it did not answer. */
public record NodeSpan(
        String node,
        long fromNanos,
        long toNanos,
        String role,
        long term,
        @Nullable String leader,
        boolean ready) {
    public static final String DOWN = "down";
    public static final String LEADER = "leader";

    /** The role of a node whose store reports none. */
    public static final String UNKNOWN = "unknown";

    /** The role between two samples that disagree, of which either may hold. */
    public static final String CHANGING = "changing";

    boolean covers(long nanos) {
        return fromNanos <= nanos && nanos < toNanos;
    }

    public boolean leads() {
        return role.equals(LEADER);
    }

    /** Describes the node's state, such as {@code a follower in term 7}. */
    String text() {
        String what = role.equals(DOWN) ? "unresponsive" : role.equals(UNKNOWN) ? "running" : "a " + role;
        return (leads() ? "the leader" : what) + (term > 0 ? " in term " + term : "");
    }
}
