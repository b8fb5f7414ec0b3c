package dev.minos.scenario.internal.run;

import dev.minos.fault.internal.support.Threads;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.Recorder;
import dev.minos.scenario.Check;
import dev.minos.scenario.Clause;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Observations;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.WriteModeResult;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.ClientLog;
import dev.minos.scenario.internal.client.RateLimiter;
import dev.minos.scenario.internal.client.ReadBack;
import dev.minos.scenario.internal.client.RunState;
import dev.minos.scenario.internal.output.RunFacts;
import dev.minos.scenario.internal.result.Judge;
import dev.minos.scenario.internal.state.RegisterState;
import dev.minos.scenario.internal.verdict.Checks;
import dev.minos.scenario.internal.verdict.Thrown;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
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
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Writes in each of the system's write modes beside the workload, and counts what each mode lost. Belongs to the thread
 * of the run.
 *
 * <p>A mode has a client at every node, a new key for every write or a log for every client, and a history of its own. Its writes are therefore no
 * part of any other check: their loss cannot convict a read mode or another write mode, and a write that a deposed
 * primary acknowledges does not count as progress of the cluster.
 */
final class WriteModeClients implements AutoCloseable {
    /** Writes a second of each client. */
    private static final int RATE = 10;

    /** A scenario's timeout may be too short for a durable write, or for a client program that starts with the run. */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration STOP_PATIENCE = Duration.ofSeconds(10);

    private final ClientContext context;
    private final Scenario scenario;
    private final Map<WriteModes.Mode, Recorder> recorders = new LinkedHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    /** Counts these writes, which keeps them out of the run's figures. */
    private final RunState uncounted = new RunState();

    /** Without clients unless the run can prove a loss: it must end, and read single keys or logs. */
    WriteModeClients(RunFacts run, ClientContext context) throws IOException {
        this.context = context;
        this.scenario = run.scenario();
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

    /** The clients write until those of the workload are told to stop. */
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

    /** The number after those of the clients is that of the final reads. */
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

    /** What the first client that failed has thrown. */
    List<String> failures() {
        return failures.stream().limit(1).toList();
    }

    /** The results of a run that cannot read its writes back. */
    List<WriteModeResult> unchecked() {
        List<WriteModeResult> results = new ArrayList<>();
        recorders.forEach((mode, recorder) -> results.add(
                new WriteModeResult(mode.name(), mode.durable(), acknowledged(recorder.snapshot()), 0, List.of())));
        return results;
    }

    private static long acknowledged(History history) {
        return IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) == Outcome.OK)
                .count();
    }

    /** Reads the acknowledged writes back, the durable ones at every node. */
    List<WriteModeResult> check(FinalFindings findings) throws InterruptedException {
        List<WriteModeResult> results = new ArrayList<>();
        for (Map.Entry<WriteModes.Mode, Recorder> entry : recorders.entrySet()) {
            WriteModes.Mode mode = entry.getKey();
            History history = entry.getValue().snapshot();
            ClientLog log = log(entry.getValue(), context.system().nodes().size());
            WorkloadState state = isOfLogs()
                    ? Objects.requireNonNull(context.workload().kind().state(history, context.workload()))
                    : RegisterState.of(history);
            ReadBack.Result read = new ReadBack(
                            context, state, mode.durable() ? ReadBack.Scope.EVERY_NODE : ReadBack.Scope.ANY_NODE, log)
                    .run(ReadBack.READING.plus(context.state().elapsed()));
            boolean isIntact = mode.durable() && read.lost().isEmpty();
            if (isIntact) {
                findings.read(read);
                FinalChecks.readRefused(context, history, log);
            }
            findings.otherReads(violations(
                    mode, entry.getValue().snapshot(), isIntact ? scenario::expected : any -> Expectation.VIOLATION));
            long undecided = read.undecided().stream()
                    .mapToLong(key -> state.lacks(key, null).size())
                    .sum();
            results.add(new WriteModeResult(
                    mode.name(),
                    mode.durable(),
                    acknowledged(history),
                    acknowledged(history) - undecided,
                    read.lost().keys()));
        }
        return results;
    }

    /** The first in the reads of a mode's history. Where its writes may be lost, only an unwritten value is one. */
    private Observations violations(WriteModes.Mode mode, History history, Function<String, Expectation> expected) {
        Judge judge = new Judge(context.workload(), Judge.OPTIONS, null);
        List<Clause> found = history.modes().stream()
                .map(read -> judge.check(history, read, expected.apply(read)).result())
                .filter(result -> result.expectation() == Expectation.VIOLATION
                        ? result.claims().stream()
                                .anyMatch(claim ->
                                        Checks.hasFailed(claim) && claim.name().equals(Checks.WRITTEN_VALUES))
                        : result.verdict() == ModeResult.Word.VIOLATED && !result.met())
                .limit(1)
                .map(result -> Clause.Kind.OTHER.saying((result.expectation() == Expectation.LINEARIZABLE
                                ? "linearizability violation in "
                                : "violation in ")
                        + result.subject().title() + " of the write mode '" + mode.name() + "': "
                        + result.anomalies()
                                .get(0)
                                .description()
                                .replaceFirst("^The ", "the ")
                                .replaceFirst("\\.$", "")))
                .toList();
        return Observations.of(found, List.of());
    }

    /** The check of each mode, and why these results leave one untested. */
    static Observations observations(List<WriteModeResult> results) {
        List<Clause> untested = new ArrayList<>();
        List<Check> checks = new ArrayList<>();
        for (WriteModeResult result : results) {
            long unread = result.acknowledged() - result.checked();
            String gap = result.acknowledged() == 0
                    ? "no write in the mode '" + result.mode() + "' was acknowledged"
                    : unread == 0
                            ? null
                            : unread + " of " + result.acknowledged() + " writes in the mode '" + result.mode()
                                    + "' could not be read back";
            if (gap != null && (result.checked() == 0 || result.durable())) {
                untested.add(Clause.Kind.OTHER.saying(gap));
            }
            checks.add(Checks.of(Checks.DURABILITY, result.mode(), result.lost() > 0 ? result.text() : null, gap));
        }
        return Observations.of(List.of(), untested).and(Checks.listing(checks));
    }

    /** Stops the clients. Their histories stay readable, and open for the reads of {@link #check}. */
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
