package dev.minos.system.internal.spi;

import dev.minos.system.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How every place waits for its cluster, and what it concludes from the statuses of the nodes. Thread-safe if the source
 * of the statuses is.
 */
public record Lifecycle(StatusSource source) {
    /** The role of a node that leads only some keys. */
    public static final String SHARD_LEADER = "shard leader";

    private static final long POLL_NANOS = Duration.ofMillis(60).toNanos();

    public interface StatusSource {
        NodeStatus status(String node) throws IOException;
    }

    public interface Condition {
        boolean holds() throws IOException;
    }

    public interface Action {
        void run() throws IOException;
    }

    /** What a cluster needs, besides nodes that are all ready, before clients start. */
    public enum Readiness {
        /** Nothing: the store reports no leader, or its owner decides when it has one. */
        ANY_LEADER,
        /** All nodes name the same leader. */
        AGREED_LEADER,
        /** A node leads, and no two name different leaders. Followers need not name one. */
        UNDISPUTED_LEADER,
        /** Exactly one node leads. */
        SINGLE_LEADER;

        private boolean isMet(List<NodeStatus> statuses) {
            List<String> named = statuses.stream()
                    .map(NodeStatus::leader)
                    .filter(Objects::nonNull)
                    .toList();
            long different = named.stream().distinct().count();
            long leading = statuses.stream().filter(NodeStatus::leads).count();
            return switch (this) {
                case ANY_LEADER -> true;
                case AGREED_LEADER -> different == 1 && named.size() == statuses.size();
                case UNDISPUTED_LEADER -> leading > 0 && different <= 1;
                case SINGLE_LEADER -> leading == 1;
            };
        }
    }

    /**
     * The start-up loop of one cluster.
     *
     * @param requireAlive throws if a node has exited or is out of reach; this comes before a timeout, which it explains
     * @param timeout the message when the deadline has passed
     */
    public record Startup(Action requireAlive, Action whileWaiting, Supplier<String> timeout) {
        public void await(Condition condition, long deadlineNanos) throws IOException, InterruptedException {
            while (!condition.holds()) {
                requireAlive.run();
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                if (System.nanoTime() > deadlineNanos) {
                    throw new IOException(timeout.get());
                }
                whileWaiting.run();
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
    }

    /** Empty if the node does not respond. */
    private Optional<NodeStatus> ask(String node) {
        try {
            return Optional.of(source.status(node));
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    public boolean isUp(String node) {
        return ask(node).filter(NodeStatus::ready).isPresent();
    }

    /** Stops at the first node that is not ready, since each silent one costs a timeout. */
    public boolean isReady(List<String> nodes, Readiness readiness) {
        List<NodeStatus> ready = nodes.stream()
                .map(node -> ask(node).filter(NodeStatus::ready))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
        return ready.size() == nodes.size() && readiness.isMet(ready);
    }

    /** The leader of the highest term: one that was cut off may still claim to lead, in an older term. */
    public @Nullable String leader(List<String> nodes) {
        return nodes.stream()
                .flatMap(node -> ask(node).stream())
                .filter(NodeStatus::leads)
                .max(Comparator.comparingLong(NodeStatus::term))
                .map(NodeStatus::node)
                .orElse(null);
    }

    /** Each node's label and role, or why it has none. */
    public String states(List<String> nodes, UnaryOperator<String> label) {
        return nodes.stream().map(node -> label.apply(node) + " " + state(node)).collect(Collectors.joining(", "));
    }

    private String state(String node) {
        try {
            NodeStatus status = source.status(node);
            return (status.role().equals("unknown") ? "up" : status.role()) + (status.ready() ? "" : " (not ready)");
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
