package dev.minos.scenario.internal.execute.client;

import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.internal.describe.Thrown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs each client of a workload on its own thread, and assigns the clients to the nodes in turn. An exception from the
 * workload's code becomes one of the {@link #failures}. The class belongs to the thread of the run, except for
 * {@link #failures}.
 */
public final class Clients implements AutoCloseable {
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(10);

    private final ClientContext context;
    private final Session closing;
    private final Map<Thread, Session> threads = new LinkedHashMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    /** The workload's clients; null if they could not be created or set up. */
    private @Nullable WorkloadClients workload;

    private int successors;

    private Clients(ClientContext context, Session closing) {
        this.context = context;
        this.closing = closing;
    }

    public static Clients start(ClientContext context, SplittableRandom random) throws InterruptedException {
        return start(context, context.system().nodes(), random);
    }

    /** @param homes the nodes to which the clients are assigned in turn */
    public static Clients start(ClientContext context, List<String> homes, SplittableRandom random)
            throws InterruptedException {
        List<Session> sessions = new ArrayList<>();
        for (ClientGroup group : context.workload().groups()) {
            for (int i = 0; i < group.clients(); i++) {
                String home = homes.get(i % homes.size());
                sessions.add(Session.ofClient(context, sessions.size(), group, home, random.split()));
            }
        }
        Clients clients = new Clients(context, Session.closing(context, homes.get(0), random.split()));
        clients.start(sessions);
        return clients;
    }

    private void start(List<Session> sessions) throws InterruptedException {
        try (closing) {
            WorkloadClients created = context.workload().kind().clients(context);
            created.setUp(closing);
            for (Session session : sessions) {
                WorkloadClients.Client client = created.client(session);
                Thread thread = Threads.daemon("client-" + session.number(), () -> run(client, session));
                threads.put(thread, session);
            }
            workload = created;
        } catch (RuntimeException | Error e) {
            fail("the set-up", e);
            return;
        }
        threads.keySet().forEach(Thread::start);
    }

    private void run(WorkloadClients.Client client, Session session) {
        try (session;
                AutoCloseable ignored = client::close) {
            ClientGroup group = session.group();
            Pace pace = context.state().pace();
            new RateLimiter(context.state(), () -> pace.intervalNanos(group.rate(), session.random()))
                    .keep(
                            () -> Objects.requireNonNull(
                                    client.perform(group.draw(session.random())), "perform() returned null"),
                            () -> context.backsOffFrom(session.node()));
        } catch (Exception | Error e) {
            fail("client " + session.number(), e);
        }
    }

    private void fail(String part, Throwable thrown) {
        failures.add(part + " of the workload '" + context.workload().kind().word() + "' threw " + Thrown.text(thrown));
        // The silence of a dead client must not count as a stall of the store.
        context.state().enough();
    }

    /**
     * Returns the exceptions of the workload's code, as text. They fail the run, because it no longer has the clients
     * that its scenario names.
     */
    public List<String> failures() {
        List<String> all = List.copyOf(failures);
        return all.size() < 2 ? all : List.of(all.get(0) + ", and " + (all.size() - 1) + " more");
    }

    /** Stops the clients, and returns whether all of them ended in time. */
    public boolean stop(Duration patience) throws InterruptedException {
        context.state().stopClients();
        // Wake the clients that are pausing.
        threads.keySet().forEach(LockSupport::unpark);
        long deadline = System.nanoTime() + patience.toNanos();
        for (Thread thread : threads.keySet()) {
            long left = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
            thread.join(Math.max(1, left));
        }
        return threads.keySet().stream().noneMatch(Thread::isAlive);
    }

    /**
     * Runs the workload's final reads and returns the liveness failures that they found. It may add to
     * {@link #failures}.
     */
    public List<String> finish() throws InterruptedException {
        try (closing) {
            return workload == null ? List.of() : List.copyOf(workload.finish(closing));
        } catch (RuntimeException | Error e) {
            fail("the final reads", e);
            return List.of();
        } finally {
            // The final reads may have used the sessions of clients again.
            threads.forEach((thread, session) -> {
                if (!thread.isAlive()) {
                    session.close();
                }
            });
        }
    }

    /**
     * Lets a new client at each node repeat an operation until the check passes. Returns the check's failure, or null
     * if it passed.
     */
    public @Nullable String repeat(OperationKind operation, Supplier<@Nullable String> check)
            throws InterruptedException {
        ClientGroup group = new ClientGroup(1, 0, Map.of(operation, 1));
        List<WorkloadClients.Client> late = new ArrayList<>();
        try (closing) {
            for (String node : context.system().members()) {
                late.add(Objects.requireNonNull(workload)
                        .client(closing.successor(closing.number() + ++successors, group, node)));
            }
            return context.settle(() -> {
                late.forEach(client -> client.perform(operation));
                return check.get();
            });
        } finally {
            late.forEach(WorkloadClients.Client::close);
        }
    }

    @Override
    public void close() throws InterruptedException {
        stop(CLOSE_PATIENCE);
    }
}
