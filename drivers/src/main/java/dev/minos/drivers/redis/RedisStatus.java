package dev.minos.drivers.redis;

import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.system.NodeStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Asks nodes for their state. A node is ready if its server is a primary or a replica in sync, and its Sentinel names the
 * same primary and sees no failure. The final reads wait for that, so they come after an old primary has been demoted and
 * has discarded the writes that only it had. In Redis Cluster, the node must also see all slots served. Thread-safe.
 */
final class RedisStatus {
    private static final Duration PATIENCE = Duration.ofMillis(800);
    /** Maps words of Redis' errors that waiting does not end to advice for the user. */
    private static final Map<String, String> ADVICE = Map.of(
            "NOAUTH", "Add 'AUTH PASSWORD' to 'connect'.",
            "WRONGPASS", "Check the AUTH command under 'connect'.",
            "without any password configured", "Remove the AUTH command from 'connect'.",
            "DENIED", "Set a password, or start the server with 'protected-mode no'.");

    private final RedisDriver driver;
    private final Nodes nodes;
    /** The result of the latest status request to each node. */
    private final Map<String, Finding> findings = new ConcurrentHashMap<>();

    /** @param advice what the user must change; null if the node is ready, or waiting may help */
    private record Finding(
            String text, boolean isReadyPrimary, @Nullable String advice) {}

    RedisStatus(RedisDriver driver, Nodes nodes) {
        this.driver = driver;
        this.nodes = nodes;
    }

    NodeStatus ask(String node) throws IOException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try (Links links = new Links(driver, nodes)) {
            // A server that is loading its data responds to ROLE, but not to PING.
            links.server(node, deadline).require(RedisCommand.of("PING"), deadline);
            if (driver.primary() == RedisDriver.Primary.NONE) {
                findings.put(node, new Finding("ready", false, null));
                return new NodeStatus(node, "unknown", null, 0, 0, 0, true);
            }
            return ask(node, links, deadline);
        } catch (IOException e) {
            findings.put(node, new Finding(String.valueOf(e.getMessage()), false, adviceFor(e)));
            throw e;
        }
    }

    private NodeStatus ask(String node, Links links, long deadlineNanos) throws IOException {
        Links.Role role = links.role(node, deadlineNanos);
        InetSocketAddress followed = role.primary();
        String leader = followed == null ? node : links.followed(node, followed, deadlineNanos);
        String obstacle = role.isPrimary() || role.state().equals("connected")
                ? null
                : "its link to it is in the state '" + Excerpt.of(role.state()) + "'";
        if (obstacle == null && driver.primary() == RedisDriver.Primary.CLUSTER) {
            obstacle = clustersObstacle(links.server(node, deadlineNanos), deadlineNanos);
        }
        long epoch = 0;
        if (driver.sentinel() != null) {
            String named = links.sentinelsPrimary(node, deadlineNanos);
            Map<String, String> view = links.sentinelsView(node, deadlineNanos);
            // An old primary keeps its role for some seconds after its Sentinel has learned the new epoch.
            epoch = named.equals(leader) ? number(view, "config-epoch") : 0;
            obstacle = obstacle != null ? obstacle : sentinelsObstacle(leader, named, view);
        }
        String text =
                (role.isPrimary() ? "primary" : "replica of " + leader) + (obstacle == null ? "" : ", but " + obstacle);
        findings.put(node, new Finding(text, role.isPrimary() && obstacle == null, null));
        String word = role.isPrimary() ? "leader" : "follower";
        return new NodeStatus(node, word, leader, epoch, role.offset(), role.offset(), obstacle == null);
    }

    private static @Nullable String clustersObstacle(RedisConnection server, long deadlineNanos) throws IOException {
        // While a cluster is being created, its future replicas are primaries without slots.
        if (String.valueOf(server.require(RedisCommand.of("CLUSTER", "NODES"), deadlineNanos))
                .lines()
                .anyMatch(line -> line.contains("myself,master") && line.endsWith("connected"))) {
            return "it has no slots, which 'redis-cli --cluster create' assigns";
        }
        String info = String.valueOf(server.require(RedisCommand.of("CLUSTER", "INFO"), deadlineNanos));
        return info.contains("cluster_state:ok") ? null : "it reports that the cluster is down";
    }

    private static @Nullable String sentinelsObstacle(String leader, String named, Map<String, String> view) {
        if (!named.equals(leader)) {
            return "its Sentinel names " + named + " as the primary";
        }
        String flags = view.getOrDefault("flags", "");
        return flags.equals("master") ? null : "its Sentinel gives the primary the flags " + Excerpt.of(flags);
    }

    static long number(Map<String, String> view, String field) {
        String text = view.getOrDefault(field, "");
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    private static @Nullable String adviceFor(IOException thrown) {
        Throwable failure = thrown instanceof Links.SentinelException ? thrown.getCause() : thrown;
        if (failure instanceof RedisConnection.NotRespException) {
            return "Check that the port is the server's, and that it does not require TLS.";
        }
        if (!(failure instanceof RedisConnection.RejectedException rejected)) {
            return null;
        }
        if (rejected.command.equals("ROLE") && rejected.error.startsWith("ERR unknown command")) {
            return "Use 'primary: none' for a store without ROLE.";
        }
        return ADVICE.entrySet().stream()
                .filter(advice -> rejected.error.contains(advice.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    void requireFit(List<String> started) throws DescriptionMismatchException {
        for (String node : started) {
            Finding finding = findings.get(node);
            if (finding != null && finding.advice() != null) {
                throw new DescriptionMismatchException(driver.location() + ": Node " + node + " cannot become ready: "
                        + finding.text().replaceFirst("\\.$", "") + ". " + finding.advice());
            }
        }
    }

    String explain(List<String> started) {
        String lines = started.stream()
                .filter(findings::containsKey)
                .map(node -> "\n" + node + " at " + nodes.address(node).getHostString() + ":"
                        + nodes.address(node).getPort() + ": "
                        + Objects.requireNonNull(findings.get(node)).text())
                .collect(Collectors.joining());
        long primaries = started.stream()
                .map(findings::get)
                .filter(finding -> finding != null && finding.isReadyPrimary())
                .count();
        return lines
                + (primaries > 1 && driver.hasPrimary()
                        ? "\nSeveral nodes are primaries. Make the others replicas, for example with REPLICAOF under"
                                + " 'join', or use 'primary: cluster' or 'primary: none'."
                        : "");
    }
}
