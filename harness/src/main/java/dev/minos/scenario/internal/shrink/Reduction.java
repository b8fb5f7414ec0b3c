package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Plan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Makes a failing candidate smaller: fewer faults, less idle time, shorter faults. Belongs to one thread.
 *
 * <p>A failure costs a cluster and a pass does not, so it first works upwards from the smallest candidates, where the
 * first failure is usually the answer. The plan ends at its violation, which makes the last faults the prime suspects.
 * Then it removes ever smaller blocks, as ddmin does (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing
 * Input", 2002, section 3), until no single fault can be removed.
 */
final class Reduction {
    private static final int MOST_SUSPECTS = 20;
    private static final int MOST_CHAINS = 3;

    private static final Duration SHORT = Duration.ofMillis(500);

    private final Duration longestHold;
    private final Oracle oracle;
    private final Set<Candidate> passed = new HashSet<>();
    /** The start, and then each candidate that failed. */
    private final List<Candidate> chain = new ArrayList<>();

    interface Oracle {
        boolean fails(Candidate candidate) throws IOException, InterruptedException, Trials.Stopped;
    }

    /** @param round how long the start really takes. A step whose replacement is removed need not last longer */
    Reduction(Candidate start, Duration round, Oracle oracle) {
        this.longestHold = Onset.enoughFor(round);
        this.oracle = oracle;
        chain.add(start);
    }

    List<Candidate> chain() {
        return List.copyOf(chain);
    }

    Candidate current() {
        return chain.get(chain.size() - 1);
    }

    /**
     * Tries single faults, the latest first, and then ever longer ends of the plan. Returns whether one failed.
     *
     * @param suspects after how many steps the cause is most likely complete
     */
    boolean guess(int suspects) throws IOException, InterruptedException, Trials.Stopped {
        Candidate all = current();
        int size = all.size();
        boolean isShort = size <= Candidate.FEW;
        for (int end = size; isShort && end > 0; end--) {
            if (acceptEnd(all, end, 1)) {
                return true;
            }
        }
        return acceptChain(all, suspects)
                || (!isShort && suspects < size && acceptEnd(all, suspects, Math.min(suspects, MOST_SUSPECTS)))
                || acceptEnd(all, size, size);
    }

    /**
     * Steps that come instead of each other make sense only together. So the latest
     * such chains are tried whole, over the faults that the plan begins with for its whole length.
     */
    private boolean acceptChain(Candidate all, int suspects) throws IOException, InterruptedException, Trials.Stopped {
        List<Plan.Step> steps = all.plan().steps();
        if (all.size() <= Candidate.FEW || steps.stream().noneMatch(step -> step.start() == Plan.Start.INSTEAD)) {
            return false;
        }
        int background = steps.get(1).start() == Plan.Start.AT ? 1 : 0;
        List<Candidate> chains = new ArrayList<>();
        for (int end = steps.size(), first = end - 1; first >= background; first--) {
            if (all.beginsChain(first)) {
                int from = first;
                int to = end;
                Candidate one = all.keeping(position -> position < background || (from <= position && position < to));
                chains.add(from < suspects && suspects <= to ? 0 : chains.size(), one.compact());
                end = first;
            }
        }
        List<Candidate> latest = chains.subList(0, Math.min(chains.size(), MOST_CHAINS));
        for (Candidate one : latest) {
            if (accept(one)) {
                return true;
            }
        }
        return false;
    }

    /** Each length is a second chance for the one before, which may have passed by luck. */
    private boolean acceptEnd(Candidate all, int end, int longest)
            throws IOException, InterruptedException, Trials.Stopped {
        int count = all.size() > Candidate.FEW ? 2 : 0;
        while (count < longest) {
            count = Math.min(longest, count + Math.max(1, count / 2));
            int first = end - count;
            if (accept(
                    all.keeping(position -> first <= position && position < end).compact())) {
                return true;
            }
        }
        return false;
    }

    /** Removes faults again as if no candidate had passed, since a run may pass by luck. */
    void removeAgain() throws IOException, InterruptedException, Trials.Stopped {
        passed.removeIf(candidate -> candidate.size() > 0);
        remove();
    }

    /** Removes faults until none can be removed. Idle time goes with them, unless the failure has proved to need it. */
    void remove() throws IOException, InterruptedException, Trials.Stopped {
        boolean needsTime = !current().equals(current().compact());
        UnaryOperator<Candidate> tidy = needsTime ? UnaryOperator.identity() : Candidate::compact;
        for (int block = current().size() / 2;
                block > 1;
                block = Math.min(block, current().size()) / 2) {
            removeBlocks(block, tidy);
        }
        int before;
        do {
            before = current().size();
            removeBlocks(1, tidy);
        } while (current().size() < before);
        if (current().size() > 0 && !accept(current().keeping(position -> false))) {
            boolean ignored = accept(current().compact());
        }
    }

    private void removeBlocks(int block, UnaryOperator<Candidate> tidy)
            throws IOException, InterruptedException, Trials.Stopped {
        for (int start = 0; start < current().size(); ) {
            int from = start;
            Candidate rest = current().keeping(position -> position < from || position >= from + block);
            if (rest.size() == 0 || !accept(tidy.apply(rest))) {
                start += block;
            }
        }
    }

    /**
     * Halves each fault for as long as that still fails.
     *
     * @param margin how many of the last halvings are undone. The shortest fault that failed once is near the limit,
     *     where a replay rarely fails
     */
    void shorten(int margin) throws IOException, InterruptedException, Trials.Stopped {
        for (int i = 0; i < current().size(); i++) {
            int before = chain.size();
            try {
                halve(i);
            } finally {
                chain.subList(Math.max(before, chain.size() - margin), chain.size())
                        .clear();
            }
        }
    }

    private void halve(int position) throws IOException, InterruptedException, Trials.Stopped {
        while (true) {
            Plan.Step step = current().plan().steps().get(position);
            Duration half = Candidate.rounded(step.hold().dividedBy(2));
            // A fault that lasts until some writes is not shorter for a shorter hold.
            if (step.until() != null
                    || step.hold().compareTo(SHORT) <= 0
                    || !accept(current().with(position, step.withTimes(step.at(), half)))) {
                return;
            }
        }
    }

    /** Runs the candidate unless its outcome is known, and goes on from it if it fails. */
    boolean accept(Candidate smaller) throws IOException, InterruptedException, Trials.Stopped {
        Candidate candidate = smaller.heldAtMost(longestHold);
        if (candidate.equals(current())
                || passed.contains(candidate)
                || (candidate.waitsInVain() && !current().waitsInVain())) {
            return false;
        }
        boolean fails = oracle.fails(candidate);
        (fails ? chain : passed).add(candidate);
        return fails;
    }
}
