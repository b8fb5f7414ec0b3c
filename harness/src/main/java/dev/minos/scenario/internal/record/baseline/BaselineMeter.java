package dev.minos.scenario.internal.record.baseline;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.fault.internal.support.Threads;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.state.SmallRequests;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures the {@link Baseline} of a cluster that has just started. Its requests are in no history, and no workload
 * uses their keys. It belongs to one thread, and sends concurrent requests on threads of its own.
 */
public final class BaselineMeter implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * How long to wait for the first write in a store that reports no leader, which counts as started before its first
     * election.
     */
    private static final Duration FIRST_ELECTION = Duration.ofSeconds(30);

    /** How long refusals are retried. A follower may refuse for a moment because it has not heard of the leader yet. */
    private static final Duration SETTLING = Duration.ofMillis(500);

    /** The key that is read. A refusal may quote its key, and the digits distinguish the key from other words. */
    private static final String ABSENT_KEY = "baseline-404";

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** The numbers of concurrent writes that are tried, for as long as the rate grows by {@link #LEAST_GAIN}. */
    private static final List<Integer> BURSTS = List.of(1, 4, 16);

    private static final double LEAST_GAIN = 1.5;

    /**
     * The number of attempts at each rate. The fastest counts, since the first also opens connections and may meet a
     * busy machine.
     */
    private static final int ATTEMPTS = 4;

    private static final Duration TIME_FOR_ATTEMPTS = Duration.ofMillis(250);

    private final SystemUnderTest system;
    private final Function<String, Request> write;
    /** Whether an unwritten key must be absent. A user's own kind of object may begin with a value. */
    private final boolean hasRegisters;

    private final BooleanSupplier stopped;
    private final ServiceTally tally;
    private final List<String> nodes;
    private final Map<Connection, SystemClient> clients = new ConcurrentHashMap<>();
    private final Set<String> written = ConcurrentHashMap.newKeySet();

    /** A node that has acknowledged a write; null before that. */
    private volatile @Nullable String server;

    private volatile @Nullable String wrongRead;

    private record Connection(String node, int number) {}

    /** @param workload decides the form of the writes, which is that of the final checks */
    public BaselineMeter(SystemUnderTest system, Workload workload, BooleanSupplier stopped) {
        this.system = system;
        this.write = SmallRequests.writes(workload, system.readModes().get(0).name());
        this.hasRegisters = workload.kind().state(History.builder().build(), workload) != null
                && write.apply(ABSENT_KEY) instanceof Request.Write;
        this.stopped = () -> stopped.getAsBoolean() || !system.crashes().isEmpty();
        this.tally = new ServiceTally(system, Baseline.NONE);
        this.nodes = system.members();
    }

    /** @param known the capacity of another cluster of this store, which is then not measured again */
    public Baseline measure(@Nullable Capacity known) {
        String first = awaitWrite();
        if (first == null) {
            return new Baseline(Map.of(), known);
        }
        long sinceNanos = System.nanoTime();
        Capacity capacity = known == null ? capacityAt(first) : known;
        do {
            concurrently(nodes.size(), number -> {
                askForEverything(number);
                return number;
            });
        } while (!isServedEverywhere() && pauseWithin(sinceNanos, SETTLING));
        return new Baseline(tally.services(), capacity, wrongRead);
    }

    /**
     * Returns a node that has acknowledged a write, or null if none does in time. Refusals before the first election
     * say nothing about a healthy cluster, so they are not counted.
     */
    private @Nullable String awaitWrite() {
        long sinceNanos = System.nanoTime();
        Duration patience = system.capabilities().contains(Capability.LEADER) ? SETTLING : FIRST_ELECTION;
        boolean isSupported;
        do {
            isSupported =
                    concurrently(nodes.size(), i -> send(new Connection(nodes.get(i), 0), write.apply(key(i)))).stream()
                            .noneMatch(Reply::isUnsupported);
        } while (server == null && isSupported && pauseWithin(sinceNanos, patience));
        return server;
    }

    private @Nullable Capacity capacityAt(String node) {
        double alone = rateOf(node, 1);
        double best = alone;
        for (int size : BURSTS.subList(1, BURSTS.size())) {
            double rate = best == 0 ? 0 : rateOf(node, size);
            boolean hasGained = rate >= LEAST_GAIN * best;
            best = Math.max(best, rate);
            if (!hasGained) {
                break;
            }
        }
        return alone == 0 ? null : new Capacity(Duration.ofNanos((long) (1e9 / alone)), best);
    }

    /** Returns the acknowledged writes per second when {@code size} writes arrive together. */
    private double rateOf(String node, int size) {
        long sinceNanos = System.nanoTime();
        double best = 0;
        for (int attempt = 0; attempt < ATTEMPTS && isWithin(sinceNanos, TIME_FOR_ATTEMPTS); attempt++) {
            long begunNanos = System.nanoTime();
            long acknowledged = concurrently(size, i -> send(new Connection(node, i), write.apply(key(i)))).stream()
                    .filter(reply -> reply.outcome() == Outcome.OK)
                    .count();
            best = Math.max(best, acknowledged * 1e9 / (System.nanoTime() - begunNanos));
        }
        return best;
    }

    /** Sends a write, and a read in each mode, to the node with this number. */
    private void askForEverything(int number) {
        List<Request> requests = new ArrayList<>(List.of(write.apply(key(number))));
        system.readModes().forEach(mode -> requests.add(SmallRequests.read(system, ABSENT_KEY, mode.name())));
        for (Request request : requests) {
            Reply reply = send(new Connection(nodes.get(number), 0), request);
            tally.responded(nodes.get(number), request, reply);
            if (hasRegisters
                    && request instanceof Request.Read
                    && reply.outcome() == Outcome.OK
                    && reply.value() != null) {
                wrongRead =
                        "before the clients began, a " + request.mode() + " read at " + nodes.get(number) + " returned "
                                + Phrases.value(Phrases.shortened(reply.value())) + " for a key that was never written";
            }
        }
    }

    private boolean isServedEverywhere() {
        return tally.services().values().stream()
                .allMatch(service -> service.servers().containsAll(nodes));
    }

    private static String key(int number) {
        return "baseline-" + number;
    }

    private Reply send(Connection connection, Request request) {
        Reply reply;
        try {
            reply = clients.computeIfAbsent(connection, first -> system.client(first.node(), TIMEOUT))
                    .execute(request);
        } catch (RuntimeException e) {
            // A user's client may know only the requests of its own workload, whose failures the run reports.
            return Reply.unsupported(request);
        }
        if (request.changes() && reply.outcome() == Outcome.OK) {
            server = connection.node();
            written.add(request.key());
        }
        return reply;
    }

    private static <T> List<T> concurrently(int count, IntFunction<T> task) {
        List<CompletableFuture<T>> running = IntStream.range(0, count)
                .mapToObj(
                        i -> CompletableFuture.supplyAsync(() -> task.apply(i), one -> Threads.start("baseline", one)))
                .toList();
        return running.stream().map(CompletableFuture::join).toList();
    }

    private boolean pauseWithin(long sinceNanos, Duration time) {
        if (!isWithin(sinceNanos, time)) {
            return false;
        }
        LockSupport.parkNanos(PAUSE.toNanos());
        return true;
    }

    private boolean isWithin(long sinceNanos, Duration time) {
        return System.nanoTime() - sinceNanos < time.toNanos() && !stopped.getAsBoolean();
    }

    /** Deletes the keys that were written, as far as the store allows. */
    public void deleteKeys() {
        String node = server;
        if (node != null && system.capabilities().contains(Capability.DELETE)) {
            List<String> keys = List.copyOf(written);
            concurrently(keys.size(), i -> send(new Connection(node, i), new Request.Delete(keys.get(i))));
        }
    }

    @Override
    public void close() {
        clients.values().forEach(SystemClient::close);
    }
}
