package dev.minos.scenario.internal.execute.reuse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.log.FailureSource;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.testing.harness.FakeSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What scenarios on one cluster share, and what stays their own. */
final class SharedClusterTest {
    private static final String SCENARIO = """
            name: first
            description: A node is killed.
            nodes: 3
            workload:
              keys: 3
              clients:
                - {count: 3, mix: {write: 1, consistent-read: 1}}
            time: 3s
            schedule:
              - {fault: kill n1, for: 1s}
            expect: {consistent: any}
            """;

    @TempDir
    private Path root = Path.of("");

    private final List<Request> requests = new ArrayList<>();
    private final SharedCluster cluster = new SharedCluster((scenario, directory) -> {
        Files.writeString(directory.system(), "name: fake");
        Files.createDirectories(directory.nodes().resolve("n1/data"));
        return FakeSystem.replying(3, this::record);
    });

    private record Swap(String key, String f) implements Request {}

    private Reply record(String node, Request request) {
        requests.add(request);
        return Reply.ok(null, 1, "n1");
    }

    @Test
    void everyScenarioHasKeysOfItsOwn() throws IOException {
        for (String name : List.of("first", "second", "third")) {
            try (SystemClient client = lease(name).client("n1", Duration.ofSeconds(1))) {
                client.execute(new Request.Write("k", "1"));
                client.execute(new Request.Cas("k", "1", "2"));
                client.execute(new Request.Read("k", "stale"));
                client.execute(new Request.Delete("k"));
            }
        }
        assertEquals(
                List.of("first", "second", "third"),
                cluster.scenarios().stream().map(Scenario::name).toList());
        assertEquals(
                List.of("k", "s2-k", "s3-k"),
                requests.stream().map(Request::key).distinct().toList());
        assertEquals(
                List.of(
                        new Request.Write("s3-k", "1"),
                        new Request.Cas("s3-k", "1", "2"),
                        new Request.Read("s3-k", "stale"),
                        new Request.Delete("s3-k")),
                requests.subList(8, 12));
    }

    @Test
    void aFailureThatTheSystemFindsItselfShowsThroughALeaseAndIsKeptForTheNextScenario() throws IOException {
        List<Clause> failures = new ArrayList<>();
        final class Reporting extends ForwardingSystem implements FailureSource {
            Reporting() {
                super(FakeSystem.replying(3, SharedClusterTest.this::record));
            }

            @Override
            public List<Clause> failures() {
                return failures;
            }

            @Override
            public void fail(String node, String mistake) {
                throw new UnsupportedOperationException();
            }
        }
        SharedCluster shared = new SharedCluster((scenario, directory) -> new Reporting());
        Path file = Files.writeString(root.resolve("first.yaml"), SCENARIO);
        SystemUnderTest lease = shared.make(ScenarioFile.read(file), new RunDirectory(root));
        shared.passed(true);
        assertFalse(shared.hasUnjudgedFailure());

        failures.add(Clause.Kind.OTHER.saying("n1 sent a malformed message"));

        assertEquals(failures, FailureSource.failuresOf(lease));
        assertTrue(shared.hasUnjudgedFailure() && shared.isKept());
    }

    @Test
    void aRequestWhoseKeysCannotBeSeparatedIsNotSent() throws IOException {
        lease("first");
        try (SystemClient client = lease("second").client("n1", Duration.ofSeconds(1))) {
            assertThrows(IllegalArgumentException.class, () -> client.execute(new Swap("k", "swap")));
        }
        assertEquals(List.of(), requests);
    }

    @Test
    void everyLogLineEndsUpWholeInOneScenario() throws IOException {
        SystemUnderTest first = lease("first");
        log("started\nhalf a ");
        first.fetchLogs();
        log("line\n");
        SystemUnderTest second = lease("second");
        log("elected\nanother ha");
        second.fetchLogs();
        assertEquals("started\n".length(), ClusterLease.of(second).orElseThrow().logStart("n1"));
        assertEquals("half a line\nelected\n", logOf("second"));
        lease("third");
        log("lf\nlast words");
        cluster.close();
        assertEquals("started\n", logOf("first"));
        assertEquals("half a line\nelected\n", logOf("second"));
        assertEquals("another half\nlast words", logOf("third"));
        assertEquals("name: fake", Files.readString(root.resolve("third/system.yaml")));
    }

    @Test
    void aScenarioThatDidNotPassGetsTheDataAndEndsTheSharing() throws IOException {
        lease("first");
        cluster.passed(true);
        assertTrue(cluster.isKept());
        lease("second");
        assertFalse(cluster.isKept());
        cluster.close();
        assertFalse(Files.exists(root.resolve("first/nodes/n1/data")));
        assertTrue(Files.exists(root.resolve("second/nodes/n1/data")));
    }

    @Test
    void theDataIsKeptWhileTheNodesRunAndDeletedWhenAllPassed() throws IOException {
        lease("first");
        cluster.passed(true);
        lease("second").close();
        cluster.passed(true);
        assertTrue(Files.exists(root.resolve("first/nodes/n1/data")));
        cluster.close();
        assertFalse(Files.exists(root.resolve("first/nodes/n1/data")));
        assertFalse(Files.exists(root.resolve("second/nodes/n1/data")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kill n1  | isolate leader                                 | true
            keys: 3  | keys: 30                                       | true
            nodes: 3 | nodes: 5                                       | false
            nodes: 3 | nodes: 3;node-options: {snapshot-every: 20}    | false
            nodes: 3 | nodes: 3;load: 10%..100%                       | false
            nodes: 3 | nodes: 3;seed: 4                               | false
            nodes: 3 | nodes: 3;evidence: snapshot installed          | false
            nodes: 3 | nodes: 3;endless: true                         | false
            kill n1  | wipe n1                                        | false
            kill n1  | remove n1                                      | false
            kill n1  | clock n1 +1h                                   | false
            kill n1  | unsync-drop n1                                 | false
            kill n1  | lose all 5%                                    | false
            """)
    void onlyAlikeScenariosWithTransientFaultsShare(String from, String to, boolean shares) throws IOException {
        Scenario plain = scenario(SCENARIO);
        Scenario other = scenario(SCENARIO.replace(from, to.replace(';', '\n')));
        assertEquals(shares, ReusePolicy.canShare(plain, other));
        assertEquals(shares, ReusePolicy.canShare(other, plain));
    }

    @Test
    void otherWorkloadsShareUnlessTheyWatch() throws IOException {
        Scenario counter =
                scenario(SCENARIO.replace("keys: 3", "kind: counter\n  keys: 3").replace("write: 1", "add: 1"));
        assertTrue(ReusePolicy.canShare(scenario(SCENARIO), counter));
        Scenario watch = scenario(SCENARIO.replace("keys: 3", "kind: watch\n  keys: 3")
                .replaceFirst("mix: \\{.*?}", "mix: {write: 1}")
                .replaceFirst("expect: .*", "expect: {watch: kept}"));
        assertFalse(ReusePolicy.canShare(counter, watch));
    }

    @Test
    void aCrashAfterAScenarioKeepsTheClusterForTheNextOne() throws IOException {
        SystemUnderTest first = lease("first");
        log("panic: judged and excused\n");
        first.fetchLogs();
        cluster.passed(true);
        assertFalse(cluster.hasUnjudgedFailure());
        log("panic: late\n");
        assertTrue(cluster.hasUnjudgedFailure());
        lease("second").fetchLogs();
        assertEquals("panic: late\n", logOf("second"));
    }

    private SystemUnderTest lease(String name) throws IOException {
        return cluster.make(
                scenario(SCENARIO.replace("first", name)), new RunDirectory(Files.createDirectory(root.resolve(name))));
    }

    private Scenario scenario(String text) throws IOException {
        return ScenarioFile.read(Files.writeString(root.resolve("scenario.yaml"), text));
    }

    /** As the node's process does, which keeps the first scenario's file open. */
    private void log(String text) throws IOException {
        Files.writeString(
                root.resolve("first/nodes/n1/node.log"), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private String logOf(String scenario) throws IOException {
        return Files.readString(root.resolve(scenario).resolve("nodes/n1/node.log"));
    }
}
