package dev.minos.scenario.internal.shrink;

import dev.minos.fault.CannotInjectException;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.WarmCluster;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.record.Reached;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs candidates on real clusters, one cluster at a time. An instance belongs to one thread; {@link #stop} may come
 * from any. Of the runs' directories it keeps the failed replays and those that the testbed could not run.
 */
final class ClusterTrials implements Trials, AutoCloseable {
    /** The number of runs in a row that the testbed must fail to make before that is taken to be no accident. */
    private static final int MOST_ERRORS = 3;

    private static final String TRIAL = "trial";

    private final Function<Candidate, Scenario> scenarios;
    private final Sought sought;
    private final Reproducer.Workplace place;
    private final long deadlineNanos;
    /** How many runs must fit before the deadline. */
    private final int replays;

    private final WarmCluster cluster;

    /** How long the latest replay took that showed the failure. */
    private long failureNanos;

    /** The last replay of each candidate that showed the failure. */
    private final Map<Candidate, RunResult> failed = new HashMap<>();

    private @Nullable RunResult lastFailed;
    private int runs;
    private int errors;
    private boolean hasRun;
    private final CompletableFuture<Void> confirmed = new CompletableFuture<>();
    private volatile boolean stopped;
    private volatile @Nullable ScenarioRun replay;

    ClusterTrials(
            Function<Candidate, Scenario> scenarios,
            Sought sought,
            Reproducer.Workplace place,
            Reproducer.Budget budget) {
        this.scenarios = scenarios;
        this.sought = sought;
        this.place = place;
        this.deadlineNanos = System.nanoTime() + budget.time().toNanos();
        this.replays = budget.replays();
        this.cluster = new WarmCluster(place.setup(), place.directory());
    }

    void stop() {
        stopped = true;
        cluster.interrupt();
        running().ifPresent(RunState::interrupt);
    }

    /** Returns the last replay of this candidate that showed the failure, or else that of another, such as one with fewer rounds. */
    @Nullable
    RunResult latestFailure(Candidate candidate) {
        return failed.getOrDefault(candidate, lastFailed);
    }

    private Optional<RunState> running() {
        return Optional.ofNullable(replay).map(ScenarioRun::state).or(cluster::running);
    }

    /** Ends the current run if its final checks have taken longer. Those of a stuck cluster would use up the budget. */
    void limitFinalChecks(Duration patience) {
        running()
                .filter(state -> {
                    Map<String, Long> phases = state.phaseMillis();
                    return phases.getOrDefault("recovering", 0L) + phases.getOrDefault("final reads", 0L)
                                    > patience.toMillis()
                            && !phases.containsKey("judging");
                })
                .ifPresent(RunState::interrupt);
    }

    /** Stops as soon as a replay of a result has shown the failure, which may be now. */
    void stopOnceConfirmed() {
        Future<?> ignored = confirmed.thenRun(this::stop);
    }

    @Override
    public void confirmed() {
        confirmed.complete(null);
    }

    @Override
    public boolean isLate() {
        return deadlineNanos - System.nanoTime() < (replays + 2) * failureNanos;
    }

    @Override
    public Trial warm(Candidate candidate) throws IOException, InterruptedException, Stopped {
        Trial trial = run(TRIAL, candidate);
        if (trial.outcome() != Outcome.NO_FAILURE) {
            // A violation that the scenario expects leaves the cluster running.
            cluster.discard();
        }
        return trial;
    }

    @Override
    public Trial fresh(Candidate candidate) throws IOException, InterruptedException, Stopped {
        cluster.discard();
        long startNanos = System.nanoTime();
        Trial trial = run("replay", candidate);
        if (trial.fails()) {
            failureNanos = System.nanoTime() - startNanos;
        }
        return trial;
    }

    /** Runs a candidate. A run that could not be made shows nothing, so it is made again. */
    private Trial run(String what, Candidate candidate) throws IOException, InterruptedException, Stopped {
        while (!stopped) {
            Path directory = newDirectory(what);
            try {
                Scenario scenario = scenarios.apply(candidate);
                boolean isTrial = what.equals(TRIAL);
                RunResult result = isTrial ? cluster.run(scenario, directory) : perform(scenario, directory);
                Outcome outcome = outcome(result);
                Trial trial = measured(outcome, result);
                if (outcome == Outcome.NO_FAILURE || isTrial) {
                    RunDirectory.delete(directory);
                } else if (outcome == Outcome.SAME_FAILURE) {
                    failed.put(candidate, result);
                    lastFailed = result;
                }
                if (stopped && outcome != Outcome.SAME_FAILURE) {
                    break;
                }
                hasRun = true;
                errors = 0;
                say(what, candidate, trial);
                return trial;
            } catch (IOException | CannotInjectException | RuntimeException e) {
                String why = e instanceof IOException failure ? Reason.of(failure) : String.valueOf(e.getMessage());
                place.told().accept(what + " " + runs + " could not be run: " + why);
                if (++errors >= MOST_ERRORS && !stopped) {
                    if (!hasRun) {
                        throw e instanceof IOException failure ? failure : new IOException(why, e);
                    }
                    break;
                }
            } finally {
                replay = null;
            }
        }
        throw new Stopped();
    }

    private static Trial measured(Outcome outcome, RunResult result) {
        RunInfo info = RunInfo.of(result);
        long rounds = result.verdict().conditions().reached().counts().getOrDefault(Reached.ROUND, 1L);
        long nanos = info.endedNanos()
                - info.begunNanos()
                - result.scenario().timing().warmUp().toNanos();
        return new Trial(outcome, (int) Math.max(1, rounds), Duration.ofNanos(Math.max(0, nanos)));
    }

    private Path newDirectory(String what) throws IOException {
        Path directory;
        do {
            directory = place.directory().resolve(what + "-" + ++runs);
        } while (Files.exists(directory));
        return Files.createDirectories(directory);
    }

    private RunResult perform(Scenario scenario, Path directory)
            throws IOException, InterruptedException, CannotInjectException {
        ScenarioRun run = new ScenarioRun(scenario, place.setup(), new RunDirectory(directory));
        replay = run;
        if (stopped) {
            run.interrupt();
        }
        return run.run();
    }

    private Outcome outcome(RunResult result) throws IOException {
        if (sought.criterion().isMetBy(result)) {
            return Outcome.SAME_FAILURE;
        }
        if (result.conclusion() == Conclusion.FAILED && !stopped) {
            throw new IOException(result.sentence());
        }
        return FailureKind.of(new RecordedRun(result.directory())) == null ? Outcome.NO_FAILURE : Outcome.OTHER_FAILURE;
    }

    private void say(String what, Candidate candidate, Trial trial) {
        String verdict = switch (trial.outcome()) {
            case SAME_FAILURE -> "fails";
            case OTHER_FAILURE -> "fails in another way";
            case NO_FAILURE -> "did not fail";
        };
        place.told()
                .accept(String.format(
                        Locale.ROOT,
                        "%-6s %-3d %2d %-6s in %5.1f s%s%s: %s",
                        what,
                        runs,
                        candidate.size(),
                        Plural.noun(candidate.size(), "fault"),
                        candidate.time().toMillis() / 1e3,
                        candidate.widenings().stream()
                                .map(change -> ", " + change.text())
                                .collect(Collectors.joining()),
                        candidate.rounds() == 1 ? "" : ", " + trial.rounds() + " of " + candidate.rounds() + " rounds",
                        verdict));
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
