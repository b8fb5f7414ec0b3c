package dev.minos.history.internal.edn;

import dev.minos.history.internal.block.ByteSearch;
import dev.minos.history.internal.column.LazySet;
import dev.minos.history.internal.column.PackedSteps;
import dev.minos.history.internal.column.StepScanner;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Scans the EDN that most events consist of, straight from bytes: nil, booleans, whole numbers, keywords, ASCII strings
 * without escapes, and vectors, lists, sets and maps of these. It gives the same values as {@link EdnReader}, and gives up on anything
 * else, malformed or not. One thread.
 */
public final class EdnScanner {
    /** The result for a form that is left to {@link EdnReader}. */
    public static final Object UNUSUAL = new Object();

    /** The result of {@link #whole} for any other form. */
    public static final long NO_NUMBER = Long.MIN_VALUE;

    private static final int DEEPEST = 8;
    /** So many digits can overflow a long only into its sign. */
    private static final int MOST_DIGITS = 19;

    private static final boolean[] IN_TOKEN = new boolean[256];

    static {
        for (int c = 0; c < 0x7f; c++) {
            IN_TOKEN[c] = !EdnReader.delimits(c);
        }
    }

    private final Words words = new Words();
    private final StepScanner steps = new StepScanner(StepScanner.Syntax.EDN);
    private byte[] bytes = new byte[0];
    private int at;
    private int end;
    private int lineEnds;

    /** Starts on {@code buffer[from, to)}. */
    public void reset(byte[] buffer, int from, int to) {
        bytes = buffer;
        at = from;
        end = to;
        lineEnds = 0;
    }

    public int position() {
        return at;
    }

    /** How many line ends were skipped after the last reset. */
    public int lineEnds() {
        return lineEnds;
    }

    /** Skips white space and commas, and returns the next byte; -1 at the end. */
    public int skipToForm() {
        byte[] b = bytes;
        for (int i = at; i < end; i++) {
            byte c = b[i];
            if (c == '\n') {
                lineEnds++;
            } else if (c != ' ' && c != ',' && c != '\t' && c != '\r') {
                at = i;
                return c & 0xff;
            }
        }
        at = end;
        return -1;
    }

    /** Consumes the bracket that {@link #skipToForm} returned. */
    public void skipBracket() {
        at++;
    }

    /** Consumes the keyword whose colon is the next byte. */
    public Words.Word keyword() {
        int from = at + 1;
        return words.of(bytes, from, skipKeyword());
    }

    /** Consumes a keyword without making an object of it, and returns its end. */
    public int skipKeyword() {
        int from = at + 1;
        at = endOfToken(from + 8 <= end ? from + ByteSearch.leadingLetters(ByteSearch.word(bytes, from)) : from);
        return at;
    }

    /** Consumes the next form; {@link #UNUSUAL} if it is none of those above. */
    public @Nullable Object form() {
        return form(0);
    }

    /** Like {@link #form}, but the steps of a transaction are packed without an object for each element. */
    public @Nullable Object value() {
        PackedSteps packed = skipToForm() == '[' ? steps.scan(bytes, at, end) : null;
        if (packed == null) {
            return form(0);
        }
        at = steps.position();
        lineEnds += steps.lineEnds();
        return packed;
    }

    private @Nullable Object form(int depth) {
        int first = skipToForm();
        int from = at + 1;
        return switch (first) {
            case ':' -> keyword().keyword();
            case '"' -> skipString() ? new String(bytes, from, at - 1 - from, StandardCharsets.ISO_8859_1) : UNUSUAL;
            case '[' -> list(']', depth);
            case '(' -> list(')', depth);
            case '{' -> list('}', depth) instanceof List<?> all && all.size() % 2 == 0 ? EdnReader.map(all) : UNUSUAL;
            case '#' -> from < end && bytes[from] == '{' ? list('}', depth) : UNUSUAL;
            case 'n' -> skip("nil") ? null : UNUSUAL;
            case 't' -> skip("true") ? true : UNUSUAL;
            case 'f' -> skip("false") ? false : UNUSUAL;
            default -> {
                long number = whole();
                yield number == NO_NUMBER ? UNUSUAL : (Object) number;
            }
        };
    }

    private Object list(char closer, int depth) {
        if (depth == DEEPEST) {
            return UNUSUAL;
        }
        boolean isSet = bytes[at] == '#';
        at += isSet ? 2 : 1;
        List<@Nullable Object> elements = new ArrayList<>(2);
        while (skipToForm() != closer) {
            Object element = form(depth + 1);
            if (element == UNUSUAL) {
                return UNUSUAL;
            }
            elements.add(element);
        }
        at++;
        return isSet ? new LazySet(elements) : Collections.unmodifiableList(elements);
    }

    /** Consumes the string whose quote is the next byte, if it is plain. */
    public boolean skipString() {
        int close = ByteSearch.endOfPlainText(bytes, at + 1, end);
        if (close == end || bytes[close] != '"') {
            return false;
        }
        at = close + 1;
        return true;
    }

    private boolean skip(String literal) {
        if (endOfToken(at) - at != literal.length()) {
            return false;
        }
        for (int i = 1; i < literal.length(); i++) {
            if (bytes[at + i] != literal.charAt(i)) {
                return false;
            }
        }
        at += literal.length();
        return true;
    }

    /** Consumes a whole number without making an object of it; nothing if the next form is not one. */
    public long whole() {
        int firstDigit = skipToForm() == '-' ? at + 1 : at;
        byte[] b = bytes;
        long number = 0;
        int i = firstDigit;
        while (i < end && b[i] >= '0' && b[i] <= '9') {
            number = number * 10 + (b[i++] - '0');
        }
        if (i == firstDigit || i - firstDigit > MOST_DIGITS || number < 0 || (i < end && IN_TOKEN[b[i] & 0xff])) {
            return NO_NUMBER;
        }
        boolean negative = firstDigit > at;
        at = i;
        return negative ? -number : number;
    }

    /** Also stops at a non-ASCII byte, which starts no form, so that the caller gives up there. */
    private int endOfToken(int from) {
        byte[] b = bytes;
        int i = from;
        while (i < end && IN_TOKEN[b[i] & 0xff]) {
            i++;
        }
        return i;
    }
}
