package dev.minos.checker.internal.minimize;

import static dev.minos.checker.Generators.read;
import static dev.minos.checker.Generators.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.checker.internal.normal.Intervals;
import dev.minos.checker.internal.normal.Intervals.Update;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NearbyObservationsTest {
    /** A write, and reads one after the other. */
    private static SubHistory reads(int count) {
        List<Update> ops = new ArrayList<>(List.of(write(1, 0, 1)));
        for (int i = 1; i <= count; i++) {
            ops.add(read(1, 2L * i, 2L * i + 1));
        }
        return SubHistory.all(Intervals.history(0, ops));
    }

    @Test
    void theLastReadsBeforeEachSuspectAreLeft() {
        NearbyObservations one = new NearbyObservations(reads(8), new int[] {5});
        assertEquals("k----k", ShrinkStepsTest.letters(one.last(1)), "what comes after it is gone");
        assertEquals("k--kkk", ShrinkStepsTest.letters(one.last(3)));
        assertEquals("kkkkkk", ShrinkStepsTest.letters(one.last(9)));
        NearbyObservations two = new NearbyObservations(reads(8), new int[] {7, 2});
        assertEquals("k-k----k", ShrinkStepsTest.letters(two.last(1)));
        assertEquals("kkk--kkk", ShrinkStepsTest.letters(two.last(3)));
    }

    @Test
    void theLastIsTheOneThatCompletedLast() {
        SubHistory whole = SubHistory.all(Intervals.history(0, List.of(write(1, 0, 1), read(1, 2, 9), read(1, 3, 5))));
        assertEquals("kk-", ShrinkStepsTest.letters(new NearbyObservations(whole, new int[] {1}).last(1)));
    }

    @Test
    void aWriteMayBeSuspectedToo() {
        SubHistory whole = SubHistory.all(
                Intervals.history(0, List.of(write(1, 0, 1), read(1, 2, 3), read(1, 4, 5), write(2, 6, 7))));
        assertEquals("k-kk", ShrinkStepsTest.letters(new NearbyObservations(whole, new int[] {3}).last(1)));
    }

    @Test
    void aSuspectWithoutAnAnswerHasNoPlace() {
        SubHistory whole =
                SubHistory.all(Intervals.history(0, List.of(write(1, 0, Update.NEVER), read(1, 2, 3), read(1, 4, 5))));
        assertEquals("w--", ShrinkStepsTest.letters(new NearbyObservations(whole, new int[] {0}).last(1)));
        assertEquals("wk", ShrinkStepsTest.letters(new NearbyObservations(whole, new int[] {0, 1}).last(1)));
    }

    @Test
    void theirNumberDoublesUntilThePartPasses() {
        NearbyObservations all = new NearbyObservations(reads(100), new int[] {100});
        List<Integer> tried = new ArrayList<>();
        SubHistory found = all.first(1, 100, part -> tried.add(part.count() - 1) && part.count() > 10);
        assertEquals(List.of(1, 2, 4, 8, 16), tried);
        assertEquals(17, found == null ? 0 : found.count());
        assertNull(all.first(1, 16, part -> part.count() > 10));
    }
}
