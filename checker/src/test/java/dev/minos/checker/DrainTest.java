package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DrainTest {
    @Test
    void aDrainReturnsAllThatIsLeftInOrder() {
        assertEquals("linearizable", word(filled().invoke(1, "drain", null).ok(1, List.of(1L, 2L, 3L))));
        assertEquals("linearizable", word(filled().invoke(1, "drain", null).ok(1, Set.of(3L, 2L, 1L))));
        assertEquals("violated", word(filled().invoke(1, "drain", null).ok(1, List.of(2L, 1L, 3L))));
        assertEquals("violated", word(filled().invoke(1, "drain", null).ok(1, List.of(1L, 2L))));
        assertThrows(
                IllegalArgumentException.class,
                () -> word(filled().invoke(1, "drain", null).ok(1, "all")));
    }

    @Test
    void concurrentDrainsShareTheElements() {
        assertEquals("linearizable", word(twoDrains(List.of(1L, 3L), List.of(2L))));
        assertEquals("linearizable", word(twoDrains(Set.of(3L, 1L), Set.of(2L))));
        Verdict twice = check(twoDrains(List.of(1L, 3L), List.of(2L, 3L)).build());
        List<Integer> shown =
                assertInstanceOf(Verdict.Violated.class, twice).counterexample().indexes();
        assertEquals(shown.stream().distinct().toList(), shown);
    }

    @Test
    void longConcurrentDrainsFitIntoLittleMemory() {
        HistoryBuilder history = History.builder();
        LongStream.range(0, 600)
                .forEach(element -> history.invoke(0, "enqueue", null, element).ok(0));
        history.invoke(1, "drain", null).invoke(2, "drain", null);
        history.ok(1, LongStream.range(0, 300).map(i -> 2 * i).boxed().toList());
        history.ok(2, LongStream.range(0, 300).map(i -> 2 * i + 1).boxed().toList());
        CheckOptions options = CheckOptions.defaults()
                .ignoringDoubts()
                .withModel(Models.named("queue"))
                .withThreads(1);
        assertEquals(
                "linearizable",
                Linearizability.check(history.build(), options.withMemoryBytes(8 << 20))
                        .word());
    }

    @Test
    void anIndeterminateDrainMayHaveTakenAnyNumberOfElements() {
        assertEquals(
                "linearizable",
                word(filled().invoke(1, "drain", null)
                        .info(1)
                        .invoke(2, "dequeue", null)
                        .ok(2, 3L)));
        assertEquals(
                "violated",
                word(filled().invoke(1, "drain", null)
                        .fail(1)
                        .invoke(2, "dequeue", null)
                        .ok(2, 3L)));
    }

    @Test
    void theVerdictIsThatOfEveryInterleavingOfSingleDequeues() {
        Random random = new Random(3);
        int valid = 0;
        int trials = 4_000;
        for (int trial = 0; trial < trials; trial++) {
            History history = random(random);
            List<Operation> all = IntStream.range(0, history.size())
                    .mapToObj(history::operation)
                    .toList();
            boolean truth = explains(all, new int[all.size()], List.of(), new HashSet<>());
            assertEquals(truth ? "linearizable" : "violated", check(history).word(), all::toString);
            valid += truth ? 1 : 0;
        }
        assertTrue(valid > trials / 10 && valid < trials * 9 / 10, "valid: " + valid);
    }

    /** {@code done}: how many steps of each operation have taken effect. */
    private static boolean explains(List<Operation> all, int[] done, List<Object> queue, Set<String> seen) {
        if (IntStream.range(0, all.size()).noneMatch(op -> isOwed(all.get(op), done[op]))) {
            return true;
        }
        if (!seen.add(Arrays.toString(done) + queue)) {
            return false;
        }
        for (int i = 0; i < all.size(); i++) {
            Operation op = all.get(i);
            boolean info = op.outcome() == Outcome.INFO;
            boolean waits = IntStream.range(0, all.size())
                    .anyMatch(other -> isOwed(all.get(other), done[other])
                            && all.get(other).completed() < op.invoked());
            if (waits || !(info ? done[i] == 0 || (op.f().equals("drain") && !queue.isEmpty()) : isOwed(op, done[i]))) {
                continue;
            }
            List<Object> next = new ArrayList<>(queue);
            if (op.f().equals("enqueue")) {
                next.add(Objects.requireNonNull(op.argument()));
            } else {
                Object wanted = op.result() instanceof List<?> list
                        ? done[i] < list.size() ? list.get(done[i]) : null
                        : op.result();
                Object head = next.isEmpty() ? null : next.remove(0);
                if (!info && !Objects.equals(head, wanted)) {
                    continue;
                }
            }
            int[] after = done.clone();
            after[i]++;
            if (explains(all, after, next, seen)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOwed(Operation op, int done) {
        return op.outcome() == Outcome.OK && done <= (op.result() instanceof List<?> list ? list.size() : 0);
    }

    private static History random(Random random) {
        HistoryBuilder history = History.builder();
        for (int i = random.nextInt(4); i > 0; i--) {
            history.invoke(99, "enqueue", null, (long) random.nextInt(2)).ok(99);
        }
        Map<Integer, Integer> open = new HashMap<>();
        Map<Integer, String> functions = new HashMap<>();
        for (int event = 0; event < 8; event++) {
            int client = random.nextInt(3);
            Integer process = open.remove(client);
            if (process == null) {
                String f = List.of("enqueue", "dequeue", "drain", "drain").get(random.nextInt(4));
                open.put(client, event);
                functions.put(event, f);
                history.invoke(event, f, null, f.equals("enqueue") ? (Object) (long) random.nextInt(2) : null);
            } else if (random.nextInt(8) == 0) {
                history.info(process);
            } else {
                List<Long> some = random.longs(random.nextInt(3), 0, 2).boxed().toList();
                String f = functions.getOrDefault(process, "");
                history.ok(
                        process, f.equals("drain") ? some : f.equals("enqueue") || some.isEmpty() ? null : some.get(0));
            }
        }
        return history.build();
    }

    private static HistoryBuilder twoDrains(Object first, Object second) {
        return filled().invoke(1, "drain", null)
                .invoke(2, "drain", null)
                .ok(1, first)
                .ok(2, second);
    }

    private static HistoryBuilder filled() {
        HistoryBuilder history = History.builder();
        for (long element = 1; element <= 3; element++) {
            history.invoke(0, "enqueue", null, element).ok(0);
        }
        return history;
    }

    private static String word(HistoryBuilder history) {
        return check(history.build()).word();
    }

    private static Verdict check(History history) {
        return Linearizability.check(
                history, CheckOptions.defaults().ignoringDoubts().withModel(Models.named("queue")));
    }
}
