package dev.minos.search.internal;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Cluster;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.PowerFault;
import dev.minos.fault.internal.effect.Futility;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Timing;
import dev.minos.scenario.internal.data.Data;
import dev.minos.scenario.internal.data.ValueLimits;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.generate.Choices;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.DataChoices;
import dev.minos.scenario.internal.generate.DrawContext;
import dev.minos.scenario.internal.generate.FaultTemplate;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Pairs;
import dev.minos.scenario.internal.generate.SearchParameters.Millis;
import dev.minos.scenario.internal.generate.SearchParameters.Share;
import dev.minos.scenario.internal.generate.StoreProfile;
import dev.minos.scenario.internal.generate.StoreProfile.Measure;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.Workloads;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.scenario.internal.result.RunVerdict;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.scenario.internal.strategy.Bursts;
import dev.minos.scenario.internal.strategy.Bystander;
import dev.minos.scenario.internal.strategy.Chains;
import dev.minos.scenario.internal.strategy.Combinations;
import dev.minos.scenario.internal.strategy.Contention;
import dev.minos.scenario.internal.strategy.CrashPoints;
import dev.minos.scenario.internal.strategy.DiskErrors;
import dev.minos.scenario.internal.strategy.Lag;
import dev.minos.scenario.internal.strategy.Measurements;
import dev.minos.scenario.internal.strategy.Operations;
import dev.minos.scenario.internal.strategy.Outages;
import dev.minos.scenario.internal.strategy.PlannedEpisode;
import dev.minos.scenario.internal.strategy.SingleFaults;
import dev.minos.scenario.internal.strategy.Sweep;
import dev.minos.scenario.internal.strategy.SweepRecord;
import dev.minos.scenario.internal.strategy.TimeoutTrial;
import dev.minos.scenario.internal.strategy.Upgrades;
import dev.minos.search.internal.finding.Coverage;
import dev.minos.search.internal.finding.Entry;
import dev.minos.search.internal.finding.SearchRecord;
import dev.minos.system.Capability;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides what each job runs next, and on which cluster, from what all have run before. It is thread-safe. */
final class Episodes {
    private static final int MAX_ATTEMPTS = 50;
    /** Each repetition of a known failure counts for so many draws. */
    private static final int REPEAT_PENALTY = 2;

    /** The data of more trials of the sweep would slow down each recovery and operation. */
    private static final int TRIALS_OF_A_CLUSTER = 12;

    private final SearchedSystem system;
    private final Scope scope;
    private final Generator generator;
    private final Combinations combinations = new Combinations();
    private final Scheduler scheduler;
    private final StrategyPicker picker;
    final Regressions regressions;
    private final FailoverProbe probe;
    private final TimeoutTrial trial;
    private final Bursts bursts = new Bursts();
    private final Sweep sweep;

    /** What the sweep has yet to write to the journal. */
    private final List<Entry> sweepEntries = new ArrayList<>();

    private boolean hasTour;
    private StoreProfile profile;
    private boolean hasProbed;
    volatile boolean hasRandomFaults;
    private ValueLimits limits = ValueLimits.NONE;

    /** A file that a first start leaves unsynced is then known, and must not end every later episode. */
    private boolean hasFailedAtPowerLoss;

    Episodes(SearchedSystem system, Scope scope, long seed, SearchRecord earlier) {
        this(system, scope, seed, earlier, Sweep.Part.WHOLE);
    }

    Episodes(SearchedSystem system, Scope scope, long seed, SearchRecord earlier, Sweep.Part part) {
        this.sweep = scope.sweep(part);
        sweep.resume(earlier.sweeps());
        this.system = system;
        this.scope = scope;
        this.generator = new Generator(scope.repertoire(), seed);
        CrashPoints crashPoints = new CrashPoints(scope.crashRules());
        earlier.steps().forEach((step, faults) -> crashPoints.postpone(step, faults.keySet()));
        this.profile = StoreProfile.assumed(earlier.failover(), 0, Millis.LEAST_MARGIN);
        this.regressions = new Regressions(earlier, system, scope);
        this.probe = new FailoverProbe(system, scope);
        Duration declared = system.electionTimeout().orElse(Duration.ZERO);
        this.trial = new TimeoutTrial(declared.toMillis(), system.tick().toMillis());
        this.scheduler = new Scheduler(Stream.of(
                        regressions,
                        probe,
                        trial,
                        bursts,
                        new Outages(),
                        new SingleFaults(),
                        new Operations(scope.crashRules().operations()),
                        new Lag(),
                        new Bystander(),
                        new Chains(),
                        sweep,
                        crashPoints,
                        new DiskErrors(scope.crashRules().operations()),
                        combinations,
                        new Contention(),
                        new Upgrades(scope.upgrades()))
                .filter(scope::includes)
                .toList());
        boolean isAlone = scope.crashRules().isAlone();
        boolean isSharded = system.capabilities().contains(Capability.SHARDED);
        this.picker = new StrategyPicker(generator, scheduler, isSharded);
        Pairs pairs = generator.pairs();
        earlier.coverage().met().forEach((workload, families) -> pairs.met(workload, families.keySet()));
        earlier.choices().forEach((choice, times) -> generator.discourage(List.of(choice), times));
        if (!system.carriesMessages() && !isAlone) {
            // The rest run beside these under the first faults.
            List<String> names = List.copyOf(scope.repertoire().workloads().keySet());
            bursts.waiting.addAll(Choices.preferring(names, name -> Pairs.Kind.of(name) != Pairs.Kind.OTHER));
        }
    }

    synchronized PlannedEpisode next(long number, ClusterUse use) {
        for (int attempt = 1; ; attempt++) {
            try {
                // Each attempt differs, since the counts of the choices have changed.
                return draw(number, use);
            } catch (SearchedSystem.UnfitException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw new IllegalStateException("No episode fits this system: " + e.getMessage() + ".");
                }
            }
        }
    }

    private long timeout() {
        return system.takesElectionTimeout() && profile.start() > 0 ? trial.timeout(profile) : 0;
    }

    /** Returns null if the turn is that of the sweep. */
    private @Nullable ClusterSettings cluster(long number, ClusterUse use, DrawContext shipped) {
        if (scope.crashRules().isAlone()) {
            return regressions.isDue(shipped) ? use.begin(shipped.cluster(), 0) : null;
        }
        if (use.sweeps
                && !sweep.hasEnded()
                && (picker.isSweepDue(timeout(), profile)
                        || scheduler.isOwedTime(sweep)
                        || use.millis < Share.SWEEP_TURN_PER_START * profile.start())) {
            return null;
        }
        ClusterSettings old = use.sweeps ? null : use.settings;
        if (old != null) {
            DrawContext context = generator.context(old, profile);
            // The first cluster also takes the first random faults, so that they wait for no second start.
            boolean canOpen = !hasRandomFaults && !context.faults().isEmpty();
            boolean isNeeded = use.episodes == 0 || canOpen || probe.isDue(context) || bursts.isDue(context);
            boolean lacksMeans =
                    context.faults().isEmpty() && !scope.repertoire().faults().isEmpty();
            boolean isUsedUp =
                    lacksMeans || use.isUsedUp(profile, system.sizes().size() > 1);
            if ((use.timeout == 0 && isNeeded) || (use.timeout == timeout() && !isUsedUp)) {
                return old;
            }
        }
        if (probe.isDue(shipped) || (!hasRandomFaults && timeout() == 0 && bursts.isDue(shipped))) {
            return use.begin(shipped.cluster(), 0);
        }
        boolean sweeps = hasRandomFaults && !regressions.isDue(shipped) && picker.isSweepDue(timeout(), profile);
        return sweeps ? null : use.begin(picker.cluster(number, use, timeout(), profile), timeout());
    }

    private PlannedEpisode drawSweep(long number, ClusterUse use) {
        ClusterSettings settings = sweep.cluster();

        boolean isKept = use.sweeps && use.episodes < TRIALS_OF_A_CLUSTER;
        use.settings = isKept ? settings : use.begin(settings, 0);
        use.sweeps = true;
        hasRandomFaults = true;
        scheduler.began(sweep);
        Generator.Episode drawn = generator.draw(number, settings, profile, sweep::draw);
        try {
            return fit(sweep, drawn, generator.context(settings, profile), settings.nodes() == 1);
        } catch (SearchedSystem.UnfitException e) {
            judged(drawn.draft(), CrashRecord.NONE, Conclusion.FAILED);
            throw e;
        }
    }

    /** Tells the sweep how a draft has ended, which may be another strategy's. */
    synchronized void judged(Strategy.Draft draft, CrashRecord crashes, Conclusion conclusion) {
        Optional<SweepRecord.Attempt> attempt = sweep.judged(draft, crashes, conclusion);
        if (!hasTour && sweep.tour().isPresent()) {
            hasTour = true;
            sweepEntries.add(Entry.of(sweep.tour().orElseThrow()));
        }
        attempt.map(Entry::of).ifPresent(sweepEntries::add);
    }

    synchronized List<Entry> takeSweepEntries() {
        List<Entry> taken = List.copyOf(sweepEntries);
        sweepEntries.clear();
        return taken;
    }

    /** The limits of values are being probed, and {@link #padWithin} will follow. */
    synchronized void awaitValues() {
        sweep.awaitValues();
    }

    synchronized String sweepProgress() {
        return sweep.progress();
    }

    /** Only a search that consists of the sweep runs out of episodes. */
    synchronized boolean areExhausted() {
        return scope.crashRules().isAlone() && sweep.hasEnded();
    }

    private PlannedEpisode draw(long number, ClusterUse use) {
        DrawContext shipped = generator.context(ClusterSettings.first(scope.repertoire()), profile);
        ClusterSettings settings = cluster(number, use, shipped);
        if (settings == null) {
            return drawSweep(number, use);
        }
        DrawContext context = generator.context(settings, profile);
        boolean isMeasured = use.timeout == profile.timeout() && (use.timeout > 0 || !probe.isPending(shipped));
        Predicate<Strategy> preferred = Strategy::goesFirst;
        if (!hasProbed && probe.isPending(shipped)) {
            // Crashes need no failover time, so they fill the wait for its measurement.
            preferred = preferred.or(one -> one.suitsOneNode() && !profile.knowsFailover());
        } else if (!hasRandomFaults && !trial.isDue(context) && !regressions.isDue(context)) {
            preferred = context.faults().isEmpty() ? Operations.class::isInstance : SingleFaults.class::isInstance;
        } else if (context.isSingleNode() && use.episodes == 1) {
            // The first episode has shown the node's steps, and no replica repairs what a crash there damages.
            preferred = preferred.or(one -> one instanceof CrashPoints && !scheduler.isHeldBack(one));
        }
        Strategy author = picker.next(context, use.timeout, preferred);
        if (author instanceof Regressions) {
            // A recorded scenario brings its own cluster and clients.
            use.settings = null;
            return PlannedEpisode.repeating(number, regressions.waiting.remove(0));
        }
        hasRandomFaults |= !author.goesFirst();
        for (int attempt = 1; ; attempt++) {
            Generator.Episode drawn = generator.draw(number, settings, profile, author::draw);
            try {
                return fit(author, drawn, context, isMeasured || author instanceof TimeoutTrial);
            } catch (SearchedSystem.UnfitException e) {
                author.dropped(drawn.draft());
                // A draw beyond the store's promises costs no time, so the strategy keeps its turn.
                if (attempt == MAX_ATTEMPTS || author.share(context) == 0) {
                    scheduler.missed(author);
                    throw e;
                }
            }
        }
    }

    private PlannedEpisode fit(Strategy author, Generator.Episode drawn, DrawContext context, boolean isMeasured) {
        boolean isProbe = author instanceof FailoverProbe;
        long clientTimeout = Math.max(profile.clientTimeout(), probe.clientTimeout(isProbe));
        // A store whose failover time is unknown has stalled only after most of the longest one.
        long recovery = isMeasured && !isProbe ? 0 : probe.longest * 3 / 4;
        List<Fault> expected = new ArrayList<>();
        context.faults(fault -> !fault.needs().isEmpty()).forEach(fault -> expected.add(fault.sample("n1", "n1")));
        List<Scenario> parts = new ArrayList<>();
        for (Generator.Part part : drawn.parts()) {
            Scenario fitted = system.fitted(Workloads.waiting(part.scenario(), clientTimeout, recovery));
            Timing timing = hasFailedAtPowerLoss || author instanceof Sweep
                    ? fitted.timing().withWriteback()
                    : fitted.timing();
            fitted = ScenarioBuilder.of(fitted, draft -> {
                draft.timing = timing;
                draft.plan = Operations.lasting(draft.plan, system::undoes, profile.failover());
            });
            Scenario padded = DataChoices.padded(fitted, part.valueBytes(), limits);
            int bytes = padded.workload().kind().valueSize().most();
            parts.add(
                    author instanceof Sweep && part.valueBytes() > 0
                            ? Data.withValueSize(padded, bytes, bytes)
                            : padded);
        }
        int rate = drawn.draft().needsFullRate() ? Integer.MAX_VALUE : profile.rate();
        List<Plan.Step> steps = parts.get(0).plan().steps();
        // The cost leaves out how long the store's own operations take, which is not measured.
        long operations = steps.stream()
                .filter(step -> step.fault() instanceof AdminFault)
                .count();
        long millis = Share.BUDGET_PER_COST * context.cost(steps)
                + Millis.LEAST_BUDGET
                + operations * Millis.BUDGET_PER_OPERATION;
        Duration budget = isProbe || steps.isEmpty() ? Timing.ENDLESS : Duration.ofMillis(millis);
        return new PlannedEpisode(author, drawn, Workloads.within(rate, parts), expected, budget);
    }

    synchronized void padWithin(ValueLimits found) {
        limits = found;
        sweep.recordAgain();
    }

    /** Returns whether a new cluster costs less than large values would in later episodes, which replays lack too. */
    synchronized boolean isRestartCheap() {
        return profile.start() < profile.check();
    }

    /** Counts the pairs of an episode that has been recorded. */
    synchronized void recorded(Entry.Episode episode) {
        if (episode.nodes() > 1 || system.sizes().size() == 1) {
            episode.tested().forEach(workload -> generator.pairs().met(workload, Coverage.families(episode)));
        }
    }

    synchronized StoreProfile profile() {
        return profile;
    }

    /** Leaves out the faults that a running cluster turns out not to support. Returns whether there were any. */
    synchronized boolean started(ClusterUse use, Cluster running, Map<Measure, Long> start) {
        // A single node starts sooner than the clusters for which the profile stands.
        profile = use.isOfOneNode() && system.sizes().size() > 1 ? profile : profile.after(start);
        combinations.alsoAimAt(system.services().stream().filter(running::isUp).toList());
        if (use.settings == null) {
            return false;
        }
        List<FaultTemplate> before = scope.repertoire().faults();
        List<String> nodes = running.nodes();
        DrawContext context = generator.context(Objects.requireNonNull(use.settings), profile);
        for (FaultTemplate template : context.faults()) {
            String obstacle = Futility.of(template.sample(nodes.get(0), nodes.get(nodes.size() - 1)), running);
            // A fault without needs may only lack the other kind of network. Maelstrom programs have one kind.
            if (obstacle != null
                    && (system.carriesMessages()
                            || !context.has(Need.PACKETS)
                            || !template.needs().isEmpty())) {
                scope.exclude(template, obstacle);
            }
        }
        generator.restrictTo(scope.repertoire().faults());
        return before.size() != scope.repertoire().faults().size();
    }

    /** Returns why the episode tested too little for its kind, whatever its verdict; null if it tested enough. */
    synchronized @Nullable String ended(
            ClusterUse use,
            PlannedEpisode episode,
            RunResult result,
            RunEvents events,
            CrashRecord crashes,
            long checkMillis)
            throws IOException {
        List<Long> changes = Measurements.changes(events);
        boolean isChain = episode.aimsAtElections();
        boolean reportsLeader = scope.repertoire().reportsLeader();
        String gap = isChain ? Measurements.gap(result.windows(), changes, reportsLeader) : null;
        boolean hasPassed = result.conclusion() == Conclusion.EXPECTED && gap == null;
        Generator.Episode drawn = episode.drawn();
        boolean hasStarted = result.conditions().earlierScenarios().isEmpty();
        long own = Math.max(0, result.took().toMillis() - (hasStarted ? profile.start() : 0));
        Map<Measure, Long> seen = Measurements.of(result, events, isChain);
        seen.put(Measure.CHECK, hasPassed && episode.fitted().breaks() && !use.sweeps ? checkMillis : 0);
        if (isChain) {
            boolean isUsual = use.settings != null && !use.settings.isRelaxed();
            seen.put(Measure.ELECTION, isUsual ? trial.plausible(Measurements.election(result.windows(), changes)) : 0);
            seen.put(Measure.CHAIN_TOO_FAST, gap != null && result.conclusion() != Conclusion.VIOLATED ? 1L : 0L);
        } else if (seen.getOrDefault(Measure.TOO_FEW_WRITES, 0L) == 0) {
            seen.putAll(Measurements.failover(result, reportsLeader ? changes : null, profile, probe.longest));
        }
        probe.measure(drawn.draft(), result, changes, profile, seen);
        if (use.timeout != profile.timeout()) {
            seen.keySet().removeAll(Set.of(Measure.FAILOVER, Measure.LEAST_FAILOVER, Measure.ELECTION));
        }
        // One election may be due to the start of the cluster, so the trial is then repeated.
        if (episode.author() instanceof TimeoutTrial && (!hasPassed || changes.size() != 1 || use.episodes > 0)) {
            seen.putAll(trial.tried(use.timeout, hasPassed && changes.isEmpty()));
        }
        profile = profile.after(seen);
        hasProbed |= episode.isProbe() && hasPassed && (profile.knowsFailover() || !scope.needsFailover());
        scope.learn(FaultWindow.steps(new RunDirectory(result.directory()).faults()));
        generator.restrictTo(scope.repertoire().faults());
        use.episodes++;
        use.millis += result.took().toMillis();
        if (episode.author() != null && !episode.author().goesFirst() && !use.sweeps) {
            picker.spent(episode.fitted().nodes(), result.took());
        }
        Duration took = Duration.ofMillis(own);
        Strategy.Outcome outcome =
                new Strategy.Outcome(drawn.draft(), drawn.scenario(), events, crashes, took, hasPassed);
        scheduler.ended(episode.author(), outcome, RunVerdict.of(result).isUnknownFromOverload());
        return gap;
    }

    /** The failed cluster is gone, so other settings cost nothing. */
    synchronized void failed(ClusterUse use, PlannedEpisode episode, boolean isKnown) {
        use.settings = null;
        hasFailedAtPowerLoss |= episode.fitted().faults().stream().anyMatch(PowerFault.class::isInstance);
        if (isKnown) {
            generator.discourage(episode.drawn().choices(), REPEAT_PENALTY);
        }
    }

    /** The episode could not run beside others. Earlier findings and bursts are drawn only once, so they wait again. */
    synchronized void postpone(PlannedEpisode episode) {
        dropped(episode);
        if (episode.author() == null) {
            regressions.waiting.add(episode.fitted());
        } else if (episode.author() instanceof Bursts) {
            bursts.waiting.addAll(episode.drawn().draft().workloads());
        }
    }

    private void dropped(PlannedEpisode episode) {
        judged(episode.drawn().draft(), CrashRecord.NONE, Conclusion.FAILED);
        if (episode.author() != null) {
            episode.author().dropped(episode.drawn().draft());
            scheduler.missed(episode.author());
        }
    }

    /** The next cluster has the store's own settings. Returns false if this one had them already. */
    synchronized boolean couldNotRun(ClusterUse use, PlannedEpisode episode) {
        ClusterSettings plain = ClusterSettings.plain(scope.repertoire());
        dropped(episode);
        boolean wasPlain = plain.equals(use.settings);
        generator.discourage(episode.drawn().choices(), 5L * REPEAT_PENALTY);
        profile = profile.after(trial.tried(use.timeout, false));
        use.begin(plain, 0);
        return !wasPlain;
    }
}
