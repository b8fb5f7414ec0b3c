package dev.minos.scenario.internal.describe.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class LossProofTest {
    private final HistoryBuilder builder = History.builder();

    @Test
    void everyWriteAfterTheFinalValueIsLost() {
        write("a");
        write("b");
        write("c");
        assertEquals(List.of("b", "c"), lost("a"));
        assertEquals(List.of(), lost("c"));
        assertEquals(List.of("a", "b", "c"), lost((String) null));
    }

    @Test
    void oneReplicaThatHasTheWriteMakesItLagAndNotLoss() {
        write("a");
        write("b");
        assertEquals(List.of(), lost("a", "b", null));
    }

    @Test
    void anIndeterminateWriteMayHaveOverwrittenEverything() {
        builder.invoke(1, "write", "k", "late");
        builder.info(1, "timeout");
        write("a");
        assertEquals(List.of(), lost("late"));
        assertEquals(List.of(), lost("a"));
    }

    @Test
    void aDeleteExplainsAnAbsentKeyAndCanBeLostItself() {
        write("a");
        builder.invoke(0, "delete", "k", null);
        builder.ok(0, null);
        assertEquals(List.of(), lost((String) null));
        assertEquals(List.of("null"), lost("a"));
    }

    @Test
    void aValueThatWasNeverWrittenProvesNoLoss() {
        write("a");
        assertEquals(List.of(), lost("garbage"));
    }

    /** A write is lost exactly if no order of the operations has it and ends in a value that a replica holds. */
    @Test
    void agreesWithTryingEveryOrder() {
        Random random = new Random(24);
        int claims = 0;
        for (int trial = 0; trial < 4000; trial++) {
            History history = randomHistory(random);
            List<Operation> operations = new ArrayList<>();
            List<@Nullable Object> candidates = new ArrayList<>(Collections.singleton(null));
            for (int i = 0; i < history.size(); i++) {
                if (history.outcome(i) != Outcome.FAIL) {
                    operations.add(history.operation(i));
                    candidates.add(history.operation(i).argument());
                }
            }
            Collections.shuffle(candidates, random);
            List<@Nullable Object> finals = candidates.subList(0, Math.min(candidates.size(), 1 + random.nextInt(2)));
            Set<Operation> explained = new HashSet<>();
            tryOrders(operations, new ArrayList<>(), finals, explained);
            List<Operation> expected = operations.stream()
                    .filter(one -> one.outcome() == Outcome.OK && !explained.contains(one))
                    .toList();
            assertEquals(expected, new LossProof(history).lost("k", finals), () -> operations + " " + finals);
            claims += expected.size();
        }
        assertTrue(claims > 500, "too few losses to compare: " + claims);
    }

    /** A replica may be at any point of any order; everything before that point has reached it. */
    private static void tryOrders(
            List<Operation> all, List<Operation> order, List<@Nullable Object> finals, Set<Operation> explained) {
        if (!order.isEmpty() && finals.contains(order.get(order.size() - 1).argument())) {
            explained.addAll(order);
        }
        for (Operation next : all) {
            boolean mayBeNext = !order.contains(next)
                    && all.stream().allMatch(other -> other.completed() > next.invoked() || order.contains(other));
            if (mayBeNext) {
                order.add(next);
                tryOrders(all, order, finals, explained);
                order.remove(order.size() - 1);
            }
        }
    }

    private static History randomHistory(Random random) {
        HistoryBuilder builder = History.builder();
        List<Integer> running = new ArrayList<>();
        int operations = 1 + random.nextInt(6);
        for (int process = 0; process < operations || !running.isEmpty(); ) {
            if (process < operations && (running.isEmpty() || random.nextInt(3) == 0)) {
                boolean deletes = random.nextInt(4) == 0;
                builder.invoke(process, deletes ? "delete" : "write", "k", deletes ? null : "v" + random.nextInt(8));
                running.add(process++);
                continue;
            }
            int ending = running.remove(random.nextInt(running.size()));
            switch (random.nextInt(6)) {
                case 0 -> builder.info(ending, "timeout");
                case 1 -> builder.fail(ending, "refused");
                default -> builder.ok(ending, null);
            }
        }
        return builder.build();
    }

    private void write(String value) {
        builder.invoke(0, "write", "k", value);
        builder.ok(0, null);
    }

    private List<String> lost(@Nullable String... finalValues) {
        return new LossProof(builder.build())
                .lost("k", Arrays.asList(finalValues)).stream()
                        .map(one -> String.valueOf(one.argument()))
                        .toList();
    }
}
