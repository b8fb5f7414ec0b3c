package dev.minos.history.internal.column;

import dev.minos.history.internal.block.ByteCursor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Packs the steps of a transaction straight from the bytes of a file. Keys and values may be nil, whole numbers, lists of
 * these, ASCII strings without escapes and plain keywords. It gives up on anything else, malformed or not, and
 * {@code StepScannerProperties} holds it to the general parsers. One thread.
 */
public final class StepScanner extends ByteCursor {
    /** Shorter steps cannot exceed the limit on the values of an event. */
    private static final int LONGEST = 1 << 21;

    private static final int LISTS_KEPT = 64;
    private static final byte[] APPEND = "append".getBytes(StandardCharsets.US_ASCII);

    private final StepPacker packer = new StepPacker();
    private final @Nullable RecentList[] recent = new RecentList[LISTS_KEPT];
    private long number;

    public StepScanner(Syntax syntax) {
        super(syntax);
    }

    /** The steps that start at {@code buffer[from]} and end before {@code to}; null if it gives up. */
    public @Nullable PackedSteps scan(byte[] buffer, int from, int to) {
        reset(buffer, from, from + Math.min(to - from, LONGEST));
        packer.reset();
        if (!open()) {
            return null;
        }
        while (step()) {
            boolean separated = separator();
            if (take(']')) {
                return json && separated ? null : packer.finish();
            }
            if (json && !separated) {
                return null;
            }
        }
        return null;
    }

    private boolean step() {
        if (!open() || !name() || !separator()) {
            return false;
        }
        int key = packer.size();
        if (!scalar() || !separator()) {
            return false;
        }
        boolean packed = open() ? list(packer.hashFrom(key)) : scalar();
        return packed && take(']');
    }

    private boolean name() {
        boolean quoted = peek() == '"';
        int from = at + 1;
        int to = word();
        int function = -1;
        if (to == from + 1) {
            function = bytes[from] == 'r' ? 0 : bytes[from] == 'w' ? 1 : -1;
        } else if (to > from && Arrays.equals(bytes, from, to, APPEND, 0, APPEND.length)) {
            function = 2;
        }
        packer.step(quoted ? function + PackedSteps.NAMES.size() / 2 : function);
        return function >= 0;
    }

    private boolean scalar() {
        int first = peek();
        if (first == 'n') {
            packer.nil();
            return skip(json ? "null" : "nil");
        }
        if (number()) {
            packer.whole(number);
            return true;
        }
        int from = first == '"' ? at + 1 : at;
        int to = word();
        if (to >= 0) {
            packer.text(first == '"' ? ValueCodec.STRING : ValueCodec.EDN, bytes, from, to);
        }
        return to >= 0;
    }

    /** Consumes a string or keyword, and returns where its text ends; negative if there is none. */
    private int word() {
        int first = peek();
        byte[] b = bytes;
        int i = at + 1;
        if (first == '"') {
            return skipString() ? at - 1 : -1;
        }
        while (i < end && ((b[i] >= 'a' && b[i] <= 'z') || (b[i] >= '0' && b[i] <= '9') || b[i] == '-')) {
            i++;
        }
        boolean found = first == ':' && !json && i > at + 1;
        at = i;
        return found ? i : -1;
    }

    /** Only the elements that the last read of the same key did not have are parsed. */
    private boolean list(int keyHash) {
        RecentList last = recent[keyHash & (LISTS_KEPT - 1)];
        if (last == null) {
            last = new RecentList();
            recent[keyHash & (LISTS_KEPT - 1)] = last;
        }
        int from = at;
        int lineEndsBefore = lineEnds;
        packer.beginWholes();
        at += last.resume(bytes, from, end, packer);
        boolean separated = at > from && separator();
        for (boolean first = at == from; (first || separated) && number(); first = false) {
            packer.element(number);
            last.add(at - from, packer.contentSize(), number);
            separated = separator();
        }
        last.keep(bytes, from, packer);
        if (lineEnds > lineEndsBefore) {
            last.clear();
        }
        packer.endWholes();
        return !(json && separated) && take(']');
    }

    /** Consumes digits into {@link #number}, or nothing. */
    private boolean number() {
        number = whole();
        return number != NO_NUMBER;
    }

    private boolean open() {
        return take('[') && skipBlanks() >= 0;
    }
}
