package dev.minos.history.internal.format;

import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.ByteCursor.Syntax;
import dev.minos.history.internal.block.ScannedInput;
import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.edn.Edn;
import dev.minos.history.internal.edn.EdnReader;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.StrictReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads histories that are EDN maps: Jepsen's {@code history.edn} and Porcupine's logs. One thread, one file. */
final class EdnHistoryReader {
    private static final int NO_CLOSER = -2;
    private static final EdnText VALID = new EdnText(":valid?");
    private static final EdnText TYPE = new EdnText(":type");

    private final ScannedInput input;
    private final RecordScanner scanner;
    private final StrictReader text;
    private final EdnReader edn;
    private final Table table;

    EdnHistoryReader(InputStream in, BlockOptions options, Table table) {
        this.table = table;
        input = new ScannedInput(in, options);
        scanner = new RecordScanner(Syntax.EDN, table);
        text = StrictReader.ofRecords(input);
        edn = new EdnReader(text);
    }

    void read() throws IOException {
        long line = 1;
        try {
            int closer = enterOuter();
            while (true) {
                if (edn.isDrained() && text.isDrained() && input.scan(scanner)) {
                    line = edn.line() + scanner.lineEndsBefore;
                    text.startRecord(line);
                    edn.addLines(scanner.lineEnds());
                    text.addLines(scanner.lineEnds());
                    table.add(line);
                    continue;
                }
                int c = edn.skipToForm();
                line = edn.line();
                text.startRecord(line);
                if (c == closer) {
                    edn.enter();
                    closer = NO_CLOSER;
                } else if (c < 0) {
                    break;
                } else {
                    addForm(line, edn.next());
                }
            }
            if (closer != NO_CLOSER) {
                throw new IllegalArgumentException("expected " + (char) closer + " before the end of the file");
            }
        } catch (IllegalArgumentException e) {
            String problem = String.valueOf(e.getMessage());
            throw new BadInput(
                    edn.line(),
                    edn.line() == line ? problem : problem + " (in the event that starts on line " + line + ")");
        }
    }

    /** Enters the outer vector or list, if there is one, and gives the bracket that ends it. */
    private int enterOuter() throws IOException {
        int first = edn.skipToForm();
        if (first != '[' && first != '(') {
            return NO_CLOSER;
        }
        edn.enter();
        return first == '[' ? ']' : ')';
    }

    private void addForm(long line, @Nullable Object form) {
        if (form == EdnReader.END) {
            return; // a comment or a discarded form was the last
        }
        if (!(form instanceof Map<?, ?> map)) {
            throw new IllegalArgumentException(
                    "expected a map with :process, :type, :f and :value, found " + BadInput.brief(Edn.print(form)));
        }
        if (map.containsKey(VALID) && !map.containsKey(TYPE)) {
            throw new BadInput(line, "this is Jepsen's results.edn, not a history; check the history.edn beside it");
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (entry.getKey() instanceof EdnText field && field.text().startsWith(":")) {
                fields.put(field.text().substring(1), entry.getValue());
            }
        }
        table.add(line, fields);
    }
}
