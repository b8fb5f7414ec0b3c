package dev.minos.checker.internal.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class MostTellingProperties {
    private record Write(int value, long completedNanos) {}

    /** One operation at a time, so a read is stale since the write that followed the last write of its value. */
    @Property(tries = 200, seed = "140")
    void theCounterexampleOfAKeyIsItsStalestRead(@ForAll long seed, @ForAll boolean repeatsValues) {
        SplittableRandom random = new SplittableRandom(seed);
        HistoryBuilder history = History.builder();
        List<Write> writes = new ArrayList<>();
        long nanos = 0;
        long stalest = -1;
        for (int i = 0; i < 30; i++) {
            nanos += random.nextInt(2, 1000);
            if (writes.isEmpty() || random.nextBoolean()) {
                int value = repeatsValues ? random.nextInt(4) : i;
                history.at(nanos).invoke(1, "write", "x", value).at(nanos + 1).ok(1);
                writes.add(new Write(value, nanos + 1));
            } else {
                int value = writes.get(random.nextInt(writes.size())).value();
                history.at(nanos).invoke(2, "read", "x").at(nanos + 1).ok(2, value);
                for (int w = writes.size() - 1; writes.get(w).value() != value; w--) {
                    stalest = Math.max(stalest, nanos - writes.get(w).completedNanos());
                }
            }
        }

        Verdict verdict =
                Linearizability.check(history.build(), CheckOptions.defaults().ignoringDoubts());

        assertEquals(
                stalest,
                verdict instanceof Verdict.Violated found
                        ? found.counterexamples().get(0).gapNanos()
                        : -1);
    }
}
