package dev.minos.report.internal.data;

import org.jspecify.annotations.Nullable;

/** A time during which a node said the same of itself; {@code down} when it did not answer. */
public record NodeSpan(
        String node,
        long fromNanos,
        long toNanos,
        String role,
        long term,
        @Nullable String leader) {
    public static final String DOWN = "down";

    boolean covers(long nanos) {
        return fromNanos <= nanos && nanos < toNanos;
    }

    public boolean leads() {
        return role.equals("leader");
    }

    /** Its term behind these words; nothing where the store tells none. */
    public String termAfter(String words) {
        return term > 0 ? words + term : "";
    }

    /** Whether this leader has come after what the other node knows of: by terms, or by time where none are told. */
    public boolean supersedes(NodeSpan other) {
        return term > 0 ? term > other.term : other.leads() && fromNanos > other.fromNanos;
    }
}
