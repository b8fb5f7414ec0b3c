package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.order.IntList;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Fills the gaps between the values that a rising counter reported with indeterminate adds. An add fits a gap if it began before
 * the gap's deadline. Deadlines only grow, so adds of one amount are used in the order of invocation. With several amounts
 * this is bin packing, which a depth-first search decides: it tries large amounts first, since smaller ones can often replace
 * them later. One thread, one key.
 */
final class CounterGaps {
    /**
     * @param position that of the operation after the gap, in the order by value
     * @param deadline the first completion of that operation or of a later one
     */
    record Gap(int position, long size, int deadline) {}

    /** An add of the amount number {@code kind}, for a gap that still lacked {@code missing}. */
    private record Choice(int gap, long missing, int kind, int op) {}

    private final ModelHistory h;
    private final SearchBudget budget;

    /** The amounts in descending order, and the adds of each. */
    private final long[] amounts;

    private final int[][] adds;
    private @Nullable Gap unfilled;

    /** @param amount that of each operation, never negative */
    CounterGaps(ModelHistory history, long[] amount, SearchBudget budget) {
        this.h = history;
        this.budget = budget;
        Map<Long, IntList> byAmount = new TreeMap<>(Collections.reverseOrder());
        for (int op = 0; op < h.size(); op++) {
            if (!h.required(op) && amount[op] > 0) {
                byAmount.computeIfAbsent(amount[op], unused -> new IntList()).add(op);
            }
        }
        amounts = byAmount.keySet().stream().mapToLong(each -> each).toArray();
        adds = byAmount.values().stream().map(IntList::toArray).toArray(int[][]::new);
    }

    /** Returns the order with adds in its gaps, or null if no choice fills them all. */
    int @Nullable [] fill(int[] order, List<Gap> gaps) {
        Deque<Choice> choices = hasEnough(gaps) ? choose(gaps) : null;
        if (choices == null) {
            return null;
        }
        IntList filled = new IntList();
        for (int i = 0; i < order.length; i++) {
            while (!choices.isEmpty() && gaps.get(choices.getFirst().gap).position == i) {
                filled.add(choices.removeFirst().op);
            }
            filled.add(order[i]);
        }
        return filled.toArray();
    }

    /** After {@link #fill} failed: a gap that cannot be filled together with the earlier ones. */
    Gap unfilled() {
        return Objects.requireNonNull(unfilled);
    }

    /** Tests the sum of the gaps up to each one, and then each gap alone. That refutes most without the whole search. */
    private boolean hasEnough(List<Gap> gaps) {
        int[] begun = new int[amounts.length];
        long spare = 0;
        for (Gap gap : gaps) {
            for (int kind = 0; kind < amounts.length; kind++) {
                budget.step();
                for (; isAvailable(kind, begun[kind], gap); begun[kind]++) {
                    spare += amounts[kind];
                }
            }
            spare -= gap.size;
            if (spare < 0 || choose(List.of(gap)) == null) {
                unfilled = gap;
                return false;
            }
        }
        return true;
    }

    private boolean isAvailable(int kind, int number, Gap gap) {
        return number < adds[kind].length && h.begun[adds[kind][number]] < gap.deadline;
    }

    private @Nullable Deque<Choice> choose(List<Gap> gaps) {
        Deque<Choice> choices = new ArrayDeque<>();
        int[] used = new int[amounts.length];
        int furthest = 0;
        int gap = 0;
        int kind = 0;
        long missing = gaps.isEmpty() ? 0 : gaps.get(0).size;
        while (gap < gaps.size()) {
            budget.step();
            if (missing == 0) {
                furthest = Math.max(furthest, ++gap);
                missing = gap < gaps.size() ? gaps.get(gap).size : 0;
                kind = 0;
            } else if (kind < amounts.length
                    && amounts[kind] <= missing
                    && isAvailable(kind, used[kind], gaps.get(gap))) {
                choices.addLast(new Choice(gap, missing, kind, adds[kind][used[kind]++]));
                missing -= amounts[kind];
            } else if (kind < amounts.length) {
                kind++;
            } else if (choices.isEmpty()) {
                unfilled = gaps.get(furthest);
                return null;
            } else {
                Choice last = choices.removeLast();
                used[last.kind]--;
                gap = last.gap;
                missing = last.missing;
                kind = last.kind + 1;
            }
        }
        return choices;
    }
}
