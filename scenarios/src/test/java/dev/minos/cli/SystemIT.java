package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.JvmUnderTest;
import dev.minos.cli.support.ExitCode;
import dev.minos.drivers.DescribedSystem;
import dev.minos.drivers.ShippedSystems;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.fault.internal.support.Tools;
import dev.minos.kv.NodeMain;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Rig;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.described.SystemFile;
import dev.minos.testbed.minos.MinosSystem;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Systems that are not Minos' own to the command: described, driven, or made by somebody's class. */
final class SystemIT {
    private static final String SCENARIO = """
            name: short
            description: A leader is cut off once, until another one acknowledges writes.
            nodes: 3
            workload:
              keys: 5
              timeout: 1s
              clients:
                - {count: 3, rate: 50, mix: {write: 3, cas: 1, delete: 1, consistent-read: 3}}
                - {count: 3, rate: 50, mix: {default-read: 2, consistent-read: 1, stale-read: 1}}
            warm-up: 1s
            time: 2s
            schedule:
              - {fault: isolate leader, for: 2s, until: {writes: 10, within: 15s}}
            quiet: 500ms
            expect: {consistent: linearizable, default: any, stale: any}
            """;
    /** What Minos' nodes understand, as somebody who knows them only from their HTTP API would write it. */
    private static final String REQUESTS = """
            status: {get: /status, where: {/ready: 'true'}, leader: /leader, term: /term}
            requests:
              read:
                default:
                  get: '/key/{key|url}?level=default'
                  answers: &found
                    - {status: 200, means: ok, value: '/{key}', version: 'header:ETag'}
                    - {status: 404, where: {/error: not_found}, means: absent}
                consistent: {get: '/key/{key|url}?level=consistent', answers: *found}
              write: {put: '/key/{key|url}', body: '{value}', answers: &done [{status: 2xx, means: ok}]}
              delete: {delete: '/key/{key|url}', answers: *done}
              cas:
                put: '/key/{key|url}?prevValue={expected|url}'
                body: '{value}'
                answers:
                  - {status: 2xx, means: ok}
                  - {status: 412, means: mismatch, value: /actual}
            errors:
              - {where: {/definite: 'true'}, means: fail}
            """;

    @TempDir
    private Path directory = Path.of("");

    @Test
    @TakesLong
    void describedNodesAreStartedBrokenAndJudged() throws IOException, InterruptedException {
        String command = command("--peers, '{peers}'") + "peers: {each: '{id}={raft}/{http}'}\n";
        JsonNode verdict = verdict(file("described.yaml", command + REQUESTS));
        assertEquals("linearizable", verdict.at("/modes/consistent/verdict").asText());
        assertTrue(verdict.at("/modes/default/operations").asLong() > 0, verdict::toString);
        assertTrue(verdict.at("/modes/stale").isMissingNode(), verdict::toString);
        assertTrue(verdict.at("/windows/0/fault").asText().startsWith("isolate n"), verdict::toString);
        assertTrue(Files.exists(directory.resolve("runs/latest/system.yaml")));
    }

    private static String command(String more) {
        return "name: described\ndescription: Minos' nodes, described.\n"
                + "command: ['" + String.join("', '", JvmUnderTest.java("-Xmx96m")) + "', " + NodeMain.class.getName()
                + ", --id, '{id}', --http, '{http}', --raft, '{raft}', --data, '{data}', " + more + "]\n";
    }

    @Test
    @TakesLong
    void nodesJoinTheFirstOneAndAreMembersWhenTheyStartAgain() throws IOException, InterruptedException {
        String steps = "others: [--join, '{first-http}']\n"
                + "again: [--write-timeout, 7s]\n"
                + "setup: {put: /key/table, body: made, answers: [{status: 2xx, means: ok}]}\n";
        Path file = Path.of(file("joining.yaml", command("--groups, 1") + steps + REQUESTS));
        try (DescribedSystem system =
                new DescribedSystem(SystemFile.read(file), 2, directory.resolve("joining"), Map.of(), 1, Rig.plain())) {
            system.start(CommandProcess.PATIENCE);
            String first = commandOf(system, "n2");
            assertTrue(first.contains("--join"), first);
            system.process("n2").restart();
            String again = commandOf(system, "n2");
            assertTrue(again.contains("--write-timeout") && !again.contains("--join"), again);
            try (SystemClient client = system.client("n2", Duration.ofSeconds(1))) {
                Request made = new Request.Read("table", "consistent");
                Await.until(
                        system::states,
                        CommandProcess.PATIENCE,
                        () -> "made".equals(client.execute(made).value()));
            }
        }
    }

    private static String commandOf(DescribedSystem system, String node) throws IOException {
        return Files.readString(
                Path.of("/proc", String.valueOf(system.process(node).pid()), "cmdline"));
    }

    @Test
    @TakesLong
    void aClusterThatIsThereIsDrivenAndGoesOn() throws IOException, InterruptedException {
        try (MinosSystem cluster =
                new MinosSystem(2, directory.resolve("cluster"), Map.of(), 1, Rig.plain(), JvmUnderTest.build())) {
            cluster.start(CommandProcess.PATIENCE);
            String description = external(cluster);
            try (CommandProcess broken = run(description)) {
                assertEquals(ExitCode.USAGE, broken.exitCode(), broken::output);
                assertTrue(broken.output().contains("is an external cluster"), broken::output);
            }
            // What the first run has written is not what the second one reads.
            for (int i = 0; i < 2; i++) {
                try (CommandProcess run = CommandProcess.start(
                        directory,
                        "run",
                        "healthy",
                        "--time",
                        "1s",
                        "--seed",
                        "7",
                        "--out",
                        out(),
                        "--system",
                        description)) {
                    assertEquals(ExitCode.AS_EXPECTED, run.exitCode(), run::output);
                }
            }
            try (SystemClient client = cluster.client("n1", CommandProcess.PATIENCE)) {
                Reply.Page left = client.execute(new Request.Page("", null, 10, "consistent"))
                        .page();
                assertEquals(List.of(), Objects.requireNonNull(left).items());
            }
            assertTrue(cluster.isReady());
        }
    }

    @Test
    @TakesLong
    void anExternalClusterThatItsOwnerPausesHasAnOutageAndNoFailure() throws IOException, InterruptedException {
        try (MinosSystem cluster =
                new MinosSystem(1, directory.resolve("cluster"), Map.of(), 1, Rig.plain(), JvmUnderTest.build())) {
            cluster.start(CommandProcess.PATIENCE);
            String scenario = file("paused.yaml", """
                    name: paused
                    description: Its owner pauses the cluster.
                    nodes: 1
                    workload: {keys: 2, timeout: 1s, clients: [{count: 2, rate: 50, mix: {write: 1, strongest-read: 1}}]}
                    time: 15s
                    recover-within: 1s
                    expect: {strongest: linearizable}
                    """);
            Path history = Path.of(out(), "latest", "history.jsonl");
            try (CommandProcess run =
                    CommandProcess.start(directory, "run", scenario, "--out", out(), "--system", external(cluster))) {
                Await.until("the clients run", () -> lines(history, "\"ok\"") > 50);
                cluster.process("n1").pause();
                Await.until("requests time out for several seconds", () -> lines(history, "\"info\"") >= 4);
                cluster.process("n1").resume();

                assertEquals(ExitCode.AS_EXPECTED, run.exitCode(), run::output);
                assertTrue(run.output().contains("Outage: no write was acknowledged for "), run::output);
                assertFalse(run.output().contains("majority was up"), run::output);
            }
        }
    }

    private static long lines(Path file, String containing) throws IOException {
        return Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .filter(line -> line.contains(containing))
                        .count()
                : 0;
    }

    /** Writes a system file whose endpoints are these nodes. */
    private String external(MinosSystem cluster) throws IOException {
        StringBuilder endpoints = new StringBuilder("name: driven\ndescription: Not ours.\nendpoints:\n");
        for (String node : cluster.nodes()) {
            endpoints.append("  " + node + ": " + text(cluster.httpOf(node)) + "\n");
        }
        return file("driven.yaml", endpoints + REQUESTS);
    }

    @Test
    @TakesLong
    void aClassMakesTheSystem() throws IOException, InterruptedException {
        JsonNode verdict = verdict(OwnSystem.class.getName());
        assertEquals("linearizable", verdict.at("/modes/consistent/verdict").asText());
        assertTrue(verdict.at("/modes/stale").isMissingNode(), verdict::toString);
    }

    /** What a user would write; here it makes Minos' own nodes. */
    public static final class OwnSystem implements SystemFactory {
        @Override
        public List<ReadMode> readModes() {
            return ReadMode.ofNames(Set.of("default", "consistent"));
        }

        @Override
        public Set<Capability> capabilities() {
            return Set.of(Capability.CAS, Capability.DELETE, Capability.LEADER);
        }

        @Override
        public SystemUnderTest make(int nodes, Path directory, Map<String, String> options, long seed, Rig rig)
                throws IOException {
            return new MinosSystem(nodes, directory, options, seed, rig);
        }
    }

    @Test
    void etcdServesLinearizableReadsWhenItsLeaderIsCutOff() throws IOException, InterruptedException {
        assumeTrue(Tools.find("etcd").isPresent(), "there is no etcd on this machine");
        servesLinearizableReads("etcd");
    }

    @Test
    @TakesLong
    void etcdKeepsItsOwnWordsAndAThirdPort() throws IOException, InterruptedException {
        assumeTrue(Tools.find("etcd").isPresent(), "there is no etcd on this machine");
        assumeNamespaces();
        String own = ShippedSystems.named("etcd")
                        .orElseThrow()
                        .text()
                        .replaceFirst("    consistent:", "    linearizable:\n      guarantee: linearizable")
                        .replace("    consistent:", "    linearizable:")
                        .replaceFirst(
                                "    stale:",
                                "    serializable:\n      guarantee: serializable\n      role: node-local")
                        .replace("    stale:", "    serializable:")
                        .replace("{http}", "{grpc}")
                        .replace("  - etcd\n", "  - etcd\n  - --listen-metrics-urls=http://{metrics}\n")
                + "ports: {client: [grpc, metrics], peer: raft}\nsetup: {port: metrics, get: /health}\n";
        JsonNode verdict = verdict(file("own.yaml", own));
        assertEquals(
                "linearizable", verdict.at("/modes/linearizable/expectation").asText());
        assertEquals("linearizable", verdict.at("/modes/linearizable/verdict").asText());
        assertEquals("any", verdict.at("/modes/serializable/expectation").asText());
        assertTrue(verdict.at("/modes/serializable/operations").asLong() > 0, verdict::toString);
        assertEquals(2, verdict.path("modes").size());
    }

    @Test
    @TakesLong
    void consulServesLinearizableReadsWhenItsLeaderIsCutOff() throws IOException, InterruptedException {
        assumeTrue(Tools.find("consul").isPresent(), "there is no consul on this machine");
        servesLinearizableReads("consul");
    }

    @Test
    @TakesLong
    void aLibraryIsServedByAProgramInItsDescription() throws IOException, InterruptedException {
        String obstacle = ShippedSystems.named("pysyncobj").orElseThrow().obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
        servesLinearizableReads("pysyncobj");
    }

    private static void assumeNamespaces() {
        String obstacle = NamespaceTestbed.obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
    }

    private void servesLinearizableReads(String system) throws IOException, InterruptedException {
        assumeNamespaces();
        JsonNode verdict = verdict(system);
        assertEquals("linearizable", verdict.at("/modes/consistent/verdict").asText());
        assertTrue(verdict.at("/modes/stale/operations").asLong() > 0, verdict::toString);
        assertNotEquals("unknown", verdict.at("/modes/stale/verdict").asText());
        assertTrue(verdict.at("/windows/0/fault").asText().startsWith("isolate n"), verdict::toString);
    }

    private JsonNode verdict(String system) throws IOException, InterruptedException {
        try (CommandProcess run = run(system)) {
            assertEquals(ExitCode.AS_EXPECTED, run.exitCode(), run::output);
        }
        return new ObjectMapper()
                .readTree(directory.resolve("runs/latest/verdict.json").toFile());
    }

    private CommandProcess run(String system) throws IOException {
        return CommandProcess.start(
                directory, "run", file("short.yaml", SCENARIO), "--seed", "7", "--out", out(), "--system", system);
    }

    private String out() {
        return directory.resolve("runs").toString();
    }

    private String file(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.writeString(file, text);
        return file.toString();
    }

    private static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }
}
