package dev.minos.scenario.internal.shrink;

import java.util.List;
import java.util.Set;

/**
 * The ways to run a failed run again.
 *
 * @param whole its faults up to the violation, aimed at roles
 * @param suspects after how many of them the cause is most likely complete
 * @param widenings the sets of changes that are worth trying, and that the store allows; the first, which may be
 *     empty, suits any form that takes luck
 * @param lastResorts what is tried only if nothing else fails: the faults at the recorded nodes, and after those of
 *     earlier episodes
 */
record Forms(Candidate whole, int suspects, List<Set<Widening>> widenings, List<Candidate> lastResorts) {
    /** The faults nearest to the evidence. */
    Candidate cut() {
        return whole.nearest(suspects);
    }
}
