package dev.minos.system.described.internal.process;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.ProcessGuard;
import dev.minos.system.described.internal.driver.Nodes;
import dev.minos.system.described.internal.driver.Template;
import dev.minos.system.described.internal.launch.Placeholders;
import dev.minos.system.internal.message.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The client programs of one cluster. Idle ones are used again, because a start can take seconds. Thread-safe. */
final class Programs implements AutoCloseable {
    /** Once one has responded, a slow start is no mistake in the program, and another start would be as slow. */
    private static final int PATIENCE_FACTOR = 6;

    private final ProcessDriver driver;
    private final Nodes nodes;
    private final Duration initPatience;
    private final Map<String, Deque<Program>> idle = new HashMap<>();
    private @Nullable ProcessGuard guard;
    private boolean isClosed;
    private volatile boolean hasResponded;

    Programs(ProcessDriver driver, Nodes nodes, Duration initPatience) {
        this.driver = driver;
        this.nodes = nodes;
        this.initPatience = initPatience;
    }

    /**
     * A program for this node that is the caller's until it is released.
     *
     * @param leaving how many idle programs the caller must leave to others
     */
    Program take(String node, int leaving) throws ProgramException {
        Program program = takeIdle(node, leaving);
        try {
            return program != null ? program : start(node);
        } catch (IOException e) {
            throw new ProgramException(
                    ProgramException.Kind.BROKEN, false, "cannot be started: " + e.getMessage(), List.of());
        }
    }

    private synchronized @Nullable Program takeIdle(String node, int leaving) {
        Deque<Program> programs = idleAt(node);
        while (programs.size() > leaving) {
            Program program = programs.pop();
            if (program.isUsable()) {
                return program;
            }
            program.kill();
        }
        return null;
    }

    synchronized void release(String node, Program program) {
        if (isClosed || !program.isUsable() || program.isBusy()) {
            program.kill();
        } else {
            idleAt(node).push(program);
        }
    }

    private Deque<Program> idleAt(String node) {
        return idle.computeIfAbsent(node, unused -> new ArrayDeque<>());
    }

    private Program start(String node) throws IOException {
        String data = nodes.values(node).get("data");
        Path log = data == null ? null : Path.of(data).resolveSibling("client.log");
        Process process = start(builder(driver.command(), node));
        return new Program(process, init(node), this::initPatience, line -> append(log, line));
    }

    void responded() {
        hasResponded = true;
    }

    private Duration initPatience() {
        return hasResponded ? initPatience.multipliedBy(PATIENCE_FACTOR) : initPatience;
    }

    /** The process ends with the cluster at the latest. */
    Process start(ProcessBuilder builder) throws IOException {
        return guard().start(builder);
    }

    /** A command with the placeholders of a node and the clients' environment. */
    ProcessBuilder builder(List<Template> command, String node) {
        String endpoints = nodes.names().stream()
                .map(nodes::address)
                .map(address -> address.getHostString() + ":" + address.getPort())
                .collect(Collectors.joining(","));
        Map<String, String> values = new HashMap<>(nodes.values(node));
        values.put("here", Placeholders.HERE);
        values.putIfAbsent("endpoints", endpoints);
        values.putIfAbsent("peers", endpoints);
        ProcessBuilder builder = new ProcessBuilder(Template.fill(command, values));
        if (values.containsKey("login.password")) {
            builder.environment().put("MINOS_USER", values.getOrDefault("login.user", ""));
            builder.environment().put("MINOS_PASSWORD", values.getOrDefault("login.password", ""));
        }
        driver.environment().forEach((name, value) -> builder.environment().put(name, value.fill(values)));
        return builder;
    }

    private ObjectNode init(String node) {
        InetSocketAddress address = nodes.address(node);
        ObjectNode init = Json.body("init").put("node_id", node);
        nodes.names().forEach(init.putArray("node_ids")::add);
        return init.put("host", address.getHostString()).put("port", address.getPort());
    }

    private static void append(@Nullable Path log, String line) {
        try {
            if (log != null) {
                Files.writeString(log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException removed) {
            // The directory of a discarded cluster is gone. Messages quote stderr from memory.
        }
    }

    private synchronized ProcessGuard guard() throws IOException {
        if (isClosed) {
            throw new IOException("the cluster is closed");
        }
        if (guard == null) {
            guard = ProcessGuard.start();
        }
        return guard;
    }

    /** Kills every program, idle or not, with all that it has started. */
    @Override
    public synchronized void close() {
        isClosed = true;
        idle.values().forEach(programs -> programs.forEach(Program::kill));
        idle.clear();
        if (guard != null) {
            guard.close();
        }
    }
}
