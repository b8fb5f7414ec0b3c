package dev.minos.search.internal;

import dev.minos.fault.Cluster;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.Trigger;
import dev.minos.fault.internal.kind.Futility;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.FaultFamily;
import dev.minos.scenario.internal.generate.FaultTemplate;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Operations;
import dev.minos.scenario.internal.generate.Workloads;
import dev.minos.scenario.internal.result.RunEvents;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Decides what each job runs next, and on which cluster, from what all have run before. Safe for use by many threads. */
final class Episodes {
    /** The share of the time that dense episodes get. Each further workload takes some of it for the others. */
    private static final double DENSE_SHARE = 0.92;

    private static final double SHARE_OF_A_WORKLOAD = 0.05;
    /** An episode without a verdict counts so many times its length against its kind. */
    private static final int WASTE_PENALTY = 3;

    /** Of the failover time, without a reported leader. More nodes are removed only while none has mattered. */
    private static final int MEASUREMENTS = 3;

    /** The tour takes several episodes, since the time is looked at only between them. */
    private static final int FAMILIES_OF_A_LEG = 3;

    private static final int MAX_ATTEMPTS = 50;
    /** How many draws each repetition of a known failure counts for. */
    private static final int REPEAT_PENALTY = 2;

    private static final int FAILOVERS_IN_USUAL_EPISODE = 5;
    private static final int MAX_COST = 2;

    private final SearchedSystem system;
    private final Scope scope;
    private final Generator generator;
    private final Operations operations;
    private final Pace pace;
    private final Deque<Scenario> regressions = new ArrayDeque<>();
    private final Elections elections;
    /** The workloads that have yet to get their burst of contention. */
    private final Deque<String> bursts = new ArrayDeque<>();

    /** The families that a slow store has yet to see. */
    private final Deque<FaultFamily> tour = new ArrayDeque<>(List.of(FaultFamily.values()));

    /** Whether writes went on while the leader, or each node, was away. A measurement must then wait for a new leader. */
    private boolean leaderLingers;

    private Duration startUp = Duration.ZERO;
    private long denseMillis;
    private long sparseMillis;
    private int probes;

    /** What an episode is for. */
    enum Kind {
        /** The scenario of an earlier finding. */
        REGRESSION,
        BURST,
        MEASURING,
        /** A burst that shows whether the store bears a shorter election timeout. */
        TRIAL,
        /** One of the store's own operations, and a fault that meets it. */
        OPERATION,
        /** One that is not left to chance. It has no share of the time. */
        DUE,
        DENSE,
        SPARSE
    }

    /** @param expected faults for which its cluster is to be equipped */
    record Next(Kind kind, Generator.Episode drawn, Scenario fitted, List<Fault> expected) {
        /** The same, of which no step lasts or waits longer than this. */
        Next within(Duration limit) {
            UnaryOperator<Duration> cut = time -> Collections.min(List.of(time, limit));
            List<Plan.Step> steps = new ArrayList<>();
            for (Plan.Step step : fitted.plan().steps()) {
                Trigger on = step.trigger();
                Plan.Until until = step.until();
                steps.add(new Plan.Step(
                        cut.apply(step.at()),
                        cut.apply(step.hold()),
                        step.fault(),
                        step.start(),
                        on == null || on.limit() == null
                                ? on
                                : new Trigger(on.event(), on.argument(), on.delay(), cut.apply(on.limit())),
                        until == null ? null : new Plan.Until(until.writes(), cut.apply(until.within()))));
            }
            return kind == Kind.REGRESSION
                    ? this
                    : new Next(
                            kind, drawn, ScenarioBuilder.of(fitted, draft -> draft.plan = new Plan(steps)), expected);
        }
    }

    Episodes(SearchedSystem system, Scope scope, long seed, SearchRecord earlier) {
        this.system = system;
        this.scope = scope;
        this.generator = new Generator(scope.repertoire(), seed);
        this.operations = new Operations(scope.operations(), seed);
        this.elections = new Elections(system.electionTimeout().orElse(Duration.ZERO), system.tick());
        this.pace = new Pace(earlier.failover(), longestFailover());
        earlier.choices().forEach((choice, times) -> generator.discourage(List.of(choice), times));
        regressions.addAll(Regressions.of(earlier, system, scope));
        if (!system.carriesMessages()) {
            bursts.addAll(scope.repertoire().workloads().keySet());
        }
    }

    private Duration longestFailover() {
        boolean isQuick = system.carriesMessages()
                || !system.promises().failsOver()
                || system.promises().tolerates() == 0
                || system.electionTimeout().map(own -> own.toSeconds() < 5).orElse(canHurry());
        return isQuick ? Generator.LONGEST_ELECTION : Generator.LONGEST_FAILOVER;
    }

    private boolean canHurry() {
        return system.options().stream().anyMatch(option -> option.startsWith("election-timeout"));
    }

    synchronized Next next(long number, ClusterUse use) {
        Scenario old = regressions.poll();
        if (old != null) {
            Generator.Episode again =
                    new Generator.Episode(old, old.workload().kind().word(), null, List.of());
            return new Next(Kind.REGRESSION, again, old, List.of());
        }
        SearchedSystem.UnfitException unfit = null;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                // Another draw for the same number, since the counts of the choices have changed.
                Next opening = use.isOpening() ? opening(number, use) : null;
                return opening == null ? drawn(number, use) : opening;
            } catch (SearchedSystem.UnfitException e) {
                unfit = e;
            }
        }
        throw new IllegalStateException(
                "No episode fits this system: " + Objects.requireNonNull(unfit).getMessage() + ".");
    }

    /** The measurement and the bursts, on the store as it comes. Null when they are over. */
    private @Nullable Next opening(long number, ClusterUse use) {
        ClusterSettings settings = use.settings();
        if (settings == null) {
            settings = use.begin(
                    system.carriesMessages() ? generator.cluster(number) : ClusterSettings.plain(scope.repertoire()),
                    0);
        }
        Generator.Episode measuring = measuring(number, settings);
        if (measuring != null) {
            return next(Kind.MEASURING, measuring, settings);
        }
        if (!bursts.isEmpty()) {
            return next(Kind.BURST, generator.burst(number, settings, bursts.remove(), speed()), settings);
        }
        use.endOpening();
        return null;
    }

    private Next drawn(long number, ClusterUse use) {
        ClusterSettings settings = use.settings();
        if (settings == null
                || isOutdated(use)
                || use.isUsedUp(startUp, system.sizes().size() > 1)) {
            long timeout = canHurry() ? elections.timeout(startUp) : 0;
            settings = use.begin(generator.cluster(number, timeout, speed()), timeout);
        }
        if (use.timeout() > 0 && !elections.isProven() && settings.nodes() > 1 && !settings.isRelaxed()) {
            return next(Kind.TRIAL, generator.burst(number, settings, generator.mainWorkload(), speed()), settings);
        }
        tour.removeIf(family -> scope.repertoire().faults().stream().noneMatch(family.templates()::contains));
        if (speed().isSlow() && !tour.isEmpty()) {
            List<FaultFamily> leg = tour.stream().limit(FAMILIES_OF_A_LEG).toList();
            tour.removeAll(leg);
            return next(Kind.SPARSE, generator.tour(number, settings, leg, speed()), settings);
        }
        Generator.Episode due = generator.due(number, settings, speed());
        if (due != null) {
            return next(Kind.DUE, due, settings);
        }
        if (operations.isDue(scope.repertoire(), settings, denseMillis + sparseMillis)) {
            Generator.Episode plain = generator.episode(number, settings, pace.failover(), pace.margin(), 0);
            long failover = pace.failover().toMillis();
            return next(Kind.OPERATION, operations.in(plain, scope.repertoire(), settings, failover), settings);
        }
        double share = DENSE_SHARE
                - SHARE_OF_A_WORKLOAD * (scope.repertoire().workloads().size() - 1);
        boolean failsOver = pace.failsOver() && system.promises().failsOverSafely();
        // Where a cut drops packets, TCP backs off for longer than the faults of a chain last.
        boolean suitsChains = !settings.needs().contains(Need.PACKETS) || speed().isSlow();
        Duration inChains = elections.timeInChains(pace.failover());
        return failsOver
                        && suitsChains
                        && !speed().isTooSlowForChains()
                        && generator.hasChains(settings)
                        && denseMillis <= share * (denseMillis + sparseMillis)
                ? next(Kind.DENSE, generator.dense(number, settings, speed(inChains)), settings)
                : next(Kind.SPARSE, generator.episode(number, settings, pace.failover(), pace.margin(), 1), settings);
    }

    private Next next(Kind kind, Generator.Episode drawn, ClusterSettings settings) {
        List<Fault> expected = scope.repertoire().faults().stream()
                .filter(fault -> settings.supports(fault) && !fault.needs().isEmpty())
                .map(fault -> fault.sample("n1", "n1"))
                .toList();
        return new Next(kind, drawn, system.fitted(withLeastTimeout(kind, drawn.scenario())), expected);
    }

    private Generator.Speed speed() {
        return speed(elections.time(pace.failover()));
    }

    private Generator.Speed speed(Duration election) {
        return new Generator.Speed(pace.failover(), election, elections.restart(startUp), pace.margin());
    }

    /** Whether another job has found since that the store needs a longer election timeout, or bears a shorter one. */
    private boolean isOutdated(ClusterUse use) {
        return use.timeout() > 0 && use.timeout() != elections.wanted();
    }

    /**
     * A lease takes seconds to end, so impatient clients would measure no better. They would only reconnect, which can
     * overload a store that starts a process for each connection.
     */
    private boolean mayHaveLease() {
        return pace.longest().equals(Generator.LONGEST_FAILOVER)
                && (leaderLingers || !system.services().isEmpty());
    }

    private Scenario withLeastTimeout(Kind kind, Scenario scenario) {
        Duration least = Duration.ofSeconds(kind == Kind.MEASURING && mayHaveLease() ? 1 : 0);
        return Workloads.withTimeout(
                scenario, Collections.max(List.of(scenario.workload().timeout(), pace.leastTimeout(), least)));
    }

    /** To measure the failover time, the leader is removed, or each node in turn. Null afterwards. */
    private Generator.@Nullable Episode measuring(long number, ClusterSettings settings) {
        // Clients that give up too early would wait for writes in vain.
        boolean isPatient = mayHaveLease() || !pace.leastTimeout().isZero() || leaderLingers;
        Generator.Wait wait = new Generator.Wait(isPatient ? pace.longest() : Pace.IMPATIENT_WAIT, leaderLingers);
        return isMeasured(settings) ? null : generator.measuring(number, settings, probes++, wait);
    }

    private boolean isMeasured(ClusterSettings settings) {
        int needed = scope.repertoire().reportsLeader() ? 1 : pace.hasMeasured() ? MEASUREMENTS : settings.nodes();
        boolean isUnpromised =
                system.promises().failsOver() && !system.promises().failsOverSafely();
        return isUnpromised || !scope.hasSpare(settings.nodes()) || probes >= needed;
    }

    /** Whether more jobs can begin: they need what the first one measures. */
    synchronized boolean isMeasured(ClusterUse first) {
        ClusterSettings settings = first.settings();
        return !first.isOpening() || (settings != null && isMeasured(settings));
    }

    synchronized Duration startUp() {
        return startUp;
    }

    /** Zero until it has been measured. */
    synchronized Duration failover() {
        return pace.hasMeasured() ? pace.failover() : Duration.ZERO;
    }

    /** Leaves out the faults that a running cluster turns out not to support. Returns whether there were any. */
    synchronized boolean started(ClusterUse use, Cluster running, Duration took) {
        startUp = took;
        generator.alsoAimAt(system.services().stream().filter(running::isUp).toList());
        ClusterSettings settings = use.settings();
        if (settings == null) {
            return false;
        }
        List<FaultTemplate> before = scope.repertoire().faults();
        List<String> nodes = running.nodes();
        for (FaultTemplate template : before) {
            String obstacle = settings.supports(template)
                    ? Futility.of(template.sample(nodes.get(0), nodes.get(nodes.size() - 1)), running)
                    : null;
            // A fault without needs may only lack the other kind of network.
            if (obstacle != null
                    && (settings.needs().isEmpty() || !template.needs().isEmpty())) {
                scope.exclude(template, obstacle);
            }
        }
        generator.restrictTo(scope.repertoire().faults());
        return before.size() != scope.repertoire().faults().size();
    }

    /** Returns why the episode tested too little for its kind, whatever its verdict; null if it tested enough. */
    synchronized @Nullable String ended(ClusterUse use, Next episode, RunResult result, RunEvents events) {
        List<Long> changes = Elections.changes(events);
        String gap = episode.kind() == Kind.DENSE
                ? Elections.gap(result.windows(), changes, scope.repertoire().reportsLeader())
                : null;
        boolean hasPassed = result.conclusion() == Conclusion.EXPECTED && gap == null;
        long cost = result.took().toMillis() * (hasPassed ? 1 : WASTE_PENALTY);
        switch (episode.kind()) {
            case MEASURING -> elections.measured(result, changes);
            case TRIAL -> {
                // One election may be due to the start of the cluster, so the trial is then repeated.
                if (!isOutdated(use) && (!hasPassed || changes.size() != 1 || !use.isFresh())) {
                    tried(hasPassed && changes.isEmpty());
                }
            }
            case DENSE -> {
                ClusterSettings settings = use.settings();
                if (settings != null && !settings.isRelaxed() && !isOutdated(use)) {
                    elections.learn(result.windows(), changes);
                }
                elections.adapt(gap != null && result.conclusion() != Conclusion.VIOLATED);
                denseMillis += cost;
            }
            case OPERATION -> operations.took(cost);
            case SPARSE -> sparseMillis += cost;
            case BURST, DUE, REGRESSION -> {}
        }
        elections.learnRestart(events);
        use.add(result.took());
        Duration leastTimeout = pace.leastTimeout();
        boolean isMeasuring = episode.kind() == Kind.MEASURING;
        if (isMeasuring && system.promises().failsOver() && pace.raiseTimeoutIfUnserved(result)) {
            probes = 0;
        } else if (episode.kind() != Kind.DENSE) {
            pace.learn(result, scope.repertoire().reportsLeader() ? changes : null);
        }
        if (!pace.hasMeasured() && pace.leastTimeout().compareTo(leastTimeout) > 0) {
            // Measure again with clients that wait longer.
            probes = 0;
        } else if (!pace.hasMeasured() && episode.kind() == Kind.MEASURING && hasPassed && !changes.isEmpty()) {
            // The failover was too quick to count as a stall.
            pace.expect(elections.time(pace.failover()));
        } else if (episode.kind() == Kind.MEASURING
                && changes.isEmpty()
                && pace.failsOver()
                && scope.needsFailover()
                && !leaderLingers) {
            leaderLingers = true;
            probes = 0;
        } else if (isMeasuring
                && !pace.hasMeasured()
                && !scope.repertoire().reportsLeader()
                && !system.carriesMessages()) {
            measuredWithoutStall(result);
        }
        // Time is shared out, not episodes: a restart can take ten times as long as a partition.
        Duration own =
                result.took().minus(result.conditions().earlierScenarios().isEmpty() ? startUp : Duration.ZERO);
        long usual = own.dividedBy(pace.failover().multipliedBy(FAILOVERS_IN_USUAL_EPISODE));
        generator.discourage(episode.drawn().faultChoices(), Math.min(MAX_COST, Math.max(0, usual - 1)));
        generator.ended(episode.drawn(), events);
        return gap;
    }

    /** Only a long fault tells a store that needs no failover from one whose lost node serves until it is replaced. */
    private void measuredWithoutStall(RunResult result) {
        if (Elections.hasFailedOver(result) || (leaderLingers && result.conclusion() == Conclusion.VIOLATED)) {
            result.windows().forEach(window -> pace.add((window.toNanos() - window.fromNanos()) / 1_000_000 * 2 / 3));
        } else if (!leaderLingers
                && probes >= result.scenario().nodes()
                && system.promises().failsOver()
                && pace.failsOver()) {
            leaderLingers = true;
            probes = 0;
        }
    }

    private void tried(boolean isBorne) {
        if (isBorne) {
            elections.prove();
            pace.expect(elections.time(pace.failover()));
        } else {
            elections.slowDown();
        }
    }

    /** The failed cluster is gone, so other settings cost nothing. */
    synchronized void failed(ClusterUse use, Next episode, boolean isKnown) {
        use.end();
        if (isKnown) {
            generator.discourage(episode.drawn().choices(), REPEAT_PENALTY);
        }
    }

    /** The next cluster has the store's own settings. Returns false if this one had them already. */
    synchronized boolean couldNotRun(ClusterUse use, Next episode) {
        ClusterSettings plain = ClusterSettings.plain(scope.repertoire());
        boolean wasPlain = plain.equals(use.settings());
        generator.discourage(episode.drawn().choices(), 5L * REPEAT_PENALTY);
        if (use.timeout() > 0 && !isOutdated(use) && !elections.isProven()) {
            elections.slowDown();
        }
        use.begin(plain, 0);
        if (!wasPlain && !pace.hasMeasured()) {
            probes = 0;
        }
        return !wasPlain;
    }
}
