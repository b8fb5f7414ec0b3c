package dev.minos.scenario;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.internal.verdict.Vacuity;
import dev.minos.scenario.internal.workload.WorkloadKinds;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A workload with its settings, as a scenario holds it and a run queries it. A run has one result for each read mode in
 * its mix, and one for each of the workload's {@link #promises}. Both are called modes.
 *
 * <p>To add a workload, write a {@link WorkloadProvider}. An immutable implementation of this interface is still loaded
 * if {@code META-INF/services/dev.minos.scenario.WorkloadKind} names it.
 */
public interface WorkloadKind {
    /**
     * The workload of this name with its default settings; null if there is none.
     *
     * @throws IllegalStateException if two workloads have this name, or its declaration is invalid
     */
    static @Nullable WorkloadKind named(String word) {
        return WorkloadKinds.load().find(word);
    }

    /**
     * The workload of a provider with its default settings.
     *
     * @throws IllegalArgumentException if the definition lacks a generator, clients or a checker
     */
    static WorkloadKind of(WorkloadProvider provider) {
        return new WorkloadAdapter(provider, provider.define(YamlMap.parse("settings", "{}")), ValueSize.NONE);
    }

    /** Every usable workload on the class path with its default settings, the built-in ones first. */
    static List<WorkloadKind> all() {
        return WorkloadKinds.load().usable();
    }

    /** A sentence for each workload on the class path that cannot be used. */
    static List<String> problems() {
        return WorkloadKinds.load().problems();
    }

    /** The name in scenario files and {@code run.json}: lower-case letters, digits and dashes. */
    String word();

    /** The operations that a scenario's {@code mix} names as they are, such as {@code transfer}. They count as writes. */
    Set<String> operations();

    /** Creates the clients of one run. */
    WorkloadClients clients(WorkloadRun run);

    /** Checks one mode, with the contract of {@link WorkloadDefinition.Checker}. */
    CheckResult check(History history, CheckContext context);

    /** What the clients of this history have stored; null if the workload makes its own final reads. */
    default @Nullable WorkloadState state(History history, Workload workload) {
        return null;
    }

    /** One sentence for {@code minos list workloads}. */
    default String description() {
        return "";
    }

    // Operations

    /**
     * The operations that run in one of the system's read modes. A mix names them {@code MODE-NAME}, such as {@code
     * strongest-read} or {@code serializable-txn}. Default: {@code read}.
     */
    default Set<String> modalOperations() {
        return reads() ? Set.of(Operation.READ) : Set.of();
    }

    /** Whether an operation stores values. A scenario needs at least one that does. Default: the {@link #operations}. */
    default boolean writes(String operation) {
        return operations().contains(operation);
    }

    /** Why one client cannot perform all of these operations, as a sentence; null if it can. */
    default @Nullable String conflict(Set<OperationKind> mix) {
        return mistake(mix.stream().map(OperationKind::verb).collect(Collectors.toUnmodifiableSet()));
    }

    // Requirements

    /** What a system must support beyond reads and writes of one key. A system that lacks any of it is not tested. */
    default Set<Capability> needs() {
        return Set.of();
    }

    /** What a system with these capabilities lacks; empty if it can be tested. Override it if there are alternatives. */
    default Set<Capability> missing(Set<Capability> offered) {
        return needs().stream().filter(needed -> !offered.contains(needed)).collect(Collectors.toUnmodifiableSet());
    }

    /** What one operation needs in addition. It is left out of the mix for a system that lacks any of it. */
    default Set<Capability> needs(OperationKind operation) {
        return switch (operation.verb()) {
            case CAS -> Set.of(Capability.CAS);
            case DELETE -> Set.of(Capability.DELETE);
            default -> operation.name().equals("racing-cas") ? Set.of(Capability.CAS) : Set.of();
        };
    }

    /** Whether the workload relies on one log of all changes, which a cluster of several Raft groups does not have. */
    default boolean needsOneLog() {
        return false;
    }

    // Settings

    /** The settings with their current values, as a scenario file writes them under {@code workload}. */
    default Map<String, String> settings() {
        return Map.of();
    }

    /** The keys that a scenario file may give. Default: those of {@link #settings}. */
    default List<String> settingKeys() {
        return List.copyOf(new TreeSet<>(settings().keySet()));
    }

    /** The size to which Minos pads its values. */
    default ValueSize valueSize() {
        return ValueSize.NONE;
    }

    /** This workload with the settings of a scenario file. Reject a bad value by throwing {@link YamlMap#mistake}. */
    default WorkloadKind with(YamlMap workload) {
        return this;
    }

    // Results

    /** The names of guarantees that are checked beside the read modes, such as {@code fencing}. */
    default Set<String> promises() {
        return Set.of();
    }

    /** The consistency levels that a scenario's {@code expect} may name; see {@link CheckContext#level}. */
    default Set<String> levels() {
        return Set.of();
    }

    /** Whether a mode that claims this must pass the check in a scenario that is adapted to its system. */
    default boolean isRequiredBy(Guarantee claim) {
        return claim.impliesLinearizability();
    }

    /** The word for a valid result: {@code KEPT}, or {@code LINEARIZABLE} if that is what the checker proves. */
    default ModeResult.Word good(String mode) {
        return ModeResult.Word.KEPT;
    }

    /** The guarantee of a mode, as the rest of a sentence that begins with "strong reads" or the promise's name. */
    default String claim(String mode) {
        return (promises().contains(mode) ? "holds" : "are valid") + " for the workload '" + word() + "'";
    }

    /** Why a history proves nothing about a mode; null if it proves something. See {@link WorkloadDefinition#vacuity}. */
    default @Nullable String vacuity(History history, String mode) {
        if (isOfRegisters()) {
            return Vacuity.ofRegisters(history, mode);
        }
        return promises().contains(mode)
                ? Vacuity.ofWrites(history, this::writes)
                : Vacuity.ofReads(history, mode, this::writes);
    }

    /** What the clients should have encountered during the faults and did not; null if nothing. Makes the run unknown. */
    default @Nullable String untested(History history, List<Window> windows) {
        return null;
    }

    /** A sentence that is appended to the verdict of a run; empty for none. */
    default String remark(History history) {
        return "";
    }

    /** Whether the history is one of linearizable registers, which the online check and the measures understand. */
    default boolean isOfRegisters() {
        return false;
    }

    /** Whether a search may run it on a cluster that has been used; see {@link WorkloadDefinition#freshKeys}. */
    default boolean takesFreshKeys() {
        return false;
    }

    /** @deprecated Use {@link #operations}, which these verbs stand for. */
    @Deprecated(since = "0.3.0")
    default Set<OperationKind.Verb> verbs() {
        return operations().stream().map(name -> OperationKind.of(name).verb()).collect(Collectors.toUnmodifiableSet());
    }

    /** @deprecated Use {@link #modalOperations}, whose default is empty if this is false. */
    @Deprecated(since = "0.3.0")
    default boolean reads() {
        return true;
    }

    /** @deprecated Use {@link #conflict}, whose default calls this. */
    @Deprecated(since = "0.3.0")
    default @Nullable String mistake(Set<OperationKind.Verb> verbs) {
        return null;
    }

    /** @deprecated Use {@link #needs()}. This puts them in words, and is null if there are none. */
    @Deprecated(since = "0.3.0")
    default @Nullable String need() {
        return needs().isEmpty()
                ? null
                : needs().stream().map(Capability::name).sorted().collect(Collectors.joining(", "));
    }

    /** @deprecated Use {@link #check}. This is its per-key verdict, or unknown if it has none. */
    @Deprecated(since = "0.3.0")
    default Verdict judge(History history, String mode, CheckOptions options) {
        Verdict verdict = check(history, new CheckContext(mode, null, Guarantee.NONE, 0, options))
                .verdict();
        return verdict != null
                ? verdict
                : new Verdict.Unknown("the workload '" + word() + "' has no per-key verdict", List.of(), 0);
    }
}
