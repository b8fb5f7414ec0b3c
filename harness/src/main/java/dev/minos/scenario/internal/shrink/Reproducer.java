package dev.minos.scenario.internal.shrink;

import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes a failure recur on fresh clusters, and shrinks it. {@link #confirm} and {@link #shrink} belong to one
 * thread and leave no cluster running; {@link #interrupt} may come from any, and ends them with the best result so far.
 */
public final class Reproducer {
    private final Originals originals;
    private final Sought sought;
    private final Workplace place;
    private volatile boolean interrupted;
    private volatile @Nullable ClusterTrials current;

    /**
     * Where the runs are made.
     *
     * @param setup its seed is replaced by that of the failed run
     * @param directory for the runs; created if it is missing. Only failed replays remain in it, as {@code replay-N}
     * @param told receives a line about each run
     */
    public record Workplace(ScenarioRun.Setup setup, Path directory, Consumer<String> told) {}

    /**
     * The limits of one call.
     *
     * @param time after which the current run is interrupted
     * @param overtime how much longer the runs go on while no replay has shown the failure
     * @param replays how many runs on fresh clusters confirm a scenario
     * @param candidates how many smaller scenarios are tried
     */
    public record Budget(Duration time, Duration overtime, int replays, int candidates) {
        /** Longer than any run. */
        public static final Duration NO_TIME_LIMIT = Duration.ofDays(3650);

        public Budget(Duration time, int replays, int candidates) {
            this(time, Duration.ZERO, replays, candidates);
        }

        public Budget {
            if (replays < 1) {
                throw new IllegalArgumentException("a confirmation needs at least one replay");
            }
        }
    }

    Reproducer(Originals originals, Sought sought, Workplace place) {
        this.originals = originals;
        this.sought = sought;
        ScenarioRun.Setup setup = place.setup();
        this.place = new Workplace(
                new ScenarioRun.Setup(
                        originals.seed(),
                        setup.suite(),
                        setup.command(),
                        setup.systems(),
                        setup.display(),
                        setup.watcher(),
                        setup.drawn()),
                place.directory(),
                place.told());
    }

    /**
     * @param run the directory of the failed run
     * @param mayDelay whether a reproduction may delay the links between the nodes
     */
    public static Reproducer of(Path run, FailureKind kind, boolean mayDelay, Workplace place) throws IOException {
        boolean hasLeader = place.setup().systems().reportsLeader();
        return new Reproducer(Originals.of(new RecordedRun(run), kind, hasLeader, mayDelay), Sought.of(kind), place);
    }

    /** Returns the run up to its violation, not yet replayed. */
    public Reproduction original() {
        return new Reproduction(
                scenario(originals.scenario().name(), originals.withOtherWorkloads(originals.untried())),
                Rate.NONE,
                false,
                false,
                false,
                null);
    }

    /** Returns the faults that were active at or just before the violation, a line each. */
    public List<String> nearest() {
        return originals.nearest();
    }

    public void interrupt() {
        interrupted = true;
        ClusterTrials running = current;
        if (running != null) {
            running.stop();
        }
    }

    /**
     * Returns a scenario that reproduces the failure often; at worst the original, with a rate of zero.
     *
     * @throws IOException if not even one run could be made
     */
    public Reproduction confirm(Budget budget) throws IOException, InterruptedException {
        return within(budget, 0, originals.scenario().name());
    }

    /** Returns a scenario that reproduces the failure, like {@link #confirm}, but as small as the budget allows. */
    public Reproduction shrink(Budget budget) throws IOException, InterruptedException {
        return within(budget, budget.candidates(), originals.scenario().name() + "-shrunk");
    }

    /** Returns whether one run of a scenario, on a fresh cluster, shows the failure. */
    public boolean recursIn(Scenario scenario) throws IOException, InterruptedException {
        try (ClusterTrials trials =
                new ClusterTrials(any -> scenario, sought, place, new Budget(Budget.NO_TIME_LIMIT, 1, 0))) {
            current = trials;
            return !interrupted && trials.fresh(originals.untried()).fails();
        } catch (Trials.Stopped e) {
            return false;
        } finally {
            current = null;
        }
    }

    private Reproduction within(Budget budget, int candidates, String name) throws IOException, InterruptedException {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Threads.named("shrink-budget"));
        try (ClusterTrials trials = new ClusterTrials(candidate -> scenario(name, candidate), sought, place, budget)) {
            current = trials;
            if (interrupted) {
                trials.stop();
            }
            Future<?> ignored =
                    timer.schedule(trials::stopOnceConfirmed, budget.time().toNanos(), TimeUnit.NANOSECONDS);
            Future<?> unused = timer.schedule(
                    trials::stop, budget.time().plus(budget.overtime()).toNanos(), TimeUnit.NANOSECONDS);
            if (sought.isWrongData()) {
                Future<?> unusedPeriodic = timer.scheduleWithFixedDelay(
                        () -> trials.limitFinalChecks(originals.patience()), 1, 1, TimeUnit.SECONDS);
            }
            Shrinking shrinking = new Shrinking(trials, budget.replays(), candidates);
            Shrinking.Result result = shrinking.reproduce(originals.forms());
            return new Reproduction(
                    scenario(
                            name,
                            result.isReproduced()
                                    ? result.candidate()
                                    : originals.withOtherWorkloads(
                                            result.rate().replays() > 0 ? result.candidate() : originals.untried())),
                    result.rate(),
                    result.minimal(),
                    result.isReproduced(),
                    shrinking.failsWithoutFaults(),
                    trials.latestFailure(result.candidate()));
        } finally {
            timer.shutdownNow();
            current = null;
        }
    }

    private Scenario scenario(String name, Candidate candidate) {
        return sought.only(originals.with(name, candidate));
    }
}
