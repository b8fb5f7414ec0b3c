package dev.minos.history.internal.format;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.Originals.Part;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.text.BadInput;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the {@code :key} fields of a Jepsen history are the keys of a store. Jepsen gives the field no meaning, so
 * a test may use it for anything, and splitting one register by it would convict a correct store. One thread.
 */
final class KeyFields {
    private final HistoryDraft to;
    private @Nullable BadInput otherKey;

    KeyFields(HistoryDraft to) {
        this.to = to;
    }

    /** A completion names another key than its invocation: an error, if the fields turn out to be keys. */
    void differ(BadInput error) {
        otherKey = otherKey == null ? error : otherKey;
    }

    /** Refuses an operation without a key where completions give the keys, because it may concern any of them. */
    static void requireAll(Columns columns) {
        for (int i = 0; i < columns.size; i++) {
            if (columns.key.get(i) == History.NONE) {
                throw new BadInput(
                        columns.invoked.get(i) + (long) columns.invokedLineShift.get(i),
                        "other operations have a key in their completion, so this one needs one too");
            }
        }
    }

    /** Keeps or removes the keys of all operations, and notes which. */
    void settle() {
        Columns columns = to.columns;
        int keyed = 0;
        for (int i = 0; i < columns.size; i++) {
            keyed += columns.key.get(i) == History.NONE ? 0 : 1;
        }
        int distinct = to.keys.size() - 1;
        if (keyed == 0) {
            return;
        }
        if (keyed < columns.size) {
            ignore("only " + keyed + " of " + columns.size + " invocations have it");
        } else if (distinct == keyed && readsAWrite()) {
            ignore("it differs in every operation, like a request id");
        } else if (otherKey != null) {
            throw otherKey;
        } else if (distinct > 1) {
            to.note("each :key is checked as a separate object; use --single-key if the field means something else");
        }
    }

    private boolean readsAWrite() {
        BitSet written = new BitSet();
        BitSet read = new BitSet();
        List<String> names =
                to.functions.all().stream().map(Functions::standard).toList();
        for (int i = 0; i < to.columns.size; i++) {
            if (names.get(to.columns.f.get(i)).equals(Operation.READ)) {
                read.set(to.columns.resultOf(i));
            } else {
                written.set(to.columns.argument.get(i));
            }
        }
        read.clear(Values.NULL);
        return read.intersects(written);
    }

    private void ignore(String reason) {
        for (int i = 0; i < to.columns.size; i++) {
            to.columns.reinterpret(Part.KEY, i, History.NONE);
        }
        to.note("the field :key was ignored, as Jepsen ignores it: " + reason);
    }
}
