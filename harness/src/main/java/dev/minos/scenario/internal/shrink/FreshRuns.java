package dev.minos.scenario.internal.shrink;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Runs candidates on fresh clusters, and counts how often each has failed. Belongs to one thread. */
final class FreshRuns {
    private final Trials trials;
    private final Map<Candidate, Rate> rates = new LinkedHashMap<>();

    FreshRuns(Trials trials) {
        this.trials = trials;
    }

    Trials.Trial run(Candidate candidate) throws IOException, InterruptedException, Trials.Stopped {
        Trials.Trial trial = trials.fresh(candidate);
        rates.put(candidate, rate(candidate).and(trial.outcome()));
        return trial;
    }

    /** Runs it until it has been run so many times in all. */
    void complete(Candidate candidate, int total) throws IOException, InterruptedException, Trials.Stopped {
        while (rate(candidate).replays() < total) {
            run(candidate);
        }
    }

    /** Whether it fails so many times without a miss. Earlier runs count. */
    boolean alwaysFails(Candidate candidate, int times) throws IOException, InterruptedException, Trials.Stopped {
        while (rate(candidate).missed() == 0 && rate(candidate).failed() < times) {
            if (rate(candidate).failed() > 0) {
                trials.confirmed();
            }
            run(candidate);
        }
        return rate(candidate).missed() == 0;
    }

    Rate rate(Candidate candidate) {
        return rates.getOrDefault(candidate, Rate.NONE);
    }

    /** In the order of their first runs. */
    Set<Candidate> tried() {
        return rates.keySet();
    }
}
