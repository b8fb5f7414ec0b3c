package dev.minos.scenario;

import dev.minos.scenario.internal.file.AtomicFiles;
import dev.minos.scenario.internal.shrink.Rate;
import dev.minos.scenario.internal.shrink.Reproducer;
import dev.minos.scenario.internal.shrink.Reproduction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a recorded scenario repeatedly with fewer of its faults, until no smaller set makes it fail. {@link #run}
 * belongs to one thread; {@link #interrupt} may come from any, and ends it with the smallest list so far.
 */
public final class ShrinkRun {
    private final Replay recorded;
    private final SoughtFailure sought;
    private final Reproducer.Workplace place;
    private final Reproducer.Budget budget;

    private volatile boolean interrupted;
    private volatile @Nullable Reproducer current;

    /**
     * The limits of the search.
     *
     * @param times how many replays on fresh clusters confirm a list of faults
     * @param mostTrials how many lists are tried
     */
    public record Effort(int times, int mostTrials) {}

    /**
     * The result of shrinking.
     *
     * @param scenario the smallest that failed; null when not even all the faults made it fail again
     * @param minimal whether every smaller list that shrinking tries was tried
     */
    public record Outcome(@Nullable Scenario scenario, boolean minimal) {}

    /** @param told receives a line about each trial */
    public ShrinkRun(
            Replay recorded,
            SoughtFailure sought,
            ScenarioRun.Setup setup,
            RunDirectory directory,
            Effort effort,
            Consumer<String> told) {
        this.recorded = recorded;
        this.sought = sought;
        this.place = new Reproducer.Workplace(setup, directory.path(), told);
        this.budget = new Reproducer.Budget(
                Reproducer.Budget.NO_TIME_LIMIT, Math.max(1, effort.times()), effort.mostTrials());
    }

    public void interrupt() {
        interrupted = true;
        Reproducer running = current;
        if (running != null) {
            running.interrupt();
        }
    }

    public Outcome run() throws IOException, InterruptedException {
        Reproduction result = reproducer(recorded.scenario()).shrink(budget);
        return new Outcome(result.isReproduced() ? result.scenario() : null, result.minimal());
    }

    /** Replays what is left on fresh clusters, and reports how often it failed. */
    public String again(Scenario smallest) throws IOException, InterruptedException {
        Rate rate = reproducer(smallest).replay(budget).rate();
        return "it failed in " + rate.failed() + " of " + rate.replays() + " more runs";
    }

    /** The file of the smallest scenario, in the directory of the shrinking. */
    public Path write(Scenario smallest) throws IOException {
        Path file = place.directory().resolve(smallest.name() + ".yaml");
        AtomicFiles.write(file, ScenarioYaml.text(smallest));
        return file;
    }

    private Reproducer reproducer(Scenario scenario) {
        Reproducer reproducer =
                new Reproducer(scenario, scenario.seedOr(place.setup().seed()), sought.sought(), place);
        current = reproducer;
        if (interrupted) {
            reproducer.interrupt();
        }
        return reproducer;
    }
}
