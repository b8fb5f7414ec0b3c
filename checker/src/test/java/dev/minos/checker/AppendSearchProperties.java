package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelProof;
import dev.minos.checker.internal.generic.ModelSearch;
import dev.minos.checker.internal.monitor.NearMisses;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Appends whose values can be confused, such as "1", "2" and "12". */
final class AppendSearchProperties {
    private static final SearchBudget UNLIMITED = SearchBudget.unlimited();

    @Property(tries = 5_000, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void theSearchAgreesWithBruteForce(@ForAll long seed) {
        Random random = new Random(seed);
        NearMisses generator = new NearMisses("kv-append", random);
        Model<?> model = generator.model();
        compare(model, ModelHistory.of(model, generator.history(2 + random.nextInt(10))));
    }

    private static <S> void compare(Model<S> model, ModelHistory history) {
        ModelProof<S> proof = new ModelProof<>(model, history, UNLIMITED);
        Finding found = ModelSearch.decide(model, history, UNLIMITED);
        assertEquals(proof.linearizable() ? Answer.YES : Answer.NO, found.answer(), history.operations::toString);
        assertTrue(found.is(Answer.NO) || proof.holds(found.order()), history.operations::toString);
    }

    @Property(tries = 20, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void concurrentNumbersAreDecidedInLittleMemory(@ForAll long seed) {
        assertEquals("linearizable", verdict(numbers(seed, text -> text)));
        assertEquals("violated", verdict(numbers(seed, text -> text + "11")));
    }

    private static String verdict(History history) {
        CheckOptions options = CheckOptions.defaults().ignoringDoubts().withModel(Models.named("kv-append"));
        return Linearizability.check(history, options.withThreads(1).withMemoryBytes(64 << 20))
                .word();
    }

    /** Rounds of concurrent appends of 0, 1, 2, …, with an occasional write or read, and a last read. */
    private static History numbers(long seed, UnaryOperator<String> lastRead) {
        Random random = new Random(seed);
        int width = 5 + random.nextInt(26);
        HistoryBuilder clients = History.builder();
        StringBuilder text = new StringBuilder();
        for (int first = 0; first < 60; first += width) {
            List<Integer> round = new ArrayList<>(
                    IntStream.range(first, first + width).boxed().toList());
            int write = first + random.nextInt(4 * width);
            round.forEach(n -> clients.invoke(n, n == write ? "write" : "append", null, "" + n));
            Collections.shuffle(round, random);
            round.forEach(n -> text.delete(0, n == write ? text.length() : 0).append(n));
            Collections.shuffle(round, random);
            round.forEach(clients::ok);
            if (random.nextInt(3) == 0) {
                clients.invoke(0, "read", null).ok(0, text.toString());
            }
        }
        return clients.invoke(0, "read", null)
                .ok(0, lastRead.apply(text.toString()))
                .build();
    }
}
