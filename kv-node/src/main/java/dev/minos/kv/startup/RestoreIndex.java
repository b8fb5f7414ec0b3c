package dev.minos.kv.startup;

import dev.minos.kv.http.PeerHttp.Identity;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The log index at which a restored cluster begins. Versions, fencing tokens and lease ids derive from the log index and
 * must exceed those of every earlier cluster, including earlier restores of the same backup. Nothing but the clock
 * outlives those clusters, so the index is the time of the first start, in units shorter than any log entry takes.
 *
 * <p>All founders must begin at the same index. Each votes once, durably, and shows its vote in {@code /identity}; the
 * index with a majority wins. Only the lowest id of a majority proposes, so votes rarely differ.
 */
final class RestoreIndex {
    static final long NONE = 0;

    private static final Instant EPOCH = Instant.parse("2025-01-01T00:00:00Z");
    private static final long ENTRIES_PER_MILLI = 100;
    /** Reached in 2069. Lease ids of 64 groups then still fit into the 53 bits of a JavaScript number. */
    private static final long MAX = (1L << 47) - (1L << 37);

    private RestoreIndex() {}

    static long at(Instant time) {
        return Math.max(1, Math.min(MAX, (time.toEpochMilli() - EPOCH.toEpochMilli()) * ENTRIES_PER_MILLI));
    }

    /**
     * The vote of a voter that has none yet; {@link #NONE} while it must wait.
     *
     * @param answers of the other voters that hold the same backup, by their ids
     */
    static long vote(String self, Map<String, Identity> answers, int voters, Instant now) {
        long seen = answers.values().stream()
                .mapToLong(Identity::restoreIndex)
                .max()
                .orElse(NONE);
        boolean proposes = answers.size() + 1 > voters / 2
                && answers.keySet().stream().allMatch(other -> self.compareTo(other) < 0);
        return seen == NONE && proposes ? at(now) : seen;
    }

    /** The index that a majority has voted for, or {@link #NONE}. */
    static long chosen(long ownVote, Collection<Identity> answers, int voters) {
        return Stream.concat(Stream.of(ownVote), answers.stream().map(Identity::restoreIndex))
                .filter(vote -> vote != NONE)
                .collect(Collectors.groupingBy(vote -> vote, Collectors.counting()))
                .entrySet()
                .stream()
                .filter(votes -> votes.getValue() > voters / 2)
                .mapToLong(Map.Entry::getKey)
                .findAny()
                .orElse(NONE);
    }
}
