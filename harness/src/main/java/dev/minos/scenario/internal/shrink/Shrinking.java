package dev.minos.scenario.internal.shrink;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which candidates to believe, when a run fails only by chance. Belongs to one thread and is used once.
 *
 * <p>The quick reduction believes a single failure on a warm cluster. If its result fails in every replay, that is all.
 * Otherwise the failure depends on chance, or on the warm cluster. The last candidate that does reproduce is then
 * reduced again, and a fault is dropped only if the rest fails as often, up to half of twice as many fresh replays:
 * the runs of one cluster are not independent, since it keeps its leader.
 */
final class Shrinking {
    private static final int MOST_RETRIES = 3;

    private final Trials trials;
    private final int replays;
    private final int mostCandidates;
    private final Map<Candidate, Rate> rates = new HashMap<>();
    /** Those that failed at least once, the smallest last. */
    private final List<Candidate> failing = new ArrayList<>();

    private int candidates;
    private boolean isCutShort;
    private boolean failsWithoutFaults;

    /** @param minimal whether every smaller candidate was tried */
    record Result(Candidate candidate, Rate rate, boolean minimal, boolean isReproduced) {}

    Shrinking(Trials trials, int replays, int mostCandidates) {
        this.trials = trials;
        this.replays = replays;
        this.mostCandidates = mostCandidates;
    }

    /** Whether a run without any fault has shown the failure. */
    boolean failsWithoutFaults() {
        return failsWithoutFaults;
    }

    /** @param forms those of the failed run, the preferred one first */
    Result confirm(List<Candidate> forms) throws IOException, InterruptedException {
        List<Candidate> originals = new ArrayList<>(forms);
        Candidate best = originals.get(0);
        try {
            if (fails(Candidate.NO_FAULT, 1, 1)) {
                originals.add(0, Candidate.NO_FAULT);
            }
            best = reproducing(originals);
        } catch (Trials.Stopped e) {
            best = originals.stream()
                    .filter(one -> rate(one).failed() > 0)
                    .findFirst()
                    .orElse(best);
        }
        return new Result(best, rate(best), false, rate(best).failed() > 0);
    }

    /** @param suspects see {@link Reduction#guess} */
    Result shrink(List<Candidate> originals, int suspects) throws IOException, InterruptedException {
        Candidate original = originals.get(0);
        failing.add(original);
        try {
            Candidate smallest = quickly(original, suspects);
            if (original.size() > Candidate.FEW && !smallest.equals(original)) {
                smallest = steadied(smallest);
            } else if (!fails(smallest, replays, replays)
                    && !(replays > 1 && fails(smallest, 2 * replays - 1, 2 * replays))) {
                smallest = carefully(fallback(originals));
            }
            replay(smallest, replays);
            boolean isReproduced = rate(smallest).failed() > 0;
            return new Result(smallest, rate(smallest), isReproduced && !isCutShort, isReproduced);
        } catch (Trials.Stopped e) {
            Candidate best = bestSoFar();
            Rate rate = rate(best);
            return new Result(best, rate, false, rate.replays() == 0 ? !originals.contains(best) : rate.failed() > 0);
        }
    }

    private Candidate quickly(Candidate original, int suspects)
            throws IOException, InterruptedException, Trials.Stopped {
        Reduction.Oracle once =
                candidate -> mayTry() && noted(candidate, trials.warm(candidate)) == Trials.Outcome.SAME_FAILURE;
        Reduction reduction = new Reduction(original, once);
        try {
            // Removing faults one by one from a plan that does not fail would only cost time.
            if (!reduction.accept(Candidate.NO_FAULT) && (reduction.guess(suspects) || once.fails(original))) {
                reduction.remove();
                for (int size = 1; size <= MOST_RETRIES && reduction.current().size() > size; size++) {
                    reduction.removeAgain();
                }
                reduction.shorten(1);
            }
        } finally {
            failing.clear();
            failing.addAll(reduction.chain());
        }
        return reduction.current();
    }

    /** For a long plan, whose replays cost too much: the smallest, its repetition or a larger one that fails often. */
    private Candidate steadied(Candidate smallest) throws IOException, InterruptedException, Trials.Stopped {
        Candidate repeated = smallest.repeated();
        // It comes after the shorter plans that have failed, and never takes the place of a shorter original.
        int longer = (int)
                failing.stream().filter(one -> one.size() > repeated.size()).count();
        if (smallest.size() > 0 && longer > 0) {
            failing.add(longer, repeated);
        }
        for (int i = failing.size() - 1; i > 0; i--) {
            if (failsOften(failing.get(i))) {
                return failing.get(i);
            }
        }
        return bestSoFar();
    }

    /** The last candidate that always fails; else the smallest if it fails often, or as the original does; else that. */
    private Candidate fallback(List<Candidate> originals) throws IOException, InterruptedException, Trials.Stopped {
        for (int i = failing.size() - 2; i > 0; i--) {
            if (fails(failing.get(i), replays, replays)) {
                return failing.get(i);
            }
        }
        Candidate original = reproducing(originals);
        Candidate smallest = failing.get(failing.size() - 1);
        failing.add(original);
        if (rate(original).missed() == 0) {
            return original;
        }
        replay(original, 2 * replays);
        int needed = Math.max(1, Math.min(replays, rate(original).failed()));
        return fails(smallest, needed, 2 * replays) ? smallest : original;
    }

    /** The form that fails most often. One with more faults is tried only if the others never fail. */
    private Candidate reproducing(List<Candidate> originals) throws IOException, InterruptedException, Trials.Stopped {
        Candidate best = originals.get(0);
        for (Candidate original : originals) {
            Rate known = rate(best);
            if (known.failed() > 0 && (known.missed() == 0 || original.size() > best.size())) {
                break;
            }
            replay(original, replays);
            best = rate(original).failed() > rate(best).failed() ? original : best;
        }
        return best;
    }

    private Candidate carefully(Candidate start) throws IOException, InterruptedException, Trials.Stopped {
        failing.add(start);
        Rate known = rate(start);
        if (known.failed() == 0) {
            return start;
        }
        int needed = known.missed() == 0
                ? 2 * replays - replays / 3
                : Math.min(replays, 2 * replays * known.failed() / known.replays());
        Reduction reduction = new Reduction(
                start,
                candidate -> (rates.containsKey(candidate) || mayTry()) && fails(candidate, needed, 2 * replays));
        try {
            // Each accepted candidate costs all its replays here, which is too much for a shorter fault.
            reduction.dropRepetitions();
            reduction.remove();
        } finally {
            failing.addAll(reduction.chain());
        }
        return reduction.current();
    }

    private boolean mayTry() {
        isCutShort |= candidates++ >= mostCandidates || trials.isLate();
        return !isCutShort;
    }

    private Trials.Outcome noted(Candidate candidate, Trials.Outcome outcome) {
        failsWithoutFaults |= candidate.size() == 0 && outcome == Trials.Outcome.SAME_FAILURE;
        return outcome;
    }

    /** In at least half of its replays. */
    private boolean failsOften(Candidate candidate) throws IOException, InterruptedException, Trials.Stopped {
        return fails(candidate, replays, 2 * replays);
    }

    /** Whether it fails in so many of so many replays. Makes only as many as decide that, and counts earlier ones. */
    private boolean fails(Candidate candidate, int needed, int of)
            throws IOException, InterruptedException, Trials.Stopped {
        while (rate(candidate).failed() < needed && rate(candidate).missed() <= of - needed) {
            replay(candidate, rate(candidate).replays() + 1);
        }
        return rate(candidate).missed() <= of - needed;
    }

    private void replay(Candidate candidate, int total) throws IOException, InterruptedException, Trials.Stopped {
        while (rate(candidate).replays() < total) {
            rates.put(candidate, rate(candidate).and(noted(candidate, trials.fresh(candidate))));
        }
    }

    /** The smallest that failed in half of its replays; else in any; else the smallest that no replay has refuted. */
    private Candidate bestSoFar() {
        Candidate best = failing.get(0);
        for (Candidate candidate : failing) {
            int order = Integer.compare(merit(rate(candidate)), merit(rate(best)));
            best = order > 0 || (order == 0 && candidate.size() <= best.size()) ? candidate : best;
        }
        return best;
    }

    private static int merit(Rate rate) {
        return rate.failed() > 0 ? (rate.failed() >= rate.missed() ? 3 : 2) : rate.replays() == 0 ? 1 : 0;
    }

    private Rate rate(Candidate candidate) {
        return rates.getOrDefault(candidate, Rate.NONE);
    }
}
