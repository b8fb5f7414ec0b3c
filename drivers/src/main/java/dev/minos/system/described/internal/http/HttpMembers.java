package dev.minos.system.described.internal.http;

import dev.minos.fault.Failpoint;
import dev.minos.fault.RaftControl;
import dev.minos.system.NodeStatus;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.described.internal.driver.Connector;
import dev.minos.system.described.internal.driver.Nodes;
import dev.minos.system.internal.preflight.Exchange;
import dev.minos.system.internal.preflight.Traced;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes members at the leader. A change is requested again until the list of members shows it, so a lost
 * response does no harm. Thread-safe.
 */
final class HttpMembers implements RaftControl, Traced {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** A store may refuse a change until its members have been connected for some seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Duration SPREAD = Duration.ofSeconds(5);
    private static final long PAUSE_NANOS = Duration.ofMillis(150).toNanos();

    private final HttpApi api;
    private final HttpDriver.Members requests;
    private final Nodes nodes;
    private final Connector connector;
    private volatile @Nullable Exchange latest;

    HttpMembers(HttpApi api, HttpDriver.Members requests, Nodes nodes, Connector connector) {
        this.api = api;
        this.requests = requests;
        this.nodes = nodes;
        this.connector = connector;
    }

    @Override
    public List<String> members() throws IOException {
        return List.copyOf(list(leader()).keySet());
    }

    @Override
    public void remove(String node) throws IOException {
        insist("Node " + node + " could not be removed", leader -> {
            String member = list(leader).get(node);
            if (member != null) {
                Map<String, String> values = new HashMap<>(nodes.values(node));
                values.put("member", member);
                send(leader, "remove", requests.remove(), values, Transport.Success.AS_RULED);
            }
            return List.of();
        });
    }

    @Override
    public void joinAtNextStart(String node) {
        nodes.rejoin(node, nodes.names());
    }

    @Override
    public void beforeJoin(String node) throws IOException {
        nodes.rejoin(node, admit(node));
    }

    private List<String> admit(String node) throws IOException {
        HttpDriver.Step add = requests.add();
        List<String> members = insist("Node " + node + " could not be added", leader -> {
            Set<String> listed = list(leader).keySet();
            if (add != null && !listed.contains(node)) {
                send(leader, "add", add, nodes.values(node), Transport.Success.AS_RULED);
            }
            return nodes.names().stream()
                    .filter(name -> name.equals(node) || listed.contains(name))
                    .toList();
        });
        // The new node may ask any member for the configuration, and exit if that does not name it.
        long deadline = System.nanoTime() + SPREAD.toNanos();
        while (add != null
                && members.stream().anyMatch(member -> !member.equals(node) && lacks(member, node))
                && mayWait(deadline)) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return members;
    }

    private boolean lacks(String asked, String node) {
        try {
            return nodes.isRunning(asked) && !list(asked).containsKey(node);
        } catch (IOException unreachable) {
            return false;
        }
    }

    private interface Change {
        List<String> at(String leader) throws IOException;
    }

    private List<String> insist(String otherwise, Change change) throws IOException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return change.at(leader());
            } catch (IOException e) {
                if (!mayWait(deadline)) {
                    throw new IOException(otherwise + ": " + e.getMessage(), e);
                }
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static boolean mayWait(long deadlineNanos) {
        return System.nanoTime() < deadlineNanos && !Thread.currentThread().isInterrupted();
    }

    /** The leader of the highest term; any ready node if the file names no leader. */
    private String leader() throws IOException {
        List<NodeStatus> ready = new ArrayList<>();
        for (String node : nodes.names()) {
            try {
                if (nodes.isRunning(node)) {
                    ready.add(connector.status(node));
                }
            } catch (IOException unreachable) {
                // The others may still have a leader.
            }
        }
        return ready.stream()
                .filter(status -> api.tellsLeader() ? status.leads() : status.ready())
                .max(Comparator.comparingLong(NodeStatus::term))
                .orElseThrow(() -> new IOException("there is no leader"))
                .node();
    }

    /** The store's identifier of each node that is a member. */
    private Map<String, String> list(String asked) throws IOException {
        Items items = requests.list().request().requireItems();
        Map<String, String> listed = new HashMap<>();
        send(asked, "list", requests.list(), nodes.values(asked), (body, reply) -> {
            items.in(body).forEach(item -> listed.put(items.keyOf(item, ""), items.requireValue(item)));
            return Reply.data(new TreeMap<>(listed), reply.node());
        });
        // A server that runs alone needs no peer address, and may list itself under a default such as localhost.
        if (listed.size() == 1 && nodes.names().size() == 1) {
            return Map.of(asked, listed.values().iterator().next());
        }
        Map<String, String> members = new LinkedHashMap<>();
        for (String node : nodes.names()) {
            String member = listed.get(requests.name().fill(nodes.values(node)));
            if (member != null) {
                members.put(node, member);
            }
        }
        return members;
    }

    private void send(
            String node, String name, HttpDriver.Step step, Map<String, String> values, Transport.Success success)
            throws IOException {
        Request request = new Transport.Query("members." + name, "");
        // A JSON pointer may name a key.
        Map<String, String> all = new HashMap<>(values);
        all.put("key", "");
        try (Transport transport = new Transport(api, Map.of(node, nodes.address(node, step.port())), node, TIMEOUT)) {
            transport.resolveWith(nodes);
            Transport.Call call = transport.call(request, step.request(), all, success);
            latest = transport.shown(request, call);
            if (!call.isOk()) {
                throw new IOException(node + " responded to " + request.f() + " ("
                        + step.request().location() + "): " + call.response().text());
            }
        }
    }

    @Override
    public @Nullable Exchange latest() {
        return latest;
    }

    @Override
    public void transfer(String to) throws IOException {
        throw unsupported();
    }

    @Override
    public Snapshot snapshot(String node) throws IOException {
        throw unsupported();
    }

    @Override
    public Snapshot purge(String node) throws IOException {
        throw unsupported();
    }

    @Override
    public String failpointsObstacle() {
        return "the nodes of this cluster have no failpoints";
    }

    @Override
    public void put(String node, String name, Failpoint.Rule rule) throws IOException {
        throw unsupported();
    }

    @Override
    public void delete(String node, String name) throws IOException {
        throw unsupported();
    }

    @Override
    public Map<String, Long> hits(String node) throws IOException {
        throw unsupported();
    }

    private static IOException unsupported() {
        return new IOException("a system file can only add and remove members");
    }
}
