package dev.minos.kv.http;

import dev.minos.kv.cluster.Founding;
import dev.minos.kv.http.access.BodyReader;
import dev.minos.kv.http.access.Guard;
import dev.minos.kv.http.access.LeaderClient;
import dev.minos.kv.http.access.Metrics;
import dev.minos.kv.http.access.Reads;
import dev.minos.kv.http.access.Writes;
import dev.minos.kv.http.consul.ConsulApi;
import dev.minos.kv.http.handler.Routes;
import dev.minos.kv.http.handler.StoppableHandler;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.ClientTimeouts;
import dev.minos.kv.http.request.Framing;
import dev.minos.kv.http.request.Route;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.http.request.UnusedFields;
import dev.minos.kv.http.response.ClusterHeader;
import dev.minos.kv.http.response.Forwarder;
import dev.minos.kv.http.response.Hold;
import dev.minos.kv.http.response.ReadThreads;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.http.ui.Hosts;
import dev.minos.kv.http.ui.Origins;
import dev.minos.kv.http.ui.UiHandler;
import dev.minos.kv.http.watch.WatchHandler;
import dev.minos.kv.memory.Capacity;
import dev.minos.kv.memory.Heap;
import dev.minos.kv.raft.GroupClosedException;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.security.Tls;
import dev.minos.kv.server.Admission;
import dev.minos.kv.server.Admission.Priority;
import dev.minos.kv.server.Listener;
import dev.minos.kv.server.RequestBatches;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.HttpContinueReadHandler;
import io.undertow.util.Headers;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a node over HTTP. Sockets are served by two I/O threads, which never wait; requests are handled on worker
 * threads, because Raft and the disk may block for a moment.
 */
public final class HttpServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HttpServer.class);
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** Large bodies wait for memory and are parsed here, and not on the workers. {@link Heap#REQUESTS} bounds the queue. */
    private static final Executor LARGE_BODIES = ReadThreads.pool("minos-large-requests", 4);

    private static final Executor RENEWALS = ReadThreads.pool("minos-renewals", 2);

    private final RequestBatches batches = new RequestBatches(Duration.ofMillis(5));
    private final HttpSettings settings;
    private final Executor executor;
    private final PeerHttp peers;
    private final IdentityHandler identity;
    private final Guard guard;
    private final Hosts hosts;
    private final Origins origins;
    private final Metrics metrics;
    private final StoppableHandler handler;
    private final Capacity capacity;
    private final Admission admission;
    private final Listener listener;
    private final List<Route> early;
    private volatile @Nullable Serving serving;
    private volatile boolean isClosing;

    /** What is served once the node has started, with what is served before. */
    private record Serving(RaftNode raft, Replies replies, WatchHandler watches, ConsulApi consul, List<Route> routes) {
        ClusterHeader cluster() {
            return new ClusterHeader(raft);
        }
    }

    private HttpServer(HttpSettings settings, IdentityHandler identity, PeerHttp peers, Executor executor)
            throws IOException {
        this.settings = settings;
        this.identity = identity;
        this.early = Routes.early(identity);
        this.executor = executor;
        this.peers = peers;
        this.guard = new Guard(settings.tokens());
        this.handler = new StoppableHandler(this::route);
        Tls tls = settings.tls();
        this.hosts = new Hosts(settings);
        this.origins = new Origins(tls == null ? "http" : "https");
        this.capacity = Capacity.ofProcess(identity.groups());
        this.admission = new Admission(capacity);
        this.metrics = new Metrics(tls == null ? null : tls.expiry(), settings.tokens());
        metrics.include(admission::metrics);
        log.info(
                "{} MiB of heap and {} open files allow {} connections, of which {} may be watches or blocking queries",
                capacity.heapBytes() >> 20,
                capacity.descriptors(),
                capacity.connections(),
                capacity.waiting());
        // Last: requests arrive from here on.
        this.listener = Listener.start(settings.address(), tls, admission, new HttpContinueReadHandler(handler));
    }

    /**
     * Listens; until {@link #serve} it serves only other nodes, and responds to all other requests with 503.
     *
     * @throws IOException when the address cannot be listened on
     */
    public static HttpServer listen(HttpSettings settings, IdentityHandler identity, PeerHttp peers, Executor executor)
            throws IOException {
        try {
            return new HttpServer(settings, identity, peers, executor);
        } catch (BindException e) {
            throw new IOException("cannot listen on " + settings.address() + ": " + e.getMessage(), e);
        }
    }

    /** Starts serving requests. */
    public void serve(RaftNode raft) {
        Forwarder forwarder = new Forwarder(raft, peers, settings.writeTimeout().plusSeconds(3), capacity, executor);
        Replies replies = new Replies(
                raft, peers, settings.limits(), settings.onFollower() == OnFollower.REDIRECT ? null : forwarder);
        WatchHandler watches = new WatchHandler(raft, replies, peers);
        LeaderClient leaders = new LeaderClient(raft, peers, peers.calls());
        List<Route> all = new ArrayList<>(
                Routes.serving(raft, replies, settings.limits(), watches, metrics, peers, leaders, identity, executor));
        all.addAll(early);
        Replies forwarding = new Replies(raft, peers, settings.limits(), forwarder);
        ConsulApi consul = new ConsulApi(raft, forwarding, new Reads(raft, forwarding, leaders, executor));
        all.addAll(consul.routes());
        serving = new Serving(raft, replies, watches, consul, List.copyOf(all));
    }

    /** Where it listens, with the real port where 0 was requested. */
    public InetSocketAddress address() {
        return listener.address();
    }

    private void route(HttpServerExchange exchange) {
        try {
            Framing.check(exchange);
            Target target = Target.of(exchange);
            Serving now = serving;
            hosts.admit(exchange, now == null ? null : now.raft());
            if (origins.admit(exchange, now == null ? null : now.raft())
                    && (now == null || !UiHandler.serve(exchange, target.path(), origins, now.raft()))) {
                route(exchange, target);
            }
        } catch (BadRequestException e) {
            BodyReader.leave(exchange);
            Replies.bad(exchange, e);
        }
    }

    private void route(HttpServerExchange exchange, Target target) {
        Serving now = serving;
        String method = Route.methodOf(exchange);
        List<Route> here = new ArrayList<>();
        for (Route route : now == null ? early : now.routes()) {
            if (!route.matches(target.path())) {
                continue;
            }
            here.add(route);
            if (route.method().equals(method)) {
                metrics.observe(exchange, route, target);
                guard.admit(exchange, route, target);
                // After the guard, because the refusal reveals the identity.
                if (now != null
                        && route.access() != Route.Access.EVERYBODY
                        && now.cluster().isMisdirected(exchange)) {
                    BodyReader.leave(exchange);
                    now.cluster().refuse(exchange);
                    return;
                }
                String refusal = admission.admit(exchange, priority(exchange, route, target));
                if (refusal != null) {
                    throw new BadRequestException(503, refusal);
                }
                serve(exchange, target, route, now);
                return;
            }
        }
        BodyReader.leave(exchange);
        if (now == null) {
            exchange.getResponseHeaders().put(Headers.RETRY_AFTER, "1");
            String message = identity.founding().isAwaited() ? Founding.ADVICE : "this node is starting";
            Replies.sendError(exchange, 503, "starting", message, true);
        } else if (target.path().equals("/") && method.equals("GET")) {
            Replies.redirect(exchange, 302, "/ui");
        } else if (target.path().equals("/v1/kv")) {
            Replies.redirect(exchange, 301, "/v1/kv/");
        } else if (here.isEmpty() && Route.isConsul(exchange)) {
            // Not 404, which clients of Consul take for an empty result.
            String message = target.path() + " is not supported: of Consul's API, Minos serves /v1/kv/, /v1/txn,"
                    + " /v1/session/, /v1/status/, /v1/agent/self and /v1/catalog/services";
            Replies.bad(exchange, new BadRequestException(501, message));
        } else if (here.isEmpty()) {
            Replies.sendError(exchange, 404, "no_such_path", "no such path: " + target.path(), true);
        } else {
            String allowed = here.stream().map(Route::method).collect(Collectors.joining(", "));
            exchange.getResponseHeaders().put(Headers.ALLOW, allowed);
            Replies.sendError(
                    exchange, 405, "method_not_allowed", method + " is not allowed here; use " + allowed, true);
        }
    }

    private static Priority priority(HttpServerExchange exchange, Route route, Target target) {
        String index = Route.isConsul(exchange) && route.method().equals("GET") ? target.text("index") : null;
        if (route.path().equals("/watch") || (index != null && !index.matches("0*"))) {
            return Priority.WAITING;
        }
        return switch (route.access()) {
            case EVERYBODY -> Priority.HEALTH;
            case NODE -> Priority.NODE;
            case ADMIN, ANY_TOKEN -> route.path().equals("/read-index") ? Priority.NODE : Priority.OPERATOR;
            case READ, WRITE -> Forwarder.isForwarded(exchange) ? Priority.FORWARDED : Priority.CLIENT;
        };
    }

    private void serve(HttpServerExchange exchange, Target target, Route route, @Nullable Serving now) {
        BodyReader.read(
                exchange,
                settings.limits().batchBytes(),
                route.body() || UnusedFields.refusesBody(exchange, route),
                ClientTimeouts.LONGEST,
                body -> exchange.dispatch(
                        Route.isRenewal(exchange) ? RENEWALS : batches.executor(exchange.getIoThread()),
                        () -> run(exchange, target, route, body, now)));
    }

    private void run(HttpServerExchange exchange, Target target, Route route, byte[] body, @Nullable Serving now) {
        if (Route.isConsul(exchange)) {
            Hold.begin(exchange, () -> attempt(exchange, target, route, body, now));
        }
        attempt(exchange, target, route, body, now);
    }

    private void attempt(HttpServerExchange exchange, Target target, Route route, byte[] body, @Nullable Serving now) {
        if (isClosing) {
            Hold.end(exchange);
        }
        if (body.length <= BodyReader.UNCOUNTED) {
            handle(exchange, target, route, body, now);
        } else {
            LARGE_BODIES.execute(() -> handle(exchange, target, route, body, now));
        }
    }

    private void handle(HttpServerExchange exchange, Target target, Route route, byte[] body, @Nullable Serving now) {
        try {
            target.allow(route.parameters());
            UnusedFields.refuse(exchange, route, body);
            if (body.length <= BodyReader.UNCOUNTED) {
                act(exchange, target, route, body);
            } else {
                Heap.PARSING.call(parsingBytes(route, body), () -> {
                    act(exchange, target, route, body);
                    return null;
                });
            }
        } catch (BadRequestException e) {
            Replies.bad(exchange, e);
        } catch (RuntimeException e) {
            if (!(e instanceof GroupClosedException)) {
                log.error("{} {} failed", exchange.getRequestMethod(), exchange.getRequestURI(), e);
            }
            if (now == null) {
                Replies.sendError(exchange, 500, "internal", "internal error during start-up", false);
            } else if (route.method().equals("GET")) {
                now.replies().readFailed(exchange, now.raft().groups().get(0), e);
            } else {
                now.replies().writeFailed(exchange, now.raft().groups().get(0), e);
            }
        }
    }

    private void act(HttpServerExchange exchange, Target target, Route route, byte[] body) {
        Forwarder.keep(exchange, body);
        Writes.begin(exchange);
        route.action().run(exchange, target, body);
    }

    /** A raw value is copied into its command. JSON also becomes characters, strings, bytes and an object for each key. */
    private long parsingBytes(Route route, byte[] body) {
        return route.method().equals("PUT") && route.path().endsWith("{key}")
                ? 4L * body.length
                : 8L * body.length
                        + 256L * Math.min(body.length / 8, settings.limits().batchKeys());
    }

    /** Waits a limited time for running requests to finish. */
    @Override
    public void close() {
        isClosing = true;
        handler.refuse();
        Serving now = serving;
        if (now != null) {
            now.watches().close();
            now.consul().close();
        }
        try {
            handler.awaitEnd(GRACE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        listener.close();
    }
}
