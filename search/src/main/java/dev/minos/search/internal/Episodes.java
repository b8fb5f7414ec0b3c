package dev.minos.search.internal;

import dev.minos.fault.Cluster;
import dev.minos.fault.Fault;
import dev.minos.fault.PowerFault;
import dev.minos.fault.internal.effect.Futility;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.data.ValueLimits;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.generate.Bystander;
import dev.minos.scenario.internal.generate.Chains;
import dev.minos.scenario.internal.generate.Choices;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.Combinations;
import dev.minos.scenario.internal.generate.Contention;
import dev.minos.scenario.internal.generate.DataChoices;
import dev.minos.scenario.internal.generate.FaultTemplate;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Lag;
import dev.minos.scenario.internal.generate.Operations;
import dev.minos.scenario.internal.generate.Outages;
import dev.minos.scenario.internal.generate.Pairs;
import dev.minos.scenario.internal.generate.SingleFaults;
import dev.minos.scenario.internal.generate.Stage;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.Upgrades;
import dev.minos.scenario.internal.generate.Workloads;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.scenario.internal.result.RunVerdict;
import dev.minos.search.internal.PlannedEpisode.Kind;
import dev.minos.search.internal.crash.CrashPoints;
import dev.minos.system.Capability;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides what each job runs next, and on which cluster, from what all have run before. Safe for use by many threads. */
final class Episodes {
    private static final int MAX_ATTEMPTS = 50;
    /** How many draws each repetition of a known failure counts for. */
    private static final int REPEAT_PENALTY = 2;

    private static final int FAILOVERS_IN_USUAL_EPISODE = 5;
    private static final int MAX_COST = 2;

    private final SearchedSystem system;
    private final Scope scope;
    private final Generator generator;
    private final Combinations combinations = new Combinations();
    private final Scheduler scheduler;
    private final Turns turns;
    private final Pace pace;
    private final Deque<Scenario> regressions = new ArrayDeque<>();
    private final Elections elections;
    private final Probes probes;
    /** The workloads that have yet to get their burst of contention. */
    private final Deque<String> bursts = new ArrayDeque<>();

    private Start start = Start.NONE;
    private ValueLimits limits = ValueLimits.NONE;

    /** A file that a first start leaves unsynced is then known, and must not end every later episode. */
    private boolean hasFailedAtPowerLoss;

    Episodes(SearchedSystem system, Scope scope, long seed, SearchRecord earlier) {
        this.system = system;
        this.scope = scope;
        this.generator = new Generator(scope.repertoire(), seed);
        CrashPoints crashPoints = new CrashPoints(scope.crashRules());
        earlier.steps().forEach((step, faults) -> crashPoints.postpone(step, faults.keySet()));
        this.scheduler = new Scheduler(List.of(
                new Outages(),
                new SingleFaults(),
                new Operations(scope.operations()),
                new Lag(),
                new Bystander(),
                new Chains(),
                crashPoints,
                combinations,
                new Contention(),
                new Upgrades(scope.upgrades())));
        this.turns = new Turns(
                generator,
                scheduler,
                one -> scope.crashRules().isAlone() && one.equals(crashPoints),
                system.capabilities().contains(Capability.SHARDED));
        earlier.coverage()
                .met()
                .forEach((workload, families) -> generator.pairs().met(workload, families.keySet()));
        this.elections = new Elections(system.electionTimeout().orElse(Duration.ZERO), system.tick());
        this.pace = new Pace(earlier.failover(), longestFailover());
        this.probes = new Probes(system, scope, pace, elections);
        earlier.choices().forEach((choice, times) -> generator.discourage(List.of(choice), times));
        regressions.addAll(Regressions.of(earlier, system, scope));
        if (!system.carriesMessages() && !scope.crashRules().isAlone()) {
            // The rest run beside these under the first faults.
            bursts.addAll(Choices.preferring(
                    List.copyOf(scope.repertoire().workloads().keySet()),
                    name -> Pairs.Kind.of(name) != Pairs.Kind.OTHER));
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

    synchronized PlannedEpisode next(long number, ClusterUse use) {
        Scenario old = regressions.poll();
        if (old != null) {
            return PlannedEpisode.repeating(number, old);
        }
        SearchedSystem.UnfitException unfit = null;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                // Another draw for the same number, since the counts of the choices have changed.
                PlannedEpisode opening = use.isOpening() ? opening(number, use) : null;
                return opening == null ? drawn(number, use) : opening;
            } catch (SearchedSystem.UnfitException e) {
                unfit = e;
            }
        }
        throw new IllegalStateException(
                "No episode fits this system: " + Objects.requireNonNull(unfit).getMessage() + ".");
    }

    /** The measurement and the bursts, on the store as it comes. Null when they are over. */
    private @Nullable PlannedEpisode opening(long number, ClusterUse use) {
        ClusterSettings settings = use.settings();
        if (settings == null) {
            settings = use.begin(
                    system.carriesMessages() ? generator.cluster(number) : ClusterSettings.plain(scope.repertoire()),
                    0);
        }
        Generator.Episode measuring = probes.next(generator, number, settings);
        if (measuring != null) {
            return next(Kind.MEASURING, null, measuring, settings);
        }
        if (!bursts.isEmpty()) {
            return burst(Kind.BURST, number, settings, bursts.remove());
        }
        Generator.Episode outlasting = probes.outlasting(generator, number, settings);
        if (outlasting != null) {
            return next(Kind.OUTLASTING, null, outlasting, settings);
        }
        use.endOpening();
        return null;
    }

    private PlannedEpisode drawn(long number, ClusterUse use) {
        ClusterSettings settings = use.settings();
        if (settings == null
                || isOutdated(use)
                || use.isUsedUp(start.took(), system.sizes().size() > 1)) {
            long timeout = canHurry() ? elections.timeout(start.cost()) : 0;
            settings = use.begin(turns.cluster(number, use, timeout, speed()), timeout);
        }
        if (use.timeout() > 0 && !elections.isProven() && settings.nodes() > 1 && !settings.isRelaxed()) {
            return burst(Kind.TRIAL, number, settings, generator.mainWorkload());
        }
        Stage stage = generator.stage(settings, speed());
        Strategy author = turns.next(stage, use.timeout());
        for (int attempt = 1; ; attempt++) {
            Generator.Episode drawn = generator.draw(number, settings, speed(), author::draw);
            try {
                return next(Kind.SCHEDULED, author, drawn, settings);
            } catch (SearchedSystem.UnfitException e) {
                author.dropped(drawn.draft());
                // A draw beyond the store's promises costs no time, so the strategy keeps its turn.
                if (attempt == MAX_ATTEMPTS || author.share(stage) == 0) {
                    scheduler.missed(author);
                    throw e;
                }
            }
        }
    }

    private PlannedEpisode burst(Kind kind, long number, ClusterSettings settings, String workload) {
        return next(kind, null, generator.burst(number, settings, speed(), workload), settings);
    }

    private PlannedEpisode next(
            Kind kind, @Nullable Strategy author, Generator.Episode drawn, ClusterSettings settings) {
        List<Fault> expected = scope.repertoire().faults().stream()
                .filter(fault -> settings.supports(fault) && !fault.needs().isEmpty())
                .map(fault -> fault.sample("n1", "n1"))
                .toList();
        List<Scenario> parts = drawn.parts().stream()
                .map(part -> DataChoices.padded(
                        system.fitted(withLeastTimeout(kind, part.scenario())), part.valueBytes(), limits))
                .map(part -> hasFailedAtPowerLoss
                        ? ScenarioBuilder.of(part, draft -> draft.timing = draft.timing.withWriteback())
                        : part)
                .toList();
        int rate = drawn.draft().needsFullRate() ? Integer.MAX_VALUE : start.bearableRate();
        return new PlannedEpisode(kind, author, drawn, Workloads.within(rate, parts), expected);
    }

    private Generator.Speed speed() {
        Duration failover = pace.failover();
        return new Generator.Speed(
                failover,
                elections.time(failover),
                elections.timeInChains(failover),
                elections.restart(start.took()),
                pace.margin(),
                pace.failsOver() && scope.repertoire().failsOver());
    }

    /** Whether another job has found since that the store needs a longer election timeout, or bears a shorter one. */
    private boolean isOutdated(ClusterUse use) {
        return use.timeout() > 0 && use.timeout() != elections.wanted();
    }

    private Scenario withLeastTimeout(Kind kind, Scenario scenario) {
        Duration least = Duration.ofSeconds(kind == Kind.MEASURING && probes.mayHaveLease() ? 1 : 0);
        return Workloads.withTimeout(
                scenario, Collections.max(List.of(scenario.workload().timeout(), pace.leastTimeout(), least)));
    }

    /** Whether more jobs can begin: they need what the first one measures. */
    synchronized boolean isMeasured(ClusterUse first) {
        ClusterSettings settings = first.settings();
        return !first.isOpening() || probes.servedThroughout() || (settings != null && probes.isMeasured(settings));
    }

    synchronized void padWithin(ValueLimits found) {
        limits = found;
    }

    /** Whether a new cluster costs less than the data that this episode has left would. */
    synchronized boolean hasSpoiled(PlannedEpisode episode) {
        return speed().isLight() && episode.parts().stream().anyMatch(DataChoices::isBulky);
    }

    /** Counts the pairs of an episode that has been recorded. */
    synchronized void recorded(Entry.Episode episode) {
        if (episode.nodes() > 1 || system.sizes().size() == 1) {
            episode.tested().forEach(workload -> generator.pairs().met(workload, Coverage.families(episode)));
        }
    }

    synchronized Start start() {
        return start;
    }

    /** Zero until it has been measured. */
    synchronized Duration failover() {
        return pace.hasMeasured() ? pace.failover() : Duration.ZERO;
    }

    /** Leaves out the faults that a running cluster turns out not to support. Returns whether there were any. */
    synchronized boolean started(ClusterUse use, Cluster running, Start latest) {
        // A single node starts sooner, which does not make the store light.
        start = use.isOfOneNode() && system.sizes().size() > 1 && !start.equals(Start.NONE) ? start : latest;
        combinations.alsoAimAt(system.services().stream().filter(running::isUp).toList());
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
    synchronized @Nullable String ended(ClusterUse use, PlannedEpisode episode, RunResult result, RunEvents events)
            throws IOException {
        List<Long> changes = Elections.changes(events);
        boolean isChain = episode.aimsAtElections();
        String gap = isChain
                ? Elections.gap(result.windows(), changes, scope.repertoire().reportsLeader())
                : null;
        boolean hasPassed = result.conclusion() == Conclusion.EXPECTED && gap == null;
        if (episode.kind() == Kind.MEASURING) {
            elections.measured(result, changes);
        } else if (episode.kind() == Kind.TRIAL) {
            // One election may be due to the start of the cluster, so the trial is then repeated.
            if (!isOutdated(use) && (!hasPassed || changes.size() != 1 || !use.isFresh())) {
                tried(hasPassed && changes.isEmpty());
            }
        } else if (isChain) {
            ClusterSettings settings = use.settings();
            if (settings != null && !settings.isRelaxed() && !isOutdated(use)) {
                elections.learn(result.windows(), changes);
            }
            elections.adapt(gap != null && result.conclusion() != Conclusion.VIOLATED);
        }
        elections.learnRestart(events);
        scope.learn(FaultWindow.steps(new RunDirectory(result.directory()).faults()));
        generator.restrictTo(scope.repertoire().faults());
        use.add(result.took());
        probes.learn(episode, result, changes, hasPassed);
        // Time is shared out, not episodes: a restart can take ten times as long as a partition.
        Generator.Episode drawn = episode.drawn();
        boolean sharesStart = result.conditions().earlierScenarios().isEmpty();
        Duration own = Collections.max(
                List.of(Duration.ZERO, result.took().minus(sharesStart ? start.took() : Duration.ZERO)));
        long usual = own.dividedBy(pace.failover().multipliedBy(FAILOVERS_IN_USUAL_EPISODE));
        List<String> faults =
                drawn.choices().stream().filter(one -> one.startsWith("fault ")).toList();
        generator.discourage(faults, Math.min(MAX_COST, Math.max(0, usual - 1)));
        if (episode.author() != null) {
            turns.spent(episode.fitted().nodes(), result.took());
        }

        scheduler.ended(
                episode.author(),
                new Strategy.Outcome(drawn.draft(), drawn.scenario(), result.directory(), events, own, hasPassed),
                RunVerdict.of(result).isUnknownFromOverload());
        return gap;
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
    synchronized void failed(ClusterUse use, PlannedEpisode episode, boolean isKnown) {
        use.end();
        hasFailedAtPowerLoss |= episode.fitted().faults().stream().anyMatch(PowerFault.class::isInstance);
        if (isKnown) {
            generator.discourage(episode.drawn().choices(), REPEAT_PENALTY);
        }
    }

    synchronized void dropped(PlannedEpisode episode) {
        if (episode.author() != null) {
            episode.author().dropped(episode.drawn().draft());
            scheduler.missed(episode.author());
        }
    }

    /** The next cluster has the store's own settings. Returns false if this one had them already. */
    synchronized boolean couldNotRun(ClusterUse use, PlannedEpisode episode) {
        ClusterSettings plain = ClusterSettings.plain(scope.repertoire());
        dropped(episode);
        boolean wasPlain = plain.equals(use.settings());
        generator.discourage(episode.drawn().choices(), 5L * REPEAT_PENALTY);
        if (use.timeout() > 0 && !isOutdated(use) && !elections.isProven()) {
            elections.slowDown();
        }
        use.begin(plain, 0);
        if (!wasPlain && !pace.hasMeasured()) {
            probes.beginAgain();
        }
        return !wasPlain;
    }
}
