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

/** Which writes go, and that no verdict changes by it, neither way. */
final class UnobservedWritesTest {
    private static String left(Update... ops) {
        SubHistory fates = SubHistory.all(Intervals.history(0, List.of(ops)));
        UnobservedWrites.drop(fates);
        return ShrinkStepsTest.letters(fates);
    }

    @Test
    void ofWritesBetweenTwoLooksOneIsLeft() {
        assertEquals("k--kk", left(read(0, 0, 1), write(1, 2, 3), write(2, 4, 5), write(3, 6, 7), read(0, 8, 9)));
        assertEquals("kkk", left(write(1, 0, 1), read(0, 2, 3), write(2, 4, 5)), "somebody looked between the two");
        assertEquals("kkk", left(write(1, 0, 1), write(2, 2, 5), read(0, 4, 7)), "2 may come behind the look");
        assertEquals("kkk", left(write(1, 0, 3), write(2, 2, 5), read(0, 6, 7)), "2 may come before 1");
        assertEquals("kwk", left(write(1, 0, 1), write(2, 2, Update.NEVER), read(0, 6, 7)), "2 may never come");
        assertEquals("kkk", left(write(1, 0, 1), cas(1, 2, 2, 3), read(0, 4, 5)), "the compare-and-set looks itself");
        assertEquals(
                "wkk", left(cas(3, 4, 0, Update.NEVER), write(1, 2, 3), write(2, 4, 5)), "it may look at any time");
    }

    @Test
    void ofWhatSomebodySawOneWriteStaysToBeShown() {
        assertEquals("-kkk", left(write(1, 0, 1), write(1, 2, 3), write(2, 4, 5), read(1, 6, 7)));
        assertEquals("-kk", left(write(0, 0, 1), write(2, 2, 3), read(0, 6, 7)), "nothing needs no writer");
    }

    @Test
    void noVerdictChanges() {
        int[] smaller = new int[2];
        for (int seed = 0; seed < 40_000; seed++) {
            Random random = new Random(seed * 104_729L);
            KeyHistory history = Drafts.any(random).history();
            SubHistory fates = SubHistory.all(history);
            for (int i = random.nextInt(3); i > 0 && history.size > 0; i--) {
                fates.relax(random.nextInt(history.size));
            }
            int before = fates.count();
            boolean truth = BruteForce.linearizable(fates.history(), SearchBudget.unlimited());
            UnobservedWrites.drop(fates);
            if (fates.count() < before) {
                smaller[truth ? 1 : 0]++;
                assertEquals(
                        truth, BruteForce.linearizable(fates.history(), SearchBudget.unlimited()), history::toString);
            }
        }
        assertTrue(Math.min(smaller[0], smaller[1]) > 250, () -> smaller[0] + " violated, " + smaller[1] + " good");
    }
}
