package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ten clients with timeouts use a multi-register, or a counter with unequal adds. */
final class BusyModelsTest {
    private static final int OPERATIONS = 3_000;

    private final Random random = new Random(1);
    private final @Nullable Object[] registers = new Object[5];
    private long number;

    private record Call(String f, @Nullable Object argument, Supplier<@Nullable Object> effect) {}

    @Test
    void aMultiRegisterWithUniqueValuesNeedsNoSearch() {
        HistoryBuilder clients = run(this::transaction);
        Verdict valid = check(clients.snapshot(), "multi-register", 64);
        assertEquals("linearizable by monitor", valid.word() + " by " + valid.engines());
        List<?> lost = List.of(Arrays.asList("r", 0, null));
        Verdict invalid = check(clients.invoke(0, "txn", null, lost).ok(0, lost).build(), "multi-register", 64);
        Counterexample found = assertInstanceOf(Verdict.Violated.class, invalid).counterexample();
        assertTrue(found.operations().size() <= 3, found::toString);
        assertTrue(found.sentence().contains("process 0 read nothing from register 0"), found.sentence());
    }

    @Test
    void aStaleReadOfARepeatedValueNeedsNoSearch() {
        HistoryBuilder clients = run(this::transaction);
        for (int value : List.of(-1, -1, -2)) {
            List<?> write = List.of(List.of("w", 0, value), List.of("w", 1, -1));
            clients.invoke(0, "txn", null, write).ok(0, write);
        }
        List<?> stale = List.of(List.of("r", 0, -1), List.of("r", 1, -1));
        Verdict verdict =
                check(clients.invoke(0, "txn", null, stale).ok(0, stale).build(), "multi-register", 64);
        assertEquals("violated by monitor", verdict.word() + " by " + verdict.engines());
        assertEquals(
                3, ((Verdict.Violated) verdict).counterexample().operations().size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void aCounterThatMovesOneWayIsDecided(long sign) {
        History history = run(() -> addOrRead(sign * (1 + random.nextInt(5)))).build();
        assertEquals("linearizable", check(history, "counter", 64).word());
    }

    @Test
    void anUndecidedCounterNamesTheWeakerModelThatHolds() {
        Verdict verdict =
                check(run(() -> addOrRead(random.nextInt(2_000) - 1_000)).build(), "counter", 1);
        String reason = assertInstanceOf(Verdict.Unknown.class, verdict).reason();
        assertTrue(reason.contains("counter-bounds"), reason);
        assertEquals(Limit.MEMORY, verdict.keys().get(0).limit());
    }

    private static Verdict check(History history, String model, long megabytes) {
        return Linearizability.check(
                history,
                CheckOptions.defaults()
                        .ignoringDoubts()
                        .withModel(Models.named(model))
                        .withThreads(1)
                        .withMemoryBytes(megabytes << 20));
    }

    private Call addOrRead(long amount) {
        return random.nextBoolean()
                ? new Call("read", null, () -> number)
                : new Call("add", amount, () -> {
                    number += amount;
                    return null;
                });
    }

    private Call transaction() {
        int from = random.nextInt(registers.length);
        int to = random.nextInt(registers.length);
        List<?> write = List.of("w", to, ++number);
        return new Call("txn", List.of(Arrays.asList("r", from, null), write), () -> {
            List<?> read = Arrays.asList("r", from, registers[from]);
            registers[to] = write.get(2);
            return List.of(read, write);
        });
    }

    /** Each call is invoked, takes effect and completes in three turns. Half of those that time out take no effect. */
    private HistoryBuilder run(Supplier<Call> calls) {
        HistoryBuilder clients = History.builder();
        List<Runnable> turns = new ArrayList<>();
        while (clients.size() < OPERATIONS) {
            if (turns.size() == 10) {
                turns.remove(random.nextInt(10)).run();
                continue;
            }
            int process = clients.size() + 1;
            int dice = random.nextInt(100);
            Call call = calls.get();
            clients.invoke(process, call.f(), null, call.argument());
            turns.add(() -> {
                Object result = dice == 0 ? null : call.effect().get();
                turns.add(dice < 2 ? () -> clients.info(process) : () -> clients.ok(process, result));
            });
        }
        return clients;
    }
}
