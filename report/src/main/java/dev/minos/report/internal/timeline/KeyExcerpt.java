package dev.minos.report.internal.timeline;

import dev.minos.history.History;
import dev.minos.history.internal.column.Partition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Consecutive operations of one key, so that a timeline has no hidden gaps.
 *
 * @param before how many earlier operations of the key are left out
 * @param operations their numbers in the history
 */
record KeyExcerpt(int key, int total, int before, List<Integer> operations) {
    /** At most {@code limit} operations. The keys of the cited indexes share them first; the busiest keys follow. */
    static List<KeyExcerpt> of(History history, Set<Integer> cited, int limit) {
        Partition keys = history.byKey();
        int[] firstCited = new int[keys.size()];
        Arrays.setAll(
                firstCited,
                part -> IntStream.range(0, keys.operations(part))
                        .filter(j -> cited.contains(history.index(keys.operation(part, j))))
                        .findFirst()
                        .orElse(-1));
        // Small cited keys come first, because the large ones get what these do not use.
        List<Integer> parts = IntStream.range(0, keys.size())
                .boxed()
                .sorted(Comparator.<Integer, Boolean>comparing(part -> firstCited[part] < 0)
                        .thenComparingInt(part -> (firstCited[part] < 0 ? -1 : 1) * keys.operations(part)))
                .toList();
        int sharing = (int) Arrays.stream(firstCited).filter(j -> j >= 0).count();
        int left = limit;
        List<KeyExcerpt> excerpts = new ArrayList<>();
        for (int part : parts) {
            int total = keys.operations(part);
            int size = Math.min(total, left / Math.max(1, sharing--));
            int from = Math.max(0, Math.min(total - size, firstCited[part] - size / 4));
            if (size > 0) {
                List<Integer> operations = IntStream.range(from, from + size)
                        .mapToObj(j -> keys.operation(part, j))
                        .toList();
                excerpts.add(new KeyExcerpt(keys.key(part), total, from, operations));
            }
            left -= size;
        }
        return excerpts;
    }

    boolean isWhole() {
        return operations.size() == total;
    }
}
