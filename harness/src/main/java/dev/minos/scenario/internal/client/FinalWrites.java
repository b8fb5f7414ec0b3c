package dev.minos.scenario.internal.client;

import dev.minos.history.Outcome;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether the healed cluster takes writes again. Some node must accept each of several keys. If every node accepted
 * writes before the first fault, each must accept one again. Belongs to one thread.
 */
public final class FinalWrites {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** So many that every shard of a cluster has one. */
    private static final List<String> KEYS =
            IntStream.range(0, 16).mapToObj(i -> ClientContext.PROBE_PREFIX + i).toList();

    private final ClientContext context;
    private final Function<String, Request> write;
    private final Set<String> keys = new LinkedHashSet<>(KEYS);
    private final Set<String> nodes = new LinkedHashSet<>();
    private boolean isSupported;

    /** @param write makes the request for a key */
    public FinalWrites(ClientContext context, Function<String, Request> write) {
        this.context = context;
        this.write = write;
        // A node that has lost its shards in a failover may refuse every key.
        if (context.earlyWriters().containsAll(context.system().members())
                && !(context.system().capabilities().contains(Capability.SHARDED) && context.hasRefusedEarly())) {
            nodes.addAll(context.system().members());
        }
    }

    /** False if the system's client has said of every such write that it does not know it. */
    public boolean isSupported() {
        return isSupported;
    }

    /** Tries the writes that are still owed, and returns the first that fails as a clause; null if none does. */
    public @Nullable String refusal() {
        Map<String, String> errors = new HashMap<>();
        String error = "";
        for (String node : context.system().members()) {
            if (!keys.isEmpty() || nodes.contains(node)) {
                error = writeAt(node);
                errors.put(node, error);
            }
        }
        if (!isSupported || (keys.isEmpty() && nodes.isEmpty())) {
            return null;
        }
        String what = keys.isEmpty()
                ? nodes.iterator().next() + " accepts no write, although it did at first: "
                        + errors.get(nodes.iterator().next())
                : "no node accepts a write of " + keys.iterator().next() + ": " + error;
        return context.system().isExternal() ? what : context.notRecovered(what);
    }

    /** Returns the first error. A node may refuse the keys of another, so only a timeout ends its turn. */
    private String writeAt(String node) {
        String error = "";
        try (SystemClient client = context.system().client(node, TIMEOUT)) {
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            for (String key : KEYS) {
                boolean hasTime = !context.isInterrupted()
                        && (error.isEmpty() || (isSupported && System.nanoTime() - deadline < 0));
                if (hasTime && (keys.contains(key) || nodes.contains(node))) {
                    Reply reply = context.otherReads().execute(write.apply(key), node, client);
                    isSupported |= !reply.isUnsupported();
                    if (reply.outcome() == Outcome.OK) {
                        keys.remove(key);
                        nodes.remove(node);
                    } else if (error.isEmpty()) {
                        error = String.valueOf(reply.error());
                    }
                }
            }
        }
        return error;
    }
}
