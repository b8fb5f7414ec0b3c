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
 * @param plan the faults with their start and end times, each injected once; empty when there is a schedule
 * @param until a read mode whose violation ends the faults early; null follows the schedule for the whole time
 * @param stopAt read modes that are checked during the run, which ends at their first violation; usually empty
 * @param nodeOptions settings of the nodes, as their command-line flags without the dashes
 * @param evidence what the nodes' logs must contain; a run whose logs lack it is inconclusive
 * @param seed the random seed, unless overridden; null for any
 * @param reach the conditions that must arise in the run as a whole; steps have conditions of their own
 * @param reachWithin how long the run waits for each condition
 * @param generated whether a search generated the scenario: its warm-up waits for writes, its clients add write-once
 *     keys, and its faults may be too brief for a failover
 * @param load the share of the stated rates at which the clients run; null keeps the rates as they are stated
 * @param holdTo the promises that the store must keep even if it does not make them, as {@code --hold-to} names them
 * @param rounds how often the plan runs at most; the time of the faults is that of one round
 * @param symptom the failure that the scenario is meant to reproduce, as the key of a finding; null if there is none
 * @param beside further workloads that run at the same time on other keys, only as load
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
        @Nullable String symptom,
        List<Workload> beside) {
    /** The shortest time for which {@link #following(String, Plan)} lets a run continue after its last fault. */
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
        beside = List.copyOf(beside);
        holdTo = Collections.unmodifiableSet(new TreeSet<>(holdTo));
        stopAt = Collections.unmodifiableSet(new TreeSet<>(stopAt));
        expectations = Collections.unmodifiableMap(new LinkedHashMap<>(expectations));
        nodeOptions = Collections.unmodifiableMap(new LinkedHashMap<>(nodeOptions));
    }

    /** Returns whether the scenario or one of its steps has a condition of this kind. */
    public boolean asksFor(Condition.Kind kind) {
        return Stream.concat(reach.stream(), schedule.stream().flatMap(step -> step.reach().stream()))
                .anyMatch(condition -> condition.kind() == kind);
    }

    /** Returns whether the scenario has any fault. */
    public boolean breaks() {
        return !plan.steps().isEmpty() || breaks(schedule);
    }

    private static boolean breaks(List<Step> schedule) {
        return schedule.stream().anyMatch(step -> !step.faults().isEmpty());
    }

    /**
     * Returns whether liveness is checked, that is, whether the cluster makes progress when it could. The check needs a
     * client at every node.
     */
    public boolean isLivenessJudged() {
        return !TrafficKinds.owed(this).isEmpty();
    }

    /**
     * Returns what the faults and triggers need beside processes and links. The cluster must get it before its nodes
     * start.
     */
    public Set<Need> needs() {
        return Stream.concat(
                        faults().stream().map(Fault::needs), triggers().stream().map(Trigger::needs))
                .flatMap(Set::stream)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the triggers of the plan or schedule. */
    public List<Trigger> triggers() {
        return Stream.concat(
                        plan.steps().stream().map(Plan.Step::trigger),
                        schedule.stream().map(Step::on))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the shortest time for which the clients run. */
    public Duration length() {
        if (until != null && breaks(schedule)) {
            // The scenario's time is only a limit, since one pass through the schedule usually shows the stale read.
            return schedule.stream().map(Step::length).reduce(timing.warmUp().plus(timing.quiet()), Duration::plus);
        }
        Duration faults = timing.time().plus(timing.time().equals(Timing.AS_PLANNED) ? plan.length() : Duration.ZERO);
        return timing.warmUp().plus(faults.plus(timing.quiet()).multipliedBy(rounds));
    }

    /** Returns every fault of the plan or schedule. */
    public List<Fault> faults() {
        return Stream.concat(
                        plan.steps().stream().map(Plan.Step::fault),
                        schedule.stream()
                                .flatMap(step -> step.faults().stream())
                                .map(Fault::parse))
                .toList();
    }

    /**
     * Returns a copy with another number of nodes. A group that had a client at every node still has one at every node.
     */
    public Scenario withNodes(int number) {
        return ScenarioBuilder.of(this, draft -> {
            draft.nodes = number;
            draft.workload = workload.atEvery(nodes, number);
        });
    }

    /**
     * Returns why a fault can never be injected on this number of nodes, without a full stop, or null if all faults
     * can.
     */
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

    /**
     * Returns a copy with another time for the faults. Steps that no longer fit are left out; at least one fault must
     * remain.
     */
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

    /**
     * Returns a copy that is checked during the run, and stops at the first violation of a mode that has an
     * expectation.
     */
    public Scenario withStopAtViolation() {
        return stoppingAt(workload.modes().stream()
                .filter(mode -> expected(mode) != Expectation.ANY)
                .collect(Collectors.toSet()));
    }

    /**
     * Returns a copy that is checked during the run, and stops at the first violation of one of these modes. A scenario
     * whose workload is not one of registers is returned unchanged.
     */
    Scenario stoppingAt(Set<String> modes) {
        Set<String> reads = new TreeSet<>(modes);
        reads.removeAll(workload.kind().promises());
        return !workload.kind().isOfRegisters() ? this : ScenarioBuilder.of(this, draft -> draft.stopAt = reads);
    }

    /**
     * Returns a copy with another name, this plan in place of its faults, and no fixed seed. Since some failures show
     * late, the copy runs as long after its last fault as this scenario does, and at least for {@link #SHORTEST_END}.
     */
    public Scenario following(String otherName, Plan faults) {
        Duration after = timing.time().minus(plan.length());
        return following(otherName, faults, after.compareTo(SHORTEST_END) < 0 ? SHORTEST_END : after);
    }

    /**
     * Returns a copy with another name, this plan in place of its faults, and no fixed seed. The copy runs
     * on for the time {@code after} once its last fault is over. If this scenario states no time and ends with its plan, so does a copy with faults.
     */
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

    /** Returns a copy with this seed; null leaves the seed open. */
    public Scenario withSeed(@Nullable Long other) {
        return ScenarioBuilder.of(this, draft -> draft.seed = other);
    }

    /** Returns the scenario's seed, or {@code other} if it has none. */
    public long seedOr(long other) {
        return seed == null ? other : seed;
    }

    /** Returns a copy with one node option set to this value. */
    public Scenario withNodeOption(String option, String value) {
        Map<String, String> options = new LinkedHashMap<>(nodeOptions);
        options.put(option, value);
        return ScenarioBuilder.of(this, draft -> draft.nodeOptions = options);
    }

    /**
     * Returns what must still be specified before the scenario can run, as the end of a sentence, or null if it is
     * complete.
     */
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
