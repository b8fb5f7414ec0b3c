package dev.minos.scenario.internal.execute.reach;

import dev.minos.history.Outcome;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.system.Reply;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a failover from what clients see: keys that had stopped taking writes take them again while a node is
 * still away. The clients of that node say nothing about this. The class is not thread-safe.
 */
final class Takeover {
    /** A shorter run of failures may be contention, or a broken connection. */
    private static final long LEAST_STOP_NANOS = Duration.ofMillis(300).toNanos();
    /** The number of writes without a sign of a stopped key after which all keys are taken to be served. */
    private static final int STEADY_WRITES = 20;

    private static final int LEAST_FAILURES = 3;
    private static final int MOST_KEYS = 10_000;

    private final Set<String> writers = new HashSet<>();
    /** The nodes that have failed a write before any fault. They may leave some keys, or all, to another node. */
    private final Set<String> refusing = new HashSet<>();

    private final Map<String, Failures> failing = new HashMap<>();
    private final Set<String> stopped = new TreeSet<>();
    private Set<String> away = Set.of();
    private boolean isDisturbed;
    private boolean hasResumed;
    private boolean isComplete;
    private long sinceNanos;
    private int signs;
    /** True if the signs of a stopped key are more than contention could explain. */
    private boolean hasStopped;

    private int served;
    private int servedInARow;

    /** The failures of one key since it was last served. */
    private static final class Failures {
        final long sinceNanos;
        final Set<String> nodes;
        long endNanos;
        /** How many failures followed each other. Writes that contend fail together. */
        int inTurn;

        Failures(long sinceNanos, Set<String> away) {
            this.sinceNanos = sinceNanos;
            this.nodes = new HashSet<>(away);
        }
    }

    /** Records that exactly these nodes are away from now on. */
    void away(Set<String> nodes, long nanos) {
        isDisturbed = true;
        if (!nodes.equals(away)) {
            away = nodes;
            sinceNanos = nanos;
            failing.clear();
            stopped.clear();
            hasResumed = false;
            isComplete = false;
            signs = 0;
            hasStopped = false;
            served = 0;
        }
    }

    /** Records a write, and returns whether it completes a failover. */
    boolean completed(String key, String home, Reply reply, long invokedNanos, long nowNanos) {
        writers.add(home);
        if (!isDisturbed && !reply.decided()) {
            refusing.add(home);
        }
        if (reply.outcome() == Outcome.OK && away.contains(Objects.requireNonNullElse(reply.node(), home))) {
            // A node serves a while before its fault is logged as healed.
            hasResumed = false;
            stopped.remove(key);
        }
        if (away.isEmpty() || isComplete || away.contains(home) || invokedNanos < sinceNanos) {
            return false;
        }
        if (!reply.decided()) {
            failed(key, home, invokedNanos, nowNanos);
        } else if (reply.outcome() == Outcome.OK) {
            served++;
            servedInARow++;
            failing.remove(key);
            hasResumed |= stopped.remove(key);
            isComplete = hasResumed && hasStopped && servedInARow >= STEADY_WRITES;
        }
        return isComplete;
    }

    private void failed(String key, String home, long invokedNanos, long nowNanos) {
        if (WriteOnceKeys.includes(key) || failing.size() >= MOST_KEYS) {
            return;
        }
        Failures failures = failing.computeIfAbsent(key, first -> new Failures(invokedNanos, away));
        failures.nodes.add(home);
        if (invokedNanos >= failures.endNanos) {
            failures.inTurn++;
            failures.endNanos = nowNanos;
        }
        if ((refusing.isEmpty() || failures.nodes.containsAll(writers))
                && nowNanos - failures.sinceNanos >= LEAST_STOP_NANOS) {
            stopped.add(key);
            signs++;
            hasStopped |= failures.inTurn >= LEAST_FAILURES || (served == 0 && signs >= LEAST_FAILURES);
            servedInARow = 0;
        }
    }

    /** Returns whether the other nodes have served next to no write since the nodes went away. */
    boolean isSilent() {
        return served < STEADY_WRITES;
    }

    /** Returns a key that still takes no write, or null if none is known. */
    @Nullable
    String stoppedKey() {
        return signs > 1 && servedInARow < STEADY_WRITES
                ? stopped.stream().findFirst().orElse(null)
                : null;
    }

    /** Returns whether a key has failed too seldom to tell if it has stopped. */
    boolean isInDoubt() {
        return failing.values().stream()
                .anyMatch(failures -> refusing.isEmpty() || failures.nodes.containsAll(writers));
    }
}
