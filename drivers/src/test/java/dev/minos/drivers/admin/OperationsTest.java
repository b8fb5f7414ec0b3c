package dev.minos.drivers.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.http.ScriptedServer;
import dev.minos.drivers.launch.Statuses;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.FaultLog.Phase;
import dev.minos.fault.Injector;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.system.Capability;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import dev.minos.system.described.SystemFileTest;
import dev.minos.system.internal.spi.UnbreakableCluster;
import dev.minos.testing.TakesLong;
import dev.minos.yaml.FileMistakeException;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store's own operations against two scripted nodes. */
final class OperationsTest {
    private static final String SYSTEM = """
            name: mine
            description: A store.
            command: mine
            status: {get: /status, leader: /leader}
            requests:
              read: {default: {get: '/{key}'}}
              write: {put: '/{key}', body: '{value}'}
            errors: [{status: 200, means: ok}]
            operations:
            """;

    private final ScriptedServer n1 = new ScriptedServer();
    private final ScriptedServer n2 = new ScriptedServer();
    private Supplier<String> leader = () -> "n1";
    private boolean isRunning = true;
    private int looksUntilUp;
    private boolean isOverBudget;
    private InetSocketAddress ofN1 = n1.address();

    @TempDir
    private Path directory = Path.of("");

    private final class Two implements Nodes {
        @Override
        public List<String> names() {
            return List.of("n1", "n2");
        }

        @Override
        public InetSocketAddress address(String node, String port) {
            return address(node);
        }

        @Override
        public InetSocketAddress address(String node) {
            return node.equals("n1") ? ofN1 : n2.address();
        }

        @Override
        public Map<String, String> values(String node) {
            return Map.of("id", node, "home", directory.toString(), "data", "a b; $(c) '");
        }

        @Override
        public boolean isRunning(String node) {
            return isRunning;
        }

        @Override
        public String keyPrefix() {
            return "";
        }

        @Override
        public boolean hasCrashed() {
            return false;
        }
    }

    @AfterEach
    void stop() {
        n1.close();
        n2.close();
    }

    private static SystemDescription read(String operation) {
        return SystemFile.parse("mine.yaml", SYSTEM + "  " + operation + "\n");
    }

    /** Injects and heals the operation {@code it}. */
    private List<FaultLog.Entry> run(String operation, String target) throws IOException {
        SystemDescription description = read("it: " + operation);
        Nodes nodes = new Two();
        List<FaultLog.Entry> entries = new ArrayList<>();
        try (Statuses commands = description.statuses(description.driver().connect(nodes), nodes);
                FaultLog log = FaultLog.unwritten(System::nanoTime)) {
            log.onEntry(entries::add);
            UnbreakableCluster cluster = new UnbreakableCluster(nodes.names(), "it is scripted") {
                @Override
                public String leader() {
                    return leader.get();
                }

                @Override
                public boolean isUp(String node) {
                    return looksUntilUp-- <= 0;
                }

                @Override
                public Effect effect(Fault fault) throws CannotInjectException {
                    return new OperationEffect.Site(description.operationsByName(), this, nodes, commands)
                            .effect(fault);
                }
            };
            Supervisor supervisor = new Supervisor(cluster);
            supervisor.deadline().limitFaults(() -> isOverBudget);
            new Injector(cluster, log, 1, supervisor)
                    .inject(Fault.parse("admin it " + target))
                    .close();
        }
        return entries;
    }

    private static List<Phase> phases(List<FaultLog.Entry> entries) {
        return entries.stream().map(FaultLog.Entry::phase).toList();
    }

    private static void assertEndsAs(Phase phase, String reason, List<FaultLog.Entry> entries) {
        assertEquals(List.of(phase), phases(entries));
        assertTrue(String.valueOf(entries.get(0).reason()).contains(reason), entries::toString);
    }

    @Test
    void aValueOfTheTargetGoesToTheLeader() throws IOException {
        n2.then(200, "{'id':8}");
        n1.then(200, "");
        leader = () -> n1.requests().isEmpty() ? "n1" : "n2";
        List<FaultLog.Entry> entries = run("""
                {at: follower, to: leader, new-leader: true, post: '/from/{leader-id}', body: '{before}',
                   before: {get: /me, answers: [{status: 200, means: ok, value: /id}]}}""", "follower");

        assertEquals(List.of(Phase.INSTALLED, Phase.HEALED), phases(entries));
        assertEquals(List.of("GET /me "), n2.requests());
        assertEquals(List.of("POST /from/n1 8"), n1.requests());
    }

    @Test
    void aRefusedAttemptIsRepeatedAndShownAndTheFaultLastsUntilTheNodeServes() throws IOException {
        n1.then(503, "busy").then(200, "");
        looksUntilUp = 1;
        List<FaultLog.Entry> entries = run("{post: /compact}", "n1");

        assertEquals(List.of(Phase.INSTALLED, Phase.HEALED), phases(entries));
        String fact = String.valueOf(entries.get(0).evidence().facts().get("n1"));
        assertTrue(fact.contains("attempt 2") && fact.contains("busy"), fact);
        assertEquals(-1, looksUntilUp);
    }

    @Test
    @TakesLong
    void anOperationThatIsNeverConfirmedFailsAndIsUndone() throws IOException {
        assertEndsAs(
                Phase.FAILED,
                "the operation was not confirmed within 1s: the command at mine.yaml:10 exited with 1",
                run("{command: ['false'], undo: {command: [touch, '{home}/undone']}, timeout: 1s}", "n1"));
        assertTrue(Files.exists(directory.resolve("undone")));
    }

    @Test
    @TakesLong
    void aResponseWithoutTheEffectIsAFailure() throws IOException {
        n1.then(200, "");
        assertEndsAs(Phase.FAILED, "n1 still leads", run("{post: /x, new-leader: true, timeout: 1s}", "n1"));
        n2.then(200, "");
        assertEndsAs(
                Phase.FAILED, "'verify' was not confirmed", run("{post: /x, verify: {get: /y}, timeout: 1s}", "n2"));
    }

    @Test
    void theBudgetEndsTheWaitForAResponseButNotTheWaitForTheNode() throws IOException {
        isOverBudget = true;
        looksUntilUp = 3;
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ofN1 = (InetSocketAddress) silent.getLocalSocketAddress();
            assertEndsAs(
                    Phase.FAILED, "may have taken effect: there was no response", run("{post: /x, timeout: 8s}", "n1"));
        }
        assertEquals(-1, looksUntilUp);
    }

    @Test
    @TakesLong
    void theBudgetLetsACommandFinishAndBeUndoneButDoesNotRepeatIt() throws IOException {
        isOverBudget = true;
        assertEndsAs(Phase.FAILED, "may have taken effect", run("""
                {command: [sh, -c, 'sleep 3.5; echo done >> {home}/log; false'], timeout: 6s,
                   undo: {command: [sh, -c, 'echo undone >> {home}/log']}}""", "n1"));
        assertEquals(List.of("done", "undone"), Files.readAllLines(directory.resolve("log")));
    }

    @Test
    void aCheckWaitsForTheResponseThatItsRuleDescribes() throws IOException {
        n1.then(200, "").then(200, "{}").then(200, "{'done':true}");
        String operation = "{post: /x, verify: {get: /y, answers: [{has: /done, means: ok}]}}";

        assertEquals(List.of(Phase.INSTALLED, Phase.HEALED), phases(run(operation, "n1")));
        assertEquals(List.of("POST /x ", "GET /y ", "GET /y "), n1.requests());
    }

    @Test
    void onlyANodeThatIsDownOrHasAnotherRoleIsSkipped() throws IOException {
        assertEndsAs(
                Phase.SKIPPED,
                "it needs 'at: leader', and n1 leads",
                run("{at: leader, post: /x, undo: {post: /y}}", "n2"));
        assertEquals(List.of(), n2.requests());
        assertEndsAs(Phase.FAILED, "not confirmed within 1ms", run("{post: /x, timeout: 1ms}", "n2"));
        isRunning = false;
        assertEndsAs(Phase.SKIPPED, "n2 is down or paused", run("{post: /x, timeout: 1ms}", "n2"));
    }

    @Test
    void argumentsStayArguments() throws IOException {
        List<FaultLog.Entry> entries = run(
                "{command: [touch, '{home}/{data}{id}'], undo: {command: [rm, '{home}/{data}{leader-id}', -f]}}",
                "all");

        assertEquals(List.of(Phase.INSTALLED, Phase.HEALED), phases(entries));
        assertTrue(Files.exists(directory.resolve("a b; $(c) 'n2")));
        assertFalse(Files.exists(directory.resolve("a b; $(c) 'n1")));
    }

    @Test
    void eachOperationIsACapabilityUnlessComposeLacksIt() {
        SystemDescription system = read("a: {post: /a}\n  b: {post: /b, at: leader, compose: false}");

        assertEquals(
                List.of("admin a one", "admin b leader"),
                system.traits().operations().stream().map(Fault::line).toList());
        assertTrue(system.capabilities().contains(Capability.ofOperation("b")));
        assertEquals(
                Set.of(Capability.LEADER, Capability.ofOperation("a")),
                system.traits().inCompose().capabilities());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "leader: {post: /x} | is not a valid name for an operation",
                "to-n1: {post: /x} | is not a valid name for an operation",
                "it: {command: ctl compact} | no shell reads it",
                "it: {command: [ctl], post: /x} | 'post'",
                "it: {at: leader} | Give 'command', or a request",
                "it: {post: '/{key}'} | '{key}' is not available here",
                "it: {post: /x, at: primary} | 'primary' is not a valid value",
                "it: {post: /x, port: admin} | There is no port 'admin'",
                "it: {post: /x, undo: {post: /y, at: leader}} | 'at'",
                "it: {post: /x, timeout: 0s} | greater than zero"
            })
    void aMistakeHasItsLine(String operation, String sentence) {
        String message = String.valueOf(
                assertThrows(FileMistakeException.class, () -> read(operation)).getMessage());
        assertTrue(message.startsWith("mine.yaml:10") && message.contains(sentence), message);
    }

    @Test
    void theLeaderMustBeKnownAndTheNodesOurs() {
        String text = SYSTEM + "  it: {command: [ctl], undo: {command: [ctl, '{leader-host}']}}\n";
        Map.of(
                        text.replace(", leader: /leader", ""), "refers to the leader",
                        text.replace("command: mine", "endpoints: {n1: '127.0.0.1:1'}"), "not to an external cluster")
                .forEach((wrong, sentence) -> {
                    Exception e = assertThrows(FileMistakeException.class, () -> SystemFile.parse("mine.yaml", wrong));
                    assertTrue(String.valueOf(e.getMessage()).contains(sentence), e::getMessage);
                });
    }

    @Test
    void withHostsNoCommandMayUseTheFilesOfANode() throws IOException {
        read("it: {command: [ctl, '{host}']}").requireNoFilesOfNodes();
        SystemDescription system = read("it: {post: /x, undo: {command: [ctl, '{leader-data}']}}");
        Exception e = assertThrows(IOException.class, system::requireNoFilesOfNodes);
        assertTrue(String.valueOf(e.getMessage()).matches("mine.yaml:10.*--hosts.*leader-data.*"), e::getMessage);
    }

    @Test
    void theSchemaNamesWhatTheReaderReads() throws IOException {
        JsonNode schema = new ObjectMapper().readTree(new File("../systems/system.schema.json"));
        assertEquals(
                Set.copyOf(Operation.OWN_KEYS),
                SystemFileTest.names(schema.at("/properties/operations/additionalProperties")));
    }
}
