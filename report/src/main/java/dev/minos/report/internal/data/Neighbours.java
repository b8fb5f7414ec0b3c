package dev.minos.report.internal.data;

import dev.minos.history.History;
import dev.minos.history.internal.column.Partition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The operations next to an operation: what the same client did before and after it, and what happened to the same key
 * just before, meanwhile and just after. {@code operations.js} follows the same rules among the operations on a page.
 */
public final class Neighbours {
    /** Of the operations that overlap one on its key, the nearest so many. */
    static final int OVERLAPPING = 6;
    /** So many earlier operations of the key are looked at; what still goes on from before them is not found. */
    private static final int LOOKED_BACK = 60;

    private final History history;
    private final int[] beforeOfClient;
    private final int[] afterOfClient;
    /** For each operation, the numbers of all operations on its key, ascending. */
    private final int[][] onKey;
    /** Where in {@link #onKey} an operation stands. */
    private final int[] place;

    public Neighbours(History history) {
        this.history = history;
        int n = history.size();
        beforeOfClient = new int[n];
        afterOfClient = new int[n];
        Arrays.fill(afterOfClient, -1);
        Map<Integer, Integer> last = new HashMap<>();
        for (int i = 0; i < n; i++) {
            Integer before = last.put(history.process(i), i);
            beforeOfClient[i] = before == null ? -1 : before;
            if (before != null) {
                afterOfClient[before] = i;
            }
        }
        place = new int[n];
        onKey = new int[n][];
        Partition keys = history.byKey();
        for (int key = 0; key < keys.size(); key++) {
            int[] its = new int[keys.operations(key)];
            for (int j = 0; j < its.length; j++) {
                its[j] = keys.operation(key, j);
                onKey[its[j]] = its;
                place[its[j]] = j;
            }
        }
    }

    /** The neighbours of an operation, each once, in no particular order. */
    List<Integer> of(int i) {
        List<Integer> found = new ArrayList<>();
        addIfAny(found, beforeOfClient[i]);
        addIfAny(found, afterOfClient[i]);
        earlierOnKey(i, found);
        laterOnKey(i, found);
        return found.stream().distinct().toList();
    }

    private static void addIfAny(List<Integer> found, int i) {
        if (i >= 0) {
            found.add(i);
        }
    }

    private void earlierOnKey(int i, List<Integer> found) {
        int[] its = onKey[i];
        int last = -1;
        int overlapping = 0;
        for (int at = place[i] - 1; at >= Math.max(0, place[i] - LOOKED_BACK); at--) {
            int other = its[at];
            if (history.completed(other) < history.invoked(i)) {
                last = last < 0 || history.completed(other) > history.completed(last) ? other : last;
            } else if (overlapping++ < OVERLAPPING) {
                found.add(other);
            }
        }
        addIfAny(found, last);
    }

    private void laterOnKey(int i, List<Integer> found) {
        int[] its = onKey[i];
        int overlapping = 0;
        for (int at = place[i] + 1; at < its.length; at++) {
            int other = its[at];
            if (history.invoked(other) > history.completed(i)) {
                found.add(other);
                return;
            }
            if (overlapping++ == OVERLAPPING) {
                return;
            }
            found.add(other);
        }
    }

    /** What else happened to the key of these operations between the first and the last of them, the latest so many. */
    List<Integer> onSameKeyDuring(List<Integer> operations, int most) {
        if (operations.isEmpty()) {
            return List.of();
        }
        int first = operations.stream().mapToInt(Integer::intValue).min().orElse(0);
        int last = operations.stream().mapToInt(Integer::intValue).max().orElse(0);
        int[] its = onKey[last];
        List<Integer> found = new ArrayList<>();
        int at = place[last] + 1;
        while (at < its.length && history.invoked(its[at]) < history.completed(last) && found.size() < OVERLAPPING) {
            found.add(its[at++]);
        }
        for (at = place[last] - 1; at >= 0 && its[at] >= first && found.size() < most; at--) {
            found.add(its[at]);
        }
        return found;
    }
}
