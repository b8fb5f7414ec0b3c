package dev.minos.scenario;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;
import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.history.Operation;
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

/** Presents a definition as a {@link WorkloadKind}. It is in this package so that definitions need no public getters. */
record WorkloadAdapter(WorkloadProvider provider, WorkloadDefinition definition, ValueSize valueSize)
        implements WorkloadKind, Range.Declared {
    private static final String MODAL = "MODE-";

    WorkloadAdapter {
        boolean hasModes = declared(definition).anyMatch(name -> name.startsWith(MODAL));
        boolean isChecked = hasModes ? definition.readModes != null : !definition.guarantees.isEmpty();
        String lacking = definition.writes.isEmpty()
                ? "a generator with a write"
                : definition.clients == null
                        ? "clients"
                        : isChecked
                                ? null
                                : hasModes ? "a checker" : "a guarantee, or an operation with the prefix " + MODAL;
        if (lacking == null && !hasModes && definition.readModes != null) {
            lacking = "an operation with the prefix " + MODAL + ", or its checker would never run";
        }
        if (lacking != null) {
            throw new IllegalArgumentException("the workload '" + definition.name + "' needs " + lacking);
        }
    }

    private static Stream<String> declared(WorkloadDefinition definition) {
        return Stream.concat(definition.writes.stream(), definition.others.stream());
    }

    @Override
    public String word() {
        return definition.name;
    }

    @Override
    public String description() {
        return definition.description;
    }

    @Override
    public Set<String> operations() {
        return declared(definition).filter(name -> !name.startsWith(MODAL)).collect(toUnmodifiableSet());
    }

    @Override
    public Set<String> modalOperations() {
        return declared(definition)
                .filter(name -> name.startsWith(MODAL))
                .map(name -> name.substring(MODAL.length()))
                .collect(toUnmodifiableSet());
    }

    /** A write with a mode may be recorded under other names, as a {@code txn} of {@code bank} is. */
    @Override
    public boolean writes(String operation) {
        if (definition.writes.stream().noneMatch(name -> name.startsWith(MODAL))) {
            return definition.writes.contains(operation);
        }
        return !operation.equals(Operation.READ)
                && !definition.others.contains(operation)
                && !definition.others.contains(MODAL + operation);
    }

    @Override
    public @Nullable String conflict(Set<OperationKind> mix) {
        return needs().contains(Capability.WATCH) && mix.contains(OperationKind.of("watch")) && mix.size() > 1
                ? "A client that watches cannot have other operations."
                : null;
    }

    @Override
    public WorkloadClients clients(WorkloadRun run) {
        return requireNonNull(definition.clients).apply(run);
    }

    @Override
    public @Nullable WorkloadState state(History history, Workload workload) {
        return definition.state.apply(history, workload);
    }

    @Override
    public Set<Capability> needs() {
        return definition.needs;
    }

    @Override
    public Set<Capability> missing(Set<Capability> offered) {
        return definition.alternative != null && offered.containsAll(definition.alternative)
                ? Set.of()
                : WorkloadKind.super.missing(offered);
    }

    /** These requests cannot span Raft groups. */
    @Override
    public boolean needsOneLog() {
        return Stream.of(Capability.RANGE, Capability.WATCH, Capability.TRANSACTIONS)
                .anyMatch(needs()::contains);
    }

    @Override
    public Map<String, String> settings() {
        Map<String, String> all = new HashMap<>(definition.settings);
        if (valueSize.pads()) {
            all.put(ValueSize.KEY, valueSize.text());
        }
        return Map.copyOf(all);
    }

    @Override
    public List<String> settingKeys() {
        Set<String> keys = new TreeSet<>(definition.settings.keySet());
        keys.addAll(definition.optionalSettings);
        return List.copyOf(keys);
    }

    @Override
    public List<Range> ranges() {
        return provider instanceof Range.Declared declared ? declared.ranges() : List.of();
    }

    @Override
    public WorkloadKind with(YamlMap workload) {
        return new WorkloadAdapter(
                provider, provider.define(workload), definition.isPadded ? ValueSize.read(workload) : ValueSize.NONE);
    }

    @Override
    public CheckResult check(History history, CheckContext context) {
        return checkOf(context.mode()).checker().check(history, context);
    }

    @Override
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

    @Override
    public Set<String> promises() {
        return Set.copyOf(definition.guarantees.keySet());
    }

    @Override
    public Set<String> levels() {
        return definition.levels;
    }

    @Override
    public boolean isRequiredBy(Guarantee claim) {
        return definition.requiredBy.test(claim);
    }

    @Override
    public ModeResult.Word good(String mode) {
        return definition.isLinearizable && !promises().contains(mode)
                ? ModeResult.Word.LINEARIZABLE
                : ModeResult.Word.KEPT;
    }

    @Override
    public @Nullable String vacuity(History history, String mode) {
        return definition.vacuity == null
                ? WorkloadKind.super.vacuity(history, mode)
                : definition.vacuity.apply(history, mode);
    }

    @Override
    public @Nullable String untested(History history, List<Window> windows) {
        return definition.untested.apply(history, windows);
    }

    @Override
    public String remark(History history) {
        return definition.remark.apply(history);
    }

    @Override
    public boolean isOfRegisters() {
        return definition.isOfRegisters;
    }

    @Override
    public boolean takesFreshKeys() {
        return definition.takesFreshKeys;
    }

    /** The built-in workloads keep their wording. */
    @Override
    @Deprecated
    public @Nullable String need() {
        return switch (word()) {
            case "counter" -> "compare-and-set";
            case "set" -> "range scans by prefix and deletes, or compare-and-set";
            case "lock" -> "keys with a time to live, and compare-and-set";
            case "watch" -> "resumable watches and range scans";
            case "pages" -> "range scans by prefix";
            default -> WorkloadKind.super.need();
        };
    }

    @Override
    @Deprecated
    public boolean reads() {
        return !modalOperations().isEmpty();
    }

    @Override
    @Deprecated
    public @Nullable String mistake(Set<OperationKind.Verb> verbs) {
        return conflict(verbs.stream()
                .map(verb -> OperationKind.of(OperationKind.word(verb)))
                .collect(toUnmodifiableSet()));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WorkloadAdapter that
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
