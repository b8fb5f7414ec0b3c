package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.cli.support.ExitCode;
import dev.minos.drivers.DescribedSystem;
import dev.minos.drivers.driver.HttpExchange;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.history.Outcome;
import dev.minos.system.Guarantee;
import dev.minos.system.NodeStatus;
import dev.minos.system.Port;
import dev.minos.system.ProcessSystem;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Rig;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.described.SystemFile;
import dev.minos.testing.Await;
import dev.minos.testing.Printed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store with four ports and read modes of its own, declared by a file and by a class outside the contract's package. */
final class DeclaredSystemIT {
    private static final String FILE = """
            name: primary
            description: Every node forwards to n1.
            ports: {client: [api, admin], peer: [unused, forward]}
            command: ['%s', '{api}', '{admin}', '{forward}', '{first-forward}']
            status: {port: admin, get: /, leader: /leader}
            errors: [{status: 200, means: ok}, {status: 404, means: absent}]
            requests:
              read:
                cached: {get: '/{key}?cached', guarantee: eventual}
                primary: {get: '/{key}', guarantee: linearizable}
              write: {put: '/{key}', body: '{value}'}
            """.formatted(String.join("', '", PrimaryNode.command()));
    private static final String SCENARIO = """
            name: brief
            description: Written for any system.
            nodes: 2
            workload:
              keys: 1
              clients: [{count: 2, rate: 200, mix: {write: 1, strongest-read: 1, node-local-read: 1}}]
            warm-up: 0s
            time: 500ms
            schedule: [{wait: 500ms, until: {writes: 100, within: 20s}}]
            quiet: 0s
            expect: {strongest: linearizable, node-local: any}
            """;

    @TempDir
    private Path directory = Path.of("");

    private String output = "";

    @Test
    void faultsApplyToEveryPeerPortAndToNoClientPort() throws Exception {
        try (DescribedSystem system = new DescribedSystem(
                        SystemFile.read(Path.of(file("primary.yaml", FILE))), 2, directory, Map.of(), 1, Rig.plain());
                FaultLog log = FaultLog.unwritten(System::nanoTime);
                Injector injector = new Injector(system, log, 1);
                SystemClient client = system.client("n2", CommandProcess.PATIENCE)) {
            system.start(CommandProcess.PATIENCE);
            Request read = new Request.Read("k", "primary");
            Await.until(
                    "a write", () -> client.execute(new Request.Write("k", "1")).outcome() == Outcome.OK);
            try (Injection cut = injector.inject(Fault.parse("isolate n2"))) {
                assertTrue(cut.isInstalled(), String.valueOf(cut.entry()));
                assertEquals("HTTP 503: no primary", client.execute(read).error());
                Await.until("the status", () -> system.isUp("n2"));
            }
            Await.until("a read", () -> "1".equals(client.execute(read).value()));
        }
    }

    @Test
    void aFilesModesAreReadAndReportedUnderTheirOwnNames() throws IOException {
        String bounded = SCENARIO + "max-staleness: {strongest: 1h}";
        assertEquals(ExitCode.AS_EXPECTED, run(bounded, file("primary.yaml", FILE)), output);
        assertTrue(output.matches("(?s).*\nmode .*\nprimary .*\ncached .*\nwrites .*"), output);
        assertTrue(Files.readString(directory.resolve("runs/latest/report.html"))
                .contains("The bound of <code>primary</code> is that of brief: the scenario"));
        assertEquals(
                "linearizable",
                json("verdict.json").at("/modes/primary/verdict").asText());
        assertTrue(json("verdict.json").at("/modes/cached/operations").asLong() > 0, output);
        assertEquals(2, json("verdict.json").path("modes").size());
        assertEquals("eventual", json("run.json").at("/readModes/1/guarantee").asText());
        assertTrue(Files.exists(directory.resolve("runs/latest/system.yaml")));
    }

    @Test
    void aModeThatClaimsLinearizabilityIsHeldToIt() throws IOException {
        assertEquals(ExitCode.VIOLATED, run(SCENARIO, Boastful.class.getName()), output);
        assertEquals(
                "linearizable",
                json("verdict.json").at("/modes/primary/verdict").asText());
        assertEquals(
                "linearizable",
                json("verdict.json").at("/modes/cached/expectation").asText());
        assertEquals("cached", json("run.json").at("/readModes/1/name").asText());
        String anomaly = json("verdict.json")
                .at("/modes/cached/anomalies/0/description")
                .asText()
                .substring(1);
        assertEquals(
                1,
                Printed.unwrapped(output)
                        .lines()
                        .filter(line -> line.contains(anomaly))
                        .count(),
                output);
    }

    @Test
    void aMisspelledModeIsReportedWithItsLine() throws IOException {
        String scenario = SCENARIO.replace("node-local", "cachde");
        assertEquals(ExitCode.UNREADABLE_INPUT, run(scenario, file("primary.yaml", FILE)), output);
        assertTrue(output.contains("brief.yaml:6: ") && output.contains("Did you mean 'cached"), output);
    }

    /** Claims that cached reads are linearizable. */
    public static final class Boastful implements SystemFactory {
        @Override
        public List<ReadMode> readModes() {
            return List.of(
                    new ReadMode("primary", Guarantee.LINEARIZABLE, ReadMode.Role.STRONGEST),
                    new ReadMode("cached", Guarantee.LINEARIZABLE, ReadMode.Role.OTHER));
        }

        @Override
        public SystemUnderTest make(int nodes, Path directory, Map<String, String> options, long seed, Rig rig)
                throws IOException {
            return new PrimarySystem(nodes, directory, seed, rig);
        }
    }

    static final class PrimarySystem extends ProcessSystem {
        PrimarySystem(int nodes, Path directory, long seed, Rig rig) throws IOException {
            super(
                    IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList(),
                    List.of(Port.client("api"), Port.client("admin"), Port.peer("forward")),
                    directory,
                    seed,
                    rig);
            for (String node : nodes()) {
                List<String> command = new ArrayList<>(PrimaryNode.command());
                wiring().ports().forEach(port -> command.add(text(wiring().address(node, port.name()))));
                command.add(text(wiring().between(node, "n1", "forward")));
                prepare(node, command, Map.of());
            }
        }

        private static String text(InetSocketAddress address) {
            return address.getAddress().getHostAddress() + ":" + address.getPort();
        }

        @Override
        public String name() {
            return "primary";
        }

        @Override
        public NodeStatus status(String node) throws IOException {
            try (HttpExchange exchange = new HttpExchange(wiring().address(node, "admin"), Duration.ofSeconds(5))) {
                int status =
                        exchange.send(new BasicClassicHttpRequest("GET", "/")).status();
                return new NodeStatus(node, node.equals("n1") ? "leader" : "follower", "n1", 0, 0, 0, status == 200);
            }
        }

        @Override
        public SystemClient client(String node, Duration timeout) {
            HttpExchange exchange = new HttpExchange(httpOf(node), timeout);
            return new SystemClient() {
                @Override
                public Reply execute(Request request) {
                    try {
                        HttpExchange.Answer answer = exchange.send(http(request));
                        if (answer.status() == 503) {
                            throw new IOException(answer.body());
                        }
                        return Reply.ok(request.changes() || answer.status() == 404 ? null : answer.body(), -1, node);
                    } catch (IOException e) {
                        return request.changes() ? Reply.info(e.toString(), node) : Reply.fail(e.toString(), node);
                    }
                }

                @Override
                public void close() {
                    exchange.close();
                }
            };
        }

        private static ClassicHttpRequest http(Request request) {
            if (request instanceof Request.Read read) {
                return new BasicClassicHttpRequest("GET", "/" + read.key() + "?" + read.mode());
            }
            ClassicHttpRequest put = new BasicClassicHttpRequest("PUT", "/" + request.key());
            put.setEntity(new StringEntity(((Request.Write) request).value()));
            return put;
        }
    }

    private int run(String scenario, String system) throws IOException {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text);
        String out = directory.resolve("runs").toString();
        int code = Main.execute(
                writer, writer, "run", file("brief.yaml", scenario), "--seed", "7", "--out", out, "--system", system);
        output = text.toString();
        return code;
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private JsonNode json(String file) throws IOException {
        return new ObjectMapper()
                .readTree(directory.resolve("runs/latest").resolve(file).toFile());
    }
}
