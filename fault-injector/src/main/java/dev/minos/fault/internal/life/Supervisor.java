package dev.minos.fault.internal.life;

import dev.minos.fault.Cluster;
import dev.minos.fault.Disk;
import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Restarts the nodes of a cluster whose exit was no crash, as its operator would, unless a fault holds them down.
 * Safe for use by many threads.
 */
public final class Supervisor implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofMillis(100);

    /** A node that gives up at every start is restarted no more often than this. */
    private static final Duration BACK_OFF = Duration.ofSeconds(1);

    /** How long the next fault waits for a restarted node, and for a replaced one, which is sent the whole state. */
    private static final Duration RESTARTED = Duration.ofSeconds(5);

    private static final Duration JOINED = Duration.ofSeconds(60);

    /** An exit is recorded a moment after it has happened. */
    private static final Duration TELLING = Duration.ofMillis(300);

    private final Cluster cluster;
    private final ProcessLogs logs;
    private final Map<String, NodeProcess> processes = new ConcurrentHashMap<>();
    private final Map<String, Exception> failures = new ConcurrentHashMap<>();
    private final AtomicInteger restarts = new AtomicInteger();
    private final Map<String, Start> starting = new ConcurrentHashMap<>();
    private final Thread thread = Threads.daemon("supervisor", this::supervise);
    private volatile Store store;
    private volatile RecoveryDeadline deadline = new RecoveryDeadline();
    private volatile boolean isClosed;

    /**
     * What the supervisor knows of the store.
     *
     * @param quorum how many nodes it needs to serve
     * @param loggedVerbs those of the faults after which its description allows some lines
     * @param start how long its first start took; a restart may take as long
     */
    public record Store(Supplier<List<String>> members, int quorum, Set<String> loggedVerbs, Duration start) {}

    private record Start(BooleanSupplier isDone, Duration patience) {}

    /** Until {@link #start}, it restarts a node only when a fault of that node is healed. */
    public Supervisor(Cluster cluster) {
        this.cluster = cluster;
        this.logs = new ProcessLogs(cluster);
        this.store = new Store(cluster::nodes, 1, Set.of(), Duration.ZERO);
    }

    /**
     * Begins to watch a cluster that has started.
     *
     * @param logOf the log of a node that is no process of the testbed
     */
    public void start(Store started, Function<String, Path> logOf) {
        store = started;
        cluster.nodes().forEach(node -> process(node).ifPresent(process -> processes.put(node, process)));
        logs.start(
                started.quorum,
                started.loggedVerbs,
                node -> process(node).map(NodeProcess::lives).orElseGet(() -> new ProcessLog(logOf.apply(node))));
        thread.start();
    }

    private Optional<NodeProcess> process(String node) {
        try {
            return Optional.ofNullable(cluster.process(node));
        } catch (RuntimeException hasNoProcesses) {
            return Optional.empty();
        }
    }

    public boolean areAllNodesDown() {
        return !processes.isEmpty() && processes.values().stream().noneMatch(NodeProcess::isAlive);
    }

    public ProcessLogs logs() {
        return logs;
    }

    /** Begins a run, whose cluster has this time to recover from a fault. */
    public void allow(Duration recovery) {
        deadline = new RecoveryDeadline(recovery, store.start);
    }

    public RecoveryDeadline deadline() {
        return deadline;
    }

    /** To be called before a fault is injected. If it can take nodes down, they stay down until {@link #release}. */
    public void hold(Fault fault, Effect effect) {
        logs.injecting(fault, effect);
        deadline.injecting(effect);
        if (effect instanceof RecoveryDeadline.Shared waiting) {
            waiting.share(deadline);
        }
    }

    /** To be called when a fault has been undone. Returns the nodes that had exited by themselves and now start. */
    public List<String> release(Effect effect) throws IOException {
        ActiveFault active = logs.faults().get(effect);
        List<String> started = new ArrayList<>();
        if (active == null) {
            return started;
        }
        try {
            for (String node : active.kind().impact().mayStartNodesOnHealing() ? effect.nodes() : List.<String>of()) {
                NodeProcess process = process(node).orElse(null);
                if (process != null && restart(process, () -> true)) {
                    started.add(node);
                }
            }
            return started;
        } finally {
            logs.healed(effect, active);
            deadline.healed(effect);
        }
    }

    private void supervise() {
        while (!isClosed) {
            logs.refresh();
            // Replacing a node changes the members, which must not begin amid other faults.
            bringBack(logs.faults()::isEmpty);
            LockSupport.parkNanos(PERIOD.toNanos());
        }
    }

    /** Waits for the nodes that have exited, which the next fault would otherwise take for running. */
    public void catchUp() {
        bringBack(() -> true);
        starting.forEach((node, start) -> {
            NodeProcess process = cluster.process(node);
            boolean ignored = Waiting.until(
                    () -> !process.isAlive() || logs.isHeld(node) || logs.isCutOff(node) || start.isDone.getAsBoolean(),
                    start.patience.minus(logs.sinceStart(node)));
            starting.remove(node);
        });
    }

    private synchronized void bringBack(BooleanSupplier mayReplace) {
        processes.forEach((node, process) -> {
            BooleanSupplier isDue = () ->
                    !isClosed && !logs.isHeld(node) && logs.sinceStart(node).compareTo(BACK_OFF) > 0;
            try {
                if (restart(process, isDue)) {
                    starting.put(node, new Start(() -> cluster.isUp(node), RESTARTED));
                } else if (isDue.getAsBoolean() && isLost(process) && mayReplace.getAsBoolean() && replace(node)) {
                    starting.put(node, new Start(() -> Renewal.isDone(cluster, node), JOINED));
                } else if (isDue.getAsBoolean()) {
                    failures.remove(node);
                }
            } catch (IOException | RuntimeException e) {
                failures.put(node, e);
            }
        });
    }

    private boolean restart(NodeProcess process, BooleanSupplier isDue) throws IOException {
        if (!isDue.getAsBoolean() || !hasExited(process)) {
            return false;
        }
        synchronized (process) {
            if (!isDue.getAsBoolean() || !hasExited(process) || isLost(process)) {
                return false;
            }
            restarts.incrementAndGet();
            startUnlessAlive(cluster, process.name());
            return true;
        }
    }

    private boolean replace(String node) {
        try {
            Renewal.of(cluster, node);
            restarts.incrementAndGet();
            return true;
        } catch (IOException e) {
            // The cluster cannot change its members, or has no leader yet. The node counts as lost meanwhile.
            return false;
        }
    }

    /** Takes the process's lock, since the healing of another fault may start the node too. */
    public static void startUnlessAlive(Cluster cluster, String node) throws IOException {
        NodeProcess process = cluster.process(node);
        synchronized (process) {
            if (!process.isAlive()) {
                Optional.ofNullable(stepsOf(cluster, node)).ifPresent(DiskSteps::restarted);
                process.start();
            }
        }
    }

    /**
     * Whether a node that a fault has restarted is down to stay. One that has refused to start is started again, since the
     * fault still keeps the supervisor from that.
     */
    public static boolean staysDown(Cluster cluster, String node) {
        NodeProcess process = cluster.process(node);
        if (process.isAlive()) {
            return false;
        }
        ProcessLog log = process.lives();
        if (!Waiting.until(() -> process.isAlive() || process.wasEnded(), TELLING) || !log.hasRefused()) {
            return !process.isAlive();
        }
        try {
            if (log.sinceStart().compareTo(BACK_OFF) > 0) {
                startUnlessAlive(cluster, node);
            }
            return false;
        } catch (IOException e) {
            // The supervisor tries again, and reports that.
            return true;
        }
    }

    /** Null for a service, and for a node whose disk does not report its steps. */
    public static @Nullable DiskSteps stepsOf(Cluster cluster, String node) {
        Disk disk = cluster.nodes().contains(node) ? cluster.disk(node) : null;
        return disk == null ? null : disk.steps();
    }

    private boolean hasExited(NodeProcess process) {
        return process.wasEnded()
                && process.endedByItself()
                && store.members.get().contains(process.name());
    }

    /** Another start would meet the same damage again. */
    private boolean isLost(NodeProcess process) {
        return process.isDamaged() && hasExited(process) && !process.lives().hasMetError();
    }

    /** The nodes that do not run with the files that a fault has damaged, and that have not been replaced. */
    public synchronized List<String> lost() {
        return processes.values().stream()
                .filter(this::isLost)
                .map(NodeProcess::name)
                .sorted()
                .toList();
    }

    /** Whether a node is lost and cannot be replaced. */
    public boolean hasLost() {
        return !Renewal.isPossible(cluster) && !lost().isEmpty();
    }

    /**
     * Counts the exits that were followed by a restart, or are about to be.
     *
     * @throws IOException if the latest restart has failed
     */
    public synchronized long exits() throws IOException {
        for (Map.Entry<String, Exception> failure : failures.entrySet()) {
            if (hasExited(cluster.process(failure.getKey()))) {
                throw new IOException("Node " + failure.getKey() + " could not be restarted: "
                        + failure.getValue().getMessage());
            }
        }
        return restarts.get()
                + processes.values().stream().filter(this::hasExited).count();
    }

    /** To be called before the nodes are stopped. */
    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
        Threads.join(thread, JOINED);
    }
}
