package dev.minos.drivers.launch;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.Template;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.fault.LocalProcess;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.ProcessGuard;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Threads;
import dev.minos.system.Capability;
import dev.minos.system.NodeStatus;
import dev.minos.system.internal.spi.Lifecycle;
import dev.minos.system.internal.spi.Sends;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The status of nodes, from the driver and from the commands that override it, which run on this machine. Thread-safe. */
public final class Statuses implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final Duration AFTER_START_PATIENCE = Duration.ofSeconds(30);
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

    private final Checks checks;
    private final @Nullable Launch launch;
    private final Connector connector;
    private final boolean asksDriver;
    private final boolean isSharded;
    private final Nodes nodes;
    /** How each command ended the last time, by key and node. */
    private final Map<String, String> lastRuns = new ConcurrentHashMap<>();

    /** By node, the start whose {@code after-start} has not succeeded yet. */
    private final Map<String, Object> unfinishedStarts = new ConcurrentHashMap<>();

    private @Nullable ProcessGuard guard;
    private boolean closed;

    /** @param launch null for an external cluster */
    public Statuses(
            Checks checks,
            @Nullable Launch launch,
            Connector connector,
            boolean driverTellsLeader,
            Nodes nodes,
            Set<Capability> capabilities) {
        this.isSharded = capabilities.contains(Capability.SHARDED);
        this.checks = checks;
        this.launch = launch;
        this.connector = connector;
        this.asksDriver = checks.ready() == null || (driverTellsLeader && checks.leads() == null);
        this.nodes = nodes;
    }

    /** The leader of a shard is not the cluster's, and the logs of two shards cannot be compared. */
    public NodeStatus of(String node) throws IOException {
        NodeStatus status = reported(node);
        return isSharded
                ? new NodeStatus(
                        node, status.leads() ? Lifecycle.SHARD_LEADER : status.role(), null, 0, 0, 0, status.ready())
                : status;
    }

    /**
     * The node is about to start, and is not ready until {@code after-start} has succeeded. That is repeated in the
     * background, because it may need the other nodes, or {@code init-cluster}.
     */
    public void starting(String node) {
        Checks.Check command = checks.afterStart();
        if (command == null) {
            return;
        }
        Object start = new Object();
        lastRuns.put(command.key() + " " + node, "has not ended yet");
        unfinishedStarts.put(node, start);
        Threads.start("minos-after-start-" + node, () -> {
            while (start.equals(unfinishedStarts.get(node))) {
                LockSupport.parkNanos(BETWEEN_ATTEMPTS.toNanos());
                try {
                    if (start.equals(unfinishedStarts.get(node))
                            && nodes.isRunning(node)
                            && succeeds(command, node, AFTER_START_PATIENCE)) {
                        unfinishedStarts.remove(node, start);
                    }
                } catch (IOException e) {
                    // The node's status says so, and the command is repeated.
                }
            }
        });
    }

    private NodeStatus reported(String node) throws IOException {
        if (unfinishedStarts.containsKey(node) && nodes.isRunning(node)) {
            throw new IOException(Sends.ownWait("'after-start' " + lastRuns.get("after-start " + node)));
        }
        Checks.Check ready = checks.ready();
        Checks.Check leads = checks.leads();
        if (ready == null && leads == null) {
            return connector.status(node);
        }
        if (!nodes.isRunning(node)) {
            throw new IOException("is not running");
        }
        NodeStatus told = asksDriver ? connector.status(node) : new NodeStatus(node, "node", null, 0, 0, 0, false);
        boolean isReady = ready == null ? told.ready() : succeeds(ready, node, PATIENCE);
        if (leads == null) {
            return new NodeStatus(
                    node, told.role(), told.leader(), told.term(), told.commit(), told.applied(), isReady);
        }
        boolean isLeader = succeeds(leads, node, PATIENCE);
        return new NodeStatus(
                node,
                isLeader ? "leader" : "follower",
                isLeader ? node : null,
                told.term(),
                told.commit(),
                told.applied(),
                isReady);
    }

    /** Fails if the statuses cannot fit the file, and lets the driver form the cluster once all nodes have started. */
    public void whileNotReady(List<String> started) throws IOException {
        // The check for readiness stops at the first node that is not ready, so it may never ask the leader its name.
        started.forEach(new Lifecycle(this::of)::isUp);
        if (asksDriver) {
            connector.requireFit(started);
        }
        if (started.size() == nodes.names().size()) {
            connector.bootstrap();
        }
    }

    /** See {@link Connector#explain}. */
    public String explain(List<String> started) {
        List<String> asked = started.stream()
                .filter(node -> !unfinishedStarts.containsKey(node))
                .toList();
        StringBuilder lines = new StringBuilder(asksDriver && !asked.isEmpty() ? connector.explain(asked) : "");
        for (Checks.Check check : checks.all()) {
            for (String node : started) {
                String last = lastRuns.get(check.key() + " " + node);
                if (last != null) {
                    lines.append("\n  " + node + ": '" + check.key() + "' (" + check.location() + ") " + last);
                }
            }
        }
        Lifecycle lifecycle = new Lifecycle(this::of);
        if (started.stream()
                        .filter(node -> lifecycle.leader(List.of(node)) != null)
                        .count()
                > 1) {
            lines.append("\n  Several nodes lead. If each leads a shard, add 'sharded: true' to the system file.");
        }
        return lines.toString();
    }

    private boolean succeeds(Checks.Check check, String node, Duration patience) throws IOException {
        String key = check.key() + " " + node;
        try {
            Commands.Result exit = execute(check, nodes.values(node), patience);
            lastRuns.put(key, text(exit));
            return exit.code() == 0;
        } catch (IOException e) {
            lastRuns.put(key, String.valueOf(e.getMessage()));
            throw new IOException("'" + check.key() + "' " + e.getMessage(), e);
        }
    }

    /** Runs another command of the file in the same way, and fails unless it exits with 0. */
    public void run(Checks.Check command, Map<String, String> values, Duration patience) throws IOException {
        try {
            Commands.Result exit = execute(command, values, patience);
            if (exit.code() != 0) {
                // The last lines have the error.
                throw new IOException(text(new Commands.Result(exit.code(), exit.complaint(), "")));
            }
        } catch (IOException e) {
            throw new IOException("the command at " + command.location() + " " + e.getMessage(), e);
        }
    }

    private static String text(Commands.Result exit) {
        return "exited with " + exit.code() + (exit.out().isEmpty() ? "" : ": " + Excerpt.of(exit.out()));
    }

    private Commands.Result execute(Checks.Check check, Map<String, String> values, Duration patience)
            throws IOException {
        Path output = Files.createTempFile("minos-" + check.key(), ".log");
        CountDownLatch exited = new CountDownLatch(1);
        try (NodeProcess process = new LocalProcess(spec(check, values, output), guard(), exit -> exited.countDown())
                .using(nodes.sharedMemory())) {
            process.start();
            if (!exited.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("did not exit within " + patience.toSeconds() + " s");
            }
            String printed = new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip();
            return new Commands.Result(process.exitCode().orElse(-1), nodes.masked(printed), "");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private NodeProcess.Spec spec(Checks.Check check, Map<String, String> values, Path output) {
        List<String> command = Template.fill(check.command(), values);
        Map<String, String> environment = new HashMap<>();
        if (launch != null) {
            launch.environment().forEach((name, value) -> environment.put(name, value.fill(values)));
            command = launch.surroundings().withoutUser().around(command, "");
        }
        // The names of endpoints need not be valid names of processes.
        return new NodeProcess.Spec(check.key(), command, environment, Path.of(Placeholders.HERE), output);
    }

    private synchronized ProcessGuard guard() throws IOException {
        if (closed) {
            throw new IOException("was not run: the cluster has stopped");
        }
        if (guard == null) {
            guard = ProcessGuard.start();
        }
        return guard;
    }

    @Override
    public synchronized void close() {
        closed = true;
        unfinishedStarts.clear();
        if (guard != null) {
            guard.close();
        }
    }
}
