package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The models counter-bounds and set-final, against their definitions. */
class InvariantsTest {
    @Test
    void counterBoundsAreTheLeastAndGreatestSumOfAnyChoiceOfUncertainAdds() {
        Random random = new Random(1);
        Set<String> seen = new TreeSet<>();
        for (int trial = 0; trial < 5_000; trial++) {
            long initial = random.nextInt(2);
            History history = random(random, () -> (long) random.nextInt(5) - 1, () -> (long) random.nextInt(5));
            List<Operation> all = operations(history);
            boolean within = reads(all).stream().allMatch(read -> isWithinBounds(read, all, initial));
            String word = check(history, "counter-bounds", initial).word();
            assertEquals(within ? "linearizable" : "violated", word, all::toString);
            if (!within) {
                assertEquals("violated", check(history, "counter", initial).word(), all::toString);
            }
            seen.add(word);
        }
        assertEquals(Set.of("linearizable", "violated"), seen);
    }

    private static boolean isWithinBounds(Operation read, List<Operation> all, long initial) {
        TreeSet<Long> sums = new TreeSet<>(Set.of(initial));
        for (Operation add : all) {
            if (add.argument() instanceof Long delta
                    && add.outcome() != Outcome.FAIL
                    && add.invoked() < read.completed()) {
                List<Long> with = sums.stream().map(sum -> sum + delta).toList();
                if (add.completed() < read.invoked()) {
                    sums.clear();
                }
                sums.addAll(with);
            }
        }
        return read.result() instanceof Long value && sums.first() <= value && value <= sums.last();
    }

    @Test
    void aFinalReadHasEveryAcknowledgedElementAndNoOtherThanAttemptedOnes() {
        Random random = new Random(2);
        Set<String> seen = new TreeSet<>();
        for (int trial = 0; trial < 5_000; trial++) {
            History history = random(
                    random,
                    () -> (long) random.nextInt(3),
                    () -> LongStream.range(0, 3)
                            .filter(unused -> random.nextBoolean())
                            .boxed()
                            .toList());
            String word = check(history, "set-final", List.of()).word();
            assertEquals(finalSet(operations(history)), word, operations(history)::toString);
            if (word.equals("violated")) {
                assertNotEquals("linearizable", check(history, "set", List.of()).word());
            }
            seen.add(word);
        }
        assertEquals(Set.of("linearizable", "violated", "unknown"), seen);
    }

    private static String finalSet(List<Operation> all) {
        Operation last = reads(all).stream()
                .max(Comparator.comparingInt(Operation::completed))
                .orElse(null);
        if (last == null) {
            return "unknown";
        }
        Collection<?> read = (Collection<?>) Objects.requireNonNull(last.result());
        List<Operation> missing = all.stream()
                .filter(op -> op.f().equals("add") && op.outcome() == Outcome.OK && !read.contains(op.argument()))
                .toList();
        boolean unexpected = read.stream().anyMatch(one -> all.stream().noneMatch(op -> one.equals(op.argument())));
        if (unexpected || missing.stream().anyMatch(add -> add.completed() < last.invoked())) {
            return "violated";
        }
        return missing.isEmpty() ? "linearizable" : "unknown";
    }

    @Test
    void aReadOutOfBoundsIsExplainedWithTheBounds() {
        History history = History.builder()
                .invoke(1, "add", "c", 4L)
                .ok(1)
                .invoke(2, "add", "c", 2L)
                .info(2)
                .invoke(3, "add", "c", 9L)
                .fail(3)
                .invoke(1, "read", "c")
                .ok(1, 3L)
                .build();
        assertEquals(
                "The read of key c by process 1 returned 3 although the counter was between 4 and 6: 1 add was"
                        + " acknowledged before the read began, and 1 more may have taken effect before it ended",
                sentence(check(history, "counter-bounds", 0L)));
    }

    @Test
    void lostAndUnexpectedElementsAreCountedAndNamed() {
        History history = History.builder()
                .invoke(1, "add", null, "a")
                .ok(1)
                .invoke(1, "add", null, "b")
                .ok(1)
                .invoke(2, "add", null, "c")
                .info(2)
                .invoke(1, "read", null)
                .ok(1, Set.of("a", "c", "z"))
                .build();
        assertEquals(
                "The read by process 1, the last one, lacks 1 of 2 acknowledged elements (lost: \"b\") and contains 1"
                        + " element that no operation added (unexpected: \"z\")",
                sentence(check(history, "set-final", List.of())));
    }

    @Test
    void historiesThatNoSearchDecidesAreDecidedWithinLittleMemory() {
        int adds = 50_000;
        HistoryBuilder counter = History.builder();
        HistoryBuilder set = History.builder();
        for (int process = 1; process <= adds; process++) {
            counter.invoke(process, "add", null, (long) process).info(process);
            counter.invoke(0, "read", null).ok(0, (long) process);
            set.invoke(process, "add", null, (long) process);
        }
        IntStream.rangeClosed(1, adds).forEach(set::ok);
        set.invoke(0, "read", null)
                .ok(0, LongStream.rangeClosed(2, adds).boxed().toList());
        assertEquals(
                "linearizable", check(counter.build(), "counter-bounds", 0L).word());
        assertTrue(sentence(check(set.build(), "set-final", List.of())).contains("lacks 1 of 50000"));
    }

    @Test
    void operationsOfAnotherObjectAreRefused() {
        History write = History.builder().invoke(1, "write", null, 1L).ok(1).build();
        History text = History.builder().invoke(1, "add", null, "1").ok(1).build();
        assertThrows(IllegalArgumentException.class, () -> check(write, "counter-bounds", 0L));
        assertThrows(IllegalArgumentException.class, () -> check(write, "set-final", List.of()));
        assertThrows(IllegalArgumentException.class, () -> check(text, "counter-bounds", 0L));
    }

    private static String sentence(Verdict verdict) {
        return assertInstanceOf(Verdict.Violated.class, verdict)
                .counterexample()
                .sentence();
    }

    private static Verdict check(History history, String model, Object initial) {
        return Linearizability.check(
                history,
                CheckOptions.defaults()
                        .ignoringDoubts()
                        .withModel(Models.beginningWith(initial, Models.named(model)))
                        .withMemoryBytes(1 << 24)
                        .withThreads(1));
    }

    private static List<Operation> operations(History history) {
        return IntStream.range(0, history.size()).mapToObj(history::operation).toList();
    }

    private static List<Operation> reads(List<Operation> all) {
        return all.stream()
                .filter(op -> op.f().equals("read") && op.outcome() == Outcome.OK)
                .toList();
    }

    /** Adds and reads of three clients; some fail, some are indeterminate, some stay open. */
    private static History random(Random random, Supplier<Object> argument, Supplier<Object> result) {
        HistoryBuilder history = History.builder();
        Map<Integer, Integer> open = new HashMap<>();
        Map<Integer, Boolean> reads = new HashMap<>();
        for (int event = 0, events = 2 + random.nextInt(12); event < events; event++) {
            int client = random.nextInt(3);
            Integer process = open.remove(client);
            if (process == null) {
                boolean read = random.nextInt(3) == 0;
                open.put(client, event);
                reads.put(event, read);
                history.invoke(event, read ? "read" : "add", null, read ? null : argument.get());
                continue;
            }
            switch (random.nextInt(8)) {
                case 0 -> history.fail(process);
                case 1 -> history.info(process);
                default -> history.ok(process, reads.getOrDefault(process, false) ? result.get() : null);
            }
        }
        return history.build();
    }
}
