package dev.minos.checker.internal.order;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * Tries to rearrange the linearization of a register so that it also keeps the order of each client among equal times.
 *
 * <p>A blind write and what follows it up to the next one form a block, which is legal wherever it stands. So the blocks
 * need only be sorted topologically, by real time and by the clients' orders. If values are unique, the blocks are the same in
 * every linearization, and this finds an order whenever there is one. One thread, one key.
 */
public final class BlockOrder {
    /** Per block, its last invocation and its first completion. Block 0 needs the initial value. */
    private final int[] lastInvoked;

    private final int[] firstCompleted;
    private final List<List<Integer>> successors = new ArrayList<>();
    private final int[] waitsFor;
    private final boolean[] isPlaced;

    private BlockOrder(int blocks) {
        lastInvoked = new int[blocks];
        firstCompleted = new int[blocks];
        Arrays.fill(firstCompleted, History.NEVER);
        waitsFor = new int[blocks];
        isPlaced = new boolean[blocks];
        for (int block = 0; block < blocks; block++) {
            successors.add(new ArrayList<>(0));
        }
    }

    /**
     * @param predecessors by position in the witness, the positions of the operations that its client puts before it
     * @param witness a linearization of one key, as numbers of operations
     */
    public static boolean exists(History history, int[][] predecessors, List<Integer> witness) {
        int[] invoked = new int[witness.size()];
        int[] completed = new int[invoked.length];
        int[] block = new int[invoked.length];
        // Observations of one state share a step, since they may be in any order.
        int[] step = new int[invoked.length];
        int blocks = 0;
        for (int i = 0, updates = 0; i < invoked.length; i++) {
            int op = witness.get(i);
            boolean isBlind =
                    history.f(op).equals(Operation.WRITE) || history.f(op).equals(Operation.DELETE);
            boolean isUpdate = !history.f(op).equals(Operation.READ) && history.outcome(op) != Outcome.FAIL;
            blocks += isBlind ? 1 : 0;
            updates += isUpdate ? 1 : 0;
            invoked[i] = history.invoked(op);
            completed[i] = history.completed(op);
            block[i] = blocks;
            step[i] = 2 * updates + (isUpdate ? 0 : 1);
        }
        BlockOrder order = new BlockOrder(blocks + 1);
        for (int i = 0; i < invoked.length; i++) {
            order.lastInvoked[block[i]] = Math.max(order.lastInvoked[block[i]], invoked[i]);
            order.firstCompleted[block[i]] = Math.min(order.firstCompleted[block[i]], completed[i]);
            for (int before : predecessors[i]) {
                if (block[before] == block[i] ? step[before] > step[i] : block[i] == 0) {
                    return false;
                } else if (block[before] != block[i] && block[before] != 0) {
                    order.successors.get(block[before]).add(block[i]);
                    order.waitsFor[block[i]]++;
                }
            }
        }
        return order.sort();
    }

    /** A block may come next once no other remaining one completes before its last invocation. That never becomes untrue. */
    private boolean sort() {
        int[] byCompletion = sorted(firstCompleted);
        int[] byInvocation = sorted(lastInvoked);
        boolean[] isInTime = new boolean[waitsFor.length];
        Deque<Integer> ready = new ArrayDeque<>();
        int first = 0;
        int second = 0;
        int invoked = 0;
        for (int placed = 0; placed < byCompletion.length; placed++) {
            first = remaining(byCompletion, first);
            second = remaining(byCompletion, Math.max(second, first + 1));
            int urgent = byCompletion[first];
            while (invoked < byInvocation.length && lastInvoked[byInvocation[invoked]] < firstCompleted[urgent]) {
                admit(byInvocation[invoked++], isInTime, ready);
            }
            if (second >= byCompletion.length || lastInvoked[urgent] < firstCompleted[byCompletion[second]]) {
                admit(urgent, isInTime, ready);
            }
            if (ready.isEmpty()) {
                return false;
            }
            int next = ready.pop();
            isPlaced[next] = true;
            for (int later : successors.get(next)) {
                if (--waitsFor[later] == 0 && isInTime[later]) {
                    ready.push(later);
                }
            }
        }
        return true;
    }

    private void admit(int block, boolean[] isInTime, Deque<Integer> ready) {
        if (!isInTime[block] && waitsFor[block] == 0) {
            ready.push(block);
        }
        isInTime[block] = true;
    }

    private int remaining(int[] blocks, int from) {
        int at = from;
        while (at < blocks.length && isPlaced[blocks[at]]) {
            at++;
        }
        return at;
    }

    /** The blocks but the first, which the linearization shows to fit at the start. */
    private static int[] sorted(int[] times) {
        long[] blocks = new long[times.length - 1];
        Arrays.setAll(blocks, i -> (long) times[i + 1] << 32 | (i + 1));
        Arrays.sort(blocks);
        return Arrays.stream(blocks).mapToInt(block -> (int) block).toArray();
    }
}
