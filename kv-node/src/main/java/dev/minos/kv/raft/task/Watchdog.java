package dev.minos.kv.raft.task;

import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.Ending;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.transport.Connections;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.util.ExitUtils;

/**
 * Looks after two things that Ratis does not. A group without a leader gets new {@link Connections} for its votes, so that a healed
 * link is used within about a second. And a process whose Raft division has failed and closed is told to end.
 */
public final class Watchdog extends Chore {
    private static final Duration PERIOD = Duration.ofMillis(500);

    private final Connections connections;
    private final List<KvGroup> groups;
    private final Ending ending;
    private final Map<KvGroup, Long> leaderSeenNanos = new HashMap<>();

    public Watchdog(Connections connections, List<KvGroup> groups, Ending ending) {
        super("minos-watchdog", PERIOD);
        this.connections = connections;
        this.groups = groups;
        this.ending = ending;
        groups.forEach(group -> leaderSeenNanos.put(group, System.nanoTime()));
    }

    @Override
    protected void look() {
        long now = System.nanoTime();
        Throwable failure = ExitUtils.getFirstExitException();
        // Ratis keeps only the first failure of a process, so one that is left there would hide all later ones.
        if (failure != null && ExitUtils.clear() && !isDueToClosedLog(failure)) {
            ending.broken("Ratis failed: " + failure.getMessage());
        }
        if (groups.stream().anyMatch(group -> !group.division().getInfo().isAlive())) {
            ending.broken("this member's Raft division has closed");
        }
        groups.forEach(group -> look(group, now));
    }

    /** Ratis closes the log of a division while its leader's thread may still read it. The closing is judged instead. */
    static boolean isDueToClosedLog(Throwable failure) {
        return failure.getCause() instanceof IllegalStateException state
                && String.valueOf(state.getMessage()).endsWith("RaftLog is expected to be opened but it is CLOSED");
    }

    private void look(KvGroup group, long now) {
        if (group.leader() != null && !group.division().getInfo().isCandidate()) {
            leaderSeenNanos.put(group, now);
        } else if (now - leaderSeenNanos.getOrDefault(group, now)
                > connections.silence().toNanos()) {
            connections.replaceForVotes(group.division());
        }
    }
}
