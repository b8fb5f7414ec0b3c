package dev.minos.scenario;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.support.Durations;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.describe.file.FaultLineCheck;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.system.SystemFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A test of a replicated store: the workload, the faults and their times, and what is expected of each read mode.
 *
 * @param schedule steps that follow each other, repeated until the time is over; empty when there is a plan
 * @param plan which fault from when to when, once; empty when there is a schedule
 * @param until a read mode whose violation ends the faults early; null follows the schedule for the whole time
 * @param stopAt read modes that are checked during the run, the first violation of which ends it; none in most
 * @param nodeOptions settings of the nodes, as their command-line flags without the dashes
 * @param evidence what the nodes' logs must contain; a run without it has missed its purpose
 * @param seed the random seed, unless overridden; null for any
 * @param reach what must arise in the run as a whole; steps have conditions of their own
 * @param reachWithin how long the run waits for each condition
 * @param generated whether a search drew it: its warm-up waits for writes, its clients add write-once keys, and its faults
 *     may be too brief for a failover
 * @param load the share of their rates at which its clients run; null keeps the rates as they are stated
 * @param holdTo what the store is held to even if it does not promise it, as {@code --hold-to}  names it
 * @param rounds how often the plan runs at most; the time of the faults is that of one round
 * @param symptom the failure that it is meant to reproduce, by the key that findings have; null if there is none
 */
public record Scenario(
        String name,
        String description,
        int nodes,
        Workload workload,
        Timing timing,
        List<Step> schedule,
        Plan plan,
        @Nullable String until,
        Set<String> stopAt,
        Map<String, Expectation> expectations,
        Map<String, String> nodeOptions,
        List<String> evidence,
        @Nullable Long seed,
        List<Condition> reach,
        Duration reachWithin,
        boolean generated,
        @Nullable Load load,
        Set<String> holdTo,
        int rounds,
        @Nullable String symptom) {
    /** After the last fault of a plan. */
    public static final Duration SHORTEST_END = Duration.ofSeconds(1);

    public Scenario {
        if (nodes < 1) {
            throw new IllegalArgumentException("a cluster needs at least one node");
        }
        if (!schedule.isEmpty() && !plan.steps().isEmpty()) {
            throw new IllegalArgumentException("faults follow a schedule or a plan, not both");
        }
        if (rounds < 1 || (rounds > 1 && (!schedule.isEmpty() || timing.endless()))) {
            throw new IllegalArgumentException(
                    "only a plan that ends can have several rounds, and it needs at least one");
        }
        schedule = List.copyOf(schedule);
        evidence = List.copyOf(evidence);
        reach = List.copyOf(reach);
        holdTo = Collections.unmodifiableSet(new TreeSet<>(holdTo));
        stopAt = Collections.unmodifiableSet(new TreeSet<>(stopAt));
        expectations = Collections.unmodifiableMap(new LinkedHashMap<>(expectations));
        nodeOptions = Collections.unmodifiableMap(new LinkedHashMap<>(nodeOptions));
    }

    /** Whether it or one of its steps has a condition of this kind. */
    public boolean asksFor(Condition.Kind kind) {
        return Stream.concat(reach.stream(), schedule.stream().flatMap(step -> step.reach().stream()))
                .anyMatch(condition -> condition.kind() == kind);
    }

    /** Whether it has any fault. */
    public boolean breaks() {
        return !plan.steps().isEmpty() || breaks(schedule);
    }

    private static boolean breaks(List<Step> schedule) {
        return schedule.stream().anyMatch(step -> !step.faults().isEmpty());
    }

    /**
     * Whether liveness is checked, that is, whether the cluster makes progress when it could. That needs a client at
     * every node.
     */
    public boolean isLivenessJudged() {
        return !TrafficKinds.owed(this).isEmpty();
    }

    /** What its faults need beside processes and links; the cluster must be given it before its nodes start. */
    public Set<Need> needs() {
        return Stream.concat(
                        faults().stream().map(Fault::needs), triggers().stream().map(Trigger::needs))
                .flatMap(Set::stream)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The triggers of its plan or schedule. */
    public List<Trigger> triggers() {
        return Stream.concat(
                        plan.steps().stream().map(Plan.Step::trigger),
                        schedule.stream().map(Step::on))
                .filter(Objects::nonNull)
                .toList();
    }

    /** The least time for which its clients run. */
    public Duration length() {
        if (until != null && breaks(schedule)) {
            // Its time is only a limit: one pass usually shows the stale read.
            return schedule.stream().map(Step::length).reduce(timing.warmUp().plus(timing.quiet()), Duration::plus);
        }
        Duration faults = timing.time().plus(timing.time().equals(Timing.AS_PLANNED) ? plan.length() : Duration.ZERO);
        return timing.warmUp().plus(faults.plus(timing.quiet()).multipliedBy(rounds));
    }

    /** Every fault that may come, by plan or by schedule. */
    public List<Fault> faults() {
        return Stream.concat(
                        plan.steps().stream().map(Plan.Step::fault),
                        schedule.stream()
                                .flatMap(step -> step.faults().stream())
                                .map(Fault::parse))
                .toList();
    }

    /** On more nodes there are more clients, too, where there was one at every node. */
    public Scenario withNodes(int number) {
        return ScenarioBuilder.of(this, draft -> {
            draft.nodes = number;
            draft.workload = workload.atEvery(nodes, number);
        });
    }

    /** Why a fault can never be injected into this many nodes, without a full stop; null when all can. */
    public @Nullable String misfit() {
        return faults().stream()
                .map(fault -> FaultLineCheck.problem(fault.line(), nodes))
                .filter(Objects::nonNull)
                .map(problem -> problem.substring(0, problem.length() - 1))
                .findFirst()
                .orElse(null);
    }

    public Scenario withClients(int number) {
        return ScenarioBuilder.of(this, draft -> draft.workload = workload.withClients(number));
    }

    /** Another time for its faults. Steps that do not fit any more are left out; at least one fault must remain. */
    public Scenario withTime(Duration time) {
        List<Step> fitting = new ArrayList<>();
        Duration length = Duration.ZERO;
        for (Step step : schedule) {
            length = length.plus(step.length());
            if (length.compareTo(time) > 0) {
                break;
            }
            fitting.add(step);
        }
        Plan planned = plan.endingBy(time);
        if (breaks() && !breaks(fitting) && planned.steps().isEmpty()) {
            throw new IllegalArgumentException(
                    name + " cannot run in " + Durations.text(time) + ": its first fault takes longer");
        }
        return ScenarioBuilder.of(this, draft -> {
            draft.timing = timing.withTime(time);
            draft.schedule = fitting;
            draft.plan = planned;
        });
    }

    /** The same, checked during the run and stopped at the first violation of a mode that has an expectation. */
    public Scenario withStopAtViolation() {
        return stoppingAt(workload.modes().stream()
                .filter(mode -> expected(mode) != Expectation.ANY)
                .collect(Collectors.toSet()));
    }

    /**
     * The same, checked during the run and stopped at the first violation of one of these modes; only for registers.
     */
    Scenario stoppingAt(Set<String> modes) {
        Set<String> reads = new TreeSet<>(modes);
        reads.removeAll(workload.kind().promises());
        return !workload.kind().isOfRegisters() ? this : ScenarioBuilder.of(this, draft -> draft.stopAt = reads);
    }

    /**
     * The same under another name, with these faults, each once and at its time, in place of its own, and any seed. It
     * continues after the last of them as long as it does now after the last step of its plan, since some failures show
     * late.
     */
    public Scenario following(String otherName, Plan faults) {
        Duration after = timing.time().minus(plan.length());
        return following(otherName, faults, after.compareTo(SHORTEST_END) < 0 ? SHORTEST_END : after);
    }

    /** The same, ending this long after the last fault, unless this one ends with its plan. */
    public Scenario following(String otherName, Plan faults, Duration after) {
        return ScenarioBuilder.of(this, draft -> {
            draft.name = otherName;
            boolean endsWithPlan =
                    timing.time().equals(Timing.AS_PLANNED) && !faults.steps().isEmpty();
            draft.timing =
                    endsWithPlan ? timing : timing.withTime(faults.length().plus(after));
            draft.schedule = List.of();
            draft.plan = faults;
            draft.until = null;
            draft.seed = null;
        });
    }

    /** The same with this seed; null for any. */
    public Scenario withSeed(@Nullable Long other) {
        return ScenarioBuilder.of(this, draft -> draft.seed = other);
    }

    /** Its own seed, or this one where it has none. */
    public long seedOr(long other) {
        return seed == null ? other : seed;
    }

    /** With another value of an option of the nodes. */
    public Scenario withNodeOption(String option, String value) {
        Map<String, String> options = new LinkedHashMap<>(nodeOptions);
        options.put(option, value);
        return ScenarioBuilder.of(this, draft -> draft.nodeOptions = options);
    }

    /** What must still be specified before it can run, as the end of a sentence; null when it is complete. */
    @Nullable
    public String unsaid() {
        boolean open =
                nodeOptions.getOrDefault(SystemFactory.UPGRADE_OPTION, "-").isBlank();
        return open ? "it restarts nodes with another build, which --upgrade-to must name" : null;
    }

    public Expectation expected(String mode) {
        return expectations.getOrDefault(mode, Expectation.ANY);
    }
}
