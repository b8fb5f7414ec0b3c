package dev.minos.scenario.internal.execute.event;

import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.language.Trigger.Event;
import dev.minos.fault.internal.plan.Events;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.system.NodeStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds elections and new leaders in the nodes' statuses. A node is a new leader when it starts to claim the role, so a
 * deposed leader that keeps claiming it is none, also in stores without terms. The class is thread-safe.
 */
final class Elections {
    /** One missing response may be the machine's load. */
    private static final int FAILURES_OF_A_LOSS = 2;

    private final EventLog log;
    /** The last status of each node's current process. */
    private final Map<String, NodeStatus> latest = new TreeMap<>();

    private final Map<String, Integer> failures = new HashMap<>();
    /** The first status of a node shows how things are, not a change. */
    private final Set<String> seen = new HashSet<>();

    private long term;
    private long leaderTerm;
    private long commits;
    private @Nullable String leader;
    private @Nullable String previous;
    /** The node of the election in progress. */
    private @Nullable String electing;

    Elections(EventLog log) {
        this.log = log;
    }

    synchronized @Nullable String leader() {
        return leader;
    }

    /** Fires as soon as a node leads, also if it did so before. */
    Events.Watch watchLeader() {
        Events.Watch next = log.watch(new Trigger(Event.NEW_LEADER, "", Duration.ZERO, null));
        return new Events.Watch() {
            @Override
            public @Nullable String await(Duration patience) {
                String current = leader();
                return current == null ? next.await(patience) : current;
            }

            @Override
            public void close() {
                next.close();
            }
        };
    }

    /** Returns how often a leader was seen to raise its commit index. */
    synchronized long commits() {
        return commits;
    }

    /** Fires when this count rises while a node leads. */
    Events.Watch watchRise(Trigger trigger, LongSupplier count) {
        long before = count.getAsLong();
        // This watch never fires, but tells the sampler that a trigger waits.
        Events.Watch armed = log.watch(trigger);
        return new Events.Watch() {
            @Override
            public @Nullable String await(Duration patience) {
                return Waiting.closelyUntil(() -> count.getAsLong() > before && leader() != null, patience)
                        ? leader()
                        : null;
            }

            @Override
            public void close() {
                armed.close();
            }
        };
    }

    synchronized @Nullable String previousLeader() {
        return previous;
    }

    synchronized void answered(NodeStatus now) {
        String node = now.node();
        NodeStatus before = latest.put(node, now);
        failures.remove(node);
        boolean isChange = !seen.add(node);
        if (now.term() > term) {
            term = now.term();
            if (isChange) {
                begin(node, "term " + term);
            }
        }
        if (!now.leads()) {
            lose(node);
        } else if (now.term() >= leaderTerm) {
            boolean isNew = before == null || !before.leads() || before.term() < now.term();
            commits += before != null && !isNew && now.commit() > before.commit() ? 1 : 0;
            if (isNew || leader == null) {
                lead(now, isNew && isChange);
            }
        }
    }

    synchronized void failed(String node) {
        seen.add(node);
        if (failures.merge(node, 1, Integer::sum) >= FAILURES_OF_A_LOSS) {
            lose(node);
        }
    }

    synchronized void restarted(String node) {
        latest.remove(node);
        lose(node);
    }

    private void lead(NodeStatus status, boolean isEvent) {
        if (isEvent && leader != null) {
            previous = leader;
        }
        leader = status.node();
        leaderTerm = status.term();
        end();
        if (isEvent) {
            log.happened(Event.NEW_LEADER, leader, leaderTerm > 0 ? "term " + leaderTerm : "");
        }
    }

    private void lose(String node) {
        if (node.equals(leader)) {
            previous = node;
            leader = null;
            if (electing == null) {
                begin(likelyCandidate(node), "leader " + node + " lost");
            }
        }
    }

    private String likelyCandidate(String lost) {
        return latest.values().stream()
                .filter(status -> !status.node().equals(lost) && !failures.containsKey(status.node()))
                .max(Comparator.comparing((NodeStatus status) -> status.role().equals("candidate"))
                        .thenComparingLong(NodeStatus::commit))
                .map(NodeStatus::node)
                .orElse(lost);
    }

    private void begin(String node, String detail) {
        end();
        previous = leader == null ? previous : leader;
        electing = node;
        log.began(Event.ELECTION, node, detail);
    }

    private void end() {
        if (electing != null) {
            log.ended(Event.ELECTION, electing);
            electing = null;
        }
    }
}
