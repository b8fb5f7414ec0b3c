package dev.minos.scenario;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;
import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.internal.judge.mode.Vacuity;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.internal.spi.Range;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.yaml.YamlMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A workload with its settings, as a scenario holds it and a run queries it. Its {@link WorkloadDefinition} explains
 * each property. A run has one result for each read mode in its mix, and one for each of the workload's
 * {@link #promises}. Both are called modes. Instances are immutable, and equal if their names and settings are.
 */
public final class WorkloadKind {
    private static final String MODAL = "MODE-";

    private final WorkloadProvider provider;
    private final WorkloadDefinition definition;
    private final ValueSize valueSize;

    private WorkloadKind(WorkloadProvider provider, YamlMap settings) {
        this.provider = provider;
        this.definition = provider.define(settings);
        this.valueSize = definition.isPadded ? ValueSize.read(settings) : ValueSize.NONE;
        String lacking = lacking();
        if (lacking != null) {
            throw new IllegalArgumentException("the workload '" + definition.name + "' needs " + lacking);
        }
    }

    /**
     * Returns the workload of a provider with its default settings.
     *
     * @throws IllegalArgumentException if the definition lacks a generator, clients or a checker
     */
    public static WorkloadKind of(WorkloadProvider provider) {
        return new WorkloadKind(provider, YamlMap.parse("settings", "{}"));
    }

    /** Returns a copy with the settings of a scenario file. */
    public WorkloadKind with(YamlMap workload) {
        return new WorkloadKind(provider, workload);
    }

    private @Nullable String lacking() {
        if (definition.writes.isEmpty()) {
            return "a generator with a write";
        }
        if (definition.clients == null) {
            return "clients";
        }
        if (!modalOperations().isEmpty()) {
            return definition.readModes == null ? "a checker" : null;
        }
        String modal = "an operation with the prefix " + MODAL;
        if (definition.guarantees.isEmpty()) {
            return "a guarantee, or " + modal;
        }
        return definition.readModes == null ? null : modal + ", or its checker would never run";
    }

    /** Returns the workload's name in scenario files and {@code run.json}. */
    public String word() {
        return definition.name;
    }

    public String description() {
        return definition.description;
    }

    private Stream<String> declared() {
        return Stream.concat(definition.writes.stream(), definition.others.stream());
    }

    /** Returns the operations that a scenario's {@code mix} names as they are, such as {@code transfer}. */
    public Set<String> operations() {
        return declared().filter(name -> !name.startsWith(MODAL)).collect(toUnmodifiableSet());
    }

    /**
     * Returns the operations that run in a read mode. A mix names them {@code MODE-NAME}, such as
     * {@code strongest-read}.
     */
    public Set<String> modalOperations() {
        return declared()
                .filter(name -> name.startsWith(MODAL))
                .map(name -> name.substring(MODAL.length()))
                .collect(toUnmodifiableSet());
    }

    /**
     * Returns whether an operation stores values. A write with a mode may be recorded under other names, as in
     * {@code bank}.
     */
    public boolean writes(String operation) {
        if (definition.writes.stream().noneMatch(name -> name.startsWith(MODAL))) {
            return definition.writes.contains(operation);
        }
        return !operation.equals(Operation.READ)
                && !definition.others.contains(operation)
                && !definition.others.contains(MODAL + operation);
    }

    /** Returns why one client cannot perform all of these operations, as a sentence, or null if it can. */
    public @Nullable String conflict(Set<OperationKind> mix) {
        return needs().contains(Capability.WATCH) && mix.contains(OperationKind.of("watch")) && mix.size() > 1
                ? "A client that watches cannot have other operations."
                : null;
    }

    public WorkloadClients clients(WorkloadRun run) {
        return requireNonNull(definition.clients).apply(run);
    }

    /** Returns what the clients of this history have stored, or null if the workload makes its own final reads. */
    public @Nullable WorkloadState state(History history, Workload workload) {
        return definition.state.apply(history, workload);
    }

    public Set<Capability> needs() {
        return definition.needs;
    }

    /**
     * Returns the further capabilities that one operation needs. The operation is left out of the mix for a system that
     * lacks one.
     */
    public Set<Capability> needs(OperationKind operation) {
        if (operation.is("cas") || operation.name().equals("racing-cas")) {
            return Set.of(Capability.CAS);
        }
        return operation.is("delete") ? Set.of(Capability.DELETE) : Set.of();
    }

    /** Returns the needed capabilities that a system does not offer; empty if the system can be tested. */
    public Set<Capability> missing(Set<Capability> offered) {
        return definition.alternative != null && offered.containsAll(definition.alternative)
                ? Set.of()
                : needs().stream().filter(needed -> !offered.contains(needed)).collect(toUnmodifiableSet());
    }

    /**
     * Returns whether the requests rely on one log of all changes, which a cluster of several Raft groups does not
     * have.
     */
    public boolean needsOneLog() {
        return Stream.of(Capability.RANGE, Capability.WATCH, Capability.TRANSACTIONS)
                .anyMatch(needs()::contains);
    }

    /** Returns the settings with their current values, as a scenario file writes them under {@code workload}. */
    public Map<String, String> settings() {
        Map<String, String> all = new HashMap<>(definition.settings);
        if (valueSize.pads()) {
            all.put(ValueSize.KEY, valueSize.text());
        }
        return Map.copyOf(all);
    }

    /** Returns the keys that a scenario file may give. */
    public List<String> settingKeys() {
        Set<String> keys = new TreeSet<>(definition.settings.keySet());
        keys.addAll(definition.optionalSettings);
        return List.copyOf(keys);
    }

    /** Returns the size to which Minos pads the workload's values. */
    public ValueSize valueSize() {
        return valueSize;
    }

    /** Returns the ranges from which a search draws the workload's settings. Only built-in workloads declare any. */
    public List<Range> ranges() {
        return provider instanceof Range.Declared declared ? declared.ranges() : List.of();
    }

    public CheckResult check(History history, CheckContext context) {
        return checkOf(context.mode()).checker().check(history, context);
    }

    /**
     * Returns the guarantee of a mode, as the rest of a sentence that begins with "strong reads" or the promise's name.
     */
    public String claim(String mode) {
        return checkOf(mode).claim();
    }

    private WorkloadDefinition.Check checkOf(String mode) {
        return definition.guarantees.getOrDefault(
                mode,
                requireNonNullElseGet(
                        definition.readModes,
                        () -> definition.guarantees.values().iterator().next()));
    }

    /** Returns the names of guarantees that are checked beside the read modes, such as {@code fencing}. */
    public Set<String> promises() {
        return Set.copyOf(definition.guarantees.keySet());
    }

    public Set<String> levels() {
        return definition.levels;
    }

    public boolean isRequiredBy(Guarantee claim) {
        return definition.requiredBy.test(claim);
    }

    /**
     * Returns the word for a valid result: {@code KEPT}, or {@code LINEARIZABLE} if that is what the checker proves.
     */
    public ModeResult.Word good(String mode) {
        return definition.isLinearizable && !promises().contains(mode)
                ? ModeResult.Word.LINEARIZABLE
                : ModeResult.Word.KEPT;
    }

    /** Returns why a history proves nothing about a mode, or null if it proves something. */
    public @Nullable String vacuity(History history, String mode) {
        if (definition.vacuity != null) {
            return definition.vacuity.apply(history, mode);
        }
        if (isOfRegisters()) {
            return Vacuity.ofRegisters(history, mode);
        }
        return promises().contains(mode)
                ? Vacuity.ofWrites(history, this::writes)
                : Vacuity.ofReads(history, mode, this::writes);
    }

    public @Nullable String untested(History history, List<Window> windows) {
        return definition.untested.apply(history, windows);
    }

    public String remark(History history) {
        return definition.remark.apply(history);
    }

    /** Returns whether the workload uses linearizable registers, which the online check and the measures understand. */
    public boolean isOfRegisters() {
        return definition.isOfRegisters;
    }

    public boolean takesFreshKeys() {
        return definition.takesFreshKeys;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WorkloadKind that
                && word().equals(that.word())
                && settings().equals(that.settings());
    }

    @Override
    public int hashCode() {
        return word().hashCode();
    }

    @Override
    public String toString() {
        return word() + new TreeMap<>(settings());
    }
}
