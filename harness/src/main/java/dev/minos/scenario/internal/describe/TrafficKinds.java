package dev.minos.scenario.internal.describe;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.system.ReadMode;
import dev.minos.system.Transaction;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kinds by which traffic is counted: each read mode of the mix, and {@code write} for the operations without a mode.
 *
 * @param nodeLocal the modes that a node serves alone, which say nothing about the cluster
 */
public record TrafficKinds(Set<String> all, Set<String> nodeLocal) {
    public static TrafficKinds of(Workload workload) {
        Set<String> all = new LinkedHashSet<>(workload.readModes());
        workload.operations().forEach(operation -> all.add(of(operation)));
        Set<String> nodeLocal = new TreeSet<>(workload.readModes());
        nodeLocal.removeIf(mode -> workload.role(mode) != ReadMode.Role.NODE_LOCAL);
        return new TrafficKinds(all, nodeLocal);
    }

    /** Returns whether an invocation changes data. Stalls, outages and the conditions of a scenario all count these. */
    public static boolean isWrite(WorkloadKind kind, String f, @Nullable String mode, @Nullable Object argument) {
        return !isReadOnlyTransaction(f, argument) && (mode == null ? !f.equals(Operation.READ) : kind.writes(f));
    }

    public static boolean isWrite(WorkloadKind kind, History history, int i) {
        return isWrite(kind, history.f(i), history.mode(i), history.values().get(history.argument(i)));
    }

    public static boolean isReadOnlyTransaction(String f, @Nullable Object argument) {
        return f.equals(Transaction.F)
                && argument instanceof List<?> steps
                && steps.stream().allMatch(step -> step instanceof List<?> parts && parts.indexOf("r") == 0);
    }

    private static String of(OperationKind operation) {
        return Objects.requireNonNullElse(operation.mode(), Workload.WRITE);
    }

    /** Returns the kind of an operation of a history, or null for a read that names no mode. */
    public static @Nullable String of(History history, int operation) {
        String mode = history.mode(operation);
        return mode == null && !history.f(operation).equals(Operation.READ) ? Workload.WRITE : mode;
    }

    /**
     * Returns the kinds that a cluster with a healthy majority must serve: writes, and the strongest mode if anything
     * is expected of it. Only groups with a client at every node count, because a single client may be at a node that
     * is cut off.
     */
    public static Set<String> owed(Scenario scenario) {
        return served(scenario, scenario.nodes());
    }

    /**
     * Returns the kinds of request that a healthy cluster must serve, counting only groups with at least this many
     * clients.
     */
    public static Set<String> served(Scenario scenario, int leastClients) {
        Workload workload = scenario.workload();
        return workload.groups().stream()
                .filter(group -> group.clients() >= leastClients)
                .flatMap(group -> group.mix().keySet().stream())
                .flatMap(operation -> workload.kind().writes(operation.name())
                        ? Stream.of(of(operation), Workload.WRITE)
                        : Stream.of(of(operation)))
                .filter(kind -> kind.equals(Workload.WRITE)
                        || (workload.role(kind) == ReadMode.Role.STRONGEST
                                && scenario.expected(kind) != Expectation.ANY))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
