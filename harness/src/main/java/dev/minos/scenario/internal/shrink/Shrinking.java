package dev.minos.scenario.internal.shrink;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes the reproduction of a failure: {@link Repeating} makes it likely, {@link Reduction} makes it small, and replays
 * on fresh clusters confirm it. An instance belongs to one thread and is used once.
 *
 * <p>The reduction believes a single failure on a warm cluster, whose runs are not independent, since it keeps its
 * leader. A result that misses a replay therefore gets more rounds, and then gives way to the next larger one.
 */
final class Shrinking {
    private static final int MOST_RETRIES = 3;

    private final Trials trials;
    private final FreshRuns runs;
    private final Repeating repeating;
    private final int replays;
    private final int mostCandidates;
    /** The candidates whose faults have failed at least once, the smallest last. */
    private final List<Candidate> failing = new ArrayList<>();

    private int candidates;
    private boolean isCutShort;

    /** @param minimal whether every smaller candidate was tried */
    record Result(Candidate candidate, Rate rate, boolean minimal, boolean isReproduced) {}

    /** @param mostCandidates how many smaller candidates are tried; with 0 the reproduction is not shrunk */
    Shrinking(Trials trials, int replays, int mostCandidates) {
        this.trials = trials;
        this.runs = new FreshRuns(trials);
        this.repeating = new Repeating(runs, trials::isLate, replays);
        this.replays = replays;
        this.mostCandidates = mostCandidates;
    }

    /** Returns whether a run without any fault has shown the failure. */
    boolean failsWithoutFaults() {
        return known().anyMatch(candidate -> candidate.size() == 0);
    }

    Result reproduce(Forms forms) throws IOException, InterruptedException {
        try {
            Candidate likely = repeating.best(forms);
            if (likely != null) {
                failing.add(likely);
                reduce(likely, likely.size() == forms.whole().size() ? forms.suspects() : likely.size());
                Candidate best = confirmed(forms);
                boolean isSmallest =
                        best.plan().equals(failing.get(failing.size() - 1).plan());
                return new Result(best, runs.rate(best), isSmallest && !isCutShort, true);
            }
        } catch (Trials.Stopped e) {
            // What has failed so far is the result.
        }
        boolean isReproduced = known().findAny().isPresent();
        Candidate best = isReproduced ? bestSoFar() : longestRunOf(forms.whole());
        return new Result(best, runs.rate(best), false, isReproduced);
    }

    /** Makes a candidate smaller. A trial that passes runs all its rounds, so it gets only half of them. */
    private void reduce(Candidate start, int suspects) throws IOException, InterruptedException, Trials.Stopped {
        Reduction reduction = new Reduction(start, repeating.round(start), candidate -> {
            isCutShort = candidates++ >= mostCandidates || trials.isLate();
            if (isCutShort) {
                throw new Trials.Stopped();
            }
            return trials.warm(candidate.inRounds((candidate.rounds() + 1) / 2)).fails();
        });
        try {
            // The warm-up may have been chosen by luck, and it prolongs every run.
            boolean ignored = reduction.accept(start.without(Widening.EARLIER_WRITES));
            boolean unused = reduction.accept(reduction.current().without(Widening.OTHER_WORKLOADS));
            if (start.size() > 0) {
                reduction.guess(suspects);
                reduction.remove();
                for (int size = 1; size <= MOST_RETRIES && reduction.current().size() > size; size++) {
                    reduction.removeAgain();
                }
                reduction.shorten(1);
            }
        } catch (Trials.Stopped e) {
            if (!isCutShort) {
                throw e;
            }
        } finally {
            failing.clear();
            failing.addAll(reduction.chain());
        }
    }

    /** Returns the smallest candidate that fails in every replay, or else the one that fails most often. */
    private Candidate confirmed(Forms forms) throws IOException, InterruptedException, Trials.Stopped {
        Candidate smallest = failing.get(failing.size() - 1);
        if (runs.alwaysFails(smallest, replays)) {
            return smallest;
        }
        // The warm cluster had taken writes too, which may have hidden the need for a warm-up.
        Set<Widening> first = failing.get(0).widenings();
        failing.replaceAll(candidate -> repeating.longer(candidate.widened(first), forms));
        for (int i = failing.size() - 1; i >= 0; i--) {
            // Each further try is another chance to be lucky, so it needs one more failure.
            if (runs.alwaysFails(failing.get(i), replays + 1)) {
                return failing.get(i);
            }
        }
        Candidate best = bestSoFar();
        runs.complete(best, replays);
        return best;
    }

    /** Returns the candidates that have failed in a trial or a replay. */
    private Stream<Candidate> known() {
        return Stream.concat(
                failing.stream(),
                runs.tried().stream().filter(one -> runs.rate(one).failed() > 0));
    }

    /**
     * Returns the candidate that is likeliest to fail again, and the smallest among equals. The trials before the
     * margin of rounds count only as a last resort.
     */
    private Candidate bestSoFar() {
        boolean areRefuted =
                failing.stream().map(runs::rate).allMatch(rate -> rate.failed() == 0 && rate.replays() > 0);
        return (areRefuted ? known() : failing.stream())
                .max(Comparator.comparingDouble(
                                (Candidate one) -> runs.rate(one).estimate())
                        .thenComparingInt(one -> -one.size()))
                .orElseThrow();
    }

    private Candidate longestRunOf(Candidate form) {
        return runs.tried().stream()
                .filter(one -> one.inRounds(form.rounds()).equals(form))
                .max(Comparator.comparingInt(Candidate::rounds))
                .orElse(form);
    }
}
