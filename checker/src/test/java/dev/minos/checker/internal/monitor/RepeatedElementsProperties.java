package dev.minos.checker.internal.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Models;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.monitor.Oracle.Call;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;
import org.jspecify.annotations.Nullable;

/** Queues whose elements repeat. As a program: {@code RepeatedElementsProperties HISTORIES}. */
public final class RepeatedElementsProperties {
    private static final Oracle ORACLE = new Oracle();
    private static int trials;

    /** What one dequeue does wrong. */
    enum Bug {
        NONE,
        LOSES,
        DUPLICATES,
        REORDERS,
        INVENTS,
        FINDS_NOTHING;

        @Nullable
        Long dequeue(Deque<Long> queue) {
            if (this == LOSES) {
                queue.poll();
            }
            return switch (this) {
                case NONE, LOSES -> queue.poll();
                case DUPLICATES -> queue.peek();
                case REORDERS -> queue.pollLast();
                case INVENTS -> (Long) 0L;
                case FINDS_NOTHING -> null;
            };
        }
    }

    @Property(tries = 2_000, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void theMonitorAgreesWithBruteForce(@ForAll long seed) {
        trials++;
        Random random = new Random(seed);
        int values = 1 + random.nextInt(3);
        List<Long> initial =
                random.longs(random.nextInt(4) == 0 ? 2 : 0, 0, values).boxed().toList();
        Deque<Long> queue = new ArrayDeque<>(initial);
        List<Call> calls = new ArrayList<>();
        Map<Double, Integer> events = new TreeMap<>();
        int width = 1 + random.nextInt(5);
        int crashes = random.nextInt(4);
        for (int k = 0, size = 4 + random.nextInt(9); k < size; k++) {
            calls.add(call(queue, values, random));
            events.put(k - random.nextDouble() * random.nextDouble() * width, k);
            if (random.nextInt(12) >= crashes) {
                events.put(k + random.nextDouble() * random.nextDouble() * width, ~k);
            }
        }
        ORACLE.compare(
                Models.beginningWith(initial, Models.named("queue")),
                Oracle.operations(calls, new ArrayList<>(events.values())));
    }

    private static Call call(Deque<Long> queue, int values, Random random) {
        int dice = random.nextInt(12);
        if (dice < 6) {
            queue.add((long) random.nextInt(values));
            return new Call("enqueue", queue.getLast(), null);
        }
        Bug bug = random.nextInt(2) == 0 ? Bug.values()[random.nextInt(Bug.values().length)] : Bug.NONE;
        Long first = bug.dequeue(queue);
        if (dice < 11 || first == null) {
            return new Call("dequeue", null, first);
        }
        List<Long> drained = new ArrayList<>(List.of(first));
        drained.addAll(queue);
        queue.clear();
        return new Call("drain", null, drained);
    }

    @AfterContainer
    static void allWereDecidedAndBothVerdictsWereCommon() {
        assertEquals(0, ORACLE.count("queue", Answer.UNKNOWN));
        assertTrue(
                Math.min(ORACLE.count("queue", Answer.YES), ORACLE.count("queue", Answer.NO)) >= trials / 6,
                ORACLE.counts::toString);
    }

    /** With some other seeds, a lost response explains the bug, and the history is linearizable. */
    @Example
    void longHistoriesAreDecidedAndHaveSmallCounterexamples() {
        long seed = 139;
        for (int values : List.of(2, 20, 200)) {
            Verdict valid = check(new Random(seed), values, Bug.NONE);
            assertEquals("linearizable by monitor", valid.word() + " by " + valid.engines());
        }
        for (Bug bug : List.of(Bug.LOSES, Bug.DUPLICATES, Bug.REORDERS, Bug.INVENTS, Bug.FINDS_NOTHING)) {
            Counterexample found = assertInstanceOf(Verdict.Violated.class, check(new Random(seed), 200, bug))
                    .counterexample();
            assertTrue(found.operations().size() <= 3, found::toString);
        }
        assertInstanceOf(Verdict.Violated.class, check(new Random(seed), 2, Bug.FINDS_NOTHING));
    }

    @Example
    void aShortHistoryThatIsHardToMinimizeHasASmallCounterexample() {
        HistoryBuilder history = History.builder();
        history.invoke(3, "enqueue", null, 7).invoke(2, "dequeue", null, null);
        history.info(3).invoke(1, "dequeue", null, null);
        history.invoke(4, "dequeue", null, null).ok(2, null);
        history.invoke(2, "enqueue", null, 5).ok(1, null);
        history.ok(4, null).invoke(0, "enqueue", null, 5);
        history.invoke(1, "dequeue", null, null).ok(2);
        history.invoke(4, "enqueue", null, 3).ok(1, 5);
        history.invoke(1, "enqueue", null, 5).ok(1);
        history.invoke(2, "enqueue", null, 2).ok(4);
        history.invoke(4, "enqueue", null, 6).ok(2);
        history.ok(4).invoke(1, "enqueue", null, 0);
        history.invoke(4, "enqueue", null, 3).info(0);
        history.invoke(5, "dequeue", null, null).ok(1);
        history.invoke(2, "enqueue", null, 2).ok(2);
        history.info(5).invoke(2, "dequeue", null, null);
        history.invoke(1, "enqueue", null, 4).info(2);
        history.ok(1).invoke(6, "dequeue", null, null);
        history.info(6).ok(4);
        history.invoke(9, "drain", null, null).ok(9, List.of(6, 5, 2, 3, 4));
        Verdict verdict =
                Linearizability.check(history.build(), CheckOptions.defaults().withModel(Models.named("queue")));
        Counterexample found = assertInstanceOf(Verdict.Violated.class, verdict).counterexample();
        assertTrue(found.operations().size() <= 4, found::toString);
    }

    /** Ten clients fill a queue slowly, and one drains it. The bug strikes once; one response in a hundred is lost. */
    private static Verdict check(Random random, int values, Bug bug) {
        HistoryBuilder history = History.builder();
        Deque<Long> queue = new ArrayDeque<>();
        int[] processes = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};
        Map<Integer, @Nullable Long> open = new TreeMap<>();
        Bug due = bug;
        for (int left = 3_000; left > 0 || !open.isEmpty(); ) {
            int client = random.nextInt(processes.length);
            if (open.containsKey(client)) {
                Long result = open.remove(client);
                if (random.nextInt(100) == 0) {
                    history.info(processes[client]);
                    processes[client] += processes.length;
                } else {
                    history.ok(processes[client], result);
                }
            } else if (left > 0 && random.nextInt(5) < 3) {
                left--;
                queue.add((long) random.nextInt(values));
                history.invoke(processes[client], "enqueue", null, queue.getLast());
                open.put(client, queue.getLast());
            } else if (left > 0) {
                left--;
                history.invoke(processes[client], "dequeue", null);
                open.put(client, (left < 500 ? due : Bug.NONE).dequeue(queue));
                due = left < 500 ? Bug.NONE : due;
            }
        }
        history.invoke(processes[0], "drain", null).ok(processes[0], List.copyOf(queue));
        return Linearizability.check(history.build(), CheckOptions.defaults().withModel(Models.named("queue")));
    }

    public static void main(String[] args) {
        for (long seed = 0; seed < Long.parseLong(args[0]); seed++) {
            new RepeatedElementsProperties().theMonitorAgreesWithBruteForce(seed * 0x9E3779B97F4A7C15L);
        }
        System.out.println(ORACLE.counts);
    }
}
