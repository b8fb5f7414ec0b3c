package dev.minos.testbed.minos;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.drivers.compose.ComposeSystem;
import dev.minos.system.Capability;
import dev.minos.system.EventStream;
import dev.minos.system.LogRules;
import dev.minos.system.NodeStatus;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.spi.ExactWorkloads;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Minos' own nodes as the containers of a Compose project. The file decides their options, so no fault asks for their help. */
public final class ComposedMinos extends ComposeSystem implements ExactWorkloads {
    public static final Set<Capability> CAPABILITIES = Set.of(
            Capability.CAS,
            Capability.DELETE,
            Capability.RANGE,
            Capability.TTL,
            Capability.WATCH,
            Capability.TRANSACTIONS,
            Capability.IDEMPOTENT_WRITES,
            Capability.LEADER);

    /** By the id that a node gives itself. */
    private final Map<String, String> nodesById = new ConcurrentHashMap<>();

    private final FoundingOrders founding = new FoundingOrders();

    public ComposedMinos(Site site) throws IOException {
        super(site);
    }

    @Override
    protected void whileNotReady() throws IOException {
        for (String node : nodes()) {
            if (isRunning(node)) {
                founding.send(node, address(node), NodeAccess.OPEN);
            }
        }
    }

    @Override
    protected NodeStatus ask(String node) throws IOException {
        JsonNode json = StatusProbe.json(address(node), NodeAccess.OPEN);
        nodesById.put(json.path("id").asText(), node);
        NodeStatus own = StatusProbe.status(node, json);
        String id = own.leader();
        return new NodeStatus(
                node,
                own.role(),
                id == null ? null : nodesById.getOrDefault(id, id),
                own.term(),
                own.commit(),
                own.applied(),
                own.ready());
    }

    /** Returns the members in a node's {@code /status}, by the names of their nodes where those are known. */
    public Map<String, JsonNode> members(String node) throws IOException {
        Map<String, JsonNode> members = new HashMap<>();
        StatusProbe.members(address(node), NodeAccess.OPEN)
                .forEach((id, member) -> members.put(nodesById.getOrDefault(id, id), member));
        return members;
    }

    @Override
    public String name() {
        return "minos";
    }

    @Override
    public Set<Capability> capabilities() {
        return CAPABILITIES;
    }

    @Override
    public boolean showsReplicas() {
        return true;
    }

    @Override
    public LogRules logRules() {
        return MinosLogRules.rules();
    }

    @Override
    public SystemClient client(String node, Duration timeout) {
        return new MinosClient(node, address(node), timeout, this::resolve, NodeAccess.OPEN);
    }

    @Override
    public EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        return MinosEvents.open(NodeAccess.OPEN.exchange(address(node), patience), prefix, cursor);
    }
}
