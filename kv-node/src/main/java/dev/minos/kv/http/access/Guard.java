package dev.minos.kv.http.access;

import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.Route;
import dev.minos.kv.http.request.ServerJson;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.security.Grant;
import dev.minos.kv.security.Scope;
import dev.minos.kv.security.Tokens;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.LeaseState;
import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.consul.Operation;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.AttachmentKey;
import io.undertow.util.HeaderValues;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.xnio.IoUtils;

/**
 * Decides who may ask what: the only place that does. Before its body is read, a request is checked for its token, its
 * scope and the keys in its target. A write is checked again as a log command, by all keys that it can read or change,
 * including those of a lease. Any thread.
 */
public final class Guard {
    private static final AttachmentKey<Grant> GRANT = AttachmentKey.create(Grant.class);
    private static final String BEARER = "Bearer ";
    private static final HttpString CONSUL_TOKEN = new HttpString("X-Consul-Token");
    private static final int TOKEN_LENGTH = 1024;

    private final @Nullable Tokens tokens;
    /** Watches go on for hours, blocking queries for minutes: they end when their token does. */
    private final Map<HttpServerExchange, String> watches = new ConcurrentHashMap<>();

    public Guard(@Nullable Tokens tokens) {
        this.tokens = tokens;
        if (tokens != null) {
            tokens.onChange(() -> watches.forEach(this::endIfRevoked));
        }
    }

    /** @throws BadRequestException 401 or 403 */
    public void admit(HttpServerExchange exchange, Route route, Target target) {
        if (tokens == null || route.access() == Route.Access.EVERYBODY) {
            return;
        }
        boolean isConsul = Route.isConsul(exchange);
        String token = isConsul ? consulToken(exchange, target) : token(exchange);
        Grant grant = tokens.find(token);
        if (grant == null) {
            throw unauthorized(exchange, "unknown token");
        }
        Scope needed = route.access().scope();
        if (needed != null) {
            requireScope(grant, needed);
        }
        if (route.path().equals("/key/{key}")) {
            requireCovered(grant, target.pathAfter("/key/"), "this key");
        } else if (route.path().equals(Route.CONSUL_KEY)) {
            requireCovered(grant, target.pathAfter("/v1/kv/"), "this key or prefix");
        } else if (route.access() == Route.Access.READ
                && !isConsul
                && !route.path().equals("/lease/{id}")) {
            // Without a prefix a read needs every key. A lease has its owner checked and its keys filtered instead.
            // A prefix counts only where the route takes one.
            target.allow(route.parameters());
            byte[] prefix = target.bytes("prefix");
            requireCovered(grant, prefix == null ? new byte[0] : prefix, "this prefix");
        }
        exchange.putAttachment(GRANT, grant);
        if (route.path().equals("/watch")
                || (isConsul && route.method().equals("GET") && target.bytes("index") != null)) {
            watches.put(exchange, token);
            exchange.addExchangeCompleteListener((done, next) -> {
                watches.remove(done);
                next.proceed();
            });
            // The file may have been reloaded since the lookup above.
            endIfRevoked(exchange, token);
        }
    }

    private static void requireScope(Grant grant, Scope needed) {
        if (!grant.allows(needed)) {
            throw new BadRequestException(
                    403, "the token of " + grant.name() + " lacks the required scope '" + word(needed) + "'");
        }
    }

    /** For a route that may read or write. */
    static void requireWriting(HttpServerExchange exchange) {
        Grant grant = exchange.getAttachment(GRANT);
        if (grant != null) {
            requireScope(grant, Scope.WRITE);
        }
    }

    /** Whose token came with a request; null where no tokens are configured. */
    public static @Nullable String owner(HttpServerExchange exchange) {
        Grant grant = exchange.getAttachment(GRANT);
        return grant == null ? null : grant.name();
    }

    static boolean isLimitedToPrefixes(HttpServerExchange exchange) {
        Grant grant = exchange.getAttachment(GRANT);
        return grant != null && !grant.prefixes().isEmpty();
    }

    public static boolean covers(HttpServerExchange exchange, byte[] key) {
        Grant grant = exchange.getAttachment(GRANT);
        return grant == null || grant.covers(key);
    }

    /**
     * Checks the keys that a command names. For the keys of a lease there is {@link #requireKeysOfLease}.
     *
     * @throws BadRequestException 403
     */
    public static void requireKeys(HttpServerExchange exchange, Command command) {
        Grant grant = exchange.getAttachment(GRANT);
        if (grant != null && !grant.prefixes().isEmpty()) {
            requireKeys(grant, command);
        }
    }

    static void requireKeys(Grant grant, Command command) {
        command.keys().forEach(key -> requireCovered(grant, key, keysInWords(command)));
    }

    private static String keysInWords(Command command) {
        if (command instanceof Command.Write) {
            return "every key of the batch";
        }
        if (command instanceof Command.Txn || command instanceof Command.Consul) {
            return "every key of the transaction";
        }
        return command instanceof Command.DeletePrefix ? "this prefix" : "this request";
    }

    static List<Operation> operationsOf(Command command) {
        return command instanceof Command.Consul consul ? consul.operations() : List.of();
    }

    /** The changes of a command, of a transaction those of both branches. Only these attach keys to leases; a lock counts as one. */
    static List<Change> changesOf(Command command) {
        if (command instanceof Command.Shared shared) {
            return shared.commands().stream()
                    .flatMap(each -> changesOf(each).stream())
                    .toList();
        }
        if (command instanceof Command.Together together) {
            return together.writes().stream()
                    .flatMap(write -> write.changes().stream())
                    .toList();
        }
        if (command instanceof Command.Txn txn) {
            return txn.transaction().changes();
        }
        if (command instanceof Command.Consul) {
            return operationsOf(command).stream()
                    .map(each -> new Change(each.key(), each.value(), Change.NEVER, each.lease()))
                    .toList();
        }
        return command instanceof Command.Write write ? write.changes() : List.of();
    }

    /** @throws BadRequestException 403 if the lease has a key outside the token's prefixes; it does not name the key */
    static void requireKeysOfLease(HttpServerExchange exchange, KvGroup group, long lease) {
        Grant grant = exchange.getAttachment(GRANT);
        if (grant != null && !grant.prefixes().isEmpty()) {
            Objects.requireNonNull(
                            group.read(store -> store.view(view -> view.keyOfLeaseOutside(lease, grant.prefixes()))))
                    .ifPresent(key -> requireCovered(grant, key, "every key of " + name(lease)));
        }
    }

    /** Recognizes the commands after which {@link #requireKeysOfLease} may no longer pass. */
    static Predicate<Command> attachesOtherKey(HttpServerExchange exchange, long lease) {
        Grant grant = Objects.requireNonNull(exchange.getAttachment(GRANT));
        return command ->
                changesOf(command).stream().anyMatch(change -> change.lease() == lease && !grant.covers(change.key()));
    }

    /** A token that is limited to prefixes may use only the leases that were granted to its name. */
    public static void requireOwner(HttpServerExchange exchange, LeaseState lease) {
        if (!mayUse(exchange, lease.owner())) {
            throw new BadRequestException(403, name(lease.id()) + " was granted to another token");
        }
    }

    /** Whether the request may use a lease or session of this owner. */
    public static boolean mayUse(HttpServerExchange exchange, String owner) {
        return !isLimitedToPrefixes(exchange) || owner.equals(owner(exchange));
    }

    private static String name(long lease) {
        return LockSession.isSessionLease(lease) ? "the session" : "lease " + lease;
    }

    private static void requireCovered(Grant grant, byte[] keyOrPrefix, String what) {
        if (!grant.covers(keyOrPrefix)) {
            String prefixes =
                    String.join(", ", grant.prefixes().stream().map(Guard::text).toList());
            throw new BadRequestException(
                    403,
                    "the token of " + grant.name() + " is limited to keys that begin with " + prefixes
                            + " and does not cover " + what);
        }
    }

    private static String text(byte[] prefix) {
        String text = ServerJson.text(prefix);
        return text == null ? "non-text bytes" : "'" + text + "'";
    }

    /** In Consul's order of precedence. */
    private static String consulToken(HttpServerExchange exchange, Target target) {
        for (String given :
                Arrays.asList(target.text("token"), exchange.getRequestHeaders().getFirst(CONSUL_TOKEN))) {
            if (given != null && !given.isEmpty()) {
                return given;
            }
        }
        return token(exchange);
    }

    private static String token(HttpServerExchange exchange) {
        HeaderValues values = exchange.getRequestHeaders().get(Headers.AUTHORIZATION);
        if (values == null || values.isEmpty()) {
            throw unauthorized(exchange, "a token is required: Authorization: Bearer TOKEN");
        }
        String value = values.getFirst();
        if (values.size() > 1
                || value.length() > TOKEN_LENGTH
                || !value.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            throw unauthorized(exchange, "expected exactly one header of the form Authorization: Bearer TOKEN");
        }
        return value.substring(BEARER.length()).trim();
    }

    private static BadRequestException unauthorized(HttpServerExchange exchange, String sentence) {
        exchange.getResponseHeaders().put(Headers.WWW_AUTHENTICATE, "Bearer realm=\"minos\"");
        return new BadRequestException(401, sentence);
    }

    private static String word(Scope scope) {
        return scope.name().toLowerCase(Locale.ROOT);
    }

    private void endIfRevoked(HttpServerExchange watch, String token) {
        Grant now = tokens == null ? null : tokens.find(token);
        if (now == null || !now.equals(watch.getAttachment(GRANT))) {
            IoUtils.safeClose(watch.getConnection());
        }
    }
}
