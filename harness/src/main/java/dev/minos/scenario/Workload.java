package dev.minos.scenario;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.internal.workload.RegisterWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What clients do.
 *
 * @param kind what they use the store as
 * @param keys how many keys (counters, sets, locks …) they share
 * @param timeout how long a client waits for an answer
 */
public record Workload(WorkloadKind kind, int keys, Duration timeout, List<ClientGroup> groups) {
    public static final String WRITE = "write";
    /** The read mode in which a node answers from what it has itself, and so says nothing of the cluster. */
    public static final String OWN_STATE = "stale";
    /** The read mode in which a cluster answers for certain, if it can. */
    static final String CONFIRMED = "consistent";

    public Workload {
        if (keys < 1 || groups.isEmpty() || timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("a workload has keys and clients");
        }
        groups = List.copyOf(groups);
    }

    /** Of registers. */
    public Workload(int keys, Duration timeout, List<ClientGroup> groups) {
        this(new RegisterWorkload(), keys, timeout, groups);
    }

    public int clients() {
        return groups.stream().mapToInt(ClientGroup::clients).sum();
    }

    /** What is judged: the reads of each mode that occurs, and what else the kind promises. */
    public Set<String> modes() {
        Set<String> modes = new TreeSet<>(readModes());
        modes.addAll(kind.promises());
        return modes;
    }

    /** The read modes that occur. */
    public Set<String> readModes() {
        Set<String> modes = new TreeSet<>();
        for (ClientGroup group : groups) {
            for (OperationKind kind : group.mix().keySet()) {
                if (kind.mode() != null) {
                    modes.add(kind.mode());
                }
            }
        }
        return modes;
    }

    /** Whether some client stores values; reads, deletes and watches alone leave the store empty. */
    boolean hasWriter() {
        Set<OperationKind.Verb> others = Set.of(
                OperationKind.Verb.READ,
                OperationKind.Verb.DELETE,
                OperationKind.Verb.REMOVE,
                OperationKind.Verb.WATCH);
        return groups.stream()
                .flatMap(group -> group.mix().keySet().stream())
                .anyMatch(operation -> !others.contains(operation.verb()));
    }

    /** What is judged under this name: reads of a mode, or a promise of the kind's own. */
    public String title(String mode) {
        return kind.promises().contains(mode) ? mode : mode + " reads";
    }

    /** What traffic is counted by: each read mode, and {@code write} if anything changes keys. */
    public Set<String> kinds() {
        Set<String> kinds = new LinkedHashSet<>(readModes());
        boolean writes =
                groups.stream().flatMap(group -> group.mix().keySet().stream()).anyMatch(kind -> kind.mode() == null);
        if (writes) {
            kinds.add(WRITE);
        }
        return kinds;
    }

    /**
     * What an operation of a history is counted as: its mode, if it is one that changes nothing, or {@code write}; null for
     * a read that names no mode.
     */
    public static @Nullable String kind(History history, int operation) {
        String mode = history.mode(operation);
        return mode == null && !history.f(operation).equals(Operation.READ) ? WRITE : mode;
    }

    /**
     * What a cluster owes its clients as long as it can serve, by kind of request: that of which there are clients at every
     * one of so many nodes. A single one may be at a node that is cut off.
     */
    Set<String> owed(int nodes, Predicate<String> isExpected) {
        Set<String> owed = new TreeSet<>();
        for (ClientGroup group : groups) {
            for (OperationKind operation : group.clients() < nodes
                    ? Set.<OperationKind>of()
                    : group.mix().keySet()) {
                String kind = operation.mode() == null ? WRITE : operation.mode();
                if (kind.equals(WRITE) || (kind.equals(CONFIRMED) && isExpected.test(kind))) {
                    owed.add(kind);
                }
            }
        }
        return owed;
    }

    /** The same for another number of nodes: a group that had a client at each of them has one at each still. */
    Workload atEvery(int before, int now) {
        return new Workload(
                kind,
                keys,
                timeout,
                groups.stream()
                        .map(group ->
                                group.clients() < before ? group : group.withClients(Math.max(group.clients(), now)))
                        .toList());
    }

    /** The same mix with another number of clients, at least one for each group. */
    Workload withClients(int number) {
        int all = clients();
        List<ClientGroup> scaled = new ArrayList<>();
        for (ClientGroup group : groups) {
            scaled.add(group.withClients(Math.max(1, Math.round((float) group.clients() * number / all))));
        }
        return new Workload(kind, keys, timeout, scaled);
    }
}
