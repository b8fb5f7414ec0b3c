package dev.minos.search;

import dev.minos.fault.Cluster;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.PowerFault;
import dev.minos.fault.internal.effect.Futility;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.execute.data.Data;
import dev.minos.scenario.internal.execute.data.ValueLimits;
import dev.minos.search.finding.Coverage;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.FinishedEpisode;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.DataChoices;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Handling;
import dev.minos.search.generate.Pairs;
import dev.minos.search.generate.StoreFacts;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.Workloads;
import dev.minos.search.strategy.Measurements;
import dev.minos.search.strategy.Operations;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.search.sweep.Sweep;
import dev.minos.system.Capability;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides what each job runs next, and on which cluster, based on what all jobs have run before. It is thread-safe. */
final class Episodes {
    private static final int MAX_ATTEMPTS = 50;
    /** Each repetition of a known failure counts as so many draws of its choices, which makes them less likely. */
    private static final int REPEAT_PENALTY = 2;

    private final SearchedSystem system;
    private final Scope scope;
    private final Generator generator;
    private final Calibration calibration;
    private final Strategies strategies;
    private final Scheduler scheduler;
    private final StrategyPicker picker;
    private final ClusterPicker clusters;
    final Regressions regressions;

    volatile boolean hasRandomFaults;
    private ValueLimits limits = ValueLimits.NONE;

    /**
     * True if an episode with a power failure has failed. Later episodes then sync the disks first, so that a file
     * which the first start leaves unsynced does not fail them all.
     */
    private boolean hasFailedAtPowerLoss;

    Episodes(SearchedSystem system, Scope scope, long seed, SearchRecord earlier) {
        this(system, scope, seed, earlier, Sweep.Part.WHOLE);
    }

    Episodes(SearchedSystem system, Scope scope, long seed, SearchRecord earlier, Sweep.Part part) {
        this.system = system;
        this.scope = scope;
        this.generator = new Generator(scope.repertoire(), seed);
        this.calibration = new Calibration(system, scope, earlier.failover());
        this.regressions = new Regressions(earlier, system, scope);
        List<Strategy> first = Stream.concat(Stream.of(regressions), calibration.strategies().stream())
                .toList();
        this.strategies = new Strategies(first, system, scope, generator, earlier, part);
        this.scheduler = new Scheduler(strategies.all());
        this.picker =
                new StrategyPicker(generator, scheduler, system.capabilities().contains(Capability.SHARDED));
        this.clusters = new ClusterPicker(generator, calibration, strategies, scheduler, picker);
        Pairs pairs = generator.pairs();
        earlier.coverage().met().forEach((workload, families) -> pairs.met(workload, families.keySet()));
        earlier.choices().forEach((choice, times) -> generator.discourage(List.of(choice), times));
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

    /** Notes that the limits on value sizes are being probed. {@link #padWithin} will be called with the result. */
    synchronized void awaitValues() {
        generator.facts().valuesAre(StoreFacts.Values.BEING_PROBED);
    }

    synchronized String progress() {
        return strategies.progress();
    }

    /** Returns whether no episodes are left, which happens only in a search with a single strategy. */
    synchronized boolean areExhausted() {
        return strategies.sole().filter(Strategy::isExhausted).isPresent();
    }

    private DrawContext shipped() {
        return generator.context(ClusterSettings.first(scope.repertoire()), profile());
    }

    private PlannedEpisode draw(long number, ClusterUse use) {
        DrawContext shipped = shipped();
        ClusterPicker.Stage stage = new ClusterPicker.Stage(hasRandomFaults, regressions.isDue(shipped));
        DrawContext context = generator.context(clusters.choose(number, use, shipped, stage), profile());
        Strategy author = use.owner != null ? use.owner : picker.next(context, use.timeout, preferred(use, context));
        scheduler.began(author);
        if (author.equals(regressions)) {
            // A recorded scenario brings its own cluster and clients.
            use.settings = null;
            return PlannedEpisode.repeating(number, regressions.waiting.remove(0));
        }
        hasRandomFaults |= !author.goesFirst();

        for (int attempt = 1; ; attempt++) {
            Generator.Episode drawn = generator.draw(number, context.cluster(), profile(), author::draw);
            try {
                return fit(author, drawn, context, use.jobs);
            } catch (SearchedSystem.UnfitException e) {
                author.dropped(drawn.draft());
                if (use.owner != null) {
                    // The strategy's next draw may need another cluster.
                    throw e;
                }
                // A draw beyond the store's promises costs no time, so the strategy keeps its turn.
                if (attempt == MAX_ATTEMPTS || author.share(context) == 0) {
                    scheduler.missed(author);
                    throw e;
                }
            }
        }
    }

    private Predicate<Strategy> preferred(ClusterUse use, DrawContext context) {
        if (!hasRandomFaults
                && !calibration.isFirstProbeDue(context)
                && !calibration.isTrialDue(context)
                && !regressions.isDue(context)) {
            Optional<Strategy> opener = strategies.opener(context);
            return one -> opener.equals(Optional.of(one));
        }
        return one -> one.goesFirst() || scheduler.isUrgent(one, context, use.episodes);
    }

    private PlannedEpisode fit(Strategy author, Generator.Episode drawn, DrawContext context, int jobs) {
        Handling handling = drawn.draft().handling();
        Calibration.Patience patience = calibration.patience(handling);
        List<Fault> expected = new ArrayList<>();
        context.faults(fault -> !fault.needs().isEmpty()).forEach(fault -> expected.add(fault.sample("n1", "n1")));
        List<Scenario> parts = new ArrayList<>();
        for (Generator.Part part : drawn.parts()) {
            Scenario fitted =
                    system.fitted(Workloads.waiting(part.scenario(), patience.response(), patience.recovery()));
            Timing timing = hasFailedAtPowerLoss || handling.hasWriteback()
                    ? fitted.timing().withWriteback()
                    : fitted.timing();
            fitted = ScenarioBuilder.of(fitted, draft -> {
                draft.timing = timing;
                draft.plan =
                        Operations.lasting(draft.plan, system::undoes, profile().failover());
            });
            Scenario padded = DataChoices.padded(fitted, part.valueBytes(), limits);
            int bytes = padded.workload().kind().valueSize().most();
            parts.add(
                    handling.hasFixedValues() && part.valueBytes() > 0
                            ? Data.withValueSize(padded, bytes, bytes)
                            : padded);
        }
        int ofJob = profile().rate() / (profile().isHeavy() ? jobs : 1);
        int rate = drawn.draft().needsFullRate() ? Integer.MAX_VALUE : ofJob;
        return new PlannedEpisode(author, drawn, Workloads.within(rate, parts), expected);
    }

    synchronized void padWithin(ValueLimits found) {
        limits = found;
        generator.facts().valuesAre(StoreFacts.Values.PADDED);
    }

    /**
     * Returns whether starting a new cluster costs less than keeping large values would cost later episodes. Replays
     * lack those values too.
     */
    synchronized boolean isRestartCheap() {
        return profile().start() < profile().check();
    }

    /** Counts the pairs of workload and fault that an episode has tested, and returns its entries for the journal. */
    synchronized List<Entry> recorded(Entry.Episode episode) {
        if (episode.nodes() > 1 || system.sizes().size() == 1) {
            episode.tested().forEach(workload -> generator.pairs().met(workload, Coverage.families(episode)));
        }
        return Stream.concat(Stream.of(Entry.of(episode)), strategies.takeEntries().stream())
                .toList();
    }

    synchronized StoreProfile profile() {
        return calibration.profile();
    }

    /** Leaves out the faults that a running cluster turns out not to support. Returns whether there were any. */
    synchronized boolean started(ClusterUse use, Cluster running, StoreProfile.Start start) {
        calibration.started(use, start);
        generator
                .facts()
                .started(system.services().stream().filter(running::isUp).toList());
        if (use.settings == null) {
            return false;
        }
        List<FaultTemplate> before = scope.repertoire().faults();
        List<String> nodes = running.nodes();
        DrawContext context = generator.context(Objects.requireNonNull(use.settings), profile());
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

    /**
     * Learns from a finished episode. Returns why it tested too little for its kind, whatever its verdict, or null if
     * it tested enough.
     */
    synchronized @Nullable String ended(ClusterUse use, FinishedEpisode finished) throws IOException {
        PlannedEpisode episode = finished.episode();
        RunResult result = finished.result();
        String gap = episode.aimsAtElections()
                ? Measurements.gap(
                        result.windows(),
                        Measurements.changes(finished.events()),
                        scope.repertoire().reportsLeader())
                : null;
        calibration.ended(use, finished, gap);
        scope.learn(finished.crashes().attempts());
        generator.restrictTo(scope.repertoire().faults());
        use.episodes++;
        use.millis += result.took().toMillis();
        if (!episode.author().goesFirst() && use.owner == null) {
            picker.spent(episode.fitted().nodes(), result.took());
        }
        boolean hasStarted = result.verdict().conditions().earlierScenarios().isEmpty();
        long ownMillis =
                Math.max(0, result.took().toMillis() - (hasStarted ? profile().start() : 0));
        Strategy.Outcome outcome = new Strategy.Outcome(
                episode.drawn().draft(),
                episode.drawn().scenario(),
                finished.events(),
                finished.crashes(),
                Duration.ofMillis(ownMillis),
                result.conclusion() == Conclusion.EXPECTED && gap == null,
                finished.conclusion());
        scheduler.ended(episode.author(), outcome, result.verdict().isUnknownFromOverload());
        return gap;
    }

    /** Learns from a failed episode. Its cluster is gone, so the next one can have other settings at no cost. */
    synchronized void failed(ClusterUse use, PlannedEpisode episode, boolean isKnown) {
        use.settings = null;
        hasFailedAtPowerLoss |= episode.fitted().faults().stream().anyMatch(PowerFault.class::isInstance);
        if (isKnown) {
            generator.discourage(episode.drawn().choices(), REPEAT_PENALTY);
        }
    }

    /**
     * Postpones an episode that could not run beside others. A regression, which is drawn only once, goes back into its
     * queue.
     */
    synchronized void postpone(PlannedEpisode episode) {
        dropped(episode);
        episode.author().postponed(episode.drawn().draft());
        if (episode.isRepeat()) {
            regressions.waiting.add(episode.fitted());
        }
    }

    private void dropped(PlannedEpisode episode) {
        episode.author().dropped(episode.drawn().draft());
        scheduler.missed(episode.author());
    }

    /**
     * Gives the next cluster the store's default settings, after an episode could not run. Returns false if this
     * cluster had them already.
     */
    synchronized boolean couldNotRun(ClusterUse use, PlannedEpisode episode) {
        ClusterSettings plain = ClusterSettings.plain(scope.repertoire());
        dropped(episode);
        boolean wasPlain = plain.equals(use.settings);
        generator.discourage(episode.drawn().choices(), 5L * REPEAT_PENALTY);
        calibration.couldNotRun(use);
        use.begin(plain, 0);
        return !wasPlain;
    }
}
