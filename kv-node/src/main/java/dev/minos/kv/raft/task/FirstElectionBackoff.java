package dev.minos.kv.raft.task;

import dev.minos.kv.raft.Chore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.util.TimeDuration;

/**
 * Doubles the timeout of a node's first election each time it passes without a result. The timeout is short so that a
 * cluster starts quickly, but a candidate also waits for its votes only that long, then cancels the requests and starts
 * over. Where cold JVMs on a busy machine need longer for one round trip, it would never win. Ratis reads the timeout from
 * its properties for each round.
 */
public final class FirstElectionBackoff extends Chore {
    private static final Duration PERIOD = Duration.ofMillis(50);

    private final RaftProperties properties;
    private final List<DivisionInfo> groups;
    private long waitingSinceNanos = System.nanoTime();

    public FirstElectionBackoff(RaftProperties properties, List<DivisionInfo> groups) {
        super("minos-first-election", PERIOD);
        this.properties = properties;
        this.groups = groups;
    }

    @Override
    protected void look() {
        long now = System.nanoTime();
        if (groups.stream().allMatch(group -> group.getLeaderId() != null)) {
            close();
        } else if (groups.stream().noneMatch(DivisionInfo::isCandidate)) {
            waitingSinceNanos = now;
        } else {
            long timeout = millis(Rpc.firstElectionTimeoutMin(properties));
            // A vote request is not waited for longer than the request timeout in any case.
            long longer = Math.min(2 * timeout, millis(Rpc.requestTimeout(properties)));
            if (TimeUnit.NANOSECONDS.toMillis(now - waitingSinceNanos) >= timeout && longer > timeout) {
                waitingSinceNanos = now;
                // The maximum first: an election that reads both in between must not see an empty range.
                Rpc.setFirstElectionTimeoutMax(properties, TimeDuration.valueOf(longer * 3 / 2, TimeUnit.MILLISECONDS));
                Rpc.setFirstElectionTimeoutMin(properties, TimeDuration.valueOf(longer, TimeUnit.MILLISECONDS));
            }
        }
    }

    private static long millis(TimeDuration time) {
        return time.toLong(TimeUnit.MILLISECONDS);
    }
}
