package dev.minos.checker.txn.internal.observe;

import dev.minos.checker.Anomaly.Step;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.History;
import dev.minos.history.internal.column.StepCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** How statements name transactions, keys and steps. A read is always quoted from the history itself. */
public final class Mentions {
    /** A longer list is quoted in parts: its end, and the elements of interest with their neighbours. */
    private static final int WHOLE_LIST = 12;

    private static final int END_OF_LIST = 4;

    private final History history;
    private final Symbols symbols;
    private final Writes writes;
    private final boolean lists;

    Mentions(History history, TransactionModel model, Symbols symbols, Writes writes) {
        this.history = history;
        this.symbols = symbols;
        this.writes = writes;
        lists = model == TransactionModel.LIST_APPEND;
    }

    /** "T12", after the index of the invocation. */
    public static Phrase transaction(History history, int row) {
        return new Phrase("T" + history.index(row), List.of(history.index(row)), List.of());
    }

    public Phrase transaction(int row) {
        return transaction(history, row);
    }

    Phrase author(int write) {
        return transaction(writes.transaction(write));
    }

    /** "key 5". */
    String key(int key) {
        return symbols.keyText(key);
    }

    /** The value of a write. */
    public Phrase value(int write) {
        int row = writes.transaction(write);
        StepCursor step = steps(row);
        int position = -1;
        for (int left = write - writes.begin(row); left >= 0 && step.next(); position++) {
            left -= step.function() == StepCursor.Function.READ ? 0 : 1;
        }
        return ofStep(symbols.valueText(writes.value(write)), row, position);
    }

    /** "T12's append of 3". */
    public Phrase write(int write) {
        return Phrase.of("%s's %s of %s", author(write), lists ? "append" : "write", value(write));
    }

    /** "T12's append of 3 to key 5". */
    public Phrase writeWithKey(int write) {
        return Phrase.of("%s to %s", write(write), key(writes.key(write)));
    }

    /** "T12 appended 3 to key 5". */
    Phrase wrote(int write) {
        return Phrase.of("%s %s %s to %s", author(write), verb(), value(write), key(writes.key(write)));
    }

    /** "T12 read [1 2] from key 5 and then appended 3". */
    public Phrase update(Read read, int write) {
        return Phrase.of("%s and then %s %s", read(read), verb(), value(write));
    }

    String verb() {
        return lists ? "appended" : "wrote";
    }

    /**
     * "T12 read [1 2] from key 5".
     *
     * @param places those of the elements that must be shown; negative for none
     */
    public Phrase read(Read read, int... places) {
        Object result = result(read);
        String text = lists && result instanceof List<?> list ? quoted(list, places) : Symbols.text(result);
        return Phrase.of(
                "%s read %s from %s",
                transaction(read.row()), ofStep(text, read.row(), read.position()), key(read.key()));
    }

    private static String quoted(List<?> list, int[] places) {
        StringJoiner text = new StringJoiner(" ", "[", "]");
        boolean skipping = false;
        for (int i = 0; i < list.size(); i++) {
            int at = i;
            boolean shown = list.size() <= WHOLE_LIST
                    || at >= list.size() - END_OF_LIST
                    || Arrays.stream(places).anyMatch(place -> place >= 0 && Math.abs(place - at) <= 1);
            if (shown || !skipping) {
                text.add(shown ? Symbols.text(list.get(at)) : "...");
            }
            skipping = !shown;
        }
        return text.toString();
    }

    /** The first place of a write's value in what a read of its key returned; negative if it has none. */
    public int place(Read read, int write) {
        List<Long> elements = elements(read);
        // An equal element of the initial list is not that write.
        int first = lists ? Math.min(symbols.initialElements(read.key()).length, elements.size()) : 0;
        int place = elements.subList(first, elements.size()).indexOf(writes.value(write));
        return place < 0 ? place : first + place;
    }

    /** The codes of the elements that a read returned. A register has one. */
    List<Long> elements(Read read) {
        Object result = result(read);
        List<Long> codes = new ArrayList<>();
        if (!lists) {
            codes.add(symbols.code(result));
        } else if (result instanceof List<?> list) {
            list.forEach(element -> codes.add(symbols.code(element)));
        }
        return codes;
    }

    private @Nullable Object result(Read read) {
        StepCursor step = steps(read.row());
        for (int i = 0; i <= read.position(); i++) {
            step.next();
        }
        return step.value().object();
    }

    private StepCursor steps(int row) {
        return Objects.requireNonNull(Steps.of(history, row));
    }

    private Phrase ofStep(String text, int row, int position) {
        return new Phrase(text, List.of(history.index(row)), List.of(new Step(history.index(row), position)));
    }
}
