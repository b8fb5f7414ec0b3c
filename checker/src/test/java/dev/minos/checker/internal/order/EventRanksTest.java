package dev.minos.checker.internal.order;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EventRanksTest {
    /** One digit, two and three of them, exactly full or not; and few enough to be sorted otherwise. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2_047, 2_048, 4_194_303, 4_194_304, Integer.MAX_VALUE - 1})
    void completionsAreSortedAsByTheLibrary(int last) {
        SplittableRandom random = new SplittableRandom(last);
        for (int size : new int[] {0, 1, 2_047, 2_048, 10_000}) {
            long[] packed = random.longs(size, 0, last + 1L)
                    .map(moment -> moment << 32 | random.nextInt(size))
                    .toArray();
            long[] moments =
                    Arrays.stream(packed).map(end -> end >>> 32).sorted().toArray();

            long[] sorted = EventRanks.sorted(packed, last);

            assertArrayEquals(
                    moments, Arrays.stream(sorted).map(end -> end >>> 32).toArray());
        }
    }
}
