package dev.minos.scenario.internal.shrink;

import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.Replay;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.internal.failure.FailureKind;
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
 * Confirms a failure on fresh clusters, or shrinks and confirms it. {@link #confirm} and {@link #shrink} belong to one
 * thread and leave no cluster running; {@link #interrupt} may come from any, and ends them with the best result so far.
 */
public final class Reproducer {
    /** The rest of the time is for the replays. */
    static final double SHARE_OF_TRIALS = 0.75;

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

    private interface Work {
        Shrinking.Result on(Shrinking shrinking, List<Candidate> forms) throws IOException, InterruptedException;
    }

    /** For a run of which only the faults are known. */
    public Reproducer(Scenario replay, long seed, Sought sought, Workplace place) {
        this(Originals.of(replay, seed), sought, place);
    }

    private Reproducer(Originals originals, Sought sought, Workplace place) {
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
     * @param earlier what ran on its cluster before it, in order. If the run does not fail alone, it is replayed after
     *     their faults
     */
    public static Reproducer of(Path run, FailureKind kind, List<Scenario> earlier, Workplace place)
            throws IOException {
        boolean hasLeader = place.setup().systems().reportsLeader();
        return new Reproducer(Originals.of(new RunDirectory(run), kind, hasLeader, earlier), Sought.of(kind), place);
    }

    /** Returns the replay of a run, with what a fresh cluster needs to be as old as the run's was. */
    public static Replay aged(RunDirectory run) throws IOException {
        Replay replay = Replay.of(run);
        Candidate faults = Originals.faults(replay.scenario());
        Candidate aged = Aging.of(run, faults);
        Scenario scenario = aged.equals(faults)
                ? replay.scenario()
                : Originals.of(replay.scenario(), replay.seed())
                        .with(replay.scenario().name(), aged);
        return new Replay(
                scenario, replay.unbroken(), replay.seed(), replay.packets(), replay.verdicts(), replay.outcome());
    }

    /** The run up to its violation, not yet replayed. */
    public Reproduction original() {
        return new Reproduction(
                scenario(originals.scenario().name(), originals.likeliest()), Rate.NONE, false, false, false);
    }

    /** The faults that were active at or just before the violation, a line each. */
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
     * Replays the run without any fault, and if that passes, with those that began before its violation.
     *
     * @throws IOException if not even one run could be made
     */
    public Reproduction confirm(Budget budget) throws IOException, InterruptedException {
        return within(budget, originals.scenario().name(), Shrinking::confirm);
    }

    /**
     * The smallest scenario that reproduces the failure; at worst the original, with a rate of zero.
     *
     * @throws IOException if not even one run could be made
     */
    public Reproduction shrink(Budget budget) throws IOException, InterruptedException {
        return within(
                budget,
                originals.scenario().name() + "-shrunk",
                (shrinking, forms) -> shrinking.shrink(forms, originals.suspects()));
    }

    private Reproduction within(Budget budget, String name, Work work) throws IOException, InterruptedException {
        long late = System.nanoTime() + (long) (budget.time().toNanos() * SHARE_OF_TRIALS);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Threads.named("shrink-budget"));
        try (ClusterTrials trials = new ClusterTrials(
                candidate -> scenario(name, candidate), sought, place, () -> System.nanoTime() - late > 0)) {
            current = trials;
            if (interrupted) {
                trials.stop();
            }
            Future<?> ignored =
                    timer.schedule(trials::stopOnceConfirmed, budget.time().toNanos(), TimeUnit.NANOSECONDS);
            Future<?> unused = timer.schedule(
                    trials::stop, budget.time().plus(budget.overtime()).toNanos(), TimeUnit.NANOSECONDS);
            Shrinking shrinking = new Shrinking(trials, budget.replays(), budget.candidates());
            Shrinking.Result result = work.on(shrinking, originals.forms());
            return new Reproduction(
                    scenario(
                            name,
                            result.isReproduced() || result.rate().replays() > 0
                                    ? result.candidate()
                                    : originals.likeliest()),
                    result.rate(),
                    result.minimal(),
                    result.isReproduced(),
                    shrinking.failsWithoutFaults());
        } finally {
            timer.shutdownNow();
            current = null;
        }
    }

    private Scenario scenario(String name, Candidate candidate) {
        return sought.only(originals.with(name, candidate));
    }
}
