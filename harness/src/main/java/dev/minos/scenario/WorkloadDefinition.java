package dev.minos.scenario;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Linearizability;
import dev.minos.fault.internal.support.Durations;
import dev.minos.history.History;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.internal.spi.ValueSize;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Defines a workload by a {@link #generator}, {@link #clients}, a {@link #checker} and the capabilities that it
 * {@link #needs}. The rest is optional. The definition is a builder for one thread, and must not change after
 * {@link WorkloadProvider#define} has returned it.
 */
public final class WorkloadDefinition {
    /** Checks a history for one read mode or guarantee. */
    @FunctionalInterface
    public interface Checker {
        /**
         * Checks the history. The result must follow from the arguments and the settings alone, so that {@code minos
         * check} reproduces it. An exception, or a check that runs far past its timeout, makes the result unknown.
         *
         * @param history the whole history, with the operations of all modes, the set-up and the final reads
         */
        CheckResult check(History history, CheckContext context);
    }

    record Check(String claim, Checker checker) {}

    final String name;
    final String description;
    final Map<String, String> settings = new LinkedHashMap<>();
    final Set<String> optionalSettings = new HashSet<>();
    final Map<String, Check> guarantees = new LinkedHashMap<>();
    List<String> writes = List.of();
    List<String> others = List.of();
    Set<Capability> needs = Set.of();
    Set<String> levels = Set.of();
    Predicate<Guarantee> requiredBy = Guarantee::impliesLinearizability;
    BiFunction<History, List<Window>, @Nullable String> untested = (history, windows) -> null;
    Function<History, String> remark = history -> "";
    BiFunction<History, Workload, @Nullable WorkloadState> state = (history, workload) -> null;
    boolean isLinearizable;
    boolean isOfRegisters;
    boolean takesFreshKeys;
    boolean isPadded;

    @Nullable
    Function<WorkloadRun, WorkloadClients> clients;

    @Nullable
    Check readModes;

    @Nullable
    Set<Capability> alternative;

    @Nullable
    BiFunction<History, String, @Nullable String> vacuity;

    /**
     * @param name the name in {@code workload: {kind: NAME}}; like all names here, it consists of lower-case letters,
     *     digits and dashes
     * @param description one sentence for {@code minos list workloads}
     */
    public WorkloadDefinition(String name, String description) {
        this.name = name;
        this.description = description;
    }

    /**
     * Sets the operations that Minos generates, with the weights of a scenario's {@code mix}. An operation that runs in
     * a read mode of the system has the prefix {@code MODE-}, as in {@code MODE-read}.
     *
     * @param writes the operations that store values; a scenario needs at least one
     */
    public WorkloadDefinition generator(List<String> writes, List<String> others) {
        this.writes = List.copyOf(writes);
        this.others = List.copyOf(others);
        return this;
    }

    /** Sets the factory for the clients of one run, which perform the generated operations and own the run's state. */
    public WorkloadDefinition clients(Function<WorkloadRun, WorkloadClients> factory) {
        clients = factory;
        return this;
    }

    /**
     * Sets the factory that tells Minos' final checks what the clients have stored. Without it,
     * {@link WorkloadClients#finish} must make the final reads.
     */
    public WorkloadDefinition state(BiFunction<History, Workload, WorkloadState> factory) {
        state = factory;
        return this;
    }

    /**
     * Sets the checker for each read mode that the mix uses, and replaces an earlier one.
     *
     * @param claim what is checked, as the rest of a sentence that begins with "strong reads"
     */
    public WorkloadDefinition checker(String claim, Checker checker) {
        readModes = new Check(claim, checker);
        isLinearizable = false;
        isOfRegisters = false;
        return this;
    }

    /** Sets a {@link #checker} whose valid result is reported as linearizable. */
    public WorkloadDefinition linearizable(String claim, Checker checker) {
        checker(claim, checker);
        isLinearizable = true;
        return this;
    }

    /**
     * Sets the {@link #checker} for registers. Minos then also checks during the run, measures staleness and finds lost
     * writes.
     */
    public WorkloadDefinition registers() {
        linearizable(
                "reads are linearizable",
                (history, context) ->
                        CheckResult.of(Linearizability.check(history.withReadsOf(context.mode()), context.options())));
        isOfRegisters = true;
        return this;
    }

    /**
     * Declares that the clients send only the requests that Minos defines, whose keys Minos can rename. The episodes of
     * a search then share a cluster, each with keys of its own. Without this declaration, every episode starts a new
     * cluster.
     */
    public WorkloadDefinition freshKeys() {
        takesFreshKeys = true;
        return this;
    }

    /** Lets scenarios give {@code value-size}. Minos then pads the values of standard requests, unseen by the clients. */
    public WorkloadDefinition paddedValues() {
        isPadded = true;
        return optionalSetting(ValueSize.KEY, null);
    }

    /**
     * Adds a guarantee that is checked beside the read modes, such as {@code fencing}. In messages, the claim follows
     * the name.
     */
    public WorkloadDefinition guarantee(String name, String claim, Checker checker) {
        guarantees.put(name, new Check(claim, checker));
        return this;
    }

    /**
     * Sets the capabilities that a system needs beyond reads and writes of one key. A system that lacks one is not
     * tested.
     */
    public WorkloadDefinition needs(Capability... capabilities) {
        needs = Set.copyOf(List.of(capabilities));
        return this;
    }

    /** Sets alternative capabilities, which suffice for a system that lacks the {@link #needs}. */
    public WorkloadDefinition orNeeds(Capability... capabilities) {
        alternative = Set.copyOf(List.of(capabilities));
        return this;
    }

    /**
     * Declares a key that a scenario may give, with its current value. Runs record its text for replays and checks.
     *
     * @param value a {@link Duration}, or a single value whose text the provider reads back
     */
    public WorkloadDefinition setting(String key, Object value) {
        if (value instanceof Collection
                || value instanceof Map
                || value.getClass().isArray()) {
            throw new IllegalArgumentException("the setting '" + key + "' must be a single value");
        }
        settings.put(key, value instanceof Duration duration ? Durations.text(duration) : value.toString());
        return this;
    }

    /** Declares a {@link #setting} without a default. Its value is null if the scenario does not give it. */
    public WorkloadDefinition optionalSetting(String key, @Nullable Object value) {
        optionalSettings.add(key);
        return value == null ? this : setting(key, value);
    }

    /** Sets the consistency levels that a scenario's {@code expect} may name; see {@link CheckContext#level}. */
    public WorkloadDefinition levels(Set<String> names) {
        levels = Set.copyOf(names);
        return this;
    }

    /**
     * Sets which claimed guarantees require a read mode to pass in a scenario adapted to its system. Default:
     * linearizability.
     */
    public WorkloadDefinition requiredBy(Predicate<Guarantee> claims) {
        requiredBy = claims;
        return this;
    }

    /**
     * Sets the function that says why a history without an anomaly proves nothing about a mode, or returns null if it
     * proves something. A reason makes the mode unknown. The default requires an acknowledged write, and in a read mode
     * a result other than null, zero or empty collections.
     */
    public WorkloadDefinition vacuity(BiFunction<History, String, @Nullable String> reason) {
        vacuity = reason;
        return this;
    }

    /**
     * Sets the function that says what the clients should have encountered during the faults and did not, or returns
     * null if nothing is missing. A reason makes the run unknown.
     */
    public WorkloadDefinition untested(BiFunction<History, List<Window>, @Nullable String> reason) {
        untested = reason;
        return this;
    }

    /**
     * Sets the function whose sentence is appended to the verdict of a run. It returns an empty string for no remark.
     */
    public WorkloadDefinition remark(Function<History, String> sentence) {
        remark = sentence;
        return this;
    }
}
