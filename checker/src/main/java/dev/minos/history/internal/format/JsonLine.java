package dev.minos.history.internal.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.async.ByteArrayFeeder;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.minos.history.Operation;
import dev.minos.history.internal.block.ByteSearch;
import dev.minos.history.internal.block.LineSource;
import dev.minos.history.internal.column.PackedSteps;
import dev.minos.history.internal.column.StepScanner;
import dev.minos.history.internal.text.JsonErrors;
import dev.minos.history.internal.text.RecordReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One line of {@code history.jsonl}, taken apart. Reused for other lines; one thread at a time.
 *
 * <p>A file of 10⁷ operations has 2 GB. Lines in the shape that recorders write (flat, ASCII, no escapes) are scanned in
 * place, a few ns a field and without objects; any other line goes to Jackson, which also says what is wrong with it.
 * Both fill the same fields; {@code FastPathProperties} holds that they agree.
 */
public final class JsonLine {
    static final int INDEX = 0;
    static final int TIME = 1;
    static final int PROCESS = 2;
    static final int TYPE = 3;
    static final int F = 4;
    static final int KEY = 5;
    static final int VALUE = 6;
    static final int MODE = 7;
    static final int NODE = 8;
    static final int VERSION = 9;
    static final int ERROR = 10;
    static final int ACTUAL = 11;
    static final int FINAL = 12;
    static final int TOKEN = 13;
    static final int RESENT = 14;
    /** The two elements of VALUE when that is a list of two scalars. */
    static final int FIRST = 15;

    static final int SECOND = 16;
    /** Takes the value of any field that has no meaning here. */
    static final int IGNORED = 17;

    private static final int FIELDS = 18;

    static final byte ABSENT = 0;
    static final byte NULL = 1;
    static final byte LONG = 2;
    /** A string without escapes: a slice of the line's buffer. */
    static final byte SLICE = 3;
    /** A list of two scalars, in FIRST and SECOND. */
    static final byte PAIR = 4;
    /** Anything else, as an object. */
    static final byte OBJECT = 5;

    public static final List<String> NAMES = List.of(
            "index", "time", "process", "type", "f", "key", "value", "mode", "node", "version", "error", "actual",
            "final?", "token", "resent");

    /** Each name and its closing quote as a word of at most eight bytes. */
    private static final long[] NAME_WORDS =
            NAMES.stream().mapToLong(name -> word(name + '"')).toArray();

    private static final int FENCE = (int) word(JepsenEvents.FENCE);
    private static final int ERR = (int) word("err\"");
    private static final long SEEK = word(JepsenEvents.SEEK);
    private static final byte[] FIELD_BY_HASH = fieldByHash();
    /** No event is shorter, and scanning shorter lines would take many times their size in memory. */
    private static final int SHORTEST_EVENT = 24;

    private static final @Nullable Object[] NO_OBJECTS = {};

    private final byte[] kinds = new byte[FIELDS];
    /** A number, or the two ends of a slice. */
    private final long[] longs = new long[FIELDS];

    private @Nullable Object[] objects = NO_OBJECTS;
    private @Nullable StepScanner steps;
    private byte[] buffer = new byte[0];
    private int at;
    private int end;

    /** Scans the lines of one block after another into the same objects. */
    static LineSource.LineScanner<JsonLine> scanner() {
        List<JsonLine> lines = new ArrayList<>();
        StepScanner steps = new StepScanner(StepScanner.Syntax.JSON);
        return (bytes, from, to, slot) -> {
            if (slot == lines.size()) {
                lines.add(new JsonLine());
                lines.get(slot).steps = steps;
            }
            JsonLine line = lines.get(slot);
            return to - from >= SHORTEST_EVENT && line.scan(bytes, from, to) ? line : null;
        };
    }

    byte kind(int field) {
        return kinds[field];
    }

    byte[] buffer() {
        return buffer;
    }

    int from(int field) {
        return (int) (longs[field] >>> 32);
    }

    int to(int field) {
        return (int) longs[field];
    }

    long number(int field) {
        return longs[field];
    }

    @Nullable
    Object object(int field) {
        return switch (kinds[field]) {
            case LONG -> longs[field];
            case SLICE -> new String(buffer, from(field), to(field) - from(field), StandardCharsets.UTF_8);
            case PAIR -> Arrays.asList(object(FIRST), object(SECOND));
            case OBJECT -> objects[field];
            default -> null;
        };
    }

    /** The fast way; false when the line is not in the usual shape. */
    boolean scan(byte[] line, int from, int to) {
        buffer = line;
        at = from;
        end = to;
        Arrays.fill(kinds, ABSENT);
        if (!take('{')) {
            return false;
        }
        while (true) {
            int field = fieldName();
            if (field < 0 || (field == ERROR && kinds[ERROR] > NULL) || !take(':') || !scanValue(field)) {
                return false;
            }
            if (at < end && buffer[at] == ',') {
                at++;
                skipSpaces();
            } else {
                // Two steps may also be the PAIR of a cas.
                return take('}') && at == end && (kinds[VALUE] != OBJECT || !Operation.CAS.equals(object(F)));
            }
        }
    }

    /** The field whose name stands here; negative if that is not a plain string, or an alias of an earlier field. */
    private int fieldName() {
        if (at == end || buffer[at] != '"') {
            return -1;
        }
        int from = at + 1;
        long word = ByteSearch.word(buffer, from, Math.min(8, end - from));
        int letters = ByteSearch.leadingLetters(word);
        if (letters < 8) {
            long name = word & (-1L >>> (56 - 8 * letters));
            int field = FIELD_BY_HASH[hash(name)];
            if (NAME_WORDS[field] == name) {
                at = from + letters + 1;
                return field;
            }
        }
        int close = ByteSearch.endOfPlainText(buffer, from, end);
        at = close + 1;
        int field = (int) word == ERR ? ERROR : (int) word == FENCE ? TOKEN : IGNORED;
        boolean isRepeated = field != IGNORED && kinds[field] != ABSENT;
        return close == end || buffer[close] != '"' || word == SEEK || isRepeated ? -1 : field;
    }

    private static long word(String text) {
        return ByteSearch.word(Arrays.copyOf(text.getBytes(StandardCharsets.US_ASCII), 8), 0);
    }

    private static int hash(long name) {
        return (int) (name * 0x9E3779B97F4A7C15L >>> 56);
    }

    private static byte[] fieldByHash() {
        byte[] fields = new byte[256];
        for (int field = 0; field < NAME_WORDS.length; field++) {
            fields[hash(NAME_WORDS[field])] = (byte) field;
        }
        for (int field = 0; field < NAME_WORDS.length; field++) {
            if (fields[hash(NAME_WORDS[field])] != field) {
                throw new IllegalStateException("another field has the hash of " + NAMES.get(field));
            }
        }
        return fields;
    }

    private boolean scanValue(int field) {
        if (at < end && buffer[at] == '[') {
            if (field != VALUE) {
                return false;
            }
            int from = at++;
            skipSpaces();
            if (at < end && buffer[at] == '[') {
                return steps != null && scanSteps(steps, from);
            }
            kinds[VALUE] = PAIR;
            return scanScalar(FIRST) && take(',') && scanScalar(SECOND) && take(']');
        }
        return scanScalar(field);
    }

    private boolean scanSteps(StepScanner scanner, int from) {
        PackedSteps packed = scanner.scan(buffer, from, end);
        if (packed == null || scanner.lineEnds() > 0) {
            return false;
        }
        objects = objects.length == 0 ? new Object[FIELDS] : objects;
        objects[VALUE] = packed;
        kinds[VALUE] = OBJECT;
        at = scanner.position();
        skipSpaces();
        return true;
    }

    private boolean scanScalar(int field) {
        if (at >= end) {
            return false;
        }
        byte first = buffer[at];
        boolean taken = first == '"' ? string(field) : first == 'n' ? nothing(field) : number(field, first);
        skipSpaces();
        return taken;
    }

    private boolean string(int field) {
        int from = at + 1;
        int close = ByteSearch.endOfPlainText(buffer, from, end);
        if (close == end || buffer[close] != '"') {
            return false;
        }
        kinds[field] = SLICE;
        longs[field] = (long) from << 32 | close;
        at = close + 1;
        return true;
    }

    private boolean nothing(int field) {
        if (at + 4 > end || buffer[at + 1] != 'u' || buffer[at + 2] != 'l' || buffer[at + 3] != 'l') {
            return false;
        }
        kinds[field] = NULL;
        at += 4;
        return true;
    }

    private boolean number(int field, byte first) {
        byte[] b = buffer;
        int i = first == '-' ? at + 1 : at;
        int from = i;
        long number = 0;
        while (i < end && b[i] >= '0' && b[i] <= '9') {
            number = number * 10 + (b[i++] - '0');
        }
        int digits = i - from;
        if (digits == 0 || digits > 18 || (b[from] == '0' && digits > 1) || i == end) {
            return false;
        }
        byte after = b[i];
        if (after != ',' && after != '}' && after != ']' && after != ' ') {
            return false;
        }
        kinds[field] = LONG;
        longs[field] = first == '-' ? -number : number;
        at = i;
        return true;
    }

    private boolean take(char c) {
        if (at >= end || buffer[at] != c) {
            return false;
        }
        at++;
        skipSpaces();
        return true;
    }

    private void skipSpaces() {
        while (at < end && buffer[at] == ' ') {
            at++;
        }
    }

    /** The general way, for any line. */
    JsonLine parse(byte[] line, int from, int to) throws IOException {
        Arrays.fill(kinds, ABSENT);
        objects = new Object[FIELDS];
        // Characters, not bytes: then an error names the whole character, and any encoding is read.
        try (JsonParser parser = Json.FACTORY.createParser(RecordReader.decode(line, from, to))) {
            Json values = new Json(parser);
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException("expected a JSON object on each line");
            }
            Object err = null;
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                boolean seeks = parser.nextToken() == JsonToken.VALUE_TRUE && name.equals(JepsenEvents.SEEK);
                int field = seeks ? FINAL : name.startsWith(JepsenEvents.FENCE) ? TOKEN : NAMES.indexOf(name);
                if (name.equals("err")) {
                    err = values.value();
                } else if (field < 0) {
                    kinds[IGNORED] = NULL;
                    parser.skipChildren();
                } else {
                    put(field, values.value());
                }
            }
            if (err != null && kinds[ERROR] <= NULL) {
                put(ERROR, err);
            }
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("expected the end of the line after one JSON object");
            }
            return this;
        } catch (JsonProcessingException e) {
            String cause = JsonErrors.describe(e);
            throw new IllegalArgumentException(
                    e instanceof StreamConstraintsException ? cause : "expected a JSON object on each line: " + cause,
                    e);
        }
    }

    /** Whether the text is the start of a JSON object and no more, followed at most by the zeros of a power loss. */
    static boolean isTorn(byte[] line, int from, int to) throws IOException {
        int end = to;
        while (end > from && line[end - 1] == 0) {
            end--;
        }
        try (JsonParser parser = Json.FACTORY.createNonBlockingByteArrayParser()) {
            ((ByteArrayFeeder) parser.getNonBlockingInputFeeder()).feedInput(line, from, end);
            JsonToken token = parser.nextToken();
            if (token != JsonToken.START_OBJECT) {
                return end == from;
            }
            while (token != JsonToken.NOT_AVAILABLE
                    && !parser.getParsingContext().inRoot()) {
                token = parser.nextToken();
            }
            return token == JsonToken.NOT_AVAILABLE || end < to;
        } catch (JsonProcessingException e) {
            return false;
        }
    }

    private void put(int field, @Nullable Object value) {
        if (value == null) {
            kinds[field] = NULL;
        } else if (value instanceof Long number) {
            kinds[field] = LONG;
            longs[field] = number;
        } else if (field == VALUE && value instanceof List<?> list && list.size() == 2) {
            kinds[field] = PAIR;
            put(FIRST, list.get(0));
            put(SECOND, list.get(1));
        } else {
            kinds[field] = OBJECT;
            objects[field] = value;
        }
    }
}
