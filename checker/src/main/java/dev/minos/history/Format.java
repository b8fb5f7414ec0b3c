package dev.minos.history;

import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.format.EdnHistoryReader;
import dev.minos.history.internal.format.FieldMapping;
import dev.minos.history.internal.format.FormatDetection;
import dev.minos.history.internal.format.JepsenLineReader;
import dev.minos.history.internal.format.JsonHistoryReader;
import dev.minos.history.internal.format.JsonlReader;
import dev.minos.history.internal.format.PlumeReader;
import dev.minos.history.internal.format.RowHistory;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.text.BadInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.List;

/** A file format of histories; docs/reference/history-format.md describes them. */
public enum Format {
    /** Minos' own: one JSON event a line. An empty file is one. */
    JSONL("jsonl"),
    /** Logs of a key-value store as in the tests of Porcupine: {@code :f :get :key "0"}. */
    PORCUPINE_KV("porcupine-kv"),
    /** {@code history.edn} of Jepsen, bare maps or one outer vector or list. */
    JEPSEN_EDN("jepsen-edn"),
    /** {@code history.txt} of Jepsen: process, type, f and value, separated by tabs. */
    JEPSEN_TXT("jepsen-txt"),
    /** Lines of a Jepsen log: {@code INFO  jepsen.util - 0 :invoke :read nil}. */
    JEPSEN_LOG("jepsen-log"),
    /** All other JSON: an array of events, or operations with start and end times in an array or one a line. */
    JSON("json"),
    /** A table of operations with start and end times. */
    CSV("csv"),
    /** One step of a transaction a line, {@code r(key,value,session,transaction)}, as PolySI, Plume, IsoVista and AWDIT have it. */
    PLUME("plume");

    private final String label;

    Format(String label) {
        this.label = label;
    }

    /** The name of the format for users. */
    public String label() {
        return label;
    }

    /**
     * The format of that name.
     *
     * @throws IllegalArgumentException if there is none, naming those that exist
     */
    public static Format of(String label) {
        for (Format format : values()) {
            if (format.label.equals(label)) {
                return format;
            }
        }
        throw new IllegalArgumentException(
                "unknown format '" + label + "'; expected one of " + FormatDetection.labels());
    }

    /**
     * Reads a history of this format to its end.
     *
     * @param file its name in error messages
     * @throws HistoryFormatException naming file, line and what was expected there
     */
    HistoryDraft read(BufferedInputStream in, String file, ReadOptions reading, BlockOptions blocks)
            throws IOException {
        return read(in, file, reading, blocks, new FieldMapping(List.of(), null));
    }

    HistoryDraft read(
            BufferedInputStream in, String file, ReadOptions reading, BlockOptions blocks, FieldMapping mapping)
            throws IOException {
        if (!mapping.isIdentity() && (this == JEPSEN_TXT || this == JEPSEN_LOG || this == PLUME)) {
            throw new IllegalArgumentException("--field does not apply to " + label + ", whose fields have no names");
        }
        try {
            HistoryDraft draft = switch (this) {
                case JSONL -> new JsonlReader(in, file, reading, blocks).read();
                case PORCUPINE_KV ->
                    new EdnHistoryReader(in, reading, EdnHistoryReader.Dialect.PORCUPINE, blocks, mapping).read();
                case JEPSEN_EDN ->
                    new EdnHistoryReader(in, reading, EdnHistoryReader.Dialect.JEPSEN, blocks, mapping).read();
                case JEPSEN_TXT, JEPSEN_LOG -> new JepsenLineReader(in, reading, this, blocks).read();
                case JSON -> new JsonHistoryReader(in, reading, blocks, mapping).read();
                case CSV ->
                    RowHistory.of(
                            CsvTable.read(in, mapping.isIdentity() ? null : mapping::apply),
                            RowHistory.Cells.CSV,
                            reading);
                case PLUME -> new PlumeReader(in, blocks).read();
            };
            if (this == PORCUPINE_KV || this == JEPSEN_EDN || this == JEPSEN_TXT || this == JEPSEN_LOG) {
                draft.values.markAsEdn();
                draft.keys.markAsEdn();
            }
            mapping.finish(draft);
            return draft;
        } catch (BadInput e) {
            throw new HistoryFormatException(file, e.line(), String.valueOf(e.getMessage()));
        }
    }
}
