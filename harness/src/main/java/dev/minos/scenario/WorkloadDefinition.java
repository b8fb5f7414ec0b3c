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
 * A workload: a {@link #generator}, {@link #clients} and a {@link #checker}, with what it {@link #needs}. The rest is
 * optional. A builder for one thread, which must not change after {@link WorkloadProvider#define} has returned it.
 */
public final class WorkloadDefinition {
    /** Decides one read mode or guarantee. */
    @FunctionalInterface
    public interface Checker {
        /**
         * The result must follow from the arguments and the settings alone, so that {@code minos check} reproduces it.
         * An exception, or a check that runs far past its timeout, makes the result unknown.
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
     * @param name for {@code workload: {kind: NAME}}; like all names here, of lower-case letters, digits and dashes
     * @param description one sentence for {@code minos list workloads}
     */
    public WorkloadDefinition(String name, String description) {
        this.name = name;
        this.description = description;
    }

    /**
     * The operations that Minos generates, with the weights of a scenario's {@code mix}. One that runs in a read mode of
     * the system has the prefix {@code MODE-}, as in {@code MODE-read}.
     *
     * @param writes those that store values; a scenario needs at least one
     */
    public WorkloadDefinition generator(List<String> writes, List<String> others) {
        this.writes = List.copyOf(writes);
        this.others = List.copyOf(others);
        return this;
    }

    /** Creates the clients of one run, which perform the generated operations and own the run's state. */
    public WorkloadDefinition clients(Function<WorkloadRun, WorkloadClients> factory) {
        clients = factory;
        return this;
    }

    /** What the clients have stored, for Minos' final checks. Without it, {@link WorkloadClients#finish} must read. */
    public WorkloadDefinition state(BiFunction<History, Workload, WorkloadState> factory) {
        state = factory;
        return this;
    }

    /**
     * Checks each read mode that the mix uses. It replaces an earlier checker.
     *
     * @param claim what is checked, as the rest of a sentence that begins with "strong reads"
     */
    public WorkloadDefinition checker(String claim, Checker checker) {
        readModes = new Check(claim, checker);
        isLinearizable = false;
        isOfRegisters = false;
        return this;
    }

    /** A {@link #checker} whose valid result is called linearizable. */
    public WorkloadDefinition linearizable(String claim, Checker checker) {
        checker(claim, checker);
        isLinearizable = true;
        return this;
    }

    /** The {@link #checker} of registers. It also checks during the run, measures staleness and finds lost writes. */
    public WorkloadDefinition registers() {
        linearizable(
                "reads are linearizable",
                (history, context) ->
                        CheckResult.of(Linearizability.check(history.withReadsOf(context.mode()), context.options())));
        isOfRegisters = true;
        return this;
    }

    /**
     * Declares that its clients send only the requests that Minos defines, whose keys Minos can rename. The episodes of a
     * search then share a cluster, each with keys of its own. Without this, every episode starts a new cluster.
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

    /** Adds a result beside those of the read modes, such as {@code fencing}. Its claim follows its name. */
    public WorkloadDefinition guarantee(String name, String claim, Checker checker) {
        guarantees.put(name, new Check(claim, checker));
        return this;
    }

    /** What a system must support beyond reads and writes of one key. A system that lacks any of it is not tested. */
    public WorkloadDefinition needs(Capability... capabilities) {
        needs = Set.copyOf(List.of(capabilities));
        return this;
    }

    /** What also suffices, for a system that lacks the {@link #needs}. */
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

    /** A {@link #setting} without a default. Its value is null if the scenario does not give it. */
    public WorkloadDefinition optionalSetting(String key, @Nullable Object value) {
        optionalSettings.add(key);
        return value == null ? this : setting(key, value);
    }

    /** The consistency levels that a scenario's {@code expect} may name; see {@link CheckContext#level}. */
    public WorkloadDefinition levels(Set<String> names) {
        levels = Set.copyOf(names);
        return this;
    }

    /** Which claims of a read mode require it to pass in a scenario adapted to its system. Default: linearizability. */
    public WorkloadDefinition requiredBy(Predicate<Guarantee> claims) {
        requiredBy = claims;
        return this;
    }

    /**
     * Why a history without an anomaly proves nothing about a mode, which makes it unknown; null if it proves something.
     * The default requires an acknowledged write, and in a read mode a result other than null, zero or empty collections.
     */
    public WorkloadDefinition vacuity(BiFunction<History, String, @Nullable String> reason) {
        vacuity = reason;
        return this;
    }

    /** What the clients should have encountered during the faults and did not, which makes the run unknown; or null. */
    public WorkloadDefinition untested(BiFunction<History, List<Window>, @Nullable String> reason) {
        untested = reason;
        return this;
    }

    /** A sentence that is appended to the verdict of a run; empty for none. */
    public WorkloadDefinition remark(Function<History, String> sentence) {
        remark = sentence;
        return this;
    }
}
