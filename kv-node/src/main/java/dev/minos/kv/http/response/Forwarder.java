package dev.minos.kv.http.response;

import dev.minos.kv.http.PeerHttp;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.Route;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.memory.Budget;
import dev.minos.kv.memory.Capacity;
import dev.minos.kv.memory.Heap;
import dev.minos.kv.memory.Share;
import dev.minos.kv.raft.RaftNode;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.AttachmentKey;
import io.undertow.util.HeaderMap;
import io.undertow.util.HeaderValues;
import io.undertow.util.HttpString;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Asks the leader in a client's place, once. Method, target, headers (the client's token among them, which the leader
 * checks itself) and body go as they came, so do the status, headers and body of the answer: an error of the leader keeps
 * saying whether it is definite. What is lost on the way is definite only where no connection came about; any other loss of
 * a write is unknown, because the leader may have carried it out.
 *
 * <p>A request is forwarded once: who receives a forwarded request and does not lead says so, and the client asks again.
 * Any thread.
 */
public final class Forwarder {
    public static final HttpString FORWARDED_BY = new HttpString("Minos-Forwarded-By");
    private static final AttachmentKey<byte[]> BODY = AttachmentKey.create(byte[].class);

    /** They concern one connection (RFC 9110 §7.6.1), are checked by this node, or are made anew by its client. */
    private static final Set<String> NOT_FORWARDED = Set.of(
            "connection",
            "keep-alive",
            "proxy-authenticate",
            "proxy-authorization",
            "proxy-connection",
            "te",
            "trailer",
            "transfer-encoding",
            "upgrade",
            "http2-settings",
            "expect",
            "host",
            "origin",
            "content-length",
            "date");

    private final String id;
    private final ClusterHeader cluster;
    private final PeerHttp peers;
    private final Duration timeout;
    private final Executor executor;
    private final Budget readSlots;
    /** A write that times out on its way is indeterminate, so a burst waits here, where a refusal is still definite. */
    private final int writesAtOnce;
    /** By address, so that writes to a silent leader do not delay those to the next one. */
    private final Map<Queue, Budget> writeSlots = new ConcurrentHashMap<>();

    private volatile Answered answered = new Answered("", 0);

    private record Queue(String address, boolean isOfRenewals) {}

    /** The latest response of a leader. */
    private record Answered(String address, long nanos) {
        boolean isSince(String leaderAddress, long sinceNanos) {
            return address.equals(leaderAddress) && nanos - sinceNanos > 0;
        }
    }

    /** @param timeout longer than a leader takes to give up a write, so that its own answer arrives first */
    public Forwarder(RaftNode raft, PeerHttp peers, Duration timeout, Capacity capacity, Executor executor) {
        this.id = raft.id();
        this.cluster = new ClusterHeader(raft);
        this.peers = peers;
        this.timeout = timeout;
        this.executor = executor;
        this.readSlots = new Budget(capacity.forwardedReads() - capacity.forwardedWrites(), Heap.PATIENCE);
        this.writesAtOnce = capacity.forwardedWrites();
    }

    /** Keeps the body of a request that may have to be forwarded. */
    public static void keep(HttpServerExchange exchange, byte[] body) {
        exchange.putAttachment(BODY, body);
    }

    public static boolean isForwarded(HttpServerExchange exchange) {
        return exchange.getRequestHeaders().contains(FORWARDED_BY);
    }

    /** A request that waits for its turn holds only its connection and its body, which both have their own bounds. */
    void forward(HttpServerExchange exchange, String leaderAddress, BooleanSupplier isStillLeader) {
        Budget slots = Route.methodOf(exchange).equals("GET")
                ? readSlots
                : writeSlots.computeIfAbsent(
                        new Queue(leaderAddress, Route.isRenewal(exchange)),
                        any -> new Budget(writesAtOnce, Heap.PATIENCE));
        CompletableFuture<Share> turn = slots.take(1, Heap.PATIENCE);
        turn.whenCompleteAsync(
                (slot, late) -> {
                    if (late != null) {
                        Replies.sendError(exchange, 503, "overloaded", "too many requests wait to be forwarded", true);
                    } else if (isStillLeader.getAsBoolean()) {
                        send(exchange, leaderAddress, slot);
                    } else {
                        slot.close();
                        // Waiting behind requests to a silent leader takes longer than a hold lasts.
                        Hold.renew(exchange);
                        Replies.sendError(exchange, 503, "no_leader", "the leader has changed; try again", true);
                    }
                },
                turn.isDone() ? Runnable::run : exchange.getConnection().getWorker());
    }

    private void send(HttpServerExchange exchange, String leaderAddress, Share slot) {
        HttpRequest request;
        try {
            request = request(exchange, leaderAddress);
        } catch (IllegalArgumentException e) {
            slot.close();
            Replies.bad(exchange, new BadRequestException("this request cannot be forwarded: " + e.getMessage()));
            return;
        }
        long deadlineNanos = System.nanoTime() + Heap.PATIENCE.toNanos();
        await(exchange, peers.client().sendAsync(request, Relay::subscriber), leaderAddress, slot, deadlineNanos);
    }

    /** A leader that answers other requests is not lost: this one may be waiting there for memory. */
    private void await(
            HttpServerExchange exchange,
            CompletableFuture<HttpResponse<Relay>> asked,
            String leaderAddress,
            Share slot,
            long deadlineNanos) {
        long startNanos = System.nanoTime();
        asked.copy()
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .whenCompleteAsync(
                        (reply, failure) -> {
                            if (failure == null) {
                                answered = new Answered(leaderAddress, System.nanoTime());
                                exchange.getIoThread().execute(() -> answer(exchange, reply, slot));
                            } else if (failure instanceof TimeoutException
                                    && answered.isSince(leaderAddress, startNanos)
                                    && System.nanoTime() - deadlineNanos < 0) {
                                await(exchange, asked, leaderAddress, slot, deadlineNanos);
                            } else {
                                asked.cancel(true);
                                asked.thenAccept(late -> late.body().discard());
                                slot.close();
                                lost(exchange, Replies.cause(failure), leaderAddress);
                            }
                        },
                        executor);
    }

    private HttpRequest request(HttpServerExchange exchange, String leaderAddress) {
        String query = exchange.getQueryString().isEmpty() ? "" : "?" + exchange.getQueryString();
        byte[] body = exchange.getAttachment(BODY);
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        peers.uri(leaderAddress, Target.of(exchange).path() + query))
                .method(
                        Route.methodOf(exchange),
                        body == null || body.length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(body));
        Set<String> dropped = connectionHeaders(exchange.getRequestHeaders());
        for (HeaderValues header : exchange.getRequestHeaders()) {
            String name = header.getHeaderName().toString().toLowerCase(Locale.ROOT);
            if (!NOT_FORWARDED.contains(name) && !dropped.contains(name)) {
                header.forEach(value -> request.header(name, value));
            }
        }
        cluster.forLeader().forEach(request::setHeader);
        return request.header(FORWARDED_BY.toString(), id).build();
    }

    /** Headers that the client named in Connection are for this node alone. */
    private static Set<String> connectionHeaders(HeaderMap headers) {
        HeaderValues connection = headers.get("Connection");
        return connection == null
                ? Set.of()
                : Set.copyOf(List.of(
                        String.join(",", connection).toLowerCase(Locale.ROOT).split("\\s*,\\s*")));
    }

    private void answer(HttpServerExchange exchange, HttpResponse<Relay> reply, Share slot) {
        if (reply.statusCode() == 503 && cluster.isForeign(reply.headers())) {
            reply.body().discard();
            slot.close();
            Replies.sendError(
                    exchange, 503, "no_leader", "a node of another cluster has the leader's address; try again", true);
            return;
        }
        String error = reply.headers().firstValue(Replies.ERROR.toString()).orElse("");
        if (Hold.retries(
                exchange,
                error,
                reply.headers().allValues(Replies.DEFINITE.toString()).contains("true"))) {
            reply.body().discard();
            slot.close();
            return;
        }
        reply.headers().map().forEach((name, values) -> {
            if (!NOT_FORWARDED.contains(name.toLowerCase(Locale.ROOT))) {
                exchange.getResponseHeaders().putAll(new HttpString(name), values);
            }
        });
        reply.body().send(exchange, reply.statusCode(), slot::close);
    }

    private static void lost(HttpServerExchange exchange, Throwable failure, String leaderAddress) {
        boolean read = Route.methodOf(exchange).equals("GET");
        if (failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException) {
            Replies.sendError(
                    exchange,
                    503,
                    "no_leader",
                    "the leader at " + leaderAddress + " cannot be reached; try again",
                    true);
        } else if (failure instanceof HttpTimeoutException || failure instanceof TimeoutException) {
            Replies.sendError(exchange, 504, "timeout", "the leader did not respond in time" + outcome(read), read);
        } else {
            Replies.sendError(
                    exchange, 502, "forward_lost", "the connection to the leader broke" + outcome(read), read);
        }
    }

    private static String outcome(boolean read) {
        return read ? "" : ": the request may or may not have taken effect";
    }
}
