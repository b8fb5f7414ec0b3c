package dev.minos.scenario.internal.execute.finals;

import dev.minos.fault.internal.support.Threads;
import dev.minos.history.Outcome;
import dev.minos.scenario.internal.describe.state.SmallRequests;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether the healed cluster takes writes again. Some node must accept each of several keys. If the healthy
 * cluster accepted writes at every node, each must accept one again. An instance belongs to one thread, and may ask
 * each node on a thread of its own.
 */
final class FinalWrites {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** A node that takes so long to refuse is waiting for a timeout, and the others probably would too. */
    private static final Duration SLOW_REFUSAL = Duration.ofSeconds(1);
    /** The keys to write, which are enough for every shard of a cluster to have one. */
    private static final List<String> KEYS =
            IntStream.range(0, 16).mapToObj(i -> ClientContext.PROBE_PREFIX + i).toList();

    private final ClientContext context;
    private final Function<String, Request> write;
    private final Set<String> keys = Collections.synchronizedSet(new LinkedHashSet<>(KEYS));
    private final Set<String> nodes = Collections.synchronizedSet(new LinkedHashSet<>());
    private volatile boolean isSupported;
    /** Nodes are asked in turn, which spares a healthy store the conflicts, until their timeouts would add up. */
    private boolean asksAtOnce;

    FinalWrites(ClientContext context) {
        this.context = context;
        this.write = SmallRequests.writes(
                context.workload(), context.modesByStrength().get(0));
        if (context.healthy().owesWritesAtEveryNode()) {
            nodes.addAll(context.system().members());
        }
    }

    Results check() throws InterruptedException {
        asksAtOnce = context.isDecided();
        String refusal = context.settle(this::refusal);
        if (refusal != null && asksAtOnce && !context.isDecided()) {
            // The cluster may have recovered in time, while the last attempts hung.
            refusal = refusal();
        }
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
        Map<String, CompletableFuture<String>> turns = new LinkedHashMap<>();
        for (String node : context.system().members()) {
            if (!keys.isEmpty() || nodes.contains(node)) {
                turns.put(node, turnOf(node));
            }
        }
        Map<String, String> errors = new HashMap<>();
        String error = "";
        for (Map.Entry<String, CompletableFuture<String>> turn : turns.entrySet()) {
            error = turn.getValue().join();
            errors.put(turn.getKey(), error);
        }
        if (!isSupported || (keys.isEmpty() && nodes.isEmpty())) {
            return null;
        }
        return keys.isEmpty()
                ? nodes.iterator().next() + " accepts no write, although it did at first: "
                        + errors.get(nodes.iterator().next())
                : "no node accepts a write of " + keys.iterator().next() + ": " + error;
    }

    private CompletableFuture<String> turnOf(String node) {
        if (asksAtOnce) {
            return CompletableFuture.supplyAsync(
                    () -> writeAt(node), task -> Threads.start("final-write-" + node, task));
        }
        long begun = System.nanoTime();
        String error = writeAt(node);
        asksAtOnce = !error.isEmpty() && System.nanoTime() - begun > SLOW_REFUSAL.toNanos();
        return CompletableFuture.completedFuture(error);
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
                    if (!reply.isUnsupported()) {
                        isSupported = true;
                    }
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
