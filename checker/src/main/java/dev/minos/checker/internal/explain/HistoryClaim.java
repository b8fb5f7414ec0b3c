package dev.minos.checker.internal.explain;

import dev.minos.checker.internal.minimize.Minimizer.Task;
import dev.minos.checker.internal.minimize.SubHistory;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.KeyHistory;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A claim that a sentence makes about the operations outside its proof. A proof shows that the history is violated, but
 * the cause that it suggests may exist only because operations were dropped. Operations are numbered as in the whole history.
 */
sealed interface HistoryClaim {
    /**
     * Returns null if the claim is true of the whole history. Otherwise it returns a task that leads to a better proof, or
     * {@code task} itself if it knows none.
     */
    @Nullable
    Task objection(ViolatedPart proof, Task task, Function<KeyHistory, Finding> decider);

    /** No omitted write of the value that {@code observer} saw can fall between {@code since} and the observer. */
    record NotRewritten(int since, int observer) implements HistoryClaim {
        /** Returns the omitted write that completed last, or -1 if the claim is true. */
        int omittedWrite(ViolatedPart proof) {
            KeyHistory h = proof.whole;
            int last = -1;
            boolean applies = h.guard[observer] == KeyHistory.EQUALS && h.invoked[since] < h.completed[observer];
            for (int op = 0; applies && op < h.size && h.invoked[op] < h.completed[observer]; op++) {
                int after = last < 0 ? h.invoked[since] : h.completed[last];
                last = h.effect[op] == h.guarded[observer] && h.completed[op] > after && proof.omits(op) ? op : last;
            }
            return last;
        }

        @Override
        public @Nullable Task objection(ViolatedPart proof, Task task, Function<KeyHistory, Finding> decider) {
            int write = omittedWrite(proof);
            if (write < 0) {
                return null;
            }
            Set<Integer> pinned = new HashSet<>(task.pinned());
            return pinned.add(proof.whole.source[write]) ? new Task(task.history(), task.violated(), pinned) : task;
        }
    }

    /** The refusal is at fault: the history is linearizable without it and the omitted ones, which may be wrong too. */
    record WronglyRefused(int refusal) implements HistoryClaim {
        @Override
        public @Nullable Task objection(ViolatedPart proof, Task task, Function<KeyHistory, Finding> decider) {
            SubHistory others = SubHistory.all(proof.whole);
            for (int op = 0; op < proof.whole.size; op++) {
                if (op == refusal || (proof.whole.guard[op] == KeyHistory.DIFFERS && proof.omits(op))) {
                    others.relax(op);
                }
            }
            KeyHistory rest = others.history();
            Finding found = decider.apply(rest);
            return switch (found.answer()) {
                case YES -> null;
                case NO -> new Task(rest, found, task.pinned());
                case UNKNOWN -> task;
            };
        }
    }
}
