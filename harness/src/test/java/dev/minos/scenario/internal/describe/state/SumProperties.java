package dev.minos.scenario.internal.describe.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

final class SumProperties {
    /** Each change is an amount, and whether it was acknowledged. Every subset of the others is tried. */
    @Property(tries = 200)
    void noPossibleSumLacksAChangeAndASmallerOneDoes(@ForAll long seed) {
        Random random = new Random(seed);
        HistoryBuilder history = History.builder().invoke(0, "add", "c", 1L).ok(0, null);
        TreeSet<Long> possible = new TreeSet<>(Set.of(1L));
        for (int process = 1; process < 8; process++) {
            long amount = random.nextLong(-3, 4);
            List<Long> applied = possible.stream().map(sum -> sum + amount).toList();
            history.invoke(process, "add", "c", amount);
            if (random.nextBoolean()) {
                history.ok(process, null);
                possible.clear();
            } else {
                history.info(process);
            }
            possible.addAll(applied);
        }
        Sum sum = Sum.of(0, new LossProof(history.build(), Set.of("add")).changes("c"));
        possible.forEach(number -> assertEquals(List.of(), sum.lacks(number)));
        assertEquals(1, sum.lacks(possible.first() - 1).size());
    }
}
