package dev.minos.history.internal.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.minos.history.Format;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.ScannedInput;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.edn.EdnReader;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Fields;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.rows.Table;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.JsonErrors;
import dev.minos.history.internal.text.RecordReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON objects, in an array or one after the other, however they are laid out in lines. The first object decides
 * whether they are events or whole operations. One thread, one file.
 */
public final class JsonHistoryReader {
    /** An object with an array under one of these names, and no {@code f} before it, wraps the history. */
    static final Set<String> WRAPPERS = Set.of("history", "events", "operations", "ops", "rows");

    private final ScannedInput<JsonElementScanner.Scanned> input;
    private final RecordReader text;
    private final JsonParser parser;
    private final ReadOptions reading;
    private final JepsenEvents events;
    private final Table table = new Table();
    private final FieldMapping mapping;
    private boolean started;
    private boolean ofRows;

    /** Read by the threads that scan. */
    private volatile boolean hasStandardEvents;
    /** The line ends that the parser did not see. */
    private long linesScanned;

    public JsonHistoryReader(InputStream in, ReadOptions reading, BlockOptions options, FieldMapping mapping)
            throws IOException {
        this.mapping = mapping;
        this.reading = reading;
        input = new ScannedInput<>(in, '}', options, () -> new JsonElementScanner(() -> hasStandardEvents));
        text = new RecordReader(input);
        parser = Json.lenientParser(text);
        events = new JepsenEvents(reading, Format.JSON, mapping);
    }

    /** Whether an object is a whole operation: it has a start time, and is neither an invocation nor a nemesis event. */
    static boolean isRow(Map<String, ?> fields) {
        String type = String.valueOf(fields.get("type"));
        boolean event = type.equalsIgnoreCase("invoke")
                || (type.equalsIgnoreCase("info") && "nemesis".equals(fields.get("process")));
        Header header = new Header(List.copyOf(fields.keySet()));
        return !event && (header.has(Column.START) || (header.has(Column.END) && !fields.containsKey("type")));
    }

    /** Whether an object also says what was done, so that it is more than some record with a start. */
    static boolean isWholeRow(Map<String, ?> fields) {
        Header header = new Header(List.copyOf(fields.keySet()));
        boolean saysWho = header.has(Column.PROCESS) || header.has(Column.KEY);
        return (header.has(Column.START) && header.has(Column.F) && saysWho)
                || (header.isOfOperations() && header.has(Column.VALUE));
    }

    public HistoryDraft read() throws IOException {
        try (parser) {
            try {
                while (parser.nextToken() != null) {
                    if (parser.currentToken() == JsonToken.START_ARRAY) {
                        array();
                    } else {
                        object();
                        addScanned();
                    }
                }
            } catch (JsonProcessingException e) {
                throw new BadInput(parser.currentLocation().getLineNr() + linesScanned, JsonErrors.describe(e));
            }
        }
        return ofRows ? RowHistory.of(table, reading) : events.build();
    }

    private void array() throws IOException {
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            object();
            addScanned();
        }
    }

    /** The parser stands after a closing brace, and no read goes past one, so it holds no text beyond it. */
    private void addScanned() throws IOException {
        long parsedLines = parser.currentLocation().getLineNr();
        boolean inArray = parser.getParsingContext().inArray();
        Predicate<JsonElementScanner.Scanned> fits = scanned -> scanned.followsComma() == inArray;
        for (var scanned = input.take(fits); scanned != null; scanned = input.take(fits)) {
            linesScanned += scanned.lineEnds();
            text.addLines(scanned.lineEnds());
            long line = parsedLines + linesScanned;
            JepsenEvents.Raw raw = scanned.raw();
            try {
                if (raw == null) {
                    add(line, Objects.requireNonNull(scanned.fields()));
                } else {
                    raw.line = line;
                    addEvent(raw);
                }
            } catch (IllegalArgumentException e) {
                throw new BadInput(line, String.valueOf(e.getMessage()));
            }
        }
    }

    private void object() throws IOException {
        long line = parser.currentTokenLocation().getLineNr() + linesScanned;
        text.startRecord(line);
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw new BadInput(
                    line,
                    "expected a JSON object (an event or an operation), found " + BadInput.brief(parser.getText()));
        }
        try {
            Json values = new Json(parser);
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            boolean mayWrap = parser.getParsingContext().getParent().inRoot();
            boolean wraps = false;
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                boolean list = parser.nextToken() == JsonToken.START_ARRAY;
                if (list && mayWrap && !started && WRAPPERS.contains(name) && !fields.containsKey("f")) {
                    wraps = true;
                    array();
                } else {
                    fields.put(name, values.value());
                }
            }
            if (!wraps) {
                add(line, mapping.adopt(fields));
            }
        } catch (IllegalArgumentException e) {
            throw new BadInput(line, String.valueOf(e.getMessage()));
        }
    }

    private void add(long line, Fields record) {
        Fields fields = mapping.apply(line, record);
        if (fields == null) {
            return;
        }
        if (!started) {
            started = true;
            ofRows = isRow(fields);
            hasStandardEvents = !ofRows && mapping.isIdentity();
        }
        if (ofRows) {
            table.add(line, fields);
        } else {
            addEvent(event(line, fields));
        }
    }

    static JepsenEvents.Raw event(long line, Map<String, @Nullable Object> fields) {
        JepsenEvents.Raw raw = new JepsenEvents.Raw(line);
        fields.forEach((name, value) -> raw.put(name, tidied(name, value)));
        return raw;
    }

    private void addEvent(JepsenEvents.Raw raw) {
        if (raw.type == null) {
            throw new IllegalArgumentException(
                    "expected a field \"type\" (an event), or \"start\" and \"end\" (a whole operation)");
        }
        events.add(raw);
    }

    /** Home-made recorders pad names, and print 64-bit numbers as text. Values stay as they are. */
    static @Nullable Object tidied(String name, @Nullable Object value) {
        if (!(value instanceof String || value instanceof Double)) {
            return value;
        }
        return switch (name) {
            case "type" -> value.toString().strip();
            case "process", "index" -> {
                String text = value.toString().strip();
                yield text.matches("\\d{1,19}(\\.0)?") ? EdnReader.whole(text.replace(".0", "")) : value;
            }
            case "time" -> {
                String text = value.toString().strip();
                yield text.length() <= 19 && text.matches("\\d+") ? EdnReader.whole(text) : value;
            }
            default -> value;
        };
    }
}
