package dev.minos.drivers.http;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.MemberControl;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.drivers.preflight.Traced;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Changes the members with the requests under {@code members}. Thread-safe. */
final class HttpMembers extends MemberControl implements Traced {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration SPREAD = Duration.ofSeconds(5);

    private final HttpApi api;
    private final HttpDriver.Members requests;
    private volatile @Nullable Exchange latest;

    HttpMembers(HttpApi api, HttpDriver.Members requests, Nodes nodes, Connector connector) {
        super(nodes, connector, api.tellsLeader());
        this.api = api;
        this.requests = requests;
    }

    @Override
    protected void requestRemoval(String leader, String node, String member) throws IOException {
        Map<String, String> values = new HashMap<>(nodes.values(node));
        values.put("member", member);
        send(leader, "remove", requests.remove(), values, Transport.Success.AS_RULED);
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
        // Wait until all members list the new node. It may ask any of them for the configuration, and exit if that does
        // not name it.
        if (add != null) {
            boolean ignored = Waiting.until(
                    () -> members.stream().noneMatch(member -> !member.equals(node) && lacks(member, node)), SPREAD);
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

    @Override
    protected Map<String, String> list(String asked) throws IOException {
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
}
