package dev.minos.scenario.internal.finals;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.Clause;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.state.RegisterState;
import dev.minos.scenario.internal.verdict.Checks;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether the healed cluster takes writes again. Some node must accept each of several keys. If every node accepted
 * writes before the first fault, each must accept one again. Belongs to one thread.
 */
final class FinalWrites {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** So many that every shard of a cluster has one. */
    private static final List<String> KEYS =
            IntStream.range(0, 16).mapToObj(i -> ClientContext.PROBE_PREFIX + i).toList();

    private final ClientContext context;
    private final Function<String, Request> write;
    private final Set<String> keys = new LinkedHashSet<>(KEYS);
    private final Set<String> nodes = new LinkedHashSet<>();
    private boolean isSupported;

    FinalWrites(ClientContext context) {
        // The small write does not depend on the history.
        History none = History.builder().build();
        WorkloadState state = Objects.requireNonNullElse(
                context.workload().kind().state(none, context.workload()), RegisterState.of(none));
        this.context = context;
        this.write = key -> state.write(key, context.modesByStrength().get(0));
        // A node that has lost its shards in a failover may refuse every key.
        if (context.earlyWriters().containsAll(context.system().members())
                && !(context.system().capabilities().contains(Capability.SHARDED) && context.hasRefusedEarly())) {
            nodes.addAll(context.system().members());
        }
    }

    Results check() throws InterruptedException {
        String refusal = context.settle(this::refusal);
        if (refusal == null) {
            return Results.passedUnless(
                    Checks.FINAL_WRITES,
                    isSupported ? null : "the workload names no small write that this system takes");
        }
        return Results.late(
                Checks.FINAL_WRITES,
                context.system().isExternal()
                        ? Clause.Kind.NO_RECOVERY.saying(refusal)
                        : Results.notRecovered(refusal));
    }

    /** Tries the writes that are still owed, and returns the first that fails as a clause; null if none does. */
    private @Nullable String refusal() {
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
        return keys.isEmpty()
                ? nodes.iterator().next() + " accepts no write, although it did at first: "
                        + errors.get(nodes.iterator().next())
                : "no node accepts a write of " + keys.iterator().next() + ": " + error;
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
