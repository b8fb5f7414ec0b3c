package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.ByteCursor.Syntax;
import dev.minos.history.internal.column.Sources;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.rows.TableFile;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records of a file or of joined files, as they are written. Every reading starts from them, and none changes them.
 *
 * @param sources the names and torn lines of joined files
 * @param refusal null unless the records stop at a mistake in the syntax
 * @param isForAnyRules whether rules of {@code --field} would have given the same records
 */
record FileTable(
        Format format,
        Table table,
        List<TableFile> files,
        List<String> notes,
        Sources sources,
        @Nullable HistoryFormatException refusal,
        boolean isForAnyRules) {

    /** An empty table for files of the format. */
    static Table tableFor(Format format) {
        return new Table(new Cells(
                switch (format) {
                    case CSV -> null;
                    case JSON, JSONL -> Syntax.JSON;
                    default -> Syntax.EDN;
                }));
    }

    /**
     * Adds the records of a file to the table, up to its end or its first mistake.
     *
     * @param hasRules whether rules of {@code --field} may explain names that are unknown
     */
    static FileTable read(
            Format format, BufferedInputStream in, String file, BlockOptions blocks, boolean hasRules, Table table)
            throws IOException {
        TableFile read = null;
        List<String> notes = new ArrayList<>();
        HistoryFormatException refusal = null;
        try {
            switch (format) {
                case CSV -> read = CsvTable.read(in, blocks, hasRules, table);
                case JSONL -> new JsonlReader(in, blocks, table).read(notes::add);
                case JSON -> new JsonHistoryReader(in, blocks, table).read();
                default -> new EdnHistoryReader(in, blocks, table).read();
            }
        } catch (BadInput e) {
            table.truncate(table.size());
            refusal = new HistoryFormatException(file, e.line(), String.valueOf(e.getMessage()));
        }
        return new FileTable(
                format,
                table,
                List.of(read == null ? TableFile.endingWith(table) : read),
                notes,
                Sources.NONE,
                refusal,
                refusal == null && notes.isEmpty() && (read == null || read.hasKnownNames()));
    }
}
