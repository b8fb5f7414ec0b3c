package dev.minos.kv.http.response;

import dev.minos.kv.body.Body;
import dev.minos.kv.http.Limits;
import dev.minos.kv.http.PeerHttp;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.Names;
import dev.minos.kv.http.request.Route;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.raft.WriteFailedException;
import dev.minos.kv.server.Refusals;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.AttachmentKey;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Writes answers. Every error body says whether the request certainly had no effect. Any thread, once per request.
 *
 * @param forwarder null where clients are sent to the leader themselves
 */
public record Replies(
        RaftNode raft,
        PeerHttp peers,
        Limits limits,
        @Nullable Forwarder forwarder) {
    public static final String PLAIN_TEXT = "text/plain; charset=utf-8";

    /** A message may quote the request. At this length an error is always small enough to be sent at once. */
    private static final int MESSAGE_CHARS = 600;

    /** While it is attached to a request, it is appended to the message of an error. */
    public static final AttachmentKey<String> ADVICE = AttachmentKey.create(String.class);

    private static final HttpString NODE = new HttpString("Minos-Node");
    private static final HttpString LEADER = new HttpString("Minos-Leader");
    private static final HttpString TERM = new HttpString("Minos-Term");
    private static final HttpString INDEX = new HttpString("Minos-Index");
    private static final HttpString GROUP = new HttpString("Minos-Group");

    static final HttpString ERROR = new HttpString("Minos-Error");
    static final HttpString DEFINITE = new HttpString("Minos-Definite");

    /** As {@link Responses#send}. Values that were added with {@code ServerJson.put} are encoded while they are sent. */
    public static void sendJson(HttpServerExchange exchange, int status, Map<String, ?> body) {
        Responses.send(exchange, Responses.Response.json(status, body));
    }

    public static void sendBytes(HttpServerExchange exchange, int status, String type, byte[] body) {
        Responses.send(exchange, new Responses.Response(status, type, Body.of(body)));
    }

    /** Sends the client to another path of this node, with the same query. */
    public static void redirect(HttpServerExchange exchange, int status, String path) {
        String query = exchange.getQueryString().isEmpty() ? "" : "?" + exchange.getQueryString();
        exchange.getResponseHeaders().put(Headers.LOCATION, path + query);
        sendBytes(exchange, status, PLAIN_TEXT, ("see " + path + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Who answered, and how far it was. */
    public void mark(HttpServerExchange exchange, KvGroup group, long index) {
        exchange.getResponseHeaders().put(NODE, raft.id());
        String leader = group.leader();
        if (leader != null) {
            exchange.getResponseHeaders().put(LEADER, leader);
        }
        exchange.getResponseHeaders().put(TERM, group.term());
        exchange.getResponseHeaders().put(INDEX, index);
        if (raft.groups().size() > 1) {
            exchange.getResponseHeaders().put(GROUP, group.number());
        }
    }

    /** Of an answer from several groups only the node can be said: leader, term and index are each group's own. */
    public void mark(HttpServerExchange exchange, List<KvGroup> groups) {
        if (groups.size() == 1) {
            mark(exchange, groups.get(0), groups.get(0).appliedIndex());
        } else {
            exchange.getResponseHeaders().put(NODE, raft.id());
        }
    }

    /** Names the cluster in which the log positions or the redirect of this response are valid. */
    public void markCluster(HttpServerExchange exchange) {
        new ClusterHeader(raft).mark(exchange);
    }

    /** An error that says nothing of the group. */
    public static void sendError(
            HttpServerExchange exchange, int status, String error, String message, boolean definite) {
        if (Hold.retries(exchange, error, definite)) {
            return;
        }
        if (error.equals("overloaded")) {
            Refusals.countBusy(exchange, message);
        }
        if (Route.isConsul(exchange)) {
            sendConsulError(exchange, status, error, message, definite);
        } else if (status == 503 && EventStream.isRequested(exchange)) {
            EventStream.decline(exchange, error);
        } else {
            String advice = exchange.getAttachment(ADVICE);
            sendJson(exchange, status, errorBody(error, advice == null ? message : message + "; " + advice, definite));
        }
    }

    /** Consul's errors are text. Its clients retry after 500, and know a missing permission by 403 and its first words. */
    private static void sendConsulError(
            HttpServerExchange exchange, int status, String error, String message, boolean definite) {
        String words = switch (error) {
            // Vault looks for these words after a put.
            case "too_large" -> exchange.getRequestPath().startsWith("/v1/kv/") ? "Value exceeds the limit: " : "";
            case "unauthorized" -> "ACL not found: ";
            case "forbidden" -> "Permission denied: ";
            case "no_leader" -> "No cluster leader: ";
            default -> "";
        };
        exchange.getResponseHeaders()
                .put(ERROR, error)
                .put(DEFINITE, String.valueOf(definite))
                .put(Headers.X_CONTENT_TYPE_OPTIONS, "nosniff");
        sendBytes(
                exchange,
                status == 401 ? 403 : status >= 502 && status <= 504 ? 500 : status,
                PLAIN_TEXT,
                (words + Names.shortened(message, MESSAGE_CHARS)).getBytes(StandardCharsets.UTF_8));
    }

    public static Map<String, Object> errorBody(String error, String message, boolean definite) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("error", error);
        body.put("message", Names.shortened(message, MESSAGE_CHARS));
        body.put("definite", definite);
        return body;
    }

    public static void bad(HttpServerExchange exchange, BadRequestException refused) {
        String error = switch (refused.status()) {
            case 401 -> "unauthorized";
            case 403 -> "forbidden";
            case 408 -> "timeout";
            case 413 -> "too_large";
            case 501 -> "not_supported";
            case 503 -> "overloaded";
            default -> "bad_request";
        };
        if (refused.status() == 503) {
            exchange.getResponseHeaders().put(Headers.RETRY_AFTER, "1");
        }
        sendError(exchange, refused.status(), error, refused.sentence(), true);
    }

    /** This node cannot answer, and did nothing: the leader is asked instead, by the client or by this node. */
    public void notLeader(HttpServerExchange exchange, KvGroup group) {
        mark(exchange, group, group.appliedIndex());
        String leader = group.leader();
        String address = leader == null || leader.equals(raft.id()) ? null : raft.httpAddress(leader);
        if (leader == null || address == null) {
            noLeader(exchange, group);
            return;
        }
        if (forwarder != null) {
            if (Forwarder.isForwarded(exchange)) {
                sendError(exchange, 503, "not_leader", "the leader is now " + leader + " at " + address, true);
            } else {
                String inner = raft.innerHttpAddress(leader);
                forwarder.forward(exchange, inner == null ? address : inner, () -> leader.equals(group.leader()));
            }
            return;
        }
        String query = exchange.getQueryString().isEmpty() ? "" : "?" + exchange.getQueryString();
        String path = Target.of(exchange).path();
        exchange.getResponseHeaders().put(Headers.LOCATION, peers.location(address, path + query));
        markCluster(exchange);
        sendError(exchange, 307, "not_leader", "the leader is " + leader + " at " + address, true);
    }

    public void noLeader(HttpServerExchange exchange, KvGroup group) {
        mark(exchange, group, group.appliedIndex());
        exchange.getResponseHeaders().put(Headers.RETRY_AFTER, "1");
        sendError(exchange, 503, "no_leader", "no leader is known; try again", true);
    }

    /** A read failed, or something that cannot have changed anything. */
    public void readFailed(HttpServerExchange exchange, KvGroup group, Throwable thrown) {
        if (group.isStalled()) {
            // A lock holder must learn at once that it may miss changes.
            Hold.end(exchange);
        }
        failed(exchange, group, Failure.ofRead(thrown));
    }

    /** A write failed after it was handed to Raft; whatever is not known to have had no effect is reported so. */
    public void writeFailed(HttpServerExchange exchange, KvGroup group, Throwable thrown) {
        failed(
                exchange,
                group,
                thrown instanceof WriteFailedException write ? write.failure() : Failure.ofWrite(thrown, true));
    }

    private void failed(HttpServerExchange exchange, KvGroup group, Failure failure) {
        if (Route.isConsul(exchange)
                && failure.definite()
                && failure.reason() == Failure.Reason.NOT_READY
                && group.leader() == null) {
            noLeader(exchange, group);
            return;
        }
        if (failure.reason() == Failure.Reason.NOT_LEADER && failure.definite() && !group.leads()) {
            notLeader(exchange, group);
            return;
        }
        mark(exchange, group, group.appliedIndex());
        sendError(exchange, status(failure), word(failure.reason()), failure.message(), failure.definite());
    }

    private static int status(Failure failure) {
        return switch (failure.reason()) {
            case TIMEOUT -> 504;
            case INTERNAL, REFUSED_BY_STORE -> 500;
            default -> 503;
        };
    }

    private static String word(Failure.Reason reason) {
        return reason.name().toLowerCase(Locale.ROOT);
    }

    /** What a future failed with. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    public static String etag(long version) {
        return "\"" + version + "\"";
    }
}
