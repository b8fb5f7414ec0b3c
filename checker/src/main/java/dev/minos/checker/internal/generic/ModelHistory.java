package dev.minos.checker.internal.generic;

import dev.minos.checker.Model;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.order.EventRanks;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.EqualTimes;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One object's operations for a model given by steps: as in {@link KeyHistory}, moments are ranks, and an operation
 * completed {@link KeyHistory#NEVER} is optional.
 */
public final class ModelHistory {
    static final int NEVER = KeyHistory.NEVER;

    /**
     * The operations in the order of invocation. An optional operation has the outcome INFO, so no model looks at its
     * result.
     */
    public final List<Operation> operations;

    /** The moments of invocation and of completion. */
    public final int[] begun;

    public final int[] completed;
    /** At each moment the operation invoked ({@code k}) or completed ({@code ~k}). */
    public final int[] events;

    /** The position of each invocation in the history. */
    public final int[] invoked;

    /**
     * For each operation, the required ones that its client completed at the time at which it invoked this one. The
     * array is null if the positions already imply all of these, or if the order of the clients is not to be kept.
     */
    public final int @Nullable [][] predecessors;

    private final @Nullable EqualTimes ties;

    /** Creates the history, which takes over and changes the array {@code completed}. */
    private ModelHistory(List<Operation> operations, int[] invoked, int[] completed, @Nullable EqualTimes ties) {
        this.ties = ties;
        this.predecessors =
                ties == null ? null : overlapping(ties.predecessors(invoked, completed), invoked, completed);
        this.operations = operations;
        this.invoked = invoked;
        this.begun = invoked.clone();
        this.completed = completed;
        this.events = EventRanks.rank(begun, completed);
    }

    private static int @Nullable [][] overlapping(int[][] predecessors, int[] invoked, int[] completed) {
        for (int op = 0; op < invoked.length; op++) {
            for (int before : predecessors[op]) {
                if (completed[before] > invoked[op]) {
                    return predecessors;
                }
            }
        }
        return null;
    }

    /**
     * Returns a copy in which the operations of each client also keep their order among equal times. All parts of the
     * copy keep that order too.
     */
    public ModelHistory keeping(EqualTimes order) {
        return rank(new ArrayList<>(operations), order);
    }

    public int size() {
        return operations.size();
    }

    public boolean required(int op) {
        return completed[op] != NEVER;
    }

    /**
     * Returns a history of the operations that say something. It leaves out failures that constrain nothing and
     * observations without a response.
     */
    public static ModelHistory of(Model<?> model, List<Operation> operations) {
        List<Operation> telling = new ArrayList<>(operations.size());
        for (Operation operation : operations) {
            if (tells(model, operation)) {
                telling.add(operation);
            }
        }
        return rank(telling, null);
    }

    /**
     * Returns the given rows of a history, which must ascend. Each use of an operation decodes it again, so that none
     * takes memory.
     */
    public static ModelHistory encoded(History history, int[] rows) {
        List<Operation> operations = new AbstractList<>() {
            @Override
            public Operation get(int op) {
                return history.operation(rows[op]);
            }

            @Override
            public int size() {
                return rows.length;
            }
        };
        return new ModelHistory(
                operations,
                Arrays.stream(rows).map(history::invoked).toArray(),
                Arrays.stream(rows).map(history::completed).toArray(),
                null);
    }

    public static boolean tells(Model<?> model, Operation operation) {
        return switch (operation.outcome()) {
            case OK -> true;
            case INFO -> !model.observes(operation);
            case FAIL -> model.constrains(operation);
        };
    }

    /** Returns, for each operation, the last invoked of the {@code chosen} ones that precede it, or -1 if none does. */
    public int[] latestBefore(IntPredicate chosen) {
        int[] latest = new int[size()];
        int last = -1;
        for (int event : events) {
            if (event >= 0) {
                latest[event] = last;
            } else if (~event > last && chosen.test(~event)) {
                last = ~event;
            }
        }
        return latest;
    }

    /** Returns a history of the operations, and sorts the given list in place. */
    private static ModelHistory rank(List<Operation> operations, @Nullable EqualTimes ties) {
        operations.sort((a, b) -> Integer.compare(a.invoked(), b.invoked()));
        int[] begun = new int[operations.size()];
        int[] completed = new int[operations.size()];
        for (int op = 0; op < begun.length; op++) {
            Operation operation = operations.get(op);
            begun[op] = operation.invoked();
            completed[op] = operation.outcome() == Outcome.INFO ? NEVER : operation.completed();
        }
        return new ModelHistory(List.copyOf(operations), begun, completed, ties);
    }

    /**
     * Returns a copy in which {@code ops} are relaxed: an observation is left out, and a mutator gets an unknown
     * outcome.
     */
    public ModelHistory relaxed(Model<?> model, int... ops) {
        List<Operation> fewer = new ArrayList<>(operations);
        for (int op : ops) {
            fewer.set(op, unknown(operations.get(op)));
        }
        fewer.removeIf(operation -> operation.outcome() == Outcome.INFO && model.observes(operation));
        return rank(fewer, ties);
    }

    /** Returns what is known at {@code moment}: later operations are gone, and open ones have an unknown outcome. */
    ModelHistory prefix(Model<?> model, int moment) {
        List<Operation> fewer = new ArrayList<>();
        for (int op = 0; op < size(); op++) {
            if (begun[op] <= moment) {
                fewer.add(required(op) && completed[op] > moment ? unknown(operations.get(op)) : operations.get(op));
            }
        }
        fewer.removeIf(operation -> operation.outcome() == Outcome.INFO && model.observes(operation));
        return rank(fewer, ties);
    }

    /**
     * Returns a copy without the operations that are {@code gone}, and with those that are {@code doubtful} relaxed.
     */
    public ModelHistory without(Model<?> model, IntPredicate gone, IntPredicate doubtful) {
        List<Operation> fewer = new ArrayList<>();
        for (int op = 0; op < size(); op++) {
            boolean relaxed = doubtful.test(op);
            if (!gone.test(op) && !(relaxed && model.observes(operations.get(op)))) {
                fewer.add(relaxed ? unknown(operations.get(op)) : operations.get(op));
            }
        }
        return rank(fewer, ties);
    }

    private static Operation unknown(Operation o) {
        return new Operation(
                o.index(),
                o.process(),
                o.f(),
                o.key(),
                o.argument(),
                o.expected(),
                null,
                Outcome.INFO,
                o.mode(),
                o.node(),
                -1,
                null,
                false,
                false,
                null,
                o.invoked(),
                NEVER,
                o.invokedNanos(),
                -1);
    }
}
