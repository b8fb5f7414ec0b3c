package dev.minos.history.internal.format;

import dev.minos.history.internal.block.ByteSearch;
import dev.minos.history.internal.block.LineSource;
import dev.minos.history.internal.column.PackedSteps;
import dev.minos.history.internal.column.StepScanner;
import dev.minos.history.internal.edn.Words;
import dev.minos.history.internal.format.JepsenEvents.Raw;
import dev.minos.history.internal.rows.Fields;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for JSON records in the shape that recorders write: on one line, in ASCII and without escapes. Any
 * other goes to Jackson, which also says what is wrong with it. {@code FastPathProperties} holds that they agree. One thread
 * at a time.
 */
final class JsonEventScanner implements LineSource.LineScanner<Raw> {
    /** The result for a value that is left to Jackson. */
    private static final Object UNUSUAL = new Object();

    private static final long NO_NUMBER = Long.MIN_VALUE;

    /** No event is shorter, and scanning shorter lines would take many times their size in memory. */
    private static final int SHORTEST_EVENT = 24;

    /** So many digits always fit a long. */
    private static final int MOST_DIGITS = 18;

    /** Wider and deeper records are rare. */
    static final int MOST_FIELDS = 40;

    private static final int DEEPEST = 8;

    /** A shorter text cannot exceed the limit on the values of an event. */
    private static final int LONGEST_NESTED = 1 << 21;

    private static final long INDEX = packed("index");
    private static final long TIME = packed("time");
    private static final long PROCESS = packed("process");
    private static final long TYPE = packed("type");
    private static final long F = packed("f");
    private static final long KEY = packed("key");
    private static final long VALUE = packed("value");
    private static final long MODE = packed("mode");
    private static final long NODE = packed("node");

    private final Fields noFields = new Fields();
    private final Words words = new Words();
    private final StepScanner steps = new StepScanner(StepScanner.Syntax.JSON);
    private byte[] buffer = new byte[0];
    private int at;
    private int end;
    private boolean hasMergedField;

    @Override
    public @Nullable Raw scan(byte[] line, int from, int to) {
        Raw raw = event(line, from, to);
        return peek() < 0 ? raw : null;
    }

    /** The event that starts at {@code from}; null if it is unusual. */
    @Nullable
    Raw event(byte[] bytes, int from, int to) {
        if (!enter(bytes, from, to)) {
            return null;
        }
        hasMergedField = false;
        Raw raw = new Raw(0);
        do {
            if (peek() != '"' || !field(raw)) {
                return null;
            }
        } while (take(','));
        return take('}') ? raw : null;
    }

    /** The same for a record whose names are not known: a row, or one that {@code --field} explains. */
    @Nullable
    Fields fields(byte[] bytes, int from, int to) {
        Fields fields = noFields.copy();
        return enter(bytes, from, to) && members(fields, 0) && at - from >= SHORTEST_EVENT ? fields : null;
    }

    /** Where the latest scan ended. */
    int position() {
        return at;
    }

    private boolean enter(byte[] bytes, int from, int to) {
        buffer = bytes;
        at = from;
        end = to;
        return to - from >= SHORTEST_EVENT && take('{');
    }

    private boolean members(Map<String, @Nullable Object> into, int depth) {
        int count = 0;
        do {
            if (++count > MOST_FIELDS || peek() != '"' || !(word() instanceof String name) || !take(':')) {
                return false;
            }
            boolean mayWrap = peek() == '[' && depth == 0 && JsonHistoryReader.WRAPPERS.contains(name);
            Object content = mayWrap ? UNUSUAL : content(depth);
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

    /** A short name and its closing quote as one number, which is compared faster than a string. */
    private static long packed(String name) {
        return ByteSearch.word((name + '"').getBytes(StandardCharsets.US_ASCII), 0, name.length() + 1);
    }

    /** Consumes a name and its content; false if either is unusual. */
    private boolean field(Raw raw) {
        int from = at + 1;
        long word = from + 8 <= end ? ByteSearch.word(buffer, from) : ByteSearch.word(buffer, from, end - from);
        int letters = ByteSearch.leadingLetters(word);
        long name = letters < 8 ? word & -1L >>> 56 - 8 * letters : 0;
        int close = name >>> 8 * letters == '"' ? from + letters : ByteSearch.endOfPlainText(buffer, from, end);
        at = close + 1;
        if (close == end || buffer[close] != '"' || !take(':')) {
            return false;
        }
        if (name == INDEX) {
            long index = whole();
            raw.index = (int) index;
            return raw.index == index;
        } else if (name == TIME) {
            raw.time = number();
            return raw.time != UNUSUAL;
        } else if (name == PROCESS) {
            raw.process = number();
            return raw.process != UNUSUAL;
        } else if (name == TYPE) {
            raw.type = word();
            return raw.type instanceof String type && JepsenEvents.isType(type);
        } else if (name == F) {
            raw.f = word();
            return raw.f != UNUSUAL;
        } else if (name == KEY) {
            raw.key = scalar();
            return raw.key != UNUSUAL;
        } else if (name == VALUE) {
            raw.value = value();
            return raw.value != UNUSUAL;
        } else if (name == MODE) {
            raw.mode = word();
            return raw.mode != UNUSUAL;
        } else if (name == NODE) {
            raw.node = word();
            return raw.node != UNUSUAL;
        }
        return other(words.of(buffer, from, close).name(), scalar(), raw);
    }

    private boolean other(String field, @Nullable Object content, Raw raw) {
        // These are merged with an earlier value, whereas the general path keeps only a name's last one.
        if (field.startsWith("err")
                || field.startsWith(JepsenEvents.FENCE)
                || field.equals("token")
                || field.endsWith("?")) {
            if (hasMergedField) {
                return false;
            }
            hasMergedField = true;
        }
        raw.put(field, JsonHistoryReader.tidied(field, content));
        return content != UNUSUAL;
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
        if (i == from || i - from > MOST_DIGITS || (i - from > 1 && b[from] == '0')) {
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
