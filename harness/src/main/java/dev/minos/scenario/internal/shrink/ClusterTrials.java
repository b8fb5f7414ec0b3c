package dev.minos.scenario.internal.shrink;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Trees;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Reason;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.internal.failure.FailureKind;
import dev.minos.scenario.internal.reuse.WarmCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs candidates on real clusters, one cluster at a time. Belongs to one thread; {@link #stop} may come from any. Of the
 * runs' directories it keeps the failed replays and those that the testbed could not run.
 */
final class ClusterTrials implements Trials, AutoCloseable {
    /** So many runs in a row that the testbed cannot make are no accident. */
    private static final int MOST_ERRORS = 3;

    /** For faults that take long to heal, and for the proof that writes are lost. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final String TRIAL = "trial";

    private final Function<Candidate, Scenario> scenarios;
    private final Sought sought;
    private final Reproducer.Workplace place;
    private final BooleanSupplier isLate;

    private volatile WarmCluster cluster;
    /** What the first trial took beyond its plan, with the start of its cluster. */
    private @Nullable Duration overhead;

    private int runs;
    private int errors;
    private boolean hasRun;
    private final CompletableFuture<Void> confirmed = new CompletableFuture<>();
    private volatile boolean stopped;
    private volatile @Nullable Runnable interruption;

    ClusterTrials(
            Function<Candidate, Scenario> scenarios,
            Sought sought,
            Reproducer.Workplace place,
            BooleanSupplier isLate) {
        this.scenarios = scenarios;
        this.sought = sought;
        this.place = place;
        this.isLate = isLate;
        this.cluster = new WarmCluster(place.setup(), place.directory());
    }

    void stop() {
        stopped = true;
        cluster.interrupt();
        Runnable running = interruption;
        if (running != null) {
            running.run();
        }
    }

    /** Stops as soon as a replay has shown the failure, which may be now. */
    void stopOnceConfirmed() {
        Future<?> ignored = confirmed.thenRun(this::stop);
    }

    @Override
    public boolean isLate() {
        return isLate.getAsBoolean();
    }

    @Override
    public Outcome warm(Candidate candidate) throws IOException, InterruptedException, Stopped {
        Outcome outcome = run(TRIAL, candidate);
        if (outcome != Outcome.NO_FAILURE) {
            // A violation that the scenario expects leaves the cluster running.
            cluster.discard();
        }
        return outcome;
    }

    @Override
    public Outcome fresh(Candidate candidate) throws IOException, InterruptedException, Stopped {
        cluster.discard();
        Outcome outcome = run("replay", candidate);
        if (outcome == Outcome.SAME_FAILURE) {
            confirmed.complete(null);
        }
        return outcome;
    }

    /** A run that could not be made shows nothing, so it is made again. */
    private Outcome run(String what, Candidate candidate) throws IOException, InterruptedException, Stopped {
        while (!stopped) {
            Path directory = newDirectory(what);
            try {
                Scenario scenario = scenarios.apply(candidate);
                boolean isTrial = what.equals(TRIAL);
                Outcome outcome =
                        outcome(isTrial ? trial(candidate, scenario, directory) : perform(scenario, directory));
                if (outcome == Outcome.NO_FAILURE || isTrial) {
                    Trees.remove(directory);
                }
                if (stopped && outcome != Outcome.SAME_FAILURE) {
                    break;
                }
                hasRun = true;
                errors = 0;
                say(what, candidate, outcome);
                return outcome;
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
                interruption = null;
            }
        }
        throw new Stopped();
    }

    private Path newDirectory(String what) throws IOException {
        Path directory;
        do {
            directory = place.directory().resolve(what + "-" + ++runs);
        } while (Files.exists(directory));
        return Files.createDirectories(directory);
    }

    /** Ends a trial that takes far longer than the first: the final checks of a stuck cluster would use up the budget. */
    private RunResult trial(Candidate candidate, Scenario scenario, Path directory)
            throws IOException, InterruptedException, CannotInjectException {
        WarmCluster used = cluster;
        Duration planned = candidate.time().plus(candidate.age()).plus(Originals.waits(candidate.plan()));
        CompletableFuture<Void> ended = new CompletableFuture<>();
        if (overhead != null && sought.isWrongData()) {
            long limitNanos =
                    planned.plus(overhead.multipliedBy(2)).plus(PATIENCE).toNanos();
            Future<?> ignored = ended.orTimeout(limitNanos, TimeUnit.NANOSECONDS)
                    .exceptionally(late -> {
                        used.interrupt();
                        return null;
                    });
        }
        long startNanos = System.nanoTime();
        try {
            return used.run(scenario, directory);
        } finally {
            overhead = overhead != null
                    ? overhead
                    : Duration.ofNanos(Math.max(0, System.nanoTime() - startNanos - planned.toNanos()));
            if (!ended.complete(null)) {
                cluster = new WarmCluster(place.setup(), place.directory());
                used.close();
            }
        }
    }

    private RunResult perform(Scenario scenario, Path directory)
            throws IOException, InterruptedException, CannotInjectException {
        ScenarioRun run = new ScenarioRun(scenario, place.setup(), new RunDirectory(directory));
        interruptBy(run::interrupt);
        return run.run();
    }

    private void interruptBy(Runnable interrupt) {
        interruption = interrupt;
        if (stopped) {
            interrupt.run();
        }
    }

    private Outcome outcome(RunResult result) throws IOException {
        if (sought.criterion().isMetBy(result)) {
            return Outcome.SAME_FAILURE;
        }
        if (result.conclusion() == Conclusion.FAILED && !stopped) {
            throw new IOException(result.sentence());
        }
        return FailureKind.of(result.directory()) == null ? Outcome.NO_FAILURE : Outcome.OTHER_FAILURE;
    }

    private void say(String what, Candidate candidate, Outcome outcome) {
        String verdict = switch (outcome) {
            case SAME_FAILURE -> "fails";
            case OTHER_FAILURE -> "fails in another way";
            case NO_FAILURE -> "did not fail";
        };
        place.told()
                .accept(String.format(
                        Locale.ROOT,
                        "%-6s %-3d %2d %-6s in %5.1f s: %s",
                        what,
                        runs,
                        candidate.size(),
                        candidate.size() == 1 ? "fault" : "faults",
                        candidate.time().toMillis() / 1e3,
                        verdict));
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
