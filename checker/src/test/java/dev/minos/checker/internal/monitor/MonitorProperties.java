package dev.minos.checker.internal.monitor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Finding.Answer;
import dev.minos.checker.Model;
import java.util.List;
import java.util.Random;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;

/** Each monitor against brute force on random histories. As a program: {@code MonitorProperties HISTORIES_PER_MODEL}. */
public final class MonitorProperties {
    private static final List<String> MODELS = List.of("kv-append", "set", "queue", "mutex", "counter");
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
