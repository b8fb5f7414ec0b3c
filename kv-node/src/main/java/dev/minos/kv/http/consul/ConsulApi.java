package dev.minos.kv.http.consul;

import dev.minos.kv.http.access.Reads;
import dev.minos.kv.http.access.Writes;
import dev.minos.kv.http.request.Route;
import dev.minos.kv.http.request.Route.Access;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.raft.group.LogClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The routes of Consul's API. */
public final class ConsulApi implements AutoCloseable {
    private final List<Route> routes = new ArrayList<>();
    private final Queries queries;

    /** @param replies must forward: Consul's clients expect every agent to serve every request */
    public ConsulApi(RaftNode raft, Replies replies, Reads reads) {
        this.queries = new Queries(raft, replies, reads);
        Writes writes = new Writes(raft, replies, replies.limits());
        // Only sessions and locks have deadlines, and they need a cluster with one group.
        LogClock clock = raft.groups().get(0).clock();
        KvRoutes keys = new KvRoutes(queries, writes, replies.limits(), clock);
        TxnRoute txns = new TxnRoute(raft, queries, writes, replies.limits(), clock);
        SessionRoutes sessions = new SessionRoutes(raft, queries, writes, clock);
        AgentRoutes agent = new AgentRoutes(raft, queries);
        add(Access.READ, "GET", Route.CONSUL_KEY, (e, target, body) -> keys.get(e, target));
        add(Access.WRITE, "PUT", Route.CONSUL_KEY, keys::put);
        add(Access.WRITE, "DELETE", Route.CONSUL_KEY, (e, target, body) -> keys.delete(e, target));
        // One that writes is checked for its scope like any write, when it is admitted.
        add(Access.READ, "PUT", "/v1/txn", txns::put);
        add(Access.WRITE, "PUT", "/v1/session/create", (e, target, body) -> sessions.create(e, body));
        add(Access.WRITE, "PUT", "/v1/session/renew/{id}", (e, target, body) -> sessions.renew(e, target));
        add(Access.WRITE, "PUT", "/v1/session/destroy/{id}", (e, target, body) -> sessions.destroy(e, target));
        add(Access.READ, "GET", "/v1/session/info/{id}", (e, target, body) -> sessions.info(e, target));
        add(Access.READ, "GET", "/v1/session/node/{node}", (e, target, body) -> sessions.ofNode(e, target));
        add(Access.READ, "GET", "/v1/session/list", (e, target, body) -> sessions.list(e, target));
        add(Access.READ, "GET", "/v1/catalog/services", (e, target, body) -> agent.services(e, target));
        add(Access.ANY_TOKEN, "GET", "/v1/status/leader", (e, target, body) -> agent.leader(e));
        add(Access.ANY_TOKEN, "GET", "/v1/status/peers", (e, target, body) -> agent.peers(e));
        add(Access.ANY_TOKEN, "GET", "/v1/agent/self", (e, target, body) -> agent.self(e));
    }

    /** As in Consul, unknown parameters are ignored: clients send many that concern its other features. */
    private void add(Access access, String method, String path, Route.Action action) {
        Route.Action checked = (exchange, target, body) -> {
            Parameters.requireOwnDatacenter(target);
            for (String header : List.of("X-Consul-Namespace", "X-Consul-Partition")) {
                Parameters.requireDefault(
                        Objects.toString(exchange.getRequestHeaders().getFirst(header), ""));
            }
            action.run(exchange, target, body);
        };
        routes.add(new Route(method, path, access, List.of(Target.ANY), method.equals("PUT"), checked));
    }

    public List<Route> routes() {
        return List.copyOf(routes);
    }

    /** Answers the blocking queries. */
    @Override
    public void close() {
        queries.close();
    }
}
