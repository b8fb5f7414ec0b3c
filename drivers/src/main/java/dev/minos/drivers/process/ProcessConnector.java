package dev.minos.drivers.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.launch.Symptoms;
import dev.minos.drivers.message.Bodies;
import dev.minos.drivers.message.Json;
import dev.minos.drivers.message.Notation;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.drivers.process.ProgramException.Kind;
import dev.minos.fault.RaftControl;
import dev.minos.history.Outcome;
import dev.minos.system.NodeStatus;
import dev.minos.system.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The process driver at work on one cluster. */
final class ProcessConnector implements Connector {
    private static final Duration INIT_PATIENCE = Duration.ofSeconds(10);
    private static final Duration SETUP_PATIENCE = Duration.ofSeconds(30);
    private static final Duration STATUS_PATIENCE = Duration.ofSeconds(1);

    /** A program may connect as it starts, and exit because the node does not serve yet. */
    private static final Duration EXIT_PATIENCE = Duration.ofSeconds(10);

    private final ProcessDriver driver;
    private final Nodes nodes;
    private final Patience patience;
    private final Programs programs;
    private final Setup setup;
    private final Bodies bodies;

    /** The node that an {@code id} of a status stands for. */
    private final Map<String, String> nodeById = new ConcurrentHashMap<>();

    private final Map<String, String> latest = new ConcurrentHashMap<>();
    private final Map<String, String> malformed = new ConcurrentHashMap<>();
    private final Map<String, ProgramException> failures = new ConcurrentHashMap<>();
    private final Map<String, Long> exitingSinceNanos = new HashMap<>();

    ProcessConnector(ProcessDriver driver, Nodes nodes) {
        this(driver, nodes, INIT_PATIENCE);
    }

    ProcessConnector(ProcessDriver driver, Nodes nodes, Duration initPatience) {
        this.driver = driver;
        this.nodes = nodes;
        this.patience = new Patience(initPatience);
        this.programs = new Programs(driver, nodes, patience);
        this.setup = new Setup(driver.setup(), programs, nodes, SETUP_PATIENCE);
        this.bodies = new Bodies(Notation.strings(nodes.keyPrefix()));
    }

    @Override
    public ProcessClient client(String node, Duration timeout, UnexplainedTally unexplained) {
        return new ProcessClient(driver, programs, bodies, node, timeout, unexplained);
    }

    @Override
    public void bootstrap() throws IOException {
        setup.attempt();
    }

    @Override
    public void setUp() throws IOException {
        setup.finish();
    }

    /** Without a status request, a node is ready when it responds to a read, even with a refusal. */
    @Override
    public NodeStatus status(String node) throws IOException {
        if (driver.answersStatus()) {
            return understood(node, ask(node, Json.body("status")));
        }
        Request.Read read = new Request.Read(
                "status", driver.modes().get(driver.modes().size() - 1).name());
        JsonNode response = ask(node, Objects.requireNonNull(bodies.of(read)).put("mode", read.mode()));
        Bodies.Reading reading = bodies.read(read, response, node);
        if (reading.rule() == null) {
            String what = "responded to a read of an absent key with " + Excerpt.of(response.toString()) + ", a "
                    + reading.reply().error();
            malformed.put(node, what);
        } else {
            malformed.remove(node);
        }
        // The program also responds with an error if it cannot connect.
        boolean responds = reading.reply().outcome() == Outcome.OK
                || (reading.rule() != null && Symptoms.accepts(nodes.address(node)));
        return new NodeStatus(node, "unknown", null, 0, 0, 0, responds);
    }

    private JsonNode ask(String node, ObjectNode body) throws IOException {
        patience.awaited();
        try (ProcessClient client = client(node, STATUS_PATIENCE, new UnexplainedTally())) {
            JsonNode response = client.call(body);
            failures.remove(node);
            latest.put(
                    node,
                    "The client program for " + node + " responded to " + body + " with "
                            + Excerpt.of(response.toString()));
            return response;
        } catch (ProgramException e) {
            if (e.kind() != Kind.NOT_READY) {
                failures.put(node, e);
                latest.put(node, e.details(node));
            }
            throw new IOException(e.reason(), e);
        }
    }

    private NodeStatus understood(String node, JsonNode status) throws IOException {
        if (!status.path("type").asText().equals("status_ok")) {
            throw new IOException(Excerpt.of(status.toString()));
        }
        nodeById.put(status.path("id").asText(node), node);
        boolean isReady = status.path("ready").asBoolean(true);
        if (!driver.tellsLeader()) {
            return new NodeStatus(node, "unknown", null, 0, 0, 0, isReady);
        }
        String leader = nodeById.get(status.path("leader").asText(""));
        String role = node.equals(leader) ? "leader" : "follower";
        return new NodeStatus(node, role, leader, status.path("term").asLong(), 0, 0, isReady && leader != null);
    }

    @Override
    public void requireFit(List<String> started) throws DescriptionMismatchException {
        for (String node : started) {
            String mistake = malformed.get(node);
            if (mistake != null && Symptoms.accepts(nodes.address(node))) {
                throw new DescriptionMismatchException(
                        driver.location() + ": The client program for " + node + " " + mistake + ".");
            }
            ProgramException failure = failures.get(node);
            if (failure != null
                    && failure.kind() == Kind.EXITED
                    && setup.isDone()
                    && Symptoms.accepts(nodes.address(node))) {
                exitingSinceNanos.putIfAbsent(node, System.nanoTime());
            } else {
                exitingSinceNanos.remove(node);
            }
            Long since = exitingSinceNanos.get(node);
            boolean keepsExiting = since != null && System.nanoTime() - since > EXIT_PATIENCE.toNanos();
            if (failure != null && (failure.kind() == Kind.BROKEN || keepsExiting)) {
                throw new DescriptionMismatchException(driver.location() + ": " + failure.details(node));
            }
        }
    }

    @Override
    public String explain(List<String> started) {
        return started.stream()
                .filter(latest::containsKey)
                .map(node -> "\n" + latest.get(node))
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        programs.close();
    }

    @Override
    public @Nullable RaftControl membership() {
        return driver.supports().contains("members") ? new ProcessMembers(driver, nodes, this) : null;
    }
}
