package dev.minos.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Cluster;
import dev.minos.fault.Effect;
import dev.minos.fault.Evidence;
import dev.minos.fault.Fault;
import dev.minos.fault.Network;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.RunView;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Guarantee;
import dev.minos.system.InProcessSystem;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run passes only if its faults came as they were written. */
final class PlanVerdictTest {
    private static final String SCENARIO = """
            name: plan
            description: Short faults.
            nodes: 3
            workload: {keys: 1, clients: [{count: 3, rate: 600, mix: {write: 1, consistent-read: 1}}]}
            warm-up: 100ms
            quiet: 100ms
            expect: {consistent: linearizable}
            """;

    @TempDir
    private Path directory = Path.of("");

    /** It always serves, but has no leader from a kill until so many faults have been healed. */
    private static final class Store extends InProcessSystem implements Cluster {
        private final Map<String, String> data = new HashMap<>();
        private final int healsUntilElection;
        private int healsLeft;

        Store(int healsUntilElection) {
            super("map", 3);
            this.healsUntilElection = healsUntilElection;
        }

        @Override
        public List<ReadMode> readModes() {
            return List.of(new ReadMode("consistent", Guarantee.LINEARIZABLE, ReadMode.Role.STRONGEST));
        }

        @Override
        public SystemClient client(String node, Duration timeout) {
            return new SystemClient() {
                @Override
                public Reply execute(Request request) {
                    synchronized (data) {
                        if (request instanceof Request.Write write) {
                            data.put(write.key(), write.value());
                        }
                        return Reply.ok(data.get(request.key()), -1, node);
                    }
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public Cluster cluster() {
            return this;
        }

        @Override
        public synchronized @Nullable String leader() {
            return healsLeft > 0 ? null : "n3";
        }

        @Override
        public NodeProcess process(String node) {
            return super.cluster().process(node);
        }

        @Override
        public Network network() {
            return super.cluster().network();
        }

        @Override
        public Path directory(String node) {
            return super.cluster().directory(node);
        }

        @Override
        public Effect effect(Fault fault) {
            return new Effect() {
                @Override
                public List<String> nodes() {
                    return List.of(fault.line().split(" ", -1)[1]);
                }

                @Override
                public void install() {
                    synchronized (Store.this) {
                        healsLeft += fault.line().startsWith("kill") ? healsUntilElection : 0;
                    }
                }

                @Override
                public Evidence installed() {
                    return new Evidence(true, new TreeMap<>());
                }

                @Override
                public void undo() {
                    synchronized (Store.this) {
                        healsLeft = Math.max(0, healsLeft - 1);
                    }
                }

                @Override
                public Evidence undone() {
                    return installed();
                }
            };
        }
    }

    @Test
    void aStepThatMissesTheFaultWhichItWasToOverlapIsNamed() throws Exception {
        RunResult result = run(1, "plan: ['0s +600ms kill n1', '300ms +100ms pause leader']", view -> {});
        assertEquals(Conclusion.UNKNOWN, result.conclusion(), result.sentence());
        assertTrue(
                result.sentence().matches("(?s).*'300ms \\+100ms pause leader' began .* late.*overlap.*kill n1.*"),
                result.sentence());
    }

    @Test
    void aStepThatALaterOneOvertakesIsNamed() throws Exception {
        String plan = "plan: ['0s +200ms kill n1', '300ms +100ms pause leader', '700ms +100ms pause n2']";
        RunResult result = run(2, plan, view -> {});
        assertEquals(Conclusion.UNKNOWN, result.conclusion(), result.sentence());
        assertTrue(result.sentence().matches("(?s).*pause leader' began .* late.*pause n2.*"), result.sentence());
    }

    @Test
    void aPlanThatRanAsWrittenPasses() throws Exception {
        String plan = "plan: ['0s +300ms kill n1', 'with 0s +300ms pause n2', 'then 0s +200ms pause leader']";
        RunResult result = run(1, plan, view -> {});
        assertEquals(Conclusion.EXPECTED, result.conclusion(), result.sentence());
    }

    @Test
    void aFaultThatAPersonHealsIsRecordedAndKeepsTheRunFromPassing() throws Exception {
        RunResult result = run(
                0,
                "plan: ['0s +800ms pause n1']",
                view -> Threads.start("person", () -> {
                    if (Waiting.until(() -> !view.faults().isEmpty(), Duration.ofSeconds(30))) {
                        view.heal();
                    }
                }));
        assertTrue(result.sentence().contains("'pause n1' was healed by hand"), result.sentence());
        assertEquals(Conclusion.UNKNOWN, result.conclusion(), result.sentence());
        assertTrue(Files.readString(new RunDirectory(directory).faults()).contains("\"reason\":\"by hand"));
    }

    private RunResult run(int healsUntilElection, String lines, Consumer<RunView> watcher) throws Exception {
        Console silent = Console.silent();
        ScenarioRun.Setup setup =
                new ScenarioRun.Setup(1, null, "test", (scenario, run) -> new Store(healsUntilElection), silent);
        return new ScenarioRun(
                        ScenarioFile.parse("s.yaml", SCENARIO + lines),
                        setup.watchedBy(watcher),
                        new RunDirectory(directory))
                .run();
    }
}
