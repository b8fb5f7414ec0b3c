package dev.minos.checker.internal.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Model;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelProof;
import dev.minos.checker.internal.generic.ModelSearch;
import dev.minos.checker.internal.normal.Finding.Answer;
import java.util.List;
import java.util.Random;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;

/** Each monitor against brute force on random histories. As a program: {@code MonitorProperties HISTORIES_PER_MODEL}. */
public final class MonitorProperties {
    private static final List<String> MODELS =
            List.of("kv-append", "set", "queue", "mutex", "counter", "multi-register");
    private static final Oracle ORACLE = new Oracle();
    private static int trials;

    @Property(tries = 1_000, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void monitorsAgreeWithBruteForce(@ForAll long seed) {
        trials++;
        Random random = new Random(seed);
        for (String name : MODELS) {
            NearMisses generator = new NearMisses(name, random);
            Model<?> model = generator.model();
            ORACLE.compare(model, generator.history(2 + random.nextInt(9)));
        }
    }

    /** A counter with unequal adds goes to the search, which prunes by the values of later reads. */
    @Property(tries = 1_000, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void theSearchOfACounterAgreesWithBruteForce(@ForAll long seed) {
        Random random = new Random(seed);
        NearMisses generator = new NearMisses("one-way-counter", random);
        Model<?> model = generator.model("counter");
        ModelHistory history = ModelHistory.of(model, generator.history(2 + random.nextInt(11)));
        assertEquals(
                new ModelProof<>(model, history, SearchBudget.unlimited()).linearizable(),
                ModelSearch.decide(model, history, SearchBudget.unlimited()).is(Answer.YES));
    }

    @AfterContainer
    static void bothVerdictsWereCommon() {
        for (String model : MODELS) {
            assertTrue(
                    Math.min(ORACLE.count(model, Answer.YES), ORACLE.count(model, Answer.NO)) >= trials / 6,
                    ORACLE.counts::toString);
        }
    }

    public static void main(String[] args) {
        for (long seed = 0; seed < Long.parseLong(args[0]); seed++) {
            new MonitorProperties().monitorsAgreeWithBruteForce(seed * 0x9E3779B97F4A7C15L);
        }
        System.out.println(ORACLE.counts);
    }
}
