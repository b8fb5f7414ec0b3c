package dev.minos.scenario.internal.describe.workload;

import dev.minos.history.Operation;
import dev.minos.scenario.OperationKind;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one client asks next. An instance belongs to one thread. The same operations and responses give the same
 * requests; no value is ever written twice in a run: it is the client's number and a counter, such as {@code 3-41}.
 */
public final class Generator {
    /** Retired keys would pile up in an endless run. */
    private static final int MOST_SEEN = 100_000;

    private final int client;
    /** What this client last saw under each key; a compare-and-set expects it. */
    private final Map<String, String> seen = new HashMap<>();

    private int written;

    public Generator(int client) {
        this.client = client;
    }

    public Request next(OperationKind kind, String key) {
        return switch (kind.name()) {
            case Operation.READ -> new Request.Read(key, String.valueOf(kind.mode()));
            case Operation.WRITE -> new Request.Write(key, value());
            case Operation.DELETE -> new Request.Delete(key);
            case Operation.CAS -> {
                String expected = seen.get(key);
                // Nobody has shown this client a value yet: a compare-and-set would only be refused.
                yield expected == null ? new Request.Write(key, value()) : new Request.Cas(key, expected, value());
            }
            default -> throw new IllegalStateException("the registers workload has no operation " + kind);
        };
    }

    /** Tells what came of the request, so that later ones can build on it. */
    public void learn(Request request, Reply reply) {
        if (reply.refusal() != null) {
            see(request.key(), reply.refusal().value());
            return;
        }
        switch (reply.outcome()) {
            case OK -> see(request.key(), valueAfter(request, reply));
            case INFO -> seen.remove(request.key());
            case FAIL -> {}
        }
    }

    private static @Nullable String valueAfter(Request request, Reply reply) {
        if (request instanceof Request.Write write) {
            return write.value();
        }
        if (request instanceof Request.Cas cas) {
            return cas.value();
        }
        return reply.value();
    }

    private void see(String key, @Nullable String value) {
        if (seen.size() == MOST_SEEN) {
            seen.clear();
        }
        if (value == null) {
            seen.remove(key);
        } else {
            seen.put(key, value);
        }
    }

    String value() {
        return client + "-" + ++written;
    }
}
