package dev.minos.checker.internal.generic;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.history.Operation;
import java.util.Arrays;
import java.util.Collection;
import java.util.stream.IntStream;

/** A set only grows, so an add follows each read that lacks its element. Knowing that, the search takes no add too early. */
public final class SetPrecedence {
    private SetPrecedence() {}

    /** For each operation, its given predecessors and those reads. */
    public static int[][] of(ModelHistory h, int[][] given, SearchBudget budget) {
        int[] reads = IntStream.range(0, h.size())
                .filter(op -> h.required(op) && h.operations.get(op).f().equals(Operation.READ))
                .toArray();
        int[][] predecessors = given.clone();
        for (int op = 0; op < h.size(); op++) {
            budget.step();
            int add = op;
            if (h.operations.get(add).f().equals("add")) {
                IntStream lacking = Arrays.stream(reads)
                        .filter(read -> h.begun[read] < h.completed[add] && h.begun[add] < h.completed[read])
                        .filter(read -> h.operations.get(read).result() instanceof Collection<?> elements
                                && !elements.contains(h.operations.get(add).argument()));
                predecessors[add] =
                        IntStream.concat(Arrays.stream(given[add]), lacking).toArray();
            }
        }
        return predecessors;
    }
}
