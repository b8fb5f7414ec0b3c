package dev.minos.kv.raft.group;

import dev.minos.kv.raft.transport.Strain;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The one measure of a group's members: how long an entry of this node's log waits until a member has synced it, and until
 * it is committed and applied here. Samples that come late show whether the cause is a lack of CPU time.
 * Health, hand-over, transfer, balancing and lease expiry all ask this class.
 *
 * <p>Time is counted in samples, so a pause of this node or its machine counts against no member. Members are compared with
 * a quorum, and a successor must be far better than a leader that has to go, so the leadership does not circle. The measure
 * affects availability only, never safety. Any thread; it never waits for a disk.
 */
public final class Delays {
    static final Duration PERIOD = Duration.ofMillis(200);

    private static final Duration LEAST_LIMIT = Duration.ofMillis(1400);
    /** Equal disks differ by a factor of two, because an entry may have to wait for the sync before its own. */
    private static final int FAR_SLOWER = 3;

    private static final long LATE_MILLIS = 60;
    /** If the leader's work itself starves any member, the leadership moves once in so many samples at most. */
    private static final int REST = 300;

    private final Strain strain;
    private final String self;
    private final long limit;
    /** The last index of the log in the latest samples, as a ring. Longer delays count as its length. */
    private final long[] ends = new long[3000];

    private final Map<String, Index> synced = new HashMap<>();
    private final Index applied = new Index();
    private long samples;
    /** A bit for each of the last eight samples: whether it came late. */
    private int late;

    /**
     * A bit for each of the last sixteen samples: whether it came slightly late, as they do for all members on a busy
     * machine.
     */
    private int slightlyLate;

    private long restsUntil;
    private long tooSlowUntil;

    /** An index that follows the end of the log. */
    private final class Index {
        long value = -1;
        long waiting;
        long took;
        long movedAt;
        boolean isKnown;

        void sample(long current) {
            if (current != value) {
                // When a member is first seen, nothing tells since when it has had the entry.
                took = isKnown ? age(current) : 0;
                movedAt = samples;
            }
            isKnown = true;
            value = current;
            waiting = age(current + 1);
        }

        /** The latest entry counts for a while, or a slow disk would look well after each sync. */
        long delay() {
            return delayWithin(2 * limit);
        }

        long delayWithin(long recent) {
            return Math.max(waiting, samples - movedAt <= recent ? took : 0);
        }
    }

    /** @param electionMax a leader may be slow for as long as it may be silent */
    public Delays(String self, Duration electionMax, Strain strain) {
        this.strain = strain;
        this.self = self;
        this.limit = Math.max(LEAST_LIMIT.dividedBy(PERIOD), electionMax.dividedBy(PERIOD));
    }

    /** @param members the synced index of this node and, if it leads, of the followers that respond */
    synchronized void sample(long last, long appliedIndex, Map<String, Long> members) {
        synced.keySet().retainAll(members.keySet());
        members.forEach(
                (id, index) -> synced.computeIfAbsent(id, first -> new Index()).sample(index));
        applied.sample(appliedIndex);
        ends[(int) (samples++ % ends.length)] = last;
        long standstill = Math.min(applied.waiting, samples - applied.movedAt);
        if (standstill > 2 * limit || applied.delay() > 3 * limit) {
            // The delay drops after each slow sync, which is no recovery.
            tooSlowUntil = samples + 3 * limit;
        } else if (applied.delay() <= limit) {
            tooSlowUntil = 0;
        }
    }

    /** Before each sample, with the time by which it is overdue. */
    synchronized void woke(Duration overdue) {
        late = ((late << 1) | (overdue.toMillis() > LATE_MILLIS ? 1 : 0)) & 0xff;
        slightlyLate = ((slightlyLate << 1) | (overdue.toMillis() > LATE_MILLIS / FAR_SLOWER ? 1 : 0)) & 0xffff;
        strain.report(Integer.bitCount(slightlyLate) > 1 || samples < restsUntil);
    }

    /** Whether writes wait for this node's processor, while a quorum of the others has CPU time and keeps up. */
    synchronized boolean isStarvedAlone(Predicate<Set<String>> isQuorum) {
        boolean isAlone = Integer.bitCount(late) >= 6
                && applied.delay() > 0
                && isQuorum.test(others(id -> keepsUp(id) && !strain.isReportedBy(id)));
        restsUntil = isAlone ? samples + REST : restsUntil;
        return isAlone;
    }

    /** On the leader: whether a follower keeps up, and is not short of CPU time unless this node is too. */
    public synchronized boolean isWell(String follower) {
        return keepsUp(follower) && (!strain.isReportedBy(follower) || Integer.bitCount(slightlyLate) > 1);
    }

    /** For how many samples the log has held this index. */
    private long age(long index) {
        long age = 0;
        while (age < Math.min(samples, ends.length) && ends[(int) ((samples - 1 - age) % ends.length)] >= index) {
            age++;
        }
        return age;
    }

    /** A delay up to this one is normal on a busy machine. */
    public Duration limit() {
        return PERIOD.multipliedBy(limit);
    }

    /** How long the oldest write that is not applied here has waited. */
    public synchronized Duration pending() {
        return PERIOD.multipliedBy(applied.waiting);
    }

    /** How long the oldest entry that is not on this node's disk has waited. */
    synchronized Duration unsynced() {
        return PERIOD.multipliedBy(of(self).waiting);
    }

    /** Whether writes complete here in good time, for whatever reason. */
    public synchronized boolean commits() {
        return samples >= tooSlowUntil;
    }

    /** Whether this node is slow, and a quorum of the others is far faster. */
    synchronized boolean holdsBack(Predicate<Set<String>> isQuorum) {
        long own = of(self).waiting;
        return own > limit && isQuorum.test(others(id -> of(id).delayWithin(own) <= own / FAR_SLOWER));
    }

    /** On the leader: whether a follower responds, and is quick or at least about as quick as the group commits. */
    public synchronized boolean keepsUp(String follower) {
        return synced.containsKey(follower) && of(follower).delay() <= limit / FAR_SLOWER + applied.delay();
    }

    /** Whether a quorum without this node has synced an entry. */
    synchronized boolean othersHave(long index, Predicate<Set<String>> isQuorum) {
        return isQuorum.test(others(id -> hasSynced(id, index)));
    }

    private Set<String> others(Predicate<String> which) {
        return synced.keySet().stream()
                .filter(which.and(id -> !id.equals(self)))
                .collect(Collectors.toSet());
    }

    public synchronized boolean hasSynced(String member, long index) {
        return of(member).value >= index;
    }

    /** Orders members by their delays at this moment. */
    public synchronized Comparator<String> fastestFirst() {
        Map<String, Long> now = new HashMap<>();
        synced.forEach((id, index) -> now.put(id, index.delay()));
        return Comparator.comparingLong(id -> now.getOrDefault(id, Long.MAX_VALUE));
    }

    private Index of(String member) {
        return synced.getOrDefault(member, new Index());
    }
}
