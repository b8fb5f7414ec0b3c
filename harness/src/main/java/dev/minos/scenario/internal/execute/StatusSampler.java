package dev.minos.scenario.internal.execute;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.life.ProcessLogs;
import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.internal.execute.event.EventMonitor;
import dev.minos.scenario.internal.judge.stored.RunJson;
import dev.minos.scenario.internal.record.SampleFile;
import dev.minos.system.NodeStatus;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Polls every node's status and writes it to {@code status.jsonl}: five times a second around faults and role changes,
 * twice a second while the cluster is steady. While a trigger waits it polls faster, and writes the additional samples
 * only if they show a change. Each node has its own thread, so that a paused node does not hide the others. The class
 * is thread-safe.
 */
final class StatusSampler implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration STEADY_INTERVAL = Duration.ofMillis(500);
    private static final Duration STEADY_AFTER = Duration.ofSeconds(1);

    private static final Duration ARMED_INTERVAL = Duration.ofMillis(10);

    private final SystemUnderTest system;
    private final LongSupplier nanos;
    private final SampleFile out;
    private final Map<String, NodeStatus> latest = new ConcurrentHashMap<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final BooleanSupplier hasFault;
    private volatile long changedNanos = System.nanoTime();
    private volatile @Nullable EventMonitor events;
    private volatile ObjLongConsumer<String> onReady = (node, nanos) -> {};

    private StatusSampler(SystemUnderTest system, LongSupplier nanos, SampleFile out, BooleanSupplier hasFault) {
        this.hasFault = hasFault;
        this.system = system;
        this.nanos = nanos;
        this.out = out;
    }

    static StatusSampler start(SystemUnderTest system, Path file, LongSupplier nanos, BooleanSupplier hasFault)
            throws IOException {
        StatusSampler sampler = new StatusSampler(system, nanos, SampleFile.create(file), hasFault);
        for (String node : system.nodes()) {
            Thread thread = Threads.start("status-" + node, () -> sampler.watch(node));
            sampler.threads.add(thread);
        }
        return sampler;
    }

    /** Returns the status of the leader with the highest term that responded lately, for the progress line. */
    Optional<NodeStatus> leader() {
        return latest.values().stream().filter(NodeStatus::leads).max(Comparator.comparingLong(NodeStatus::term));
    }

    /** Returns what each node said when it was last asked; those that did not answer are missing. */
    Map<String, NodeStatus> latest() {
        return Map.copyOf(latest);
    }

    /** Gives every status from now on to the monitor and the records of the processes. */
    void reportTo(EventMonitor monitor, ProcessLogs logs) {
        onReady = logs::wasReady;
        events = monitor;
        expectChange();
    }

    /** Samples at once, and at the higher rate for a while. */
    void expectChange() {
        changedNanos = System.nanoTime();
        threads.forEach(LockSupport::unpark);
    }

    private Duration interval() {
        boolean isSteady = System.nanoTime() - changedNanos > STEADY_AFTER.toNanos() && !hasFault.getAsBoolean();
        return isSteady ? STEADY_INTERVAL : INTERVAL;
    }

    private void watch(String node) {
        long writtenNanos = System.nanoTime();
        String written = "";
        while (!out.isClosed()) {
            long started = System.nanoTime();
            EventMonitor monitor = events;
            ObjectNode sample = sample(node);
            if (monitor != null) {
                monitor.status(node, latest.get(node));
            }
            boolean isArmed = monitor != null && monitor.awaitsStatus();
            String state =
                    sample.path("role").asText() + " " + sample.path("term").asText();
            try {
                if (!isArmed || !state.equals(written) || started - writtenNanos >= INTERVAL.toNanos()) {
                    out.write(sample);
                    written = state;
                    writtenNanos = started;
                }
            } catch (IOException e) {
                return; // The disk is full or the file is closed: the run's verdict does not rest on samples.
            }
            long took = System.nanoTime() - started;
            long rest = interval().toNanos() - took;
            // A status that is costly, such as one that runs a command, gets at most a fifth of the time.
            LockSupport.parkNanos(isArmed ? Math.min(rest, Math.max(ARMED_INTERVAL.toNanos(), 4 * took)) : rest);
        }
    }

    private ObjectNode sample(String node) {
        ObjectNode json = RunJson.object().put("time", nanos.getAsLong()).put("node", node);
        try {
            long requestedNanos = System.nanoTime();
            NodeStatus status = system.status(node);
            if (status.ready()) {
                onReady.accept(node, requestedNanos);
            }
            NodeStatus before = latest.put(node, status);
            if (before == null
                    || before.term() != status.term()
                    || !before.role().equals(status.role())) {
                changedNanos = System.nanoTime();
            }
            return json.put("role", status.role())
                    .put("term", status.term())
                    .put("leader", status.leader())
                    .put("commit", status.commit())
                    .put("applied", status.applied())
                    .put("ready", status.ready());
        } catch (IOException e) {
            latest.remove(node);
            changedNanos = System.nanoTime();
            return json.put("error", Secrets.of(system).masked(String.valueOf(e.getMessage())));
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
        threads.forEach(LockSupport::unpark);
    }
}
