package dev.minos.scenario.internal.judge.mode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.Validity;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;
import org.jspecify.annotations.Nullable;

/** Brute force: each read by itself must be linearizable together with the writes. It tries every order. */
final class ReadAfterWriteProperties {
    private static final Duration TIME = Duration.ofMinutes(5);
    private static final List<String> VALUES = List.of("a", "b");

    @Property(tries = 3000, seed = "1")
    void registersAgreeWithBruteForce(@ForAll long seed) {
        History history = history(seed, List.of("read", "read", "write", "write", "delete", "cas"));
        compare(history, ReadAfterWrite.ofRegisters(history, "m", TIME).validity(), read -> {
            List<Operation> writes = writes(history, read);
            return explains(writes, null, read, read.result());
        });
    }

    @Property(tries = 3000, seed = "1")
    void setsAgreeWithBruteForce(@ForAll long seed) {
        History history = history(seed, List.of("read", "add", "remove"));
        compare(
                history,
                ReadAfterWrite.ofSets(history, "m", TIME).validity(),
                read -> VALUES.stream().allMatch(element -> {
                    List<Operation> writes = writes(history, read).stream()
                            .filter(write -> element.equals(write.argument()))
                            .toList();
                    boolean isThere = read.result() instanceof List<?> elements && elements.contains(element);
                    return explains(writes, null, read, isThere ? element : null);
                }));
    }

    @Example
    void aStaleReadIsShownWithTheWriteOfItsValueAndTheLaterOne() {
        HistoryBuilder builder = History.builder();
        for (String value : VALUES) {
            builder.invoke(0, "write", "k", value);
            builder.ok(0);
        }
        builder.in("m").invoke(1, "read", "k");
        builder.ok(1, "a");
        assertEquals(
                List.of(0, 2, 4),
                ReadAfterWrite.ofRegisters(builder.build(), "m", TIME)
                        .anomalies()
                        .get(0)
                        .operations());
    }

    private static void compare(History history, Validity found, Function<Operation, Boolean> isExplained) {
        List<Operation> reads = operations(history).stream()
                .filter(one -> one.f().equals("read") && one.outcome() == Outcome.OK)
                .toList();
        boolean isTested = reads.stream()
                .anyMatch(read -> writes(history, read).stream().anyMatch(write -> write.completed() < read.invoked()));
        Validity expected = !reads.stream().allMatch(isExplained::apply)
                ? Validity.INVALID
                : isTested ? Validity.VALID : Validity.UNKNOWN;
        assertEquals(expected, found, () -> operations(history).toString());
        Statistics.collect(expected);
        Statistics.coverage(seen ->
                Arrays.stream(Validity.values()).forEach(one -> seen.check(one).count(n -> n > 50)));
    }

    /** Whether some of the remaining writes, in an order that respects real time, lead to what the read saw. */
    private static boolean explains(
            List<Operation> left, @Nullable Object state, Operation read, @Nullable Object seen) {
        if (Objects.equals(state, seen) && left.stream().noneMatch(write -> write.completed() < read.invoked())) {
            return true;
        }
        for (Operation next : left) {
            if (next.invoked() < read.completed() && left.stream().noneMatch(one -> one.completed() < next.invoked())) {
                List<Operation> rest = new ArrayList<>(left);
                rest.remove(next);
                if (explains(rest, next.f().equals("remove") ? null : next.argument(), read, seen)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static List<Operation> writes(History history, Operation read) {
        return operations(history).stream()
                .filter(one -> !one.f().equals("read") && one.outcome() != Outcome.FAIL)
                .filter(one -> Objects.equals(one.key(), read.key()))
                .toList();
    }

    private static List<Operation> operations(History history) {
        return IntStream.range(0, history.size()).mapToObj(history::operation).toList();
    }

    /** Three clients; values repeat, and some operations fail, are indeterminate or stay open. */
    private static History history(long seed, List<String> functions) {
        SplittableRandom random = new SplittableRandom(seed);
        HistoryBuilder builder = History.builder();
        int[] processes = {0, 1, 2};
        Map<Integer, String> open = new HashMap<>();
        for (int event = 0; event < 16; event++) {
            int client = random.nextInt(processes.length);
            int process = processes[client];
            String f = open.remove(process);
            String value = VALUES.get(random.nextInt(2));
            int dice = random.nextInt(8);
            if (f == null) {
                f = functions.get(random.nextInt(functions.size()));
                open.put(process, f);
                String key = dice == 0 ? "other" : "k";
                switch (f) {
                    case "read" -> builder.in("m").invoke(process, f, key);
                    case "delete" -> builder.invoke(process, f, key);
                    case "cas" -> builder.invokeCas(process, key, VALUES.get(random.nextInt(2)), value);
                    default -> builder.invoke(process, f, key, value);
                }
            } else if (dice == 0) {
                builder.fail(process);
            } else if (dice == 1) {
                builder.info(process);
                processes[client] += processes.length;
            } else if (!f.equals("read")) {
                builder.ok(process);
            } else if (functions.contains("add")) {
                builder.ok(
                        process,
                        VALUES.stream().filter(any -> random.nextBoolean()).toList());
            } else {
                builder.ok(process, dice < 4 ? null : value);
            }
        }
        return builder.build();
    }
}
