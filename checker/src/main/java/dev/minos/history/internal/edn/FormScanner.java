package dev.minos.history.internal.edn;

import dev.minos.history.internal.block.ByteCursor;
import dev.minos.history.internal.column.LazySet;
import dev.minos.history.internal.column.PackedSteps;
import dev.minos.history.internal.column.StepScanner;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Scans the values that most records of JSON and EDN consist of, straight from bytes: null, booleans, whole numbers,
 * keywords, ASCII strings without escapes, and lists, sets and maps of these. It gives the same values as Jackson and
 * {@link EdnReader}, and gives up on anything else, malformed or not. Instances are for one thread.
 */
public class FormScanner extends ByteCursor {
    /** The result for a value that is left to the general parser. */
    public static final Object UNUSUAL = new Object();

    private static final int DEEPEST = 8;
    private static final boolean[] IN_TOKEN = new boolean[256];

    static {
        for (int c = 0; c < 0x7f; c++) {
            IN_TOKEN[c] = !EdnReader.delimits(c);
        }
    }

    private final Words words = new Words();
    private final StepScanner steps;

    public FormScanner(Syntax syntax) {
        super(syntax);
        steps = new StepScanner(syntax);
    }

    /** Consumes the keyword whose colon is the next byte. */
    public final Words.Word keyword() {
        int from = at + 1;
        return words.of(bytes, from, skipKeyword());
    }

    /** Consumes a keyword, and returns its end. A non-ASCII byte ends it too, and the caller gives up there. */
    protected final int skipKeyword() {
        int i = at + 1;
        while (i < end && IN_TOKEN[bytes[i] & 0xff]) {
            i++;
        }
        at = i;
        return i;
    }

    /** Returns whether the latest number or literal is all of its token. */
    protected final boolean endsToken() {
        return at == end || !IN_TOKEN[bytes[at] & 0xff];
    }

    /** Consumes the next value. The steps of a transaction are packed without an object for each element. */
    public final @Nullable Object value() {
        PackedSteps packed = skipBlanks() == '[' ? steps.scan(bytes, at, end) : null;
        if (packed == null) {
            return form(0);
        }
        at = steps.position();
        lineEnds += steps.lineEnds();
        return packed;
    }

    private @Nullable Object form(int depth) {
        int first = skipBlanks();
        int from = at + 1;
        return switch (first) {
            case '"' -> skipString() ? new String(bytes, from, at - 1 - from, StandardCharsets.ISO_8859_1) : UNUSUAL;
            case '[' -> elements(']', depth);
            case '{' ->
                elements('}', depth) instanceof List<?> all && all.size() % 2 == 0 ? EdnReader.map(all) : UNUSUAL;
            case ':' -> json ? UNUSUAL : keyword().keyword();
            case '(' -> json ? UNUSUAL : elements(')', depth);
            case '#' -> !json && from < end && bytes[from] == '{' ? elements('}', depth) : UNUSUAL;
            case 'n' -> skip(json ? "null" : "nil") && endsToken() ? null : UNUSUAL;
            case 't' -> skip("true") && endsToken() ? true : UNUSUAL;
            case 'f' -> skip("false") && endsToken() ? false : UNUSUAL;
            default -> {
                long number = whole();
                yield number != NO_NUMBER && endsToken() ? (Object) number : UNUSUAL;
            }
        };
    }

    private Object elements(char closer, int depth) {
        boolean isSet = bytes[at] == '#';
        at += isSet ? 2 : 1;
        List<@Nullable Object> elements = new ArrayList<>(2);
        while (!take(closer)) {
            Object element =
                    depth < DEEPEST && (!json || startsElement(elements.size(), closer)) ? form(depth + 1) : UNUSUAL;
            if (element == UNUSUAL) {
                return UNUSUAL;
            }
            elements.add(element);
        }
        return isSet ? new LazySet(elements) : Collections.unmodifiableList(elements);
    }

    /** Consumes what JSON has before the element of a list, or before the name or the value of a member. */
    private boolean startsElement(int position, char closer) {
        if (closer == '}' && position % 2 == 1) {
            return take(':');
        }
        return (position == 0 || take(',')) && (closer == ']' || skipBlanks() == '"');
    }
}
