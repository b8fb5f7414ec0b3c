package dev.minos.scenario.internal.describe.promise;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.util.BitSet;
import java.util.Collection;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Removes from a history of sets the indeterminate changes that no read needs. A search would try every subset of them,
 * and the history is linearizable without them exactly if it is with them:
 *
 * <ul>
 *   <li>the indeterminate add of an element that no read shows, and the removes of that element;
 *   <li>an indeterminate remove that no read without the element can follow, except after an acknowledged remove.
 * </ul>
 */
public final class NeedlessChanges {
    private NeedlessChanges() {}

    /** @param history of {@code read}, {@code remove} and at most one {@code add} of each element */
    public static History removeFrom(History history, Collection<SetHistory> sets) {
        BitSet needless = new BitSet();
        for (SetHistory set : sets) {
            set.elements.stream()
                    .filter(element -> element.adds().size() == 1)
                    .flatMap(element -> of(element, set, history))
                    .forEach(needless::set);
        }
        return needless.isEmpty() ? history : history.select(i -> !needless.get(i));
    }

    private static Stream<Integer> of(SetHistory.Element element, SetHistory set, History history) {
        int added = set.addedBy(element);
        if (added == History.NEVER) {
            return Stream.concat(element.adds().stream(), element.removes().stream());
        }
        int removed = element.removes().stream()
                .filter(row -> history.outcome(row) == Outcome.OK && history.invoked(row) > added)
                .mapToInt(history::completed)
                .reduce(History.NEVER, Math::min);
        return element.removes().stream()
                .filter(row -> history.outcome(row) == Outcome.INFO)
                .filter(row -> IntStream.range(0, set.readsBefore(removed))
                        .noneMatch(read ->
                                history.completed(set.rows.get(read)) > history.invoked(row) && !element.isIn(read)));
    }
}
