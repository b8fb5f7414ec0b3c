package dev.minos.scenario.internal.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Cause;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.testing.harness.MapStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Episodes on a store in this JVM, whose data the test changes between them. */
final class WarmClusterTest {
    @TempDir
    private Path root = Path.of("");

    private final Store store = new Store();
    private final Map<String, String> data = store.data();
    /** Counts the writes of the current episode. */
    private final AtomicInteger writes = new AtomicInteger();

    private final class Store extends MapStore {
        Store() {
            super(3);
        }

        @Override
        public boolean needsTraffic() {
            return writes.get() < 20;
        }

        @Override
        protected synchronized Reply serve(String node, Request request) {
            writes.addAndGet(request.changes() ? 1 : 0);
            return super.serve(node, request);
        }
    }

    @Test
    void lostKeysOfAnEarlierEpisodeFailTheEpisodeAndItsRecheck() throws Exception {
        try (WarmCluster cluster = cluster()) {
            assertFalse(fails(run(cluster, "first", "linearizable")));
            assertFalse(fails(run(cluster, "second", "linearizable")));
            data.keySet().removeIf(key -> key.startsWith("s2-"));
            RunResult third = run(cluster, "third", "linearizable");
            assertEquals(Cause.SYSTEM_FAILURE, third.cause());
            assertTrue(
                    third.sentence().matches(".*earlier episode was lost.* at the end of second .*"), third.sentence());
            RecordedRun recorded = new RecordedRun(third.directory());
            assertEquals(third.sentence(), recorded.recheck(recorded.history()).sentence());
            assertEquals(
                    List.of("first", "second"),
                    cluster.earlier().stream().map(Scenario::name).toList());
            assertEquals(1, cluster.clustersStarted());
            assertFalse(fails(run(cluster, "fourth", "linearizable")));
            assertEquals(2, cluster.clustersStarted());
        }
        assertFalse(Files.exists(root.resolve("cluster")));
    }

    @Test
    void anEpisodeThatToleratesLossUnsettlesEarlierKeys() throws Exception {
        try (WarmCluster cluster = cluster()) {
            run(cluster, "first", "linearizable");
            data.clear();
            assertFalse(fails(run(cluster, "second", "any")));
            assertFalse(fails(run(cluster, "third", "linearizable")));
            assertEquals(1, cluster.clustersStarted());
        }
    }

    @Test
    void anEpisodeBeyondItsBudgetEndsAndIsJudged() throws Exception {
        try (WarmCluster cluster = cluster()) {
            cluster.limit(running -> data.size() > 2);
            RunResult result =
                    assertTimeoutPreemptively(Duration.ofMinutes(1), () -> run(cluster, "long", "linearizable", "30m"));
            assertFalse(fails(result), result.sentence());
            assertTrue(
                    cluster.phaseMillis().keySet().containsAll(List.of("starting", "running", "quiet", "final reads")));
        }
    }

    /** An episode that ends early may be inconclusive. */
    private static boolean fails(RunResult result) {
        return result.cause() != Cause.NONE && result.cause() != Cause.INCONCLUSIVE;
    }

    private WarmCluster cluster() {
        Console silent = Console.silent();
        Systems stores = (scenario, directory) -> {
            data.clear();
            return store;
        };
        return new WarmCluster(new ScenarioRun.Setup(1, null, "test", stores, silent), root);
    }

    private RunResult run(WarmCluster cluster, String name, String expected) throws Exception {
        return run(cluster, name, expected, "200ms");
    }

    private RunResult run(WarmCluster cluster, String name, String expected, String time) throws Exception {
        Path file = Files.writeString(root.resolve("episode.yaml"), """
                name: %s
                description: No faults.
                nodes: 3
                workload:
                  keys: 2
                  clients:
                    - {count: 3, rate: 200, mix: {write: 1, consistent-read: 1}}
                warm-up: 0ms
                time: %s
                quiet: 0ms
                expect: {consistent: %s}
                """.formatted(name, time, expected));
        writes.set(0);
        return cluster.run(ScenarioFile.read(file), root.resolve(name));
    }
}
