package dev.minos.history.internal.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.ByteCursor.Syntax;
import dev.minos.history.internal.block.ScannedInput;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.JsonErrors;
import dev.minos.history.internal.text.StrictReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON objects, in an array or one after the other, however they are laid out in lines.
 * One thread, one file.
 */
final class JsonHistoryReader {
    /** An object with an array under one of these names, and no {@code f} before it, wraps the history. */
    static final Set<String> WRAPPERS = Set.of("history", "events", "operations", "ops", "rows");

    private final ScannedInput input;
    private final RecordScanner scanner;
    private final StrictReader text;
    private final JsonParser parser;
    private final Table table;
    private boolean started;

    /** The line ends that the parser did not see. */
    private long linesScanned;

    JsonHistoryReader(InputStream in, BlockOptions options, Table table) throws IOException {
        this.table = table;
        input = new ScannedInput(in, options);
        scanner = new RecordScanner(Syntax.JSON, table);
        text = StrictReader.ofRecords(input);
        parser = Json.lenientParser(text);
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

    void read() throws IOException {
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
        scanner.followsComma = parser.getParsingContext().inArray();
        while (input.scan(scanner)) {
            long line = parsedLines + linesScanned + scanner.lineEndsBefore;
            linesScanned += scanner.lineEnds();
            text.addLines(scanner.lineEnds());
            started = true;
            table.add(line);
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
                started = true;
                table.add(line, fields);
            }
        } catch (IllegalArgumentException e) {
            throw new BadInput(line, String.valueOf(e.getMessage()));
        }
    }
}
