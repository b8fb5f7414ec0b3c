package dev.minos.drivers.process;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.Template;
import dev.minos.drivers.launch.Placeholders;
import dev.minos.drivers.message.Json;
import dev.minos.fault.ProcessGuard;
import dev.minos.fault.internal.process.SharedMemory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The client programs of one cluster. Idle sessions are used again, because a start can take seconds. Thread-safe. */
final class Programs implements AutoCloseable {
    private final ProcessDriver driver;
    private final Nodes nodes;
    private final Patience patience;
    private final Map<String, Deque<ProcessSession>> idle = new HashMap<>();
    /** By command and environment, which are the same for all nodes unless they have a node's placeholders. */
    private final Map<List<?>, Program> shared = new HashMap<>();

    private @Nullable ProcessGuard guard;
    private boolean isClosed;

    Programs(ProcessDriver driver, Nodes nodes, Patience patience) {
        this.driver = driver;
        this.nodes = nodes;
        this.patience = patience;
    }

    /**
     * A session for this node that is the caller's until it is released.
     *
     * @param leaving how many idle sessions the caller must leave to others
     */
    ProcessSession take(String node, int leaving) throws ProgramException {
        ProcessSession session = takeIdle(node, leaving);
        try {
            return session != null ? session : new ProcessSession(program(node), init(node), patience);
        } catch (IOException e) {
            throw new ProgramException(
                    ProgramException.Kind.BROKEN, false, "cannot be started: " + e.getMessage(), List.of());
        }
    }

    private synchronized @Nullable ProcessSession takeIdle(String node, int leaving) {
        Deque<ProcessSession> sessions = idleAt(node);
        while (sessions.size() > leaving) {
            ProcessSession session = sessions.pop();
            if (session.isUsable()) {
                return session;
            }
            session.close();
        }
        return null;
    }

    /** A busy session is taken last. It may be warming up, and closes itself if it stays silent. */
    synchronized void release(String node, ProcessSession session) {
        if (isClosed || !session.isUsable()) {
            session.close();
        } else if (session.isBusy()) {
            idleAt(node).addLast(session);
        } else {
            idleAt(node).push(session);
        }
    }

    private Deque<ProcessSession> idleAt(String node) {
        return idle.computeIfAbsent(node, unused -> new ArrayDeque<>());
    }

    private Program program(String node) throws IOException {
        ProcessBuilder builder = builder(driver.command(), node);
        if (!driver.isShared()) {
            return start(builder, node);
        }
        List<?> key = List.of(List.copyOf(builder.command()), Map.copyOf(builder.environment()));
        synchronized (this) {
            Program program = shared.get(key);
            if (program == null || !program.isAlive()) {
                if (program != null) {
                    program.kill();
                }
                program = start(builder, node);
                shared.put(key, program);
            }
            return program;
        }
    }

    private Program start(ProcessBuilder builder, String node) throws IOException {
        String data = nodes.values(node).get("data");
        Path log = data == null ? null : Path.of(data).resolveSibling("client.log");
        return new Program(start(builder), driver.isShared(), line -> append(log, nodes.masked(line)));
    }

    /** The process ends with the cluster at the latest. */
    Process start(ProcessBuilder builder) throws IOException {
        SharedMemory memory = nodes.sharedMemory();
        if (memory != null) {
            memory.enter(builder);
        }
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
        builder.environment().put("MINOS_HOSTS", values.getOrDefault("compose.hosts", "/etc/hosts"));
        driver.environment().forEach((name, value) -> builder.environment().put(name, value.fill(values)));
        return builder;
    }

    private ObjectNode init(String node) {
        InetSocketAddress address = nodes.address(node);
        ObjectNode init = Json.body("init").put("node_id", node);
        nodes.names().forEach(init.putArray("node_ids")::add);
        return init.put("host", address.getHostString()).put("port", address.getPort());
    }

    private static String append(@Nullable Path log, String line) {
        try {
            if (log != null) {
                Files.writeString(log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException removed) {
            // The directory of a discarded cluster is gone. Messages quote stderr from memory.
        }
        return line;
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
        idle.values().forEach(sessions -> sessions.forEach(ProcessSession::close));
        shared.values().forEach(Program::kill);
        idle.clear();
        if (guard != null) {
            guard.close();
        }
    }
}
