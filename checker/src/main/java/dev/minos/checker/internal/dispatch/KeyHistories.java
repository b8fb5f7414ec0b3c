package dev.minos.checker.internal.dispatch;

import static dev.minos.checker.internal.normal.KeyHistory.ABSENT;
import static dev.minos.checker.internal.normal.KeyHistory.ANY;
import static dev.minos.checker.internal.normal.KeyHistory.DIFFERS;
import static dev.minos.checker.internal.normal.KeyHistory.EQUALS;
import static dev.minos.checker.internal.normal.KeyHistory.KEEP;

import dev.minos.checker.Model;
import dev.minos.checker.NilRead;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.InitialValues;
import dev.minos.checker.internal.normal.FailedCas;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.order.EventRanks;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Partition;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Translates the keys of a recorded history of a register model into normal form (docs/design/checker.md, "Normal
 * form"). The time is linear in the key's operations. Each deciding thread has its own instance.
 */
public final class KeyHistories {
    private static final byte READ = 0;
    private static final byte WRITE = 1;
    private static final byte DELETE = 2;
    private static final byte CAS = 3;

    private final History history;
    private final Partition partition;
    private final FailedCas failedCas;
    private final byte[] kinds;
    private final InitialValues initialValues;
    private final boolean nilReadsSayNothing;

    /** The history's numbers of the initial values that occur in it. */
    private final Map<Object, Integer> initialNumbers;

    /** For each value of the history, its number within the current key; 0 if the key has not met it. */
    private final int[] local;

    private int[] met = new int[16];
    private int metCount;
    private int values;

    /** The result of {@link History#prefetch}, which is stored so that the compiler does not drop the call. */
    int prefetched;

    public KeyHistories(History history, Partition partition, FailedCas failedCas, Model<?> model) {
        this.history = history;
        this.partition = partition;
        this.failedCas = failedCas;
        this.local = new int[history.values().size()];
        this.initialValues = ConfiguredModel.of(model).values();
        this.nilReadsSayNothing = ConfiguredModel.of(model).nilRead() == NilRead.ANY;
        this.initialNumbers = numbers(initialValues.all(), history.values());
        this.kinds = new byte[history.functions().size()];
        for (int i = 0; i < kinds.length; i++) {
            kinds[i] = kind(history.functions().get(i));
        }
        rejectUnknown(model);
    }

    private static Map<Object, Integer> numbers(Set<Object> wanted, Values values) {
        Map<Object, Integer> numbers = new HashMap<>();
        if (wanted.size() == 1) { // Comparing bytes is cheaper than decoding every value.
            wanted.forEach(value -> numbers.put(value, values.find(value)));
            return numbers;
        }
        for (int id = 1; id < values.size() && numbers.size() < wanted.size(); id++) {
            Object value = values.get(id);
            if (value != null && wanted.contains(value)) {
                numbers.put(value, id);
            }
        }
        return numbers;
    }

    /** Returns what the part's key holds before its first operation. */
    private @Nullable Object initialValue(int part) {
        return initialValues.of(PartCheck.key(history, partition, part));
    }

    private static byte kind(String f) {
        return switch (f) {
            case Operation.READ -> READ;
            case Operation.WRITE -> WRITE;
            case Operation.DELETE -> DELETE;
            case Operation.CAS -> CAS;
            default -> -1;
        };
    }

    private void rejectUnknown(Model<?> model) {
        boolean all = true;
        for (byte kind : kinds) {
            all &= kind >= 0;
        }
        for (int op = 0; op < history.size() && !all; op++) {
            if (kinds[history.function(op)] < 0) {
                throw new IllegalArgumentException("the model " + model.name() + " has no operation \"" + history.f(op)
                        + "\" (index " + history.index(op) + "); it has read, write, delete and cas");
            }
        }
    }

    /** Returns part {@code part} in normal form; its {@code source} numbers are operations of the history. */
    public KeyHistory of(int part) {
        return of(part, op -> true);
    }

    /**
     * Returns a part in normal form without its self-contradictory cas mismatches, which imply nothing about the state.
     */
    public KeyHistory credible(int part) {
        return of(part, op -> !contradictsItself(op));
    }

    private KeyHistory of(int part, IntPredicate wanted) {
        prefetched = history.prefetch(partition, part);
        int most = partition.operations(part);
        int[] source = new int[most];
        int size = 0;
        for (int j = 0; j < most; j++) {
            int op = partition.operation(part, j);
            if (says(op) && wanted.test(op)) {
                source[size++] = op;
            }
        }
        Object initial = initialValue(part);
        return translate(
                Arrays.copyOf(source, size), initial == null ? Values.NULL : initialNumbers.getOrDefault(initial, -1));
    }

    /**
     * Returns an operation of the part that no state explains: a cas that failed because the value differed from the
     * expected one, which reports that it was the expected one. Returns -1 if there is none. The normal form has only
     * the read of such a cas.
     */
    public int contradictoryRefusal(int part) {

        for (int j = 0; j < partition.operations(part); j++) {
            if (contradictsItself(partition.operation(part, j))) {
                return partition.operation(part, j);
            }
        }
        return -1;
    }

    private boolean contradictsItself(int op) {
        boolean refused = kinds[history.function(op)] == CAS && history.outcome(op) == Outcome.FAIL && saw(op);
        return refused && history.actual(op) != History.NONE && history.actual(op) == history.expected(op);
    }

    private boolean says(int op) {
        return switch (kinds[history.function(op)]) {
            case READ ->
                history.outcome(op) == Outcome.OK && !(nilReadsSayNothing && history.result(op) == Values.NULL);
            case CAS -> history.outcome(op) == Outcome.INFO ? !idle(op) : history.outcome(op) == Outcome.OK || saw(op);
            default -> history.outcome(op) != Outcome.FAIL;
        };
    }

    /** Returns whether a cas goes from a value to itself. */
    private boolean idle(int op) {
        return history.expected(op) == history.argument(op);
    }

    /** Returns whether a failed cas observed a mismatch. */
    private boolean saw(int op) {
        return switch (failedCas) {
            case MISMATCH -> history.refused(op);
            case OBSERVE -> true;
            case IGNORE -> false;
        };
    }

    /**
     * Returns the operations in normal form. {@code initial} is the position of the initial value among the history's values,
     * or -1 if no operation has that value.
     */
    private KeyHistory translate(int[] source, int initial) {
        int n = source.length;
        byte[] guard = new byte[n];
        int[] guarded = new int[n];
        int[] effect = new int[n];
        values = 1;
        int begun = initial < 0 ? values++ : value(initial);
        try {
            for (int k = 0; k < n; k++) {
                update(source[k], k, guard, guarded, effect);
            }
        } finally {
            forget(); // Even if memory ran out, the next key must not meet this key's numbers.
        }
        int[] invoked = new int[n];
        int[] completed = new int[n];
        int[] events = EventRanks.of(history, source, invoked, completed);
        return new KeyHistory(
                values, begun, guard, guarded, effect, invoked, completed, source, versions(source), events);
    }

    private void update(int op, int k, byte[] guard, int[] guarded, int[] effect) {
        switch (kinds[history.function(op)]) {
            case READ -> {
                guard[k] = EQUALS;
                guarded[k] = value(history.result(op));
                effect[k] = KEEP;
            }
            case WRITE -> {
                guard[k] = ANY;
                effect[k] = value(history.argument(op));
            }
            case DELETE -> {
                guard[k] = ANY;
                effect[k] = ABSENT;
            }
            default -> compareAndSet(op, k, guard, guarded, effect);
        }
    }

    private void compareAndSet(int op, int k, byte[] guard, int[] guarded, int[] effect) {
        boolean refused = history.outcome(op) == Outcome.FAIL;
        boolean actual = refused && history.actual(op) != History.NONE;
        guard[k] = refused && !actual ? DIFFERS : EQUALS;
        guarded[k] = value(actual ? history.actual(op) : history.expected(op));
        effect[k] = refused || idle(op) ? KEEP : value(history.argument(op));
    }

    private int value(int id) {
        if (id <= 0) { // The id is Values.NULL, or there is no value at all.
            return ABSENT;
        }
        if (local[id] == 0) {
            if (metCount == met.length) {
                met = Arrays.copyOf(met, 2 * met.length);
            }
            met[metCount++] = id;
            local[id] = values++;
        }
        return local[id];
    }

    private void forget() {
        while (metCount > 0) {
            local[met[--metCount]] = 0;
        }
    }

    private long[] versions(int[] source) {
        long[] out = new long[0];
        for (int k = 0; k < source.length; k++) {
            long version = history.version(source[k]);
            if (version >= 0) {
                if (out.length == 0) {
                    out = new long[source.length];
                    Arrays.fill(out, KeyHistory.NO_VERSION);
                }
                out[k] = version;
            }
        }
        return out;
    }
}
