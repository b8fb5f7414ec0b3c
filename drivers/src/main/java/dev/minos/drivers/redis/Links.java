package dev.minos.drivers.redis;

import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.preflight.Excerpt;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to the servers and Sentinels of a cluster on demand, and finds the primary. It connects only to the
 * cluster's nodes, whatever address a server announces. Belongs to one thread.
 */
final class Links implements AutoCloseable {
    private final RedisDriver driver;
    private final Nodes nodes;
    private final Map<InetSocketAddress, RedisConnection> connections = new HashMap<>();
    /** The Sentinels' name for the primary, once it is known. */
    private @Nullable String monitored;

    /**
     * A server's response to ROLE.
     *
     * @param primary the address of a replica's primary; null for a primary
     * @param state the state of a replica's link to its primary
     */
    record Role(@Nullable InetSocketAddress primary, String state, long offset) {
        boolean isPrimary() {
            return primary == null;
        }
    }

    /** A request to a Sentinel failed; the cause says why. */
    static final class SentinelException extends IOException {
        private static final long serialVersionUID = 1;

        private SentinelException(IOException cause) {
            super("Sentinel: " + cause.getMessage(), cause);
        }
    }

    Links(RedisDriver driver, Nodes nodes) {
        this.driver = driver;
        this.nodes = nodes;
    }

    RedisConnection server(String node, long deadlineNanos) throws IOException {
        return connection(nodes.address(node), "login", driver.greeting(), deadlineNanos);
    }

    private RedisConnection connection(
            InetSocketAddress address, String login, List<RedisCommand> own, long deadlineNanos) throws IOException {
        RedisConnection connection = connections.get(address);
        if (connection == null || !connection.isOpen()) {
            List<RedisCommand> greeting = new ArrayList<>(own);
            String password = nodes.values(nodes.names().get(0)).get(login + ".password");
            Stream.ofNullable(password).forEach(word -> greeting.add(0, RedisCommand.of("AUTH", "default", word)));
            connection = RedisConnection.open(address, greeting, deadlineNanos);
            connections.put(address, connection);
        }
        return connection;
    }

    /** Returns the primary according to a node's Sentinel or server, confirmed by the primary itself. */
    String primary(String home, long deadlineNanos) throws IOException {
        String named;
        if (driver.sentinel() != null) {
            named = sentinelsPrimary(home, deadlineNanos);
        } else {
            InetSocketAddress address = role(home, deadlineNanos).primary();
            if (address == null) {
                return home;
            }
            named = followed(home, address, deadlineNanos);
        }
        if (!role(named, deadlineNanos).isPrimary()) {
            throw new IOException("no primary: " + home + " names " + named + ", which is a replica");
        }
        return named;
    }

    Role role(String node, long deadlineNanos) throws IOException {
        Object response = server(node, deadlineNanos).require(RedisCommand.of("ROLE"), deadlineNanos);
        if (response instanceof List<?> role && role.size() >= 2 && "master".equals(role.get(0))) {
            return new Role(null, "", offset(role.get(1)));
        }
        if (response instanceof List<?> role && role.size() >= 5 && "slave".equals(role.get(0))) {
            return new Role(address(role.subList(1, 3)), String.valueOf(role.get(3)), offset(role.get(4)));
        }
        throw new IOException("ROLE names neither a primary nor a replica: " + shown(response));
    }

    private static long offset(@Nullable Object response) {
        return response instanceof Long offset ? Math.max(0, offset) : 0;
    }

    /**
     * Returns the node that a replica follows. Behind a proxy or NAT that node's address is unknown, so the other nodes
     * are asked for their roles.
     */
    String followed(String replica, InetSocketAddress address, long deadlineNanos) throws IOException {
        String named = nodeAt(address);
        if (named != null) {
            return named;
        }
        for (String node : nodes.names()) {
            try {
                if (!node.equals(replica) && role(node, deadlineNanos).isPrimary()) {
                    return node;
                }
            } catch (IOException unreachable) {
                // Another node may be the primary.
            }
        }
        throw new IOException("no primary: " + replica + " follows " + noNode(address));
    }

    String sentinelsPrimary(String node, long deadlineNanos) throws IOException {
        Object response = askSentinel(node, "GET-MASTER-ADDR-BY-NAME", deadlineNanos);
        if (!(response instanceof List<?> hostAndPort) || hostAndPort.size() != 2) {
            throw new IOException("Sentinel monitors no primary named '" + monitored + "'");
        }
        InetSocketAddress address = address(hostAndPort);
        String named = nodeAt(address);
        if (named == null) {
            throw new IOException("Sentinel names the primary " + noNode(address));
        }
        return named;
    }

    /** Returns the fields of SENTINEL MASTER, such as {@code flags} and {@code config-epoch}. */
    Map<String, String> sentinelsView(String node, long deadlineNanos) throws IOException {
        Map<String, String> fields = new HashMap<>();
        if (askSentinel(node, "MASTER", deadlineNanos) instanceof List<?> flat) {
            for (int i = 0; i + 1 < flat.size(); i += 2) {
                fields.put(String.valueOf(flat.get(i)), String.valueOf(flat.get(i + 1)));
            }
        }
        return fields;
    }

    private @Nullable Object askSentinel(String node, String question, long deadlineNanos) throws IOException {
        RedisDriver.Sentinel sentinel = sentinel();
        try {
            RedisConnection connection =
                    connection(sentinel.address(nodes, node), "sentinel", sentinel.greeting(), deadlineNanos);
            if (monitored == null) {
                monitored = sentinel.name() != null ? sentinel.name() : onlyName(connection, deadlineNanos);
            }
            return connection.require(RedisCommand.of("SENTINEL", question, monitored), deadlineNanos);
        } catch (IOException e) {
            throw new SentinelException(e);
        }
    }

    private static String onlyName(RedisConnection sentinel, long deadlineNanos) throws IOException {
        if (sentinel.require(RedisCommand.of("SENTINEL", "MASTERS"), deadlineNanos) instanceof List<?> all
                && all.size() == 1
                && all.get(0) instanceof List<?> fields
                && fields.size() > 1) {
            return String.valueOf(fields.get(1));
        }
        throw new IOException("it does not monitor exactly one primary; give 'name' under 'sentinel'");
    }

    private RedisDriver.Sentinel sentinel() {
        return Objects.requireNonNull(driver.sentinel());
    }

    /** Returns an unresolved address, so that no name that a server announces is looked up. */
    private static InetSocketAddress address(List<?> hostAndPort) throws IOException {
        try {
            return InetSocketAddress.createUnresolved(
                    String.valueOf(hostAndPort.get(0)), Integer.parseInt(String.valueOf(hostAndPort.get(1))));
        } catch (IllegalArgumentException e) {
            throw new IOException("not a host and a port: " + shown(hostAndPort), e);
        }
    }

    /** Returns the node to which a server has redirected a request, or null if the address is not a node's. */
    @Nullable
    String destination(String server, RedisRedirect redirect) {
        InetSocketAddress address = redirect.address();
        return nodeAt(
                address.getHostString().isEmpty()
                        ? InetSocketAddress.createUnresolved(
                                nodes.address(server).getHostString(), address.getPort())
                        : address);
    }

    private @Nullable String nodeAt(InetSocketAddress announced) {
        return nodes.names().stream()
                .filter(node -> nodes.isAt(node, announced))
                .findFirst()
                .orElse(null);
    }

    private static String noNode(InetSocketAddress address) {
        return Excerpt.of(address.getHostString()) + ":" + address.getPort() + ", which is not the address of a node";
    }

    private static String shown(@Nullable Object response) {
        return Excerpt.of(RedisConnection.shown(response));
    }

    @Override
    public void close() {
        connections.values().forEach(RedisConnection::close);
    }
}
