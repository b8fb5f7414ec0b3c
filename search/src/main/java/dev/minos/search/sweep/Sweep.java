package dev.minos.search.sweep;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.ClusterSettings.Snapshots;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Handling;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.strategy.Crash;
import dev.minos.search.strategy.CrashPoints;
import dev.minos.search.sweep.SweepRecord.Attempt;
import dev.minos.search.sweep.SweepRecord.Result;
import dev.minos.search.sweep.SweepRecord.Trial;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records a {@link Tour} of the store, and then strikes each of its calls with each fault, one trial per episode, as
 * SQLite's I/O error tests and ALICE (OSDI 2014) do. It has clusters of its own, so that its calls recur.
 */
public final class Sweep implements Strategy {

    /** The number of trials that the verdict of a search needs. A search that finds fewer left to do repeats trials. */
    private static final int LEAST_TESTED = 3;

    /**
     * The order of the faults that go ahead. The first also ends in a power failure, so the kill adds more than the
     * third does.
     */
    private static final List<SweepFault> AHEAD =
            List.of(SweepFault.ERROR_AND_RETRY, SweepFault.ERROR_AND_KILL, SweepFault.ERROR_AND_POWER);

    /** The number of trials on one cluster. The data of more trials would slow down each recovery and operation. */
    private static final int TRIALS_OF_A_CLUSTER = 12;

    private final Log log;
    private boolean hasLoggedTour;
    private final CrashPoints.Rules rules;
    private final Part part;
    private final Repertoire repertoire;
    private final List<Crash> crashes;
    private final TourRecorder recorder;
    private final IdentityHashMap<Draft, Trial> running = new IdentityHashMap<>();

    /** The latest result of each trial that this search has run. */
    private final Map<Trial, Result> attempted = new HashMap<>();

    private final String setup;
    private @Nullable SweepRecord record;

    /** The sweep that this one continues, once it has recorded its own tour. */
    private @Nullable SweepRecord continued;

    private int round;
    private int tested;

    /**
     * The part of a sweep that one search runs.
     *
     * @param shard the number of this part, from 1
     * @param build the store's build, as the user names it
     */
    public record Part(int shard, int shards, String build) {
        public static final Part WHOLE = new Part(1, 1, "");

        boolean has(Trial trial) {
            // The low bits of the hash codes of such similar texts are often equal.
            return new SplittableRandom((trial.call().text() + trial.fault()).hashCode()).nextInt(shards) == shard - 1;
        }
    }

    /** Receives what a later search needs to continue the sweep. The tour comes before its attempts. */
    public record Log(Consumer<Tour> tours, Consumer<Attempt> attempts) {}

    /**
     * @param context the context of the first of the clusters
     * @param clusters the settings to try; the sweep uses the first on which the store serves
     */
    public Sweep(CrashPoints.Rules rules, Part part, DrawContext context, List<ClusterSettings> clusters, Log log) {
        this.log = log;
        this.rules = rules;
        this.part = part;
        this.repertoire = context.repertoire();

        this.crashes = Crash.allowed(context, rules.promises());
        List<SweepFault> faults = Stream.of(SweepFault.values())
                .filter(fault -> crashes.contains(fault.atCall) && crashes.contains(fault.atEnd))
                .filter(fault -> fault != SweepFault.STRICT_POWER || rules.isStrict())
                .toList();

        List<String> operations =
                rules.operations().stream().map(AdminFault::operation).toList();
        this.recorder = new TourRecorder(operations, faults, context, clusters);
        this.setup = List.of(part.build, clusters.get(0).nodes(), repertoire.mainWorkload(), operations, faults)
                .toString();
    }

    /**
     * Continues the latest of these sweeps that had the same setup, unless this search's part of it has ended. A store whose
     * build has no name may have changed, also between two shards, so its sweep is never continued.
     */
    public void resume(Collection<SweepRecord> earlier) {
        earlier.stream()
                .filter(one -> one.tour().setup().equals(setup))
                .max(Comparator.comparingInt(one -> one.tour().round()))
                .ifPresent(latest -> {
                    round = latest.tour().round() + 1;
                    List<Trial> own = latest.trials().filter(part::has).toList();
                    // A sweep that runs alone cannot pass if its tour lacks a phase. It starts anew, since the user may
                    // have removed the cause.
                    boolean canPass =
                            !rules.isAlone() || latest.tour().unrecorded().isEmpty();
                    continued =
                            !part.build.isEmpty() && canPass && own.stream().anyMatch(latest::isOpen) ? latest : null;
                });
    }

    /** Returns the tour, or empty until it has been recorded. */
    Optional<Tour> tour() {
        return Optional.ofNullable(record).map(SweepRecord::tour);
    }

    @Override
    public String progress() {
        if (record == null) {
            return "";
        }
        SweepRecord.Counts counts = record.counts();
        return "calls " + counts.failedCalls() + "/" + counts.calls() + "  trials " + counts.testedTrials() + "/"
                + counts.trials();
    }

    @Override
    public boolean isExhausted() {
        return record != null && due(record).findAny().isEmpty();
    }

    private Stream<Trial> due(SweepRecord known) {
        return known.trials()
                .filter(part::has)
                .filter(trial -> known.isOpen(trial) || (known.isTested(trial) && isRepeatable(trial)));
    }

    private boolean isRepeatable(Trial trial) {
        return tested < LEAST_TESTED && attempted.getOrDefault(trial, Result.TESTED) == Result.TESTED;
    }

    @Override
    public String name() {
        return "sweep";
    }

    @Override
    public double share(DrawContext context) {
        SweepRecord known = record;
        boolean isEarly = known == null || due(known).filter(known::isOpen).anyMatch(this::goesAhead);
        double ofClusters = isEarly ? Share.SWEEP_UNTRIED_BESIDE_CLUSTERS : Share.SWEEP_BESIDE_CLUSTERS;
        double ofOneNode = isEarly ? Share.SWEEP_UNTRIED : Share.SWEEP;
        double usual = repertoire.isReplicated() ? ofClusters : ofOneNode;
        boolean canRun = new CrashPoints(rules).share(context) > 0 && !isExhausted();
        return canRun ? usual * context.profile().crashYield() : 0;
    }

    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        return new ClusterRequirements(usual.size(), Set.of(Need.DISK), Snapshots.ANY);
    }

    @Override
    public Optional<OwnCluster> ownCluster() {
        return Optional.of(new OwnCluster(cluster(), TRIALS_OF_A_CLUSTER));
    }

    ClusterSettings cluster() {
        Phase phase = nextTrial().map(trial -> trial.call().phase()).orElseGet(recorder::next);
        return phase.needsSnapshots() ? recorder.cluster().withFrequentSnapshots(repertoire) : recorder.cluster();
    }

    private Optional<Trial> nextTrial() {
        SweepRecord known = record;
        return known == null
                ? Optional.empty()
                : due(known)
                        .min(Comparator.comparing(known::isTested)
                                .thenComparing(trial -> running.containsValue(trial))
                                .thenComparingInt(trial -> known.of(trial).size())
                                .thenComparingInt(trial -> rank(trial, known)));
    }

    /**
     * Returns whether a trial precedes all others. An ordinary search may end long before its sweep, so it tries errors
     * at the most important calls first.
     */
    private boolean goesAhead(Trial trial) {
        return isKey(trial.call()) && trial.fault().isError() && !rules.isAlone();
    }

    private static boolean isKey(Tour.Call call) {
        return call.phase().kind() == Phase.Kind.WRITES
                || (call.trigger().startsWith("fsync ") && !call.phase().isRecovery());
    }

    /**
     * Returns a trial's rank, of which the lowest runs first. Every call gets one fault before any gets a second, and
     * the most important calls and the reads come first.
     */
    private int rank(Trial trial, SweepRecord known) {
        Tour.Call call = trial.call();

        int turn = known.of(call).size()
                + (int) running.values().stream()
                        .filter(other -> other.call().equals(call))
                        .count();

        return goesAhead(trial)
                ? AHEAD.indexOf(trial.fault()) - AHEAD.size()
                : 2 * turn + (isKey(call) || call.phase().kind() == Phase.Kind.READS ? 0 : 1);
    }

    @Override
    public Draft draw(DrawContext context) {
        Crash restart = crashes.contains(Crash.KILL) ? Crash.KILL : Crash.POWER;
        Trial trial = nextTrial().orElse(null);
        Phase phase = trial == null ? recorder.next() : trial.call().phase();
        List<Plan.Step> steps = trial == null
                ? phase.recording(restart, crashes.get(0).of(Target.Role.ALL, 0, rules.isStrict()))
                : phase.trial(
                        trial,
                        tour().orElseThrow().length(phase),
                        restart,
                        context.choices().between(1, 1_000_000));
        Draft draft = new Draft(
                TrafficProfile.TOUR, steps, List.of(repertoire.mainWorkload()), Handling.USUAL.withRecurringCalls());
        if (trial == null) {
            recorder.started(draft, phase);
        } else {
            running.put(draft, trial);
        }
        return draft;
    }

    @Override
    public boolean ended(Outcome own) {
        log(own.draft(), own.crashes(), own.conclusion());
        return true;
    }

    @Override
    public void dropped(Draft own) {
        log(own, CrashRecord.NONE, Conclusion.FAILED);
    }

    private void log(Draft draft, CrashRecord run, Conclusion conclusion) {
        Optional<Attempt> attempt = judged(draft, run, conclusion);
        if (record != null && !hasLoggedTour) {
            hasLoggedTour = true;
            log.tours().accept(record.tour());
        }
        attempt.ifPresent(log.attempts());
    }

    /** Takes the result of a draft, and returns its line for the journal if it was a trial. */
    Optional<Attempt> judged(Draft draft, CrashRecord run, Conclusion conclusion) {
        Trial trial = running.remove(draft);
        if (record == null && recorder.ended(draft, hasVerdict(conclusion) ? run : CrashRecord.NONE)) {
            Tour tour = recorder.tour(setup, round);
            record = continued == null ? new SweepRecord(tour) : continued;
            record.add(tour);
        }
        if (record == null || trial == null) {
            return Optional.empty();
        }
        Attempt attempt = new Attempt(trial, result(trial, draft, run, conclusion));
        record.add(attempt);
        attempted.put(trial, attempt.result());
        tested += attempt.result() == Result.TESTED ? 1 : 0;
        return Optional.of(attempt);
    }

    private static boolean hasVerdict(Conclusion conclusion) {
        return conclusion == Conclusion.EXPECTED || conclusion == Conclusion.VIOLATED;
    }

    private static Result result(Trial trial, Draft draft, CrashRecord run, Conclusion conclusion) {
        FaultSpan strike = run.awaiting(trial.call().trigger()).orElse(null);
        if (strike == null || !hasVerdict(conclusion)) {
            return Result.NO_VERDICT;
        }
        if (!trial.call().step().text().equals(strike.log().evidence().get(FileStep.EVIDENCE))) {
            return Result.DID_NOT_RECUR;
        }
        // The end of the search may have cut the plan short. A node that has exited by itself needs no kill.
        String end = draft.steps().get(draft.steps().size() - 1).fault().line();
        boolean isWhole = run.attempts().size() == draft.steps().size()
                && run.attempts().stream()
                        .filter(fault -> fault.fromNanos() >= strike.fromNanos()
                                && end.equals(fault.log().intent()))
                        .allMatch(fault -> fault.tookEffect() || trial.fault() == SweepFault.ERROR_AND_KILL);
        return isWhole || conclusion == Conclusion.VIOLATED ? Result.TESTED : Result.NO_VERDICT;
    }
}
