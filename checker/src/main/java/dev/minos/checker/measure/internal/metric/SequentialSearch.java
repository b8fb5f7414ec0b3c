package dev.minos.checker.measure.internal.metric;

import static dev.minos.checker.internal.normal.KeyHistory.KEEP;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.measure.Sequential;
import dev.minos.checker.measure.internal.key.Key;
import dev.minos.checker.measure.internal.key.PeakMemory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Looks for an order that keeps the order within each process, for keys that blocks do not decide: depth first, the
 * operation invoked first tried first, with a memo of (how far each process is, state). An observation is taken as soon
 * as it holds, which can do no harm. Exponential in the number of processes, hence bounded.
 */
public final class SequentialSearch {
    private static final int MOST_CONFIGURATIONS = 100_000;
    private static final long MOST_CELLS = 20_000_000;
    /** A configuration without its cells: itself, its array's header, and its entry in the memo. */
    private static final long CONFIGURATION_BYTES = 96;

    private final KeyHistory h;
    /** Per process its operations in order. */
    private final int[][] sequences;

    private final Set<Configuration> seen = new HashSet<>();
    private final SearchBudget budget;
    private final PeakMemory memory;

    /** How many operations of each process are done, and the state they leave. */
    private record Configuration(int[] done, int state) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Configuration c && state == c.state && Arrays.equals(done, c.done);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(done) + state;
        }
    }

    private SequentialSearch(Key key, SearchBudget budget) {
        this.h = key.h;
        this.budget = budget;
        Map<Integer, List<Integer>> byProcess = new HashMap<>();
        for (int op = 0; op < h.size; op++) {
            byProcess.computeIfAbsent(key.process(op), p -> new ArrayList<>()).add(op);
        }
        this.sequences = byProcess.values().stream()
                .map(ops -> ops.stream().mapToInt(op -> op).toArray())
                .toArray(int[][]::new);
        this.memory = new PeakMemory(budget, CONFIGURATION_BYTES + (long) Integer.BYTES * sequences.length);
    }

    public static Sequential decide(Key key, SearchBudget budget) {
        SequentialSearch search = new SequentialSearch(key, budget);
        try {
            return switch (search.run()) {
                case YES -> Measures.SEQUENTIAL;
                case NO ->
                    Measures.notSequential(key.evidence(
                            "no order that keeps the order within each process explains all operations of this key"));
                case UNKNOWN -> Measures.sequentialUnknown("the search for an order took too much memory");
            };
        } catch (SearchBudget.Exceeded spent) {
            return Measures.sequentialUnknown(spent.reason());
        }
    }

    private Sequential.Answer run() {
        long most = Math.min(MOST_CONFIGURATIONS, MOST_CELLS / Math.max(1, sequences.length));
        Deque<Configuration> next = new ArrayDeque<>();
        next.push(observed(new int[sequences.length], h.initial));
        while (!next.isEmpty()) {
            budget.step();
            Configuration at = next.pop();
            if (finished(at)) {
                return Sequential.Answer.YES;
            }
            if (seen.add(at)) {
                // Counted before they are made: with n processes one expansion takes up to n * n cells.
                long[] heads = heads(at);
                long held = (long) seen.size() + next.size() + heads.length;
                if (held > most) {
                    return Sequential.Answer.UNKNOWN;
                }
                memory.hold(held);
                expand(at, heads, next);
            }
        }
        return Sequential.Answer.NO;
    }

    private boolean finished(Configuration at) {
        for (int p = 0; p < sequences.length; p++) {
            for (int i = at.done[p]; i < sequences[p].length; i++) {
                if (h.required(sequences[p][i])) {
                    return false;
                }
            }
        }
        return true;
    }

    /** The writes that can come next, each packed with its process, in the order of invocation. */
    private long[] heads(Configuration at) {
        long[] heads = new long[sequences.length];
        int count = 0;
        for (int p = 0; p < sequences.length; p++) {
            if (at.done[p] < sequences[p].length) {
                int op = sequences[p][at.done[p]];
                if (h.effect[op] != KEEP && h.holds(op, at.state)) {
                    heads[count++] = (long) op << 32 | p;
                }
            }
        }
        Arrays.sort(heads, 0, count);
        return Arrays.copyOf(heads, count);
    }

    /** Pushes what can follow, the one whose operation was invoked first on top. */
    private void expand(Configuration at, long[] heads, Deque<Configuration> next) {
        for (int i = heads.length - 1; i >= 0; i--) {
            budget.step();
            int[] done = at.done.clone();
            done[(int) heads[i]]++;
            next.push(observed(done, h.effect[(int) (heads[i] >>> 32)]));
        }
    }

    /** Takes every observation that holds; {@code done} is changed. */
    private Configuration observed(int[] done, int state) {
        for (int p = 0; p < sequences.length; p++) {
            int[] sequence = sequences[p];
            while (done[p] < sequence.length
                    && h.effect[sequence[done[p]]] == KEEP
                    && h.holds(sequence[done[p]], state)) {
                done[p]++;
            }
        }
        return new Configuration(done, state);
    }
}
