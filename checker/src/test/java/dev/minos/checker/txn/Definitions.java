package dev.minos.checker.txn;

import dev.minos.checker.txn.TinyHistory.Step;
import dev.minos.checker.txn.TinyHistory.Txn;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * The levels by brute force, without a dependency graph: tries each fate of the indeterminate transactions, each commit
 * order, and each set of earlier transactions that a transaction may see. As in Elle, every level above read committed
 * includes it, so all reads of a list are prefixes of one order.
 */
final class Definitions {
    private final TinyHistory history;
    private final List<Txn> order = new ArrayList<>();
    private final Set<IsolationLevel> holding = EnumSet.noneOf(IsolationLevel.class);

    private Definitions(TinyHistory history) {
        this.history = history;
    }

    static Set<IsolationLevel> holding(TinyHistory history) {
        Definitions definitions = new Definitions(history);
        definitions.permute(history.all());
        return definitions.holding;
    }

    private void permute(List<Txn> rest) {
        if (rest.stream().allMatch(Txn::indeterminate)) {
            boolean dirty = IntStream.range(0, order.size()).allMatch(i -> readsWrittenStates(i, true));
            boolean clean = IntStream.range(0, order.size()).allMatch(i -> readsWrittenStates(i, false));
            IsolationLevel.decided().stream()
                    .filter(level -> !holding.contains(level)
                            && (level.name().endsWith("UNCOMMITTED") ? dirty : clean)
                            && allows(level))
                    .forEach(holding::add);
        }
        for (int i = 0; i < rest.size(); i++) {
            List<Txn> others = new ArrayList<>(rest);
            order.add(others.remove(i));
            permute(others);
            order.remove(order.size() - 1);
        }
    }

    private boolean allows(IsolationLevel level) {
        String name = level.name();
        BiPredicate<Txn, Txn> precedes = (a, b) -> name.startsWith("STR")
                && !a.indeterminate()
                && a.completed() < b.invoked()
                && (!name.contains("SESSION") || a.process() == b.process());
        for (int i = 0; i < order.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (precedes.test(order.get(i), order.get(j))) {
                    return false;
                }
            }
        }
        return name.contains("COMMITTED") || canSee(0, new int[order.size()], level, precedes);
    }

    /** Each read returns a state that its key goes through: any if dirty, otherwise one from before the reader ends. */
    private boolean readsWrittenStates(int reader, boolean dirty) {
        for (Step step : order.get(reader).steps()) {
            List<Long> state = new ArrayList<>();
            boolean found = step.read().isEmpty() || (dirty && !history.lists());
            for (Txn txn : order.subList(0, dirty ? order.size() : reader + 1)) {
                for (long value : txn.writes(step.key())) {
                    state.add(value);
                    found |= history.shown(state).equals(step.read());
                }
            }
            if (!found) {
                return false;
            }
        }
        return true;
    }

    private boolean canSee(int at, int[] visible, IsolationLevel level, BiPredicate<Txn, Txn> precedes) {
        if (at == order.size()) {
            return true;
        }
        for (int set = 0; set < 1 << at; set++) {
            visible[at] = set;
            if (isLegal(at, visible, level, precedes)
                    && explains(at, set)
                    && canSee(at + 1, visible, level, precedes)) {
                return true;
            }
        }
        return false;
    }

    private boolean isLegal(int at, int[] visible, IsolationLevel level, BiPredicate<Txn, Txn> precedes) {
        int set = visible[at];
        boolean snapshot = level.name().contains("SNAPSHOT");
        boolean serial = level.name().contains("SERIALIZABLE") || level == IsolationLevel.REPEATABLE_READ;
        for (int i = 0; i < at; i++) {
            Txn other = order.get(i);
            boolean required =
                    serial || precedes.test(other, order.get(at)) || (snapshot && conflict(other, order.get(at)));
            boolean sees = (set >> i & 1) != 0;
            if (sees ? level.name().contains("CAUSAL") && (visible[i] & ~set) != 0 : required) {
                return false;
            }
        }
        return !snapshot || (set & (set + 1)) == 0;
    }

    private static boolean conflict(Txn one, Txn other) {
        return one.steps().stream()
                .anyMatch(step -> step.value() > 0 && !other.writes(step.key()).isEmpty());
    }

    private boolean explains(int at, int set) {
        for (int key = 0; key < 2 && !order.get(at).indeterminate(); key++) {
            List<Long> state = new ArrayList<>();
            for (int i = 0; i < at; i++) {
                state.addAll((set >> i & 1) == 0 ? List.of() : order.get(i).writes(key));
            }
            for (Step step : order.get(at).steps()) {
                if (step.key() == key && step.value() > 0) {
                    state.add(step.value());
                } else if (step.key() == key && !history.shown(state).equals(step.read())) {
                    return false;
                }
            }
        }
        return true;
    }
}
