package manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Operation;
import dev.minos.junit.MinosTest;
import dev.minos.report.ComparisonPage;
import dev.minos.report.LiveServer;
import dev.minos.report.ReportPage;
import dev.minos.report.RunsServer;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.system.NodeStatus;
import dev.minos.system.Port;
import dev.minos.system.ProcessSystem;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Rig;
import dev.minos.system.SystemClient;
import dev.minos.system.Transaction;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages on systems and workloads in Java, and the READMEs of the harness, the drivers and the report. */
class SystemsTest {
    @TempDir
    Path directory;

    /** Its nodes only sleep, and it supports no request. */
    private static final class Sleepers extends ProcessSystem {
        Sleepers(Path directory) throws IOException {
            super(List.of("n1", "n2"), List.of(Port.client("api"), Port.peer("quorum")), directory, 1, Rig.plain());
            for (String node : nodes()) {
                String peer = node.equals("n1") ? "n2" : "n1";
                Map<String, String> addresses = Map.of(
                        "API", wiring().address(node, "api").toString(),
                        "PEER", wiring().between(node, peer, "quorum").toString());
                prepare(node, List.of("sleep", "600"), addresses);
            }
        }

        @Override
        public String name() {
            return "sleepers";
        }

        @Override
        public NodeStatus status(String node) {
            return new NodeStatus(node, node.equals("n1") ? "leader" : "follower", "n1", 1, 0, 0, true);
        }

        @Override
        public SystemClient client(String node, Duration timeout) {
            return new SystemClient() {
                @Override
                public Reply execute(Request request) {
                    return request instanceof Transaction transaction
                            ? Reply.fail(transaction.steps().size() + " steps", node)
                            : Reply.fail(request.f(), node);
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public boolean showsReplicas() {
            return true;
        }
    }

    /** What a workload may add to the example's. The guide shows no call, so it is only compiled. */
    WorkloadDefinition withFinalChecks(WorkloadDefinition definition, WorkloadState.Read read) {
        return definition.paddedValues().freshKeys().state((history, workload) -> new WorkloadState() {
            @Override
            public List<String> keys(String mode) {
                return List.of("k");
            }

            @Override
            public Read read(WorkloadRun run, String key, String mode) {
                return read;
            }

            @Override
            public List<Operation> lacks(String key, Object value) {
                return List.of();
            }

            @Override
            public List<?> unwritten(ClientSession.Invocation invocation, Object value) {
                return List.of();
            }

            @Override
            public List<Request> writeAgain(WorkloadRun run, Operation operation, long number) {
                return List.of();
            }
        });
    }

    @Test
    void aClusterOfProcessesStarts() throws Exception {
        try (Sleepers system = new Sleepers(directory)) {
            system.start(Duration.ofMinutes(1));

            assertEquals("n1", system.leader());
        }
    }

    @Test
    void filesAreRead() throws IOException {
        Scenario scenario = ScenarioFile.read(Path.of("../workload/transfers.yaml"));
        SystemDescription store = SystemFile.read(Path.of("my-store.yaml"));

        List<ReadMode> modes = store.readModes();
        assertEquals("transfers", scenario.name());
        assertFalse(modes.isEmpty());
    }

    @MinosTest(
            scenario = "../workload/transfers.yaml",
            system = "example.LedgerFactory",
            time = "2s",
            nodes = 3,
            clients = 2,
            seed = 1)
    void aRunHasPages(RunResult result) throws IOException {
        assertTrue(Files.size(ReportPage.write(result.directory())) > 0);
        assertTrue(Files.size(ComparisonPage.write(result.directory(), result.directory())) > 0);
        try (RunsServer server = RunsServer.start(result.directory().getParent(), 0)) {
            assertTrue(server.address().startsWith("http://"));
        }
    }

    /** This needs a run in progress, so it is only compiled. */
    String live(LiveServer.Source run) throws IOException {
        try (LiveServer server = LiveServer.start(run, 0)) {
            return server.address();
        }
    }
}
