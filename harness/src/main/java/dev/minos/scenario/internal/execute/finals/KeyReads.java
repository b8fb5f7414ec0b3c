package dev.minos.scenario.internal.execute.finals;

import dev.minos.history.Operation;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.judge.mode.ValueText;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.ValueSize;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The latest response of each node, in each mode, to the final reads of one key. The class is thread-safe. */
final class KeyReads {
    final String key;

    private final ClientContext context;
    private final WorkloadState state;
    private final ReadBack.Scope scope;
    private final List<String> nodes;
    /** The first is the strongest. It decides what is lost: a weaker one may still show that. */
    private final List<String> modes;
    /** A later failure does not remove a response, so silence excuses nothing. */
    private final Map<Source, Response> responses = new HashMap<>();
    /** The failure of each source whose last attempt failed. */
    private final Map<Source, Failure> failures = new HashMap<>();
    /** The sources that have responded in this round. */
    private final Set<Source> current = new HashSet<>();

    record Source(String mode, String node) {}

    private record Response(@Nullable Object value, List<Operation> lacks) {}

    /** @param isByDesign whether the node leaves such reads to another */
    record Failure(Reply reply, boolean isByDesign) {}

    KeyReads(ClientContext context, WorkloadState state, ReadBack.Scope scope, String key, List<String> modes) {
        this.context = context;
        this.state = state;
        this.scope = scope;
        this.key = key;
        this.modes = modes;
        this.nodes = context.system().members();
    }

    String strongestMode() {
        return modes.get(0);
    }

    synchronized void beginRound() {
        current.clear();
    }

    /** Returns whether it is the source's first response. */
    synchronized boolean responded(Source source, @Nullable Object value, List<Operation> lacks) {
        failures.remove(source);
        current.add(source);
        return responses.put(source, new Response(value, lacks)) == null;
    }

    synchronized void failed(Source source, Failure failure) {
        failures.put(source, failure);
        if (failure.isByDesign) {
            current.add(source);
        }
    }

    synchronized boolean hasFailed(Source source) {
        return failures.containsKey(source);
    }

    /** Returns whether the source owes a response. */
    synchronized boolean awaits(Source source) {
        Failure failure = failures.get(source);
        boolean anyWillDo = scope == ReadBack.Scope.ANY_NODE || (failure != null && failure.isByDesign);
        return modes.contains(source.mode)
                && !responses.containsKey(source)
                && (!anyWillDo || in(source.mode).isEmpty());
    }

    /** Returns whether the source must be asked even if there is no time left for new keys. */
    synchronized boolean needs(Source source) {
        return modes.contains(source.mode) && (refuses(source) || seemsLost() || divergence() != null);
    }

    /** Returns whether the source has failed a read that it owes. A request that no node supports is owed by none. */
    private boolean refuses(Source source) {
        Failure failure = failures.get(source);
        return failure != null
                && awaits(source)
                && !(failure.reply.isUnsupported() && in(source.mode).isEmpty());
    }

    /** Returns whether the key seems lost, and every node has responded at some time. */
    synchronized boolean mayBeLost() {
        return seemsLost() && nodes.stream().noneMatch(node -> refuses(new Source(strongestMode(), node)));
    }

    /** Returns the responses in one mode, by node. */
    private Map<String, Response> in(String mode) {
        Map<String, Response> found = new LinkedHashMap<>();
        nodes.forEach(node -> found.compute(node, (same, none) -> responses.get(new Source(mode, node))));
        return found;
    }

    /** Returns the writes that every response in the strongest mode lacks. */
    synchronized List<Operation> missing() {
        return in(strongestMode()).values().stream()
                .map(Response::lacks)
                .reduce((some, others) -> some.equals(others)
                        ? some
                        : some.stream().filter(Set.copyOf(others)::contains).toList())
                .orElse(List.of());
    }

    boolean seemsLost() {
        return !missing().isEmpty();
    }

    synchronized boolean wasRead() {
        return !in(strongestMode()).isEmpty();
    }

    /**
     * Returns the loss of the key's writes, or null if none is missing. It is also null until every node has responded
     * in this round, because another node might still have the writes.
     */
    synchronized LostWrites.@Nullable Key loss() {
        List<Operation> lost = missing();
        if (lost.isEmpty() || !nodes.stream().allMatch(node -> current.contains(new Source(strongestMode(), node)))) {
            return null;
        }
        Operation last = lost.get(lost.size() - 1);
        String instead = in(strongestMode()).values().stream()
                .map(response ->
                        ValueSize.damageIn(response.value).orElseGet(() -> state.describe(key, response.value)))
                .distinct()
                .collect(Collectors.joining(" or "));
        return new LostWrites.Key(
                key,
                lost.stream().map(Operation::index).toList(),
                "The " + ValueText.ofWrite(last) + " was acknowledged"
                        + (last.node() == null ? "" : " by " + last.node()) + ", but in the final reads every node has "
                        + instead + ".");
    }

    /** Returns a read that has never succeeded, as a clause, or null if there is none. */
    synchronized @Nullable String refusal() {
        for (String mode : modes) {
            for (String node : nodes) {
                Failure failure = failures.get(new Source(mode, node));
                if (failure != null && refuses(new Source(mode, node))) {
                    return "the " + mode + " read of " + key + " at " + node + " still fails: " + failure.reply.error();
                }
            }
        }
        return null;
    }

    /** Returns where the nodes have not converged, as a clause, or null if they have. */
    synchronized @Nullable String divergence() {
        return scope == ReadBack.Scope.ANY_NODE
                ? null
                : modes.stream()
                        .map(this::divergence)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }

    private @Nullable String divergence(String mode) {
        ReadMode.Role role = context.workload().role(mode);
        // Such a mode may be a cache, which keeps old values of the keys that clients have read.
        if (role == ReadMode.Role.OTHER
                && context.guarantee(mode) == Guarantee.NONE
                && !context.workload().kind().isRequiredBy(Guarantee.NONE)
                && !mode.equals(strongestMode())
                && !WriteOnceKeys.includes(key)) {
            return null;
        }
        boolean isReplica = role == ReadMode.Role.NODE_LOCAL;
        List<Map.Entry<String, Response>> all = List.copyOf(in(mode).entrySet());
        for (Map.Entry<String, Response> one : all) {
            if (isReplica && !agree(all.get(0).getValue(), one.getValue())) {
                return ValueText.difference(
                        key,
                        all.get(0).getValue().value,
                        "on " + all.get(0).getKey(),
                        one.getValue().value,
                        "on " + one.getKey());
            }
        }
        if (all.isEmpty() || seemsLost()) {
            return null;
        }
        for (Map.Entry<String, Response> one : all) {
            if (!one.getValue().lacks.isEmpty()) {
                return mode + " reads on " + one.getKey() + " miss the acknowledged "
                        + ValueText.ofWrite(one.getValue().lacks.get(0));
            }
        }
        Response replica = all.get(0).getValue();
        Collection<Response> strongest = in(strongestMode()).values();
        return !isReplica || strongest.isEmpty() || strongest.stream().anyMatch(one -> agree(one, replica))
                ? null
                : ValueText.difference(
                        key,
                        strongest.iterator().next().value,
                        "in " + strongestMode() + " reads",
                        replica.value,
                        "in " + mode + " reads");
    }

    private static boolean agree(Response one, Response other) {
        return Objects.equals(one.value, other.value);
    }
}
