package dev.minos.checker.internal.jepsen;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.invariant.Tally;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Members;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds, for each element of a set, the last read that contains it, the last that lacks it, and the operation that made
 * it known. Only reads that end after an element's first add began count for it. One thread.
 *
 * <p>A sweep visits an element only at the first read that counts for it after its presence has changed. One sweep goes
 * from the last read to begin to the first, and finds the last reads. Another goes by completion, and finds the first.
 */
final class SetSweep {
    /** Operations are numbers in the history, which ascend with their invocations, or {@link History#NONE}. */
    static final class Element {
        final @Nullable Object value;
        final int add;
        int knownBy = History.NONE;
        int lastPresent = History.NONE;
        int lastAbsent = History.NONE;
        private int number;
        private boolean onlyFailed;

        Element(@Nullable Object value, int add) {
            this.value = value;
            this.add = add;
            this.onlyFailed = add != History.NONE;
        }

        boolean isInitial() {
            return add == History.NONE;
        }

        boolean isStable() {
            return lastPresent > lastAbsent;
        }
    }

    private final History history;
    private final List<Element> elements = new ArrayList<>();
    private final Map<@Nullable Object, Element> byValue = new HashMap<>();

    /** Values, each with an early read that shows the oddity. */
    private final Map<@Nullable Object, Integer> unexpected = new LinkedHashMap<>();

    private final Map<@Nullable Object, Integer> duplicated = new LinkedHashMap<>();

    /** @param operations adds and successful reads, in the order of invocation */
    SetSweep(History history, int[] operations, Collection<?> initial, SearchBudget budget) {
        this.history = history;
        initial.forEach(value -> element(value, History.NONE));
        for (int op : operations) {
            budget.step();
            if (!isRead(op)) {
                Element element = element(history.values().get(history.argument(op)), op);
                element.onlyFailed &= history.outcome(op) == Outcome.FAIL;
                if (history.outcome(op) == Outcome.OK) {
                    know(element, op);
                }
            }
        }
        List<Integer> reads =
                Arrays.stream(operations).filter(this::isRead).boxed().toList();
        sweep(reads.stream().sorted(Comparator.reverseOrder()).toList(), budget);
        sweep(reads.stream().sorted(Comparator.comparingInt(history::completed)).toList(), budget);
    }

    /** In the order of their first adds. */
    List<Element> elements() {
        return elements;
    }

    /** Whether a read that began after the element was known lacks it. */
    boolean wasMissed(Element element) {
        return element.lastAbsent != History.NONE
                && (element.isInitial()
                        || (element.knownBy != History.NONE
                                && history.completed(element.knownBy) < history.invoked(element.lastAbsent)));
    }

    boolean isLost(Element element) {
        return !element.isStable() && wasMissed(element);
    }

    /** What no set should return, although {@code set-full} allows it. */
    void reportOddities(Tally tally) {
        report(tally, "duplicated", duplicated, " more than once", tally::tolerate);
        report(tally, "unexpected", unexpected, ", which no operation had tried to add", tally::tolerate);
        elements.stream()
                .filter(element -> element.onlyFailed && element.lastPresent != History.NONE)
                .findFirst()
                .ifPresent(element -> tally.tolerate(Proof.name(history, element.lastPresent) + " contains "
                        + Tally.text(element.value) + ", whose add failed; set-full accepts that. Record a timeout as"
                        + " :info, not as :fail"));
    }

    private void report(
            Tally tally, String name, Map<@Nullable Object, Integer> found, String oddity, Consumer<String> to) {
        tally.count(name, found.size());
        tally.values(name, found.keySet().stream());
        found.entrySet().stream()
                .min(Map.Entry.comparingByValue())
                .ifPresent(first -> to.accept(Proof.name(history, first.getValue()) + " contains "
                        + Tally.text(first.getKey()) + oddity + "; set-full accepts that"));
    }

    private boolean isRead(int op) {
        return history.f(op).equals(Operation.READ);
    }

    private Element element(@Nullable Object value, int add) {
        Element element = byValue.get(value);
        if (element == null) {
            element = new Element(value, add);
            element.number = elements.size();
            byValue.put(value, element);
            elements.add(element);
        }
        return element;
    }

    private void know(Element element, int op) {
        if (element.knownBy == History.NONE || history.completed(op) < history.completed(element.knownBy)) {
            element.knownBy = op;
        }
    }

    private boolean counts(int read, Element element) {
        return element.isInitial() || history.invoked(element.add) < history.completed(read);
    }

    private void sweep(List<Integer> reads, SearchBudget budget) {
        BitSet present = new BitSet();
        BitSet due = new BitSet();
        due.set(0, elements.size());
        Members before = Members.NONE;
        for (int read : reads) {
            budget.look();
            Members now = new Members(history.values().get(history.result(read)));
            List<?> appeared = now.minus(before);
            appeared.stream()
                    .filter(value -> !isExpected(value, read))
                    .forEach(value -> unexpected.merge(value, read, Math::min));
            now.duplicates().stream()
                    .filter(value -> isExpected(value, read))
                    .forEach(value -> duplicated.merge(value, read, Math::min));
            for (Object value :
                    Stream.concat(appeared.stream(), before.minus(now).stream()).toList()) {
                Element element = byValue.get(value);
                if (element != null) {
                    present.flip(element.number);
                    due.set(element.number);
                }
            }
            // Elements are in the order of their adds, so those for which a read counts are a prefix.
            for (int i = due.nextSetBit(0); i >= 0 && counts(read, elements.get(i)); i = due.nextSetBit(i)) {
                due.clear(i);
                Element element = elements.get(i);
                if (present.get(i)) {
                    element.lastPresent = Math.max(element.lastPresent, read);
                    know(element, read);
                } else {
                    element.lastAbsent = Math.max(element.lastAbsent, read);
                }
            }
            before = now;
        }
    }

    private boolean isExpected(@Nullable Object value, int read) {
        Element element = byValue.get(value);
        return element != null && counts(read, element);
    }
}
