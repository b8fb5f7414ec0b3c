package dev.minos.scenario.internal.describe.file;

import dev.minos.fault.Plan;
import dev.minos.scenario.Condition;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Load;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Step;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A mutable copy of a {@link Scenario}, which documents the fields. It belongs to one thread. */
public final class ScenarioBuilder {
    public String name;
    public String description;
    public int nodes;
    public Workload workload;
    public Timing timing;
    public List<Step> schedule;
    public Plan plan;

    public @Nullable String until;

    public Set<String> stopAt;
    public Map<String, Expectation> expectations;
    public Map<String, String> nodeOptions;
    public List<String> evidence;

    public @Nullable Long seed;
    public List<Condition> reach;
    public Duration reachWithin;
    public boolean generated;
    public @Nullable Load load;
    public Set<String> holdTo;
    public int rounds;
    public @Nullable String symptom;
    public List<Workload> beside;

    private ScenarioBuilder(Scenario scenario) {
        name = scenario.name();
        description = scenario.description();
        nodes = scenario.nodes();
        workload = scenario.workload();
        timing = scenario.timing();
        schedule = scenario.schedule();
        plan = scenario.plan();
        until = scenario.until();
        stopAt = scenario.stopAt();
        expectations = scenario.expectations();
        nodeOptions = scenario.nodeOptions();
        evidence = scenario.evidence();
        seed = scenario.seed();
        reach = scenario.reach();
        reachWithin = scenario.reachWithin();
        generated = scenario.generated();
        load = scenario.load();
        holdTo = scenario.holdTo();
        rounds = scenario.rounds();
        symptom = scenario.symptom();
        beside = scenario.beside();
    }

    /** Changes the lengths of the first two phases, and keeps the rest of the timing. */
    public void setPhases(Duration warmUp, Duration time) {
        timing = new Timing(
                warmUp,
                time,
                timing.quiet(),
                timing.recoverWithin(),
                timing.endless(),
                timing.statesRecovery(),
                timing.writeback());
    }

    /** Returns a new scenario. Components that {@code change} does not set have the defaults of a scenario file. */
    public static Scenario of(
            String name,
            String description,
            int nodes,
            Workload workload,
            Timing timing,
            Consumer<ScenarioBuilder> change) {
        return of(
                new Scenario(
                        name,
                        description,
                        nodes,
                        workload,
                        timing,
                        List.of(),
                        Plan.of(),
                        null,
                        Set.of(),
                        Map.of(),
                        Map.of(),
                        List.of(),
                        null,
                        List.of(),
                        Condition.WITHIN,
                        false,
                        null,
                        Set.of(),
                        1,
                        null,
                        List.of()),
                change);
    }

    /** Returns a copy of the scenario with {@code change} applied. */
    public static Scenario of(Scenario scenario, Consumer<ScenarioBuilder> change) {
        ScenarioBuilder draft = new ScenarioBuilder(scenario);
        change.accept(draft);
        return new Scenario(
                draft.name,
                draft.description,
                draft.nodes,
                draft.workload,
                draft.timing,
                draft.schedule,
                draft.plan,
                draft.until,
                draft.stopAt,
                draft.expectations,
                draft.nodeOptions,
                draft.evidence,
                draft.seed,
                draft.reach,
                draft.reachWithin,
                draft.generated,
                draft.load,
                draft.holdTo,
                draft.rounds,
                draft.symptom,
                draft.beside);
    }
}
