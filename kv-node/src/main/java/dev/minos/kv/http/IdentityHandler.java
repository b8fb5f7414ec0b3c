package dev.minos.kv.http;

import dev.minos.kv.cluster.ClusterRecord;
import dev.minos.kv.cluster.Founding;
import dev.minos.kv.http.handler.StatusHandler;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.ServerJson;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.identity.Identities;
import dev.minos.kv.raft.NodeStatus;
import dev.minos.kv.support.Reasons;
import io.undertow.server.HttpServerExchange;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the nodes exchange which disk each id belongs to. It is served from the start, even while this node waits for
 * the others. Called on worker threads.
 */
public final class IdentityHandler {
    private static final Logger log = LoggerFactory.getLogger(IdentityHandler.class);

    private final Identities identities;
    private final int groups;
    private final BooleanSupplier holdsData;
    private final Supplier<List<NodeStatus.Member>> members;
    private final Supplier<Map<String, String>> peers;
    private final @Nullable ClusterRecord record;
    private final Founding founding = new Founding();
    /** The disk of the last warning. A new node repeats its request many times a second. */
    private final AtomicReference<String> lastUnrecorded = new AtomicReference<>("");

    /**
     * @param groups how many Raft groups share the keys here
     * @param holdsData whether this node's Raft log has ever had an entry
     * @param members none while the node starts
     * @param peers by id, the HTTP addresses that {@code --peers} fixes for other nodes
     */
    public IdentityHandler(
            Identities identities,
            int groups,
            BooleanSupplier holdsData,
            Supplier<List<NodeStatus.Member>> members,
            Supplier<Map<String, String>> peers,
            @Nullable ClusterRecord record) {
        this.record = record;
        this.identities = identities;
        this.groups = groups;
        this.holdsData = holdsData;
        this.members = members;
        this.peers = peers;
    }

    public Founding founding() {
        return founding;
    }

    public void init(HttpServerExchange exchange) {
        if (founding.order()) {
            Replies.sendJson(exchange, 200, Map.of("founding", true));
        } else {
            Replies.sendError(
                    exchange, 409, "refused", "this node has a cluster already, or needs no order to get one", true);
        }
    }

    int groups() {
        return groups;
    }

    /**
     * Whether a node has been a member of this cluster: both nodes know some member by the same disk. Equal ids prove
     * nothing, since most clusters begin with {@code n1}.
     */
    public boolean hasMet(PeerHttp.Identity other) {
        Map<String, String> known = identities.all();
        return other.members().keySet().stream()
                .anyMatch(id -> known.containsKey(id)
                        && known.get(id).equals(other.identities().get(id)));
    }

    /** Whether a disk has introduced itself under an id. */
    public boolean knows(String id) {
        return identities.all().containsKey(id);
    }

    public void get(HttpServerExchange exchange) {
        List<Map<String, Object>> list =
                members.get().stream().map(StatusHandler::member).toList();
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("data", holdsData.getAsBoolean());
        body.put("groups", groups);
        body.put("identities", identities.all());
        body.put("members", list);
        body.put("peers", peers.get());
        body.put("clusterInEventIds", true);
        if (record != null) {
            body.put("cluster", record.cluster());
            body.put("founding", record.isFounding());
            body.put("backup", record.backup());
            body.put("restoreIndex", record.restoreIndex() == 0 ? null : record.restoreIndex());
            body.values().removeIf(Objects::isNull);
        }
        Replies.sendJson(exchange, 200, body);
    }

    public void post(HttpServerExchange exchange, byte[] body) {
        Map<String, String> fields = ServerJson.fields(body, List.of("id", "incarnation"));
        String id = fields.get("id");
        String incarnation = fields.get("incarnation");
        if (id == null || incarnation == null) {
            throw new BadRequestException("the body needs \"id\" and \"incarnation\"");
        }
        if (!id.matches("[A-Za-z0-9_.-]{1,64}") || !incarnation.matches("[A-Za-z0-9-]{1,64}")) {
            throw new BadRequestException("id or incarnation contains invalid characters");
        }
        try {
            if (!identities.mayBe(id, incarnation) && isRemoved(id)) {
                identities.forget(id);
            }
            if (identities.record(id, incarnation)) {
                get(exchange);
            } else {
                Replies.sendError(exchange, 409, "identity_taken", "the id " + id + " belongs to another disk", true);
            }
        } catch (IOException e) {
            String reason = Reasons.ofRootCause(e);
            if (!incarnation.equals(lastUnrecorded.getAndSet(incarnation))) {
                log.atWarn().addKeyValue("id", id).addKeyValue("reason", reason).log("cannot record a new node's id");
            }
            Replies.sendError(exchange, 500, "internal", "the id cannot be recorded: " + reason, true);
        }
    }

    private boolean isRemoved(String id) {
        List<NodeStatus.Member> now = members.get();
        return !now.isEmpty() && now.stream().noneMatch(member -> member.id().equals(id));
    }
}
