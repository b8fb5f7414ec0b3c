package dev.minos.checker.internal.minimize;

import static dev.minos.checker.Generators.cas;
import static dev.minos.checker.Generators.read;
import static dev.minos.checker.Generators.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Drafts;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.normal.Intervals;
import dev.minos.checker.internal.normal.Intervals.Update;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.search.BruteForce;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Which operations go when a history starts at its last write, and that this creates no violation. */
final class RecentPartTest {
    private static String left(Update... ops) {
        SubHistory fates = SubHistory.all(Intervals.history(0, List.of(ops)));
        return RecentPart.startBefore(fates, fates.whole().events.length) ? ShrinkStepsTest.letters(fates) : "no start";
    }

    @Test
    void whatPrecedesTheWriteGoesAndWhatOverlapsItIsRelaxed() {
        assertEquals("--kk", left(write(1, 0, 1), cas(1, 2, 2, 3), write(3, 4, 5), read(0, 6, 7)));
        assertEquals("-wkk", left(write(1, 0, 1), cas(1, 2, 2, 5), write(3, 4, 6), read(0, 7, 8)));
        assertEquals("no start", left(cas(0, 1, 0, 1), read(0, 2, 3)));
    }

    @Test
    void aValueThatWasSeenKeepsItsLastWrite() {
        assertEquals("-kkk", left(write(1, 0, 1), write(1, 2, 3), write(2, 4, 5), read(1, 6, 7)));
        assertEquals("no start", left(cas(0, 1, 0, 1), write(2, 2, 3), read(1, 4, 5)));
    }

    @Test
    void aLinearizableHistoryStaysSo() {
        int smaller = 0;
        for (int seed = 0; seed < 20_000; seed++) {
            Random random = new Random(seed * 104_729L);
            KeyHistory history = Drafts.any(random).history();
            SubHistory fates = SubHistory.all(history);
            if (RecentPart.startBefore(fates, random.nextInt(history.events.length + 1))
                    && BruteForce.linearizable(history, SearchBudget.unlimited())) {
                smaller += fates.count() < history.size ? 1 : 0;
                assertTrue(BruteForce.linearizable(fates.history(), SearchBudget.unlimited()), history::toString);
            }
        }
        assertTrue(smaller > 250, "only " + smaller + " histories became smaller");
    }
}
