package dev.minos.scenario.internal.execute.client;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.Workload;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.spi.Sends;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client's connections and its process in the history, seen from one node. An instance belongs to one thread at a
 * time.
 */
public final class Session implements ClientSession, AutoCloseable {
    /** Set-up and final reads wait at least this long, whatever the workload's timeout. */
    private static final Duration CLOSING_TIMEOUT = Duration.ofSeconds(5);

    private final Shared shared;
    private final ClientLog log;
    private final String node;

    /** What all sessions of one client have in common. */
    private record Shared(
            ClientContext context,
            int number,
            ClientGroup group,
            SplittableRandom random,
            Duration timeout,
            Map<String, SystemClient> connections) {}

    private Session(Shared shared, ClientLog log, String node) {
        this.shared = shared;
        this.log = log;
        this.node = node;
    }

    static Session ofClient(
            ClientContext context, int number, ClientGroup group, String node, SplittableRandom random) {
        Duration timeout = context.workload().timeout();
        return new Session(
                new Shared(context, number, group, random, timeout, new HashMap<>()), context.log(number), node);
    }

    /** Returns the session of a further client, which starts after all others have stopped. */
    Session successor(int number, ClientGroup group, String home) {
        return new Session(
                new Shared(
                        shared.context(),
                        number,
                        group,
                        shared.random().split(),
                        shared.timeout(),
                        shared.connections()),
                log.newProcess(),
                home);
    }

    /** Returns the session of set-up and final reads. */
    public static Session closing(ClientContext context, String node, SplittableRandom random) {
        Workload workload = context.workload();
        Duration timeout = Collections.max(List.of(workload.timeout(), CLOSING_TIMEOUT));
        Shared shared =
                new Shared(context, workload.clients(), workload.groups().get(0), random, timeout, new HashMap<>());
        return new Session(shared, context.closingLog(), node);
    }

    @Override
    public int number() {
        return shared.number();
    }

    @Override
    public ClientGroup group() {
        return shared.group();
    }

    @Override
    public SplittableRandom random() {
        return shared.random();
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public ClientSession at(String other) {
        if (!shared.context().system().nodes().contains(other)) {
            throw new IllegalArgumentException("the cluster has no node '" + other + "'");
        }
        return new Session(shared, log, other);
    }

    @Override
    public Reply send(Request request) {
        Reply reply = shared.connections()
                .computeIfAbsent(node, name -> shared.context().system().client(name, shared.timeout()))
                .execute(request);
        shared.context().responded(node, request, reply);
        if (request.changes()) {
            Sends.changed(reply);
        }
        return reply;
    }

    @Override
    public Reply record(Invocation invocation, Supplier<Reply> action, Function<Reply, @Nullable Object> result) {
        return log.record(invocation, node, action, result);
    }

    @Override
    public ClientSession newProcess() {
        return new Session(shared, log.newProcess(), node);
    }

    @Override
    public void pause(Duration duration) {
        new RateLimiter(shared.context().state(), 0).rest(duration.toNanos());
    }

    /** Closes the connections; a later request opens new ones. */
    @Override
    public void close() {
        shared.connections().values().forEach(SystemClient::close);
        shared.connections().clear();
    }
}
