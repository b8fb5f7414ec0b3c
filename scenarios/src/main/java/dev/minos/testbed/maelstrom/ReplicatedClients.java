package dev.minos.testbed.maelstrom;

import dev.minos.drivers.maelstrom.Rpc;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.record.log.FailureSource;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.system.internal.spi.Sends;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The clients of a {@link Replicated} set or counter. The class is thread-safe. */
final class ReplicatedClients implements WorkloadClients {
    /** What Maelstrom gives the nodes to converge. */
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    private static final long FIRST_PROBE_NANOS = Duration.ofMillis(200).toNanos();

    /** Reads keep up with this many adds, so that a short run does not lack reads by chance. */
    private static final int FIRST_ADDS = 12;

    private final WorkloadRun run;
    private final Settings settings;
    private final Replicated object;
    private final Rpc read;
    private final List<ClientSession> sessions = new ArrayList<>();
    private final AtomicLong adds = new AtomicLong();
    private final AtomicLong reads = new AtomicLong();

    /** For each node, the process that was told the topology. */
    private final Map<String, Long> informed = new ConcurrentHashMap<>();

    /** The elements of the adds that may have taken effect. */
    private final Set<Long> elements = ConcurrentHashMap.newKeySet();

    private final AtomicLong sum = new AtomicLong();
    private volatile long begunNanos;
    private volatile boolean isSumUncertain;

    ReplicatedClients(WorkloadRun run, Settings settings, Replicated object) {
        this.run = run;
        this.settings = settings;
        this.object = object;
        this.read = new Rpc(Operation.READ, Map.of(), false, object.value());
    }

    /** Sends the topology to every node. Maelstrom aborts a test in which a node does not acknowledge the topology. */
    @Override
    public void setUp(ClientSession session) {
        for (String node : run.system().nodes()) {
            Reply reply = inform(session.at(node));
            if (reply.outcome() != Outcome.OK && !run.isInterrupted()) {
                ForwardingSystem.find(run.system(), FailureSource.class)
                        .ifPresent(system ->
                                system.fail(node, "did not respond to topology with topology_ok: " + reply.error()));
                return;
            }
        }
    }

    /** Sends the topology once to each process, so also after a restart. */
    private Reply inform(ClientSession session) {
        Long pid = run.system().cluster().process(session.node()).pid();
        if (object != Replicated.BROADCAST || pid.equals(informed.get(session.node()))) {
            return Reply.ok(null, -1, null);
        }
        Map<String, ?> body =
                Map.of("topology", settings.topology().neighbours(run.system().nodes()));
        Reply reply = session.send(new Rpc("topology", body, true, null));
        if (reply.outcome() == Outcome.OK) {
            informed.put(session.node(), pid);
        }
        return reply;
    }

    private Reply send(ClientSession session, Rpc rpc) {
        String error = inform(session).error();
        if (error != null) {
            return Reply.fail(
                    error.startsWith(Sends.NOT_SENT) ? error : Sends.notSent("the node has no topology"), null);
        }
        return Calls.send(run, session, rpc);
    }

    @Override
    public Client client(ClientSession session) {
        sessions.add(session);
        begunNanos = System.nanoTime();
        boolean mayRead = session.group().mix().size() > 1;
        return operation -> operation.isRead() || (mayRead && mustRead())
                ? read(session, new Invocation(Operation.READ, null, null, MaelstromWorkload.MODE))
                : add(session);
    }

    private boolean mustRead() {
        long addFor = settings.ending().addFor().toNanos();
        return reads.get() < Math.min(adds.get() - 1, FIRST_ADDS)
                || (addFor > 0 && System.nanoTime() - begunNanos > addFor && adds.get() > FIRST_ADDS);
    }

    private Reply read(ClientSession session, Invocation invocation) {
        reads.incrementAndGet();
        return session.record(invocation, () -> send(session, read), this::value);
    }

    private Object value(Reply reply) {
        return Objects.requireNonNullElse(read.resultOf(reply), List.of());
    }

    private Reply add(ClientSession session) {
        long number = adds.getAndIncrement();
        long value = object.isSet() ? number : session.random().nextInt(object == Replicated.G_COUNTER ? 0 : -5, 5);
        Rpc rpc = new Rpc(object.add, Map.of(object.argument, value), true, null);
        Reply reply = session.record(
                new Invocation(object.add, null, value, null), () -> asInMaelstrom(send(session, rpc)), ok -> null);
        if (reply.outcome() != Outcome.FAIL) {
            elements.add(value);
            sum.addAndGet(value);
        }
        if (reply.outcome() == Outcome.INFO) {
            isSumUncertain = true;
        }
        return reply;
    }

    /**
     * Returns the reply as Maelstrom would count it. Maelstrom's counters allow an add to take effect after any error,
     * so programs pass on the errors of a service.
     */
    private Reply asInMaelstrom(Reply reply) {
        String error = reply.error();
        return !object.isSet() && error != null && error.startsWith("error") ? Reply.info(error, reply.node()) : reply;
    }

    /** Makes the final reads. They begin in random order, as in Maelstrom: the set rule judges the last. */
    @Override
    public List<String> finish(ClientSession session) throws InterruptedException {
        awaitRecovery(session);
        if (!run.isInterrupted()) {
            Collections.shuffle(sessions, new Random(session.random().nextLong()));
            Invocation last = Invocation.finalRead(null, MaelstromWorkload.MODE);
            CompletableFuture.allOf(sessions.stream()
                            .map(client -> CompletableFuture.runAsync(
                                    () -> read(client, last), task -> new Thread(task, "final-read").start()))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        }
        return List.of();
    }

    private void awaitRecovery(ClientSession session) throws InterruptedException {
        long start = System.nanoTime();
        long probe =
                settings.ending().isEarly() && (object.isSet() || !isSumUncertain) ? FIRST_PROBE_NANOS : Long.MAX_VALUE;
        while (System.nanoTime() - start < RECOVERY.toNanos() && !run.isInterrupted()) {
            if (System.nanoTime() - start >= probe) {
                if (run.system().nodes().stream().allMatch(node -> hasConverged(session.at(node)))) {
                    return;
                }
                probe = (System.nanoTime() - start) * 3 / 2;
            }
            Thread.sleep(20);
        }
    }

    /** Returns whether nothing is left that could still reach the node. The read is not recorded. */
    private boolean hasConverged(ClientSession session) {
        Reply reply = send(session, read);
        return reply.outcome() == Outcome.OK
                && (value(reply) instanceof List<?> list
                        ? new HashSet<Object>(list).containsAll(elements)
                        : value(reply).equals(sum.get()));
    }
}
