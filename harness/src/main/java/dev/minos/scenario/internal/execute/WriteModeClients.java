package dev.minos.scenario.internal.execute;

import dev.minos.fault.internal.support.Threads;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.Recorder;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.Thrown;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.scenario.internal.describe.state.RegisterState;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.execute.client.ClientLog;
import dev.minos.scenario.internal.execute.client.RateLimiter;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.finals.WriteModeCheck;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.WriteModes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Writes in each of the system's write modes beside the workload. An instance belongs to the thread of the run.
 *
 * <p>A mode has a client at every node, a new key for every write or a log for every client, and a history of its own.
 * Its writes are therefore no part of any other check: their loss cannot convict a read mode or another write mode, and
 * a write that a deposed primary acknowledges does not count as progress of the cluster.
 */
final class WriteModeClients implements AutoCloseable {
    /** Writes a second of each client. */
    private static final int RATE = 10;

    /** A scenario's timeout may be too short for a durable write, or for a client program that starts with the run. */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration STOP_PATIENCE = Duration.ofSeconds(10);

    private final ClientContext context;
    private final Map<WriteModes.Mode, Recorder> recorders = new LinkedHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    /** Counts these writes, which keeps them out of the run's figures. */
    private final RunState uncounted = new RunState();

    /**
     * Prepares the write modes. There are no clients unless the run can prove a loss: it must end, and read single keys
     * or logs.
     */
    WriteModeClients(RunFacts run, ClientContext context) throws IOException {
        this.context = context;
        if (run.scenario().timing().endless()
                || !(isOfLogs() || context.workload().kind().isOfRegisters())
                || context.workload().readModes().isEmpty()) {
            return;
        }
        for (WriteModes.Mode mode : WriteModes.of(context.system())) {
            Path directory = Files.createDirectories(run.directory().path().resolve("write-modes"));
            recorders.put(mode, Recorder.create(directory.resolve(mode.name() + ".jsonl"), run.clock()));
        }
    }

    private boolean isOfLogs() {
        return context.workload().kind().needs().contains(Logs.CAPABILITY);
    }

    /** Starts the clients, which write until those of the workload are told to stop. */
    void start() {
        List<String> nodes = context.system().nodes();
        recorders.forEach((mode, recorder) -> {
            for (int i = 0; i < nodes.size(); i++) {
                String node = nodes.get(i);
                String name = mode.name() + "-" + i;
                ClientLog log = log(recorder, i);
                Thread thread = Threads.daemon("writer-" + name, () -> write(mode, name, node, log));
                threads.add(thread);
                thread.start();
            }
        });
    }

    /** Returns the log of a client. The number after those of the clients is that of the final reads. */
    private ClientLog log(Recorder recorder, int client) {
        return new ClientLog(
                recorder, uncounted, client, context.system().nodes().size() + 1);
    }

    private void write(WriteModes.Mode mode, String name, String node, ClientLog log) {
        AtomicLong writes = new AtomicLong();
        Duration timeout = Collections.max(List.of(context.workload().timeout(), MIN_TIMEOUT));
        try (SystemClient client = context.system().client(node, timeout)) {
            new RateLimiter(context.state(), RATE).keep(() -> {
                if (isOfLogs()) {
                    Logs.Send send = new Logs.Send(name, writes.incrementAndGet(), mode.name());
                    Invocation entry = new Invocation(Logs.SEND, null, send.argument(), null);
                    return log.record(entry, node, () -> client.execute(send), send::result);
                }
                String value = name + "-" + writes.incrementAndGet();
                WriteModes.Write write = new WriteModes.Write(WriteOnceKeys.keyOf(value), value, mode.name());
                return log.record(write.plain(), node, () -> client.execute(write));
            });
        } catch (RuntimeException | Error e) {
            failures.add("a client of the write mode '" + mode.name() + "' threw " + Thrown.text(e));
        }
    }

    /** Returns what the first client that failed has thrown. */
    List<String> failures() {
        return failures.stream().limit(1).toList();
    }

    /** Returns a check for each mode. The clients must have stopped. */
    List<WriteModeCheck> checks() {
        List<WriteModeCheck> checks = new ArrayList<>();
        recorders.forEach((mode, recorder) -> {
            History writes = recorder.snapshot();
            WorkloadState state = isOfLogs()
                    ? Objects.requireNonNull(context.workload().kind().state(writes, context.workload()))
                    : RegisterState.of(writes);
            long acknowledged = IntStream.range(0, writes.size())
                    .filter(i -> writes.outcome(i) == Outcome.OK)
                    .count();
            checks.add(new WriteModeCheck(
                    mode,
                    state,
                    acknowledged,
                    recorder,
                    log(recorder, context.system().nodes().size())));
        });
        return checks;
    }

    /** Stops the clients. Their histories stay readable, and open for the reads of {@link #checks}. */
    void stop() throws InterruptedException {
        context.state().stopClients();
        long deadline = System.nanoTime() + STOP_PATIENCE.toNanos();
        for (Thread thread : threads) {
            thread.join(Math.max(1, (deadline - System.nanoTime()) / 1_000_000));
        }
        threads.clear();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        try {
            stop();
        } finally {
            for (Recorder recorder : recorders.values()) {
                recorder.close();
            }
        }
    }
}
