package dev.minos.scenario.internal.describe.promise;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Members;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The history of one set, by element. Successful reads are numbered in the order of invocation, and an element keeps
 * only those at which its presence changes. Instances are immutable.
 */
public final class SetHistory {
    /** Ends the key of an element such as 1 if the set also has "1". */
    public static final String NO_STRING = " (no string)";

    /** {@code adds} and {@code removes} are rows that did not fail; {@code flips} are numbers of reads. */
    record Element(@Nullable Object value, List<Integer> adds, List<Integer> removes, List<Integer> flips) {
        boolean isIn(int read) {
            int at = Collections.binarySearch(flips, read);
            return (at < 0 ? ~at : at + 1) % 2 == 1;
        }
    }

    final List<Element> elements = new ArrayList<>();
    final List<Integer> rows = new ArrayList<>();
    private final List<Integer> invocations = new ArrayList<>();
    private final List<Integer> sizes = new ArrayList<>();
    private final Map<@Nullable Object, Integer> numbers = new HashMap<>();
    private final History history;
    private Members last = Members.NONE;

    private SetHistory(History history) {
        this.history = history;
    }

    /** Returns the sets of a history, by key. */
    public static Map<@Nullable Object, SetHistory> of(History history) {
        Map<@Nullable Object, SetHistory> sets = new HashMap<>();
        for (int row = 0; row < history.size(); row++) {
            Operation operation = history.operation(row);
            sets.computeIfAbsent(operation.key(), key -> new SetHistory(history))
                    .add(row, operation);
        }
        return sets;
    }

    private void add(int row, Operation operation) {
        if (operation.f().equals("add") || operation.f().equals("remove")) {
            Element element = element(operation.argument());
            if (operation.outcome() != Outcome.FAIL) {
                (operation.f().equals("add") ? element.adds : element.removes).add(row);
            }
        } else if (!operation.f().equals(Operation.READ)) {
            throw new IllegalArgumentException("a set has no " + operation.f());
        } else if (operation.outcome() == Outcome.OK) {
            Members now = operation.result() instanceof Collection<?> read ? new Members(read) : Members.NONE;
            now.minus(last).forEach(value -> element(value).flips.add(rows.size()));
            last.minus(now).forEach(value -> element(value).flips.add(rows.size()));
            last = now;
            rows.add(row);
            invocations.add(operation.invoked());
            sizes.add(now.size());
        }
    }

    private Element element(@Nullable Object value) {
        if (numbers.putIfAbsent(value, elements.size()) == null) {
            elements.add(new Element(value, new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
        }
        return elements.get(number(value));
    }

    /** Returns the number of an element that the history names. */
    public int number(@Nullable Object value) {
        return Objects.requireNonNull(numbers.get(value));
    }

    public String describe(BitSet members) {
        return members.stream()
                .mapToObj(i -> String.valueOf(elements.get(i).value))
                .toList()
                .toString();
    }

    /** Returns whether the read returned exactly the elements with these numbers. */
    public boolean returned(Operation operation, BitSet members) {
        int read = Collections.binarySearch(invocations, operation.invoked());
        boolean same = read >= 0 && sizes.get(read) == members.cardinality();
        for (int i = members.length() - 1; same && i >= 0; i = members.previousSetBit(i - 1)) {
            same = elements.get(i).isIn(read);
        }
        return same;
    }

    /** Passes on each element as a register, whose key is the prefix and the element. */
    public void addTo(Presence presence, String prefix) {
        for (Element element : elements) {
            if (element.adds.isEmpty() && element.removes.isEmpty() && element.flips.isEmpty()) {
                continue;
            }
            String name = String.valueOf(element.value);
            String key = prefix + name + (!name.equals(element.value) && numbers.containsKey(name) ? NO_STRING : "");
            element.adds.forEach(row -> presence.changes(row, key, "in"));
            element.removes.forEach(row -> presence.changes(row, key, null));
            decisiveReads(element).stream()
                    .forEach(read -> presence.shows(rows.get(read), key, element.isIn(read) ? "in" : null));
        }
    }

    /**
     * Reads that can be explained only if all can. An element with one add is present during one interval. Of the reads
     * that contain it, the first to complete and the last to begin bound that interval. A read without it fits if it began
     * before the add. If it began when the element was certainly added, it follows the interval, and the first to complete
     * stands for all. The reads around each change, and the last one, tell a lost element from a stale read.
     */
    private BitSet decisiveReads(Element element) {
        BitSet reads = new BitSet();
        reads.set(element.adds.size() > 1 ? 0 : Math.max(0, rows.size() - 1), rows.size());
        element.flips.forEach(read -> reads.set(Math.max(0, read - 1), read + 1));
        int added = addedBy(element);
        if (element.adds.size() == 1 && added != History.NEVER) {
            int begun = Math.min(added, history.invoked(element.adds.get(0)));
            int after = readsBefore(added);
            reads.set(readsBefore(begun), after);
            earliest(element, firstWith(element), reads);
            int lacking = element.flips.stream()
                    .filter(read -> read > after)
                    .findFirst()
                    .orElse(rows.size());
            earliest(element, element.isIn(after) ? lacking : after, reads);
        }
        return reads;
    }

    /** Returns the first completion of an acknowledged add of the element, or of a read that contains it. */
    int addedBy(Element element) {
        return element.adds.stream()
                .filter(row -> history.outcome(row) == Outcome.OK)
                .mapToInt(history::completed)
                .reduce(earliest(element, firstWith(element), new BitSet()), Math::min);
    }

    private int firstWith(Element element) {
        return element.flips.isEmpty() ? rows.size() : element.flips.get(0);
    }

    /**
     * Returns the first completion among the read {@code from} and the later ones that agree with it. Each candidate is
     * marked in {@code candidates}.
     */
    private int earliest(Element element, int from, BitSet candidates) {
        int first = History.NEVER;
        for (int read = from; read < rows.size() && invocations.get(read) < first; read++) {
            if (element.isIn(read) == element.isIn(from) && history.completed(rows.get(read)) < first) {
                first = history.completed(rows.get(read));
                candidates.set(read);
            }
        }
        return first;
    }

    int readsBefore(int position) {
        int at = Collections.binarySearch(invocations, position);
        return at < 0 ? ~at : at;
    }
}
