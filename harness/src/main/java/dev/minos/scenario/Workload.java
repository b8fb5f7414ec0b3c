package dev.minos.scenario;

import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the clients of a scenario do.
 *
 * @param kind the type of workload, with its settings
 * @param keys how many keys (counters, sets, locks …) they share
 * @param timeout how long a client waits for a response
 * @param levels by mode, the {@linkplain WorkloadKind#levels consistency level} that the scenario's {@code expect}
 *     names
 * @param systemModes the read modes that the system declares; {@link ReadMode#STANDARD} until a system is chosen
 * @param maxStaleness by read mode, the staleness bound that the scenario requires
 */
public record Workload(
        WorkloadKind kind,
        int keys,
        Duration timeout,
        List<ClientGroup> groups,
        Map<String, String> levels,
        List<ReadMode> systemModes,
        Map<String, Duration> maxStaleness) {
    /** The name under which {@link Window#traffic} counts the operations that have no mode. */
    public static final String WRITE = "write";

    public Workload {
        if (keys < 1 || groups.isEmpty() || timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("a workload needs keys and clients");
        }
        groups = List.copyOf(groups);
        levels = Collections.unmodifiableMap(new TreeMap<>(levels));
        systemModes = List.copyOf(systemModes);
        maxStaleness = Collections.unmodifiableMap(new TreeMap<>(maxStaleness));
    }

    /** Creates a workload without levels, for a system with the standard read modes. */
    public Workload(WorkloadKind kind, int keys, Duration timeout, List<ClientGroup> groups) {
        this(kind, keys, timeout, groups, Map.of(), ReadMode.STANDARD, Map.of());
    }

    public int clients() {
        return groups.stream().mapToInt(ClientGroup::clients).sum();
    }

    /** Returns the operations in the mixes of all groups. */
    public Set<OperationKind> operations() {
        Set<OperationKind> operations = new LinkedHashSet<>();
        groups.forEach(group -> operations.addAll(group.mix().keySet()));
        return operations;
    }

    /**
     * Returns the modes to check: the read modes in use, in the order that the system declares, then the kind's
     * promises.
     */
    public Set<String> modes() {
        Set<String> used = readModes();
        Set<String> modes = new LinkedHashSet<>();
        systemModes.stream().map(ReadMode::name).filter(used::contains).forEach(modes::add);
        modes.addAll(used);
        modes.addAll(new TreeSet<>(kind.promises()));
        return modes;
    }

    /** Returns the read modes that occur in the mixes. */
    public Set<String> readModes() {
        return operations().stream()
                .map(OperationKind::mode)
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether some client stores values. Reads, deletes and watches alone leave the store empty. */
    public boolean hasWriter() {
        return operations().stream().anyMatch(operation -> kind.writes(operation.name()));
    }

    /** Returns the role that the system gives a mode, or {@code OTHER} for a promise or an undeclared name. */
    public ReadMode.Role role(String mode) {
        return kind.promises().contains(mode)
                ? ReadMode.Role.OTHER
                : ReadMode.resolve(systemModes, mode).map(ReadMode::role).orElse(ReadMode.Role.OTHER);
    }

    /** Returns the staleness bound of a mode: the scenario's, or else the system's; null if neither has one. */
    public @Nullable Duration stalenessBound(String mode) {
        return maxStaleness.containsKey(mode)
                ? maxStaleness.get(mode)
                : ReadMode.named(systemModes, mode).map(ReadMode::maxStaleness).orElse(null);
    }

    /** Returns the system's most consistent read mode, whether or not a mix names it. */
    public String strongestMode() {
        return systemModes.stream()
                .min(Comparator.comparingInt(mode -> switch (mode.role()) {
                    case STRONGEST -> 0;
                    case LEADER_LOCAL, OTHER -> 1;
                    case NODE_LOCAL -> 2;
                }))
                .orElseThrow(() -> new IllegalStateException("The system declares no read mode."))
                .name();
    }

    /**
     * Returns the system's mode that reads a node's own replica, preferably one that a mix names; null if it has none.
     */
    public @Nullable String nodeLocalMode() {
        return Stream.concat(readModes().stream(), systemModes.stream().map(ReadMode::name))
                .filter(mode -> role(mode) == ReadMode.Role.NODE_LOCAL)
                .findFirst()
                .orElse(null);
    }

    /** Returns the name of a mode in messages: {@code strong reads}, for example, or the name of a promise. */
    public String title(String mode) {
        if (kind.promises().contains(mode)) {
            return mode;
        }
        if (kind.modalOperations().equals(Set.of(Transaction.F))) {
            return mode + " transactions";
        }
        boolean onlyReads =
                operations().stream().noneMatch(operation -> mode.equals(operation.mode()) && !operation.isRead());
        return mode + (onlyReads ? " reads" : " operations");
    }

    /** Returns a copy for a system with these read modes. */
    public Workload on(List<ReadMode> modes) {
        return new Workload(kind, keys, timeout, groups, levels, modes, maxStaleness);
    }

    /** Returns a copy without consistency levels, so that each mode is checked against the system's claim. */
    public Workload withoutLevels() {
        return new Workload(kind, keys, timeout, groups, Map.of(), systemModes, maxStaleness);
    }

    /** Returns a copy with other client groups. */
    public Workload withGroups(List<ClientGroup> others) {
        return new Workload(kind, keys, timeout, others, levels, systemModes, maxStaleness);
    }

    /** Returns a copy with another timeout for each response. */
    public Workload withTimeout(Duration other) {
        return new Workload(kind, keys, other, groups, levels, systemModes, maxStaleness);
    }

    /** Returns a copy with other names for the read modes. The weights of operations that become equal are added up. */
    public Workload withModesRenamed(UnaryOperator<String> rename) {
        List<ClientGroup> renamed = new ArrayList<>();
        for (ClientGroup group : groups) {
            Map<OperationKind, Integer> mix = new LinkedHashMap<>();
            group.mix().forEach((operation, weight) -> {
                String mode = operation.mode();
                mix.merge(mode == null ? operation : operation.inMode(rename.apply(mode)), weight, Integer::sum);
            });
            renamed.add(new ClientGroup(group.clients(), group.rate(), mix));
        }
        Map<String, String> renamedLevels = new TreeMap<>();
        levels.forEach(
                (mode, level) -> renamedLevels.put(kind.promises().contains(mode) ? mode : rename.apply(mode), level));
        Map<String, Duration> bounds = new TreeMap<>();
        maxStaleness.forEach(
                (mode, bound) -> bounds.merge(rename.apply(mode), bound, BinaryOperator.minBy(Duration::compareTo)));
        return new Workload(kind, keys, timeout, renamed, renamedLevels, systemModes, bounds);
    }

    /**
     * Returns a copy for another number of nodes. A group that had a client at every node still has one at every node.
     */
    Workload atEvery(int before, int now) {
        return withGroups(groups.stream()
                .map(group -> group.clients() < before ? group : group.withClients(Math.max(group.clients(), now)))
                .toList());
    }

    /** Returns a copy with about this many clients in the same proportions, and at least one in each group. */
    Workload withClients(int number) {
        int all = clients();
        List<ClientGroup> scaled = new ArrayList<>();
        for (ClientGroup group : groups) {
            scaled.add(group.withClients(Math.max(1, Math.round((float) group.clients() * number / all))));
        }
        return withGroups(scaled);
    }

    /** Returns the guarantee that the system claims for a read mode. */
    public Guarantee guarantee(String mode) {
        return ReadMode.named(systemModes, mode).map(ReadMode::guarantee).orElse(Guarantee.NONE);
    }
}
