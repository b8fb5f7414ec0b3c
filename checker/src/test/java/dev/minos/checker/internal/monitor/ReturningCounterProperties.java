package dev.minos.checker.internal.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Engine;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;

/** The counters that return their value, against brute force on random histories. */
final class ReturningCounterProperties {
    private static final List<String> MODELS = List.of("add-and-get", "get-and-add");
    private static final Oracle ORACLE = new Oracle();
    private static int trials;

    @Property(tries = 1_000, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void theMonitorAgreesWithBruteForce(@ForAll long seed) {
        trials++;
        Random random = new Random(seed);
        for (String name : MODELS) {
            NearMisses generator = new NearMisses(name, random);
            Model<?> model = generator.model();
            ORACLE.compare(model, generator.history(2 + random.nextInt(11)));
        }
    }

    /** Some operations fail, and the brute force here shares no code with the models. */
    @Property(tries = 1_000, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void everyEngineAgreesWithTheDefinition(@ForAll long seed, @ForAll boolean returnsNew) {
        Random random = new Random(seed);
        String name = MODELS.get(returnsNew ? 0 : 1);
        List<Operation> operations = new NearMisses(name, random).history(2 + random.nextInt(8));
        HistoryBuilder clients = History.builder();
        List<Operation> effective = new ArrayList<>(operations);
        for (int at = 0; at < 2 * operations.size(); at++) {
            for (Operation op : operations) {
                if (op.invoked() == at) {
                    clients.invoke(op.process(), op.f(), null, op.argument());
                } else if (op.completed() == at && random.nextInt(10) == 0) {
                    clients.fail(op.process());
                    effective.remove(op);
                } else if (op.completed() == at) {
                    clients.ok(op.process(), op.result());
                }
            }
        }
        History history = clients.build();
        String expected = hasOrder(effective, 0, returnsNew) ? "linearizable" : "violated";
        CheckOptions options = CheckOptions.defaults().ignoringDoubts().withModel(Models.named(name));
        for (Engine engine : List.of(Engine.AUTO, Engine.SEARCH)) {
            assertEquals(
                    expected,
                    Linearizability.check(history, options.withEngine(engine)).word(),
                    effective::toString);
        }
    }

    private static boolean hasOrder(List<Operation> left, long value, boolean returnsNew) {
        for (Operation op : left) {
            long next = value
                    + (op.argument() instanceof Long amount
                            ? amount
                            : op.f().equals("read") ? 0 : op.f().equals("inc") ? 1 : -1);
            boolean fits = op.outcome() == Outcome.INFO
                    || Objects.requireNonNullElse(op.result(), 0L).equals(returnsNew ? next : value);
            if (fits
                    && left.stream().noneMatch(other -> other.completed() < op.invoked())
                    && hasOrder(left.stream().filter(other -> !other.equals(op)).toList(), next, returnsNew)) {
                return true;
            }
        }
        return left.stream().allMatch(op -> op.outcome() == Outcome.INFO);
    }

    @AfterContainer
    static void bothVerdictsWereCommon() {
        for (String model : MODELS) {
            assertTrue(
                    Math.min(ORACLE.count(model, Answer.YES), ORACLE.count(model, Answer.NO)) >= trials / 6,
                    ORACLE.counts::toString);
        }
    }
}
