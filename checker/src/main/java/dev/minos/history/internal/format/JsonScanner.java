package dev.minos.history.internal.format;

import dev.minos.history.internal.block.ByteSearch;
import dev.minos.history.internal.column.PackedSteps;
import dev.minos.history.internal.column.StepScanner;
import dev.minos.history.internal.edn.Words;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for JSON records in the shape that recorders write: on one line, in ASCII and without escapes. Any
 * other goes to Jackson, which also says what is wrong with it. {@code FastPathProperties} holds that they agree. One thread.
 */
final class JsonScanner {
    /** The result for a value that is left to Jackson. */
    private static final Object UNUSUAL = new Object();

    private static final long NO_NUMBER = Long.MIN_VALUE;

    /** So many digits can overflow a long only into its sign. */
    private static final int MOST_DIGITS = 19;

    /** Wider and deeper records are rare. */
    static final int MOST_FIELDS = 40;

    private static final int DEEPEST = 8;

    /** A shorter text cannot exceed the limit on the values of an event. */
    private static final int LONGEST_NESTED = 1 << 21;

    private final Words words = new Words();
    private final StepScanner steps = new StepScanner(StepScanner.Syntax.JSON);
    private byte[] buffer = new byte[0];
    private int at;
    private int end;

    static Cells.Syntax syntax() {
        JsonScanner scanner = new JsonScanner();
        return (bytes, from, to) -> {
            scanner.reset(bytes, from, to);
            return scanner.value();
        };
    }

    private void reset(byte[] bytes, int from, int to) {
        buffer = bytes;
        at = from;
        end = to;
    }

    /** Puts the fields of the object at {@code from} into the table, and returns its end; -1 if it is unusual. */
    int scan(byte[] bytes, int from, int to, Table table) {
        reset(bytes, from, to);
        if (!take('{')) {
            return -1;
        }
        int position = 0;
        while (position < MOST_FIELDS && peek() == '"' && field(table, position++)) {
            if (take('}')) {
                return at;
            } else if (!take(',')) {
                break;
            }
        }
        table.truncate(table.size());
        return -1;
    }

    /** Whether only spaces follow the latest object. */
    boolean isAtEnd() {
        return peek() < 0;
    }

    /** Consumes a name and its content; false if either is unusual. */
    private boolean field(Table table, int position) {
        int name = at + 1;
        if (!skipString()) {
            return false;
        }
        int endOfName = at - 1;
        Field field = table.field(position, buffer, name, endOfName);
        int first = take(':') ? peek() : -1;
        int from = at;
        if (first >= '0' && first <= '9') {
            long number = whole();
            field.putWhole(table.size(), Math.max(0, number));
            return number != NO_NUMBER;
        } else if (first == '"') {
            boolean isPlain = skipString();
            if (isPlain) {
                field.putText(table.size(), buffer, from + 1, at - 1);
            }
            return isPlain;
        }
        boolean mayWrap = first == '['
                && JsonHistoryReader.WRAPPERS.contains(
                        words.of(buffer, name, endOfName).name());
        Object value = first < 0 || mayWrap ? UNUSUAL : value();
        if (value == null) {
            field.set(table.size(), Cells.NULL);
        } else if (value != UNUSUAL) {
            field.putForm(table.size(), buffer, from, at, value);
        }
        return value != UNUSUAL;
    }

    private boolean members(Map<String, @Nullable Object> into, int depth) {
        int count = 0;
        do {
            if (++count > MOST_FIELDS || peek() != '"' || !(word() instanceof String name) || !take(':')) {
                return false;
            }
            Object content = content(depth);
            if (content == UNUSUAL) {
                return false;
            }
            into.put(name, content);
        } while (take(','));
        return take('}');
    }

    private @Nullable Object content(int depth) {
        int first = peek();
        if ((first != '{' && first != '[') || depth == DEEPEST) {
            return first == '"' ? text() : scalar();
        }
        at++;
        if (first == '{') {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            return take('}') || members(map, depth + 1) ? Collections.unmodifiableMap(map) : UNUSUAL;
        }
        List<@Nullable Object> list = new ArrayList<>(2);
        while (!take(']')) {
            Object element = list.isEmpty() || take(',') ? content(depth + 1) : UNUSUAL;
            if (element == UNUSUAL) {
                return UNUSUAL;
            }
            list.add(element);
        }
        return Collections.unmodifiableList(list);
    }

    private @Nullable Object value() {
        if (peek() != '[' && peek() != '{') {
            return scalar();
        }
        PackedSteps packed = steps.scan(buffer, at, end);
        if (packed != null && steps.lineEnds() == 0) {
            at = steps.position();
            return packed;
        }
        return end - at <= LONGEST_NESTED ? content(0) : UNUSUAL;
    }

    /** Like {@link #scalar}, for a string that many events repeat. */
    private @Nullable Object word() {
        if (peek() != '"') {
            return scalar();
        }
        int from = at + 1;
        return skipString() ? words.of(buffer, from, at - 1).name() : UNUSUAL;
    }

    /** A string whose field has no known meaning. One that ends in a digit is seldom a word that repeats. */
    private Object text() {
        int from = at + 1;
        if (!skipString()) {
            return UNUSUAL;
        }
        return buffer[at - 2] > '9' && at - from <= Words.LONGEST
                ? words.of(buffer, from, at - 1).name()
                : new String(buffer, from, at - 1 - from, StandardCharsets.ISO_8859_1);
    }

    /** The caller requires a comma or a bracket after it. */
    private @Nullable Object scalar() {
        int first = peek();
        int from = at + 1;
        if (first == '"') {
            return skipString() ? new String(buffer, from, at - 1 - from, StandardCharsets.ISO_8859_1) : UNUSUAL;
        }
        if (first == 'n' && at + 4 <= end && buffer[at + 1] == 'u' && buffer[at + 2] == 'l' && buffer[at + 3] == 'l') {
            at += 4;
            return null;
        }
        if (first == 't' || first == 'f') {
            return skip(first == 't' ? "true" : "false") ? (Object) (first == 't') : UNUSUAL;
        }
        return number();
    }

    private boolean skip(String literal) {
        for (int i = 0; i < literal.length(); i++) {
            if (at == end || buffer[at++] != literal.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private boolean skipString() {
        int close = ByteSearch.endOfPlainText(buffer, at + 1, end);
        at = close + 1;
        return close < end && buffer[close] == '"';
    }

    private Object number() {
        long number = whole();
        return number == NO_NUMBER ? UNUSUAL : (Object) number;
    }

    private long whole() {
        byte[] b = buffer;
        boolean negative = peek() == '-';
        int from = negative ? at + 1 : at;
        int i = from;
        long number = 0;
        for (int digit; i < end && (digit = b[i] - '0') >= 0 && digit <= 9; i++) {
            number = number * 10 + digit;
        }
        at = i;
        if (i == from || i - from > MOST_DIGITS || number < 0 || (i - from > 1 && b[from] == '0')) {
            return NO_NUMBER;
        }
        return negative ? -number : number;
    }

    private boolean take(char c) {
        boolean found = peek() == c;
        at += found ? 1 : 0;
        return found;
    }

    /** Skips spaces, and returns the next byte; -1 at the end. */
    private int peek() {
        for (int i = at; i < end; i++) {
            if (buffer[i] != ' ') {
                at = i;
                return buffer[i] & 0xff;
            }
        }
        return -1;
    }
}
