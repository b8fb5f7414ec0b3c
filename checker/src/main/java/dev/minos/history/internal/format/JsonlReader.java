package dev.minos.history.internal.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.async.ByteArrayFeeder;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.ByteCursor.Syntax;
import dev.minos.history.internal.block.LineSource;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.JsonErrors;
import dev.minos.history.internal.text.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads {@code history.jsonl}: one event on each line, of which the last may be torn. One thread, one file. */
final class JsonlReader {
    private final LineSource lines;
    private final RecordScanner scanner;
    private final boolean scans;
    private final Table table;

    JsonlReader(InputStream in, BlockOptions options, Table table) {
        this.table = table;
        lines = new LineSource(in, options);
        scanner = new RecordScanner(Syntax.JSON, table);
        scans = options.scans();
    }

    void read(Consumer<String> notes) throws IOException {
        while (lines.next()) {
            if (scans && scanner.scan(lines.buffer(), lines.from(), lines.to()) >= 0 && scanner.skipBlanks() < 0) {
                table.add(lines.line());
            } else if (!lines.blank()) {
                table.truncate(table.size());
                parse(notes);
            }
        }
    }

    private void parse(Consumer<String> notes) throws IOException {
        Map<String, @Nullable Object> fields;
        try {
            fields = fields();
        } catch (IllegalArgumentException | BadInput e) {
            if (lines.terminated() || Limits.isExceeded(e) || !isTorn(lines.buffer(), lines.from(), lines.to())) {
                throw new BadInput(lines.line(), String.valueOf(e.getMessage()));
            }
            notes.accept("the last line (" + lines.line()
                    + ") is torn (incomplete, as after a crash of the recorder) and was ignored");
            return;
        }
        table.add(lines.line(), fields);
    }

    private Map<String, @Nullable Object> fields() throws IOException {
        // Characters, not bytes: then an error names the whole character.
        try (JsonParser parser = Json.FACTORY.createParser(lines.text())) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException("expected a JSON object on each line");
            }
            Map<String, @Nullable Object> fields = new Json(parser).map();
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("expected the end of the line after one JSON object");
            }
            return fields;
        } catch (JsonProcessingException e) {
            String cause = JsonErrors.describe(e);
            throw new IllegalArgumentException(
                    e instanceof StreamConstraintsException ? cause : "expected a JSON object on each line: " + cause,
                    e);
        }
    }

    /** Whether the text is the start of a JSON object and no more, followed at most by the zeros of a power loss. */
    private static boolean isTorn(byte[] line, int from, int to) throws IOException {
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
}
