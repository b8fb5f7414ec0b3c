package dev.minos.testbed.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Cluster;
import dev.minos.fault.Effect;
import dev.minos.fault.Evidence;
import dev.minos.fault.Fault;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.life.ProcessLog;
import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.WarmCluster;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.system.internal.spi.UnbreakableCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Workloads that run at the same time on one store each get the verdict that their own keys deserve. */
final class CompanionProperties {
    static List<WorkloadKind> kinds() {
        return WorkloadKinds.load().usable().stream()
                .filter(kind -> cell(kind).whyLeftOut() == null && kind.takesFreshKeys())
                .toList();
    }

    @Property(tries = 2, shrinking = ShrinkingMode.OFF)
    void onlyTheWorkloadWhoseKeysAreLostIsViolated(@ForAll long seed) throws Exception {
        List<WorkloadKind> pair = new Random(seed)
                .ints(2, 0, kinds().size())
                .mapToObj(kinds()::get)
                .toList();
        verify(pair.get(0), pair.get(1), Math.floorMod(seed, 2));
    }

    @TakesLong
    @ParameterizedTest
    @MethodSource("kinds")
    void soItIsInEveryPair(WorkloadKind episode) throws Exception {
        for (WorkloadKind companion : kinds()) {
            verify(episode, companion, (kinds().indexOf(episode) + kinds().indexOf(companion)) % 2);
        }
    }

    /** The store is correct in the first episode. In the second it forgets one workload's keys at the final writes. */
    private static void verify(WorkloadKind first, WorkloadKind second, int broken) throws Exception {
        Path directory = Files.createTempDirectory("companions");
        Store store = new Store();
        List<Scenario> pair = List.of(cell(first).scenario(), cell(second).scenario());
        try (WarmCluster cluster = cluster(store, directory)) {
            assertEnds(List.of(Conclusion.EXPECTED, Conclusion.EXPECTED), run(cluster, pair, directory.resolve("a")));

            // A loss is certain only after this time.
            store.lag = Duration.ofMillis(500);
            String prefix = "s" + (4 + broken) + "-";
            AtomicBoolean isQuiet = new AtomicBoolean();
            store.alter = (request, reply) -> {
                isQuiet.compareAndSet(false, request.key().startsWith(prefix + "final-"));
                return isQuiet.get() && !request.changes() && request.key().startsWith(prefix)
                        ? new Versions().serve(request, key -> null)
                        : reply;
            };
            List<Conclusion> expected = new ArrayList<>(List.of(Conclusion.EXPECTED));
            expected.add(broken, Conclusion.VIOLATED);
            assertEnds(expected, run(cluster, pair, directory.resolve("b")));
            assertEquals(1, cluster.clustersStarted());
            assertTrue(store.isClosed);
        } finally {
            Trees.remove(directory);
        }
    }

    @Test
    void aCompanionThatTestedTooLittleCostsNeitherAVerdictNorTheCluster(@TempDir Path directory) throws Exception {
        Store store = new Store();
        store.alter = (request, reply) -> request.key().startsWith("s3-")
                        && !request.changes()
                        && Thread.currentThread().getName().startsWith("client-")
                ? Reply.fail("busy", null)
                : reply;
        Scenario registers = cell(RegisterWorkload.KIND).scenario();
        try (WarmCluster cluster = cluster(store, directory)) {
            assertEnds(
                    List.of(Conclusion.EXPECTED, Conclusion.UNKNOWN),
                    run(cluster, List.of(registers, registers), directory.resolve("a")));
            assertFalse(store.isClosed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aWorkloadThatAnotherStopsEarlyIsUnknown(int broken, @TempDir Path directory) throws Exception {
        Store store = new Store();
        store.alter = (request, reply) ->
                request.key().startsWith("s" + (2 + broken) + "-") && reply.value() != null && !request.changes()
                        ? Reply.ok("invented", -1, null)
                        : reply;
        try (WarmCluster cluster = cluster(store, directory)) {
            List<RunResult> results = run(cluster, List.of(untilStopped(), untilStopped()), directory.resolve("a"));

            List<Conclusion> expected = new ArrayList<>(List.of(Conclusion.UNKNOWN));
            expected.add(broken, Conclusion.VIOLATED);
            assertEnds(expected, results);
            assertTrue(results.get(1 - broken).sentence().contains("workload ended the run early"));
        }
    }

    @Test
    void anInterruptionEndsAll(@TempDir Path directory) throws Exception {
        Store store = new Store();
        try (WarmCluster cluster = cluster(store, directory)) {
            store.alter = (request, reply) -> {
                cluster.interrupt();
                return reply;
            };
            List<RunResult> results = run(cluster, List.of(untilStopped(), untilStopped()), directory.resolve("a"));

            assertEquals(
                    List.of(Cause.INTERRUPTED, Cause.INTERRUPTED),
                    results.stream().map(RunResult::cause).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFaultThatCannotBeInjectedCostsTheVerdictOnlyIfNoOtherTookEffect(boolean hasOther, @TempDir Path directory)
            throws Exception {
        Scenario episode = ScenarioBuilder.of(cell(RegisterWorkload.KIND).scenario(), draft -> {
            draft.generated = true;
            draft.schedule = List.of();
            draft.timing = new Timing(
                    Duration.ZERO, Timing.AS_PLANNED, draft.timing.quiet(), draft.timing.recoverWithin(), false);
            draft.plan = new Plan(Stream.of("isolate n1", "isolate n2")
                    .limit(hasOther ? 2 : 1)
                    .map(line -> new Plan.Step(
                            Duration.ZERO,
                            Duration.ofMillis(50),
                            Fault.parse(line),
                            Plan.Start.THEN,
                            null,
                            new Plan.Until(60, Duration.ofSeconds(20))))
                    .toList());
        });
        Store store = new Store();
        store.takesFaults = true;
        try (WarmCluster cluster = new WarmCluster(setup(store).withDrawnFaults(), directory)) {
            for (RunResult result : run(cluster, List.of(episode, episode), directory.resolve("a"))) {
                assertEquals(hasOther, result.conclusion() == Conclusion.EXPECTED, result.sentence());
                assertEquals(!hasOther, result.sentence().contains("it is broken"), result.sentence());
            }
        }
    }

    private record Isolation(List<String> nodes, boolean works) implements Effect {
        @Override
        public void install() throws IOException {
            if (!works) {
                throw new IOException("it is broken");
            }
        }

        @Override
        public Evidence installed() {
            return undone();
        }

        @Override
        public void undo() {}

        @Override
        public Evidence undone() {
            return new Evidence(true, new TreeMap<>());
        }
    }

    private static Scenario untilStopped() {
        return ScenarioFile.parse("long.yaml", """
                name: long
                description: Ends at a violation.
                nodes: 3
                workload: {keys: 3, clients: [{count: 3, rate: 150, mix: {write: 1, consistent-read: 1}}]}
                warm-up: 0s
                time: 60s
                stop-at-violation: [consistent]
                expect: {consistent: linearizable}
                """);
    }

    private static void assertEnds(List<Conclusion> expected, List<RunResult> results) throws Exception {
        assertEquals(
                expected,
                results.stream().map(RunResult::conclusion).toList(),
                results.stream()
                        .map(one -> one.scenario().workload().kind().word() + ": " + one.sentence())
                        .toList()
                        .toString());
        for (RunResult result : results) {
            RecordedRun recorded = new RecordedRun(result.directory());
            assertEquals(result.cause(), recorded.recheck(recorded.history()).cause());
            assertEquals(files(results.get(0)), files(result));
        }
    }

    private static Set<Path> files(RunResult result) throws Exception {
        try (Stream<Path> files = Files.walk(result.directory())) {
            return files.map(result.directory()::relativize).collect(Collectors.toSet());
        }
    }

    private static List<RunResult> run(WarmCluster cluster, List<Scenario> all, Path directory) throws Exception {
        return cluster.run(all.get(0), all.subList(1, all.size()), directory);
    }

    private static Cell cell(WorkloadKind kind) {
        return new Cell(kind, Guarantee.LINEARIZABLE, Misbehaviour.NONE, Cell.Extent.ALL, Cell.Extent.ALL);
    }

    private static WarmCluster cluster(Store store, Path directory) {
        return new WarmCluster(setup(store), directory);
    }

    private static ScenarioRun.Setup setup(Store store) {
        Console silent = Console.silent();
        return new ScenarioRun.Setup(1, null, "test", (scenario, home) -> store, silent);
    }

    /** One correct store for all workloads, whose replies a test can alter. */
    private static final class Store extends ForwardingSystem implements BoundedLag {
        private volatile BiFunction<Request, Reply, Reply> alter = (request, reply) -> reply;
        private Duration lag = Duration.ofSeconds(30);
        private boolean isClosed;
        private boolean takesFaults;

        Store() {
            super(new MatrixStore(cell(RegisterWorkload.KIND), 0));
        }

        @Override
        public Set<Capability> capabilities() {
            return Stream.concat(super.capabilities().stream(), kinds().stream().flatMap(kind -> kind.needs().stream()))
                    .collect(Collectors.toSet());
        }

        @Override
        public SystemClient client(String node, Duration timeout) {
            SystemClient client = super.client(node, timeout);
            return new SystemClient() {
                @Override
                public Reply execute(Request request) {
                    return alter.apply(request, client.execute(request));
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public Cluster cluster() {
            if (!takesFaults) {
                return super.cluster();
            }
            return new UnbreakableCluster(nodes(), "it is simulated") {
                /** One that is alive, and to which nothing has happened. */
                @Override
                public NodeProcess process(String node) {
                    return (NodeProcess) Proxy.newProxyInstance(
                            NodeProcess.class.getClassLoader(),
                            new Class<?>[] {NodeProcess.class},
                            (proxy, method, arguments) -> switch (method.getName()) {
                                case "isAlive" -> true;
                                case "pid" -> 1L;
                                case "log" -> Path.of("/dev/null");
                                case "lives" -> new ProcessLog(Path.of("/dev/null"));
                                default -> false;
                            });
                }

                @Override
                public Effect effect(Fault fault) {
                    return new Isolation(List.of("n2"), fault.line().contains("n2"));
                }
            };
        }

        @Override
        public Duration longestLag() {
            return lag;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
