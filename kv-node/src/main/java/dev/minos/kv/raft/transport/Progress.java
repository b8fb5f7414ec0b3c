package dev.minos.kv.raft.transport;

import java.util.HashMap;
import java.util.Map;

/**
 * What a leader knows of one follower's log, as in etcd. While it does not know where the two logs agree, it probes with one
 * empty request at a time, so no entries are sent in vain. After that it sends several requests ahead. One thread.
 */
final class Progress {
    private static final int MOST_IN_FLIGHT = 8;

    /** By call id, the index of the entry that precedes each unanswered request. */
    private final Map<Long, Long> inFlight = new HashMap<>();

    private long next;
    private long match = -1;
    private boolean isProbing;
    /** How far the next refusal goes back. It doubles, so a long conflicting tail takes few round trips. */
    private long step = 1;

    Progress(long next) {
        this.next = next;
    }

    /** The first entry that has not been sent. */
    long next() {
        return next;
    }

    /** The last entry that is known to be on the follower's disk; -1 for none. */
    long match() {
        return match;
    }

    boolean isProbing() {
        return isProbing;
    }

    boolean hasRoom() {
        return inFlight.size() < (isProbing ? 1 : MOST_IN_FLIGHT);
    }

    void sent(long callId, int entries) {
        inFlight.put(callId, next - 1);
        next += entries;
    }

    /**
     * @param synced the last entry of the request; -1 for a probe
     * @param last of the leader's log
     */
    void accepted(long callId, long synced, long last) {
        matches(synced);
        if (inFlight.remove(callId) != null && isProbing) {
            isProbing = false;
            step = 1;
            // Only entries are acknowledged as synced. If no further one follows, the last is sent again.
            if (next > last && match < last) {
                next = last;
            }
        }
    }

    /**
     * A follower has on its disk what it has committed, and so has its leader (Raft §5.4).
     *
     * @param hint the follower has no entry from this index on that agrees with the request
     * @param earliest the least index that the leader could send without a snapshot
     */
    void refused(long callId, long hint, long committed, long earliest) {
        matches(committed);
        Long previous = inFlight.remove(callId);
        if (previous != null) {
            if (previous <= match) {
                match = committed;
            }
            probe(Math.min(hint, Math.max(earliest, previous + 1 - step)));
            step = Math.min(2 * step, Integer.MAX_VALUE);
        }
    }

    /** The follower denies an entry that it had acknowledged. It has compacted it, or its disk is an older copy. */
    void refusedHeartbeat(long committed) {
        if (committed < match) {
            long doubted = match;
            match = committed;
            probe(doubted);
        } else {
            matches(committed);
        }
    }

    void matches(long index) {
        match = Math.max(match, index);
        next = Math.max(next, match + 1);
    }

    /** Forgets the requests in flight, and asks next whether the follower has the entry before this index. */
    void probe(long index) {
        inFlight.clear();
        isProbing = true;
        next = Math.max(index, match + 1);
    }
}
