package dev.minos.drivers.driver;

import dev.minos.fault.internal.support.Threads;
import dev.minos.system.NodeStatus;
import dev.minos.system.internal.spi.Lifecycle.StatusSource;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the primary of one cluster from the statuses of its nodes, whatever the driver. All clients share each status,
 * which may cost a process, and it is asked on a thread of its own, so that a paused node delays only those who need it.
 * Thread-safe.
 */
public final class Primaries {
    private final Map<String, Query> latest = new HashMap<>();

    /** @param status null if the node did not respond */
    private record Answer(@Nullable NodeStatus status, long nanos) {}

    private record Query(long startedNanos, CompletableFuture<Answer> answer) {}

    /** Prefers the client's own node, then the primary that this names, then the first other node that says it leads. */
    PrimaryClient.Finder finder(StatusSource source, List<String> nodes, String home) {
        return new Search(source, nodes, home);
    }

    /** At most one query of a node is under way. */
    private synchronized Query query(StatusSource source, String node, long notBeforeNanos) {
        Query query = latest.get(node);
        if (query != null) {
            Answer answer = query.answer.getNow(null);
            if (answer == null
                    || (query.startedNanos - notBeforeNanos >= 0
                            && System.nanoTime() - answer.nanos < PrimaryClient.MAX_AGE_NANOS)) {
                return query;
            }
        }
        Query next = new Query(System.nanoTime(), new CompletableFuture<>());
        latest.put(node, next);
        Threads.start("minos-primary-" + node, () -> ask(source, node, next.answer));
        return next;
    }

    private static void ask(StatusSource source, String node, CompletableFuture<Answer> answer) {
        try {
            answer.complete(new Answer(source.status(node), System.nanoTime()));
        } catch (IOException unreachable) {
            // Another node may be the primary.
        } finally {
            answer.complete(new Answer(null, System.nanoTime()));
        }
    }

    private final class Search implements PrimaryClient.Finder {
        private final StatusSource source;
        private final List<String> nodes;
        private final String home;
        /** A node that led before this client connected, or before its last failure, may be a replica by now. */
        private long notBeforeNanos = System.nanoTime();

        Search(StatusSource source, List<String> nodes, String home) {
            this.source = source;
            this.nodes = nodes;
            this.home = home;
        }

        @Override
        public String primary(long deadlineNanos) throws IOException {
            NodeStatus own = status(home, deadlineNanos);
            if (own != null && own.leads()) {
                return home;
            }
            String named = own == null ? null : own.leader();
            if (named != null && nodes.contains(named)) {
                NodeStatus its = status(named, deadlineNanos);
                if (its != null && its.leads()) {
                    return named;
                }
            }
            return anyOther(deadlineNanos);
        }

        private String anyOther(long deadlineNanos) throws IOException {
            List<CompletableFuture<Answer>> pending = new ArrayList<>();
            nodes.stream()
                    .filter(node -> !node.equals(home))
                    .forEach(node -> pending.add(query(source, node, notBeforeNanos).answer));
            while (!pending.isEmpty()) {
                await(CompletableFuture.anyOf(pending.toArray(CompletableFuture<?>[]::new)), deadlineNanos);
                List<Answer> done = new ArrayList<>();
                pending.removeIf(answer -> answer.isDone() && done.add(answer.join()));
                NodeStatus leader = done.stream()
                        .map(answer -> answer.status)
                        .filter(Objects::nonNull)
                        .filter(NodeStatus::leads)
                        .max(Comparator.comparingLong(NodeStatus::term))
                        .orElse(null);
                if (leader != null) {
                    return leader.node();
                }
            }
            throw new IOException("no primary: no node says that it is the leader");
        }

        private @Nullable NodeStatus status(String node, long deadlineNanos) throws IOException {
            return await(query(source, node, notBeforeNanos).answer, deadlineNanos).status;
        }

        @Override
        public void forget() {
            notBeforeNanos = System.nanoTime();
        }
    }

    private static <T> T await(CompletableFuture<T> future, long deadlineNanos) throws IOException {
        try {
            return future.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException("no primary was found within the timeout", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
