package dev.minos.checker.internal.invariant;

import dev.minos.checker.Counterexample;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The last read of a set contains every acknowledged element and only elements whose add was attempted, as Jepsen's
 * {@code checker/set} demands. Earlier reads are not looked at. An add acknowledged after the last read began is not
 * proved lost by that read, so it makes the key unknown. Linear.
 */
public final class FinalSet implements Invariant {
    /** How many elements a sentence names, and how many adds a counterexample shows. */
    private static final int SHOWN = 5;

    /** The elements of a read: none for nil, one for a value that is not a collection. */
    public static Set<@Nullable Object> elements(@Nullable Object read) {
        Set<@Nullable Object> elements = new LinkedHashSet<>();
        if (read instanceof Collection<?> collection) {
            elements.addAll(collection);
        } else if (read != null) {
            elements.add(read);
        }
        return elements;
    }

    @Override
    public List<String> warnings(History history) {
        return SetDuplicates.find(history, true);
    }

    @Override
    public String engine() {
        return "final read";
    }

    @Override
    public void validate(History history) {
        Invariant.requireFunctions("set-final", history, List.of("add", Operation.READ));
    }

    @Override
    public Result check(History history, int[] operations, @Nullable Object initial, Tally tally, SearchBudget budget) {
        int last = -1;
        for (int op : operations) {
            if (history.f(op).equals(Operation.READ) && (last < 0 || history.completed(op) > history.completed(last))) {
                last = op;
            }
        }
        if (last < 0) {
            return Result.unknown("the set was never read; end the test with a read");
        }
        Comparison comparison = new Comparison(history, history.operation(last), elements(initial));
        for (int op : operations) {
            budget.step();
            if (history.f(op).equals("add")) {
                comparison.add(op);
            }
        }
        return comparison.result(tally);
    }

    /** The adds of one key against its last read. */
    private static final class Comparison {
        private final History history;
        private final Operation read;
        private final Set<@Nullable Object> present;
        private final Set<@Nullable Object> unexpected;
        private final Set<@Nullable Object> onlyFailed;
        private final Set<@Nullable Object> acknowledged;
        private final Set<@Nullable Object> late = new LinkedHashSet<>();

        /** Each lost element with its add; {@link History#NONE} for an initial element. */
        private final Map<@Nullable Object, Integer> lost = new LinkedHashMap<>();

        Comparison(History history, Operation read, Set<@Nullable Object> initial) {
            this.history = history;
            this.read = read;
            present = elements(read.result());
            unexpected = new LinkedHashSet<>(present);
            unexpected.removeAll(initial);
            onlyFailed = new LinkedHashSet<>(unexpected);
            acknowledged = new HashSet<>(initial);
            initial.stream().filter(element -> !present.contains(element)).forEach(e -> lost.put(e, History.NONE));
        }

        void add(int op) {
            Object element = history.values().get(history.argument(op));
            unexpected.remove(element);
            if (history.outcome(op) != Outcome.FAIL) {
                onlyFailed.remove(element);
            }
            if (history.outcome(op) != Outcome.OK) {
                return;
            }
            acknowledged.add(element);
            if (!present.contains(element) && history.completed(op) < read.invoked()) {
                lost.putIfAbsent(element, op);
            } else if (!present.contains(element)) {
                late.add(element);
            }
        }

        Result result(Tally tally) {
            if (!lost.isEmpty() || !unexpected.isEmpty()) {
                return Result.violated(explain());
            }
            if (!late.isEmpty()) {
                return Result.unknown("the last read (index " + read.index() + ") is not final: it lacks " + named(late)
                        + ", acknowledged only after it began; end the test with a read");
            }
            if (!onlyFailed.isEmpty()) {
                tally.tolerate("the last read contains " + named(onlyFailed) + ", whose add failed. Like Jepsen's"
                        + " checker/set, set-final accepts that; the model set does not. Record a timeout as :info, not"
                        + " as :fail");
            }
            return Result.valid();
        }

        private Counterexample explain() {
            List<Operation> shown = new ArrayList<>(List.of(read));
            Map<Integer, String> roles = new HashMap<>(Map.of(read.index(), "the last read"));
            lost.values().stream().filter(op -> op != History.NONE).limit(SHOWN).forEach(op -> {
                shown.add(history.operation(op));
                roles.put(history.index(op), "acknowledged, then lost");
            });
            Operation evidence = shown.size() > 1 ? shown.get(1) : null;
            shown.sort(Comparator.comparingInt(Operation::invoked));
            StringJoiner faults = new StringJoiner(" and ");
            if (!lost.isEmpty()) {
                faults.add("lacks " + lost.size() + " of " + acknowledged.size() + " acknowledged elements (lost: "
                        + named(lost.keySet()) + ")");
            }
            if (!unexpected.isEmpty()) {
                faults.add("contains " + Phrases.count(unexpected.size(), "element")
                        + " that no operation added (unexpected: " + named(unexpected) + ")");
            }
            return new Counterexample(
                    read.key(),
                    shown,
                    roles,
                    lost.isEmpty() ? Counterexample.Kind.VALUE_FROM_NOWHERE : Counterexample.Kind.LOST_WRITE,
                    Phrases.capitalized(Phrases.operation(read)) + ", the last one, " + faults,
                    read,
                    evidence,
                    -1);
        }

        private static String named(Set<@Nullable Object> elements) {
            StringJoiner names = new StringJoiner(", ", "", elements.size() > SHOWN ? ", …" : "");
            elements.stream().limit(SHOWN).forEach(element -> names.add(Phrases.shortened(Phrases.value(element))));
            return names.toString();
        }
    }
}
