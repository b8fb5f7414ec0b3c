package dev.minos.checker.measure.internal.key;

import static dev.minos.checker.internal.normal.KeyHistory.ANY;
import static dev.minos.checker.internal.normal.KeyHistory.EQUALS;
import static dev.minos.checker.internal.normal.KeyHistory.NEVER;

import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One key that is measured: its normal form, its versions, and the way back to what people know of an operation. */
public final class Key {
    /** The number that stands for no value or no operation. */
    public static final int NONE = -1;

    public final History history;
    public final KeyHistory h;
    public final Versions versions;
    private final byte @Nullable [] reads;

    /**
     * Creates a key. {@code reads} tells by function number which functions are reads; without it, every observation
     * without effect is a read.
     */
    public Key(History history, KeyHistory h, byte @Nullable [] reads) {
        this.history = history;
        this.h = h;
        this.reads = reads;
        this.versions = new Versions(h);
    }

    /** Returns an array by function number that has 1 for reads. */
    public static byte[] reads(History history) {
        byte[] out = new byte[history.functions().size()];
        for (int f = 0; f < out.length; f++) {
            out[f] = (byte) (history.functions().get(f).equals(Operation.READ) ? 1 : 0);
        }
        return out;
    }

    /** Returns a copy in which every compare-and-set that sets a value is a write of that value. */
    public Key withCasAsWrites() {
        byte[] guards = new byte[h.size];
        for (int op = 0; op < h.size; op++) {
            guards[op] = h.readOnly(op) ? h.guard[op] : ANY;
        }
        return new Key(history, h.withGuards(guards), reads);
    }

    public boolean isRead(int op) {
        return reads == null ? h.readOnly(op) && seen(h, op) != NONE : reads[history.function(h.source[op])] == 1;
    }

    /** Returns the value that must be the state for {@code op} to take effect, or {@link #NONE} if it requires none. */
    public static int seen(KeyHistory h, int op) {
        return h.guard[op] == EQUALS ? h.guarded[op] : NONE;
    }

    /** Returns the value that {@code op} certainly saw: it happened, and that was the state. */
    public int saw(int op) {
        return h.completed[op] == NEVER ? NONE : seen(h, op);
    }

    /** Returns the {@code index} by which people know the operation. */
    public int index(int op) {
        return history.index(h.source[op]);
    }

    public int process(int op) {
        return history.process(h.source[op]);
    }

    public Evidence evidence(String sentence, int... operations) {
        List<Integer> indexes = new ArrayList<>();
        for (int op : operations) {
            if (op != NONE && !indexes.contains(index(op))) {
                indexes.add(index(op));
            }
        }
        indexes.sort(null);
        return new Evidence(name(), indexes, sentence);
    }

    public @Nullable Object name() {
        return h.size == 0 ? null : name(h.source[0]);
    }

    /** Returns the key of an operation of the history. */
    public @Nullable Object name(int operation) {
        int key = history.key(operation);
        return key == History.NONE ? null : history.keys().get(key);
    }

    /** Returns a phrase such as {@code the read of "a" by process 3 (index 17)}. */
    public String words(int op) {
        Operation operation = history.operation(h.source[op]);
        String what = switch (operation.f()) {
            case Operation.READ -> "the read of " + quoted(operation.result());
            case Operation.WRITE -> "the write of " + quoted(operation.argument());
            case Operation.CAS ->
                "the cas from " + quoted(operation.expected()) + " to " + quoted(operation.argument());
            default -> "the " + operation.f();
        };
        return what + " by process " + operation.process() + " (index " + operation.index() + ")";
    }

    private static String quoted(@Nullable Object value) {
        return Phrases.value(value);
    }
}
