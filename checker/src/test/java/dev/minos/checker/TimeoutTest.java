package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.InvariantCheck;
import dev.minos.checker.internal.dispatch.KeyDecider;
import dev.minos.checker.internal.dispatch.ModelCheck;
import dev.minos.checker.internal.dispatch.PartCheck;
import dev.minos.checker.internal.model.InvariantModel;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.checker.txn.Bank;
import dev.minos.checker.txn.Isolation;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every model watches the clock while it works. */
class TimeoutTest {
    private static final Duration NO_TIME = Duration.ofNanos(1);

    /** The message for an unknown model lists them all, so a new one cannot be left out. */
    static Stream<String> models() {
        String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> Models.named(""))
                .getMessage());
        return Stream.of(message.replaceFirst(".* are ", "").split(", "));
    }

    @ParameterizedTest
    @MethodSource("models")
    void aKeyIsGivenUpAtTheDeadline(String name) {
        Model<?> model = Models.named(name);
        History history = history(name);
        CheckOptions options = CheckOptions.defaults().withModel(model);
        assertEquals(
                Limit.TIME,
                Linearizability.check(history, options.withTimeout(NO_TIME))
                        .keys()
                        .get(0)
                        .limit());
        // LimitsTest interrupts the engines of registers.
        if (!Models.register(model)) {
            PartCheck.Decider begun = model instanceof InvariantModel<?> weaker
                    ? InvariantCheck.of(weaker.invariant(), history, options)
                    : new ModelCheck<>(
                            history, history.byKey(), model, new ModelInput(model, history), Engine.AUTO, null);
            SearchBudget over = SearchBudget.until(() -> 1, 0, Long.MAX_VALUE);
            assertThrows(SearchBudget.Exceeded.class, () -> begun.decide(0, over, KeyDecider.Effort.ALL));
        }
    }

    @ParameterizedTest
    @EnumSource(TransactionModel.class)
    void transactionsAreGivenUpAtTheDeadline(TransactionModel model) {
        History history = history(model.name());
        List<IsolationLevel> levels = List.of(IsolationLevel.SERIALIZABLE);
        assertEquals(
                Validity.UNKNOWN,
                Isolation.check(history, model, levels, NO_TIME).result().validity());
        assertEquals(
                Validity.VALID,
                Isolation.check(history, model, levels, Duration.ofHours(1))
                        .result()
                        .validity());
    }

    @Test
    void aBankIsGivenUpAtTheDeadline() {
        History history = history("bank");
        assertEquals(
                Validity.UNKNOWN,
                Bank.check(
                                history,
                                Bank.Options.defaults(),
                                CheckOptions.defaults().withTimeout(NO_TIME))
                        .validity());
        assertEquals(
                Validity.VALID,
                Bank.check(history, Bank.Options.defaults(), CheckOptions.defaults())
                        .validity());
    }

    private static History history(String model) {
        HistoryBuilder to = History.builder();
        for (long i = 1; i <= 1500; i++) {
            List<?> steps =
                    List.of(Arrays.asList("r", i, null), List.of(model.equals("LIST_APPEND") ? "append" : "w", i, i));
            switch (model) {
                case "kv", "register", "cas-register", "kv-append" ->
                    to.invoke(0, "write", null, "v" + i).ok(0);
                case "mutex" ->
                    to.invoke(0, i % 2 == 1 ? "acquire" : "release", null).ok(0);
                case "set", "mutable-set", "set-full", "set-final" ->
                    to.invoke((int) i, "add", null, i).invoke(0, "read", null).ok(0, List.of());
                case "counter", "counter-bounds", "counter-final" ->
                    to.invoke((int) i, "add", null, i).invoke(0, "read", null).ok(0, 0L);
                case "add-and-get" -> to.invoke(0, "inc", null).ok(0, i);
                case "get-and-add" -> to.invoke(0, "inc", null).ok(0, i - 1);
                case "queue", "total-queue" -> to.invoke(0, "enqueue", null, i).ok(0);
                case "unique-ids" -> to.invoke(0, "generate", null).ok(0, i);
                case "kafka" -> to.invoke((int) i, "send", null, List.of(List.of("send", "k", i)));
                case "bank" -> to.invoke(0, "read", null).ok(0, Map.of("a", 1L));
                case "multi-register", "LIST_APPEND", "RW_REGISTER" ->
                    to.invoke(0, "txn", null, steps).ok(0, steps);
                default -> throw new AssertionError("no history for the model " + model);
            }
        }
        return to.build();
    }
}
