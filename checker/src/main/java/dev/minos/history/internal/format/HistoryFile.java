package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.column.EqualTimes;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.HistoryDraft.Trait;
import dev.minos.history.internal.column.Sources;
import dev.minos.history.internal.convention.Conventions;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.rows.Fields;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.TextInput;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Reads a file with the reader of its format and the rules of {@code --field}.
 *
 * @param joined all files of a joined history, from {@code file} on; empty if it is not joined
 */
public record HistoryFile(Path file, ReadOptions options, List<String> fields, List<Path> joined) {
    /** Why a file is refused for a model of the user's own. */
    public static final String FALSE_RESULT = "\"result\" is false, which may be an output or a failure";

    public HistoryFile(Path file, ReadOptions options, List<String> fields) {
        this(file, options, fields, List.of());
    }

    /**
     * @param source the file with the rules that were applied, including a guessed one
     * @param shadowed the standard fields whose content a rule replaced with null
     * @param hasIgnoredFields whether the file has fields whose meaning the reader may have missed
     * @param firstLineOutOfOrder the first line whose time contradicts the order of the lines; 0 if none does
     * @param unexplained what the rules leave open
     * @param hasProcesses false if the file names no process
     */
    public record Report(
            History history,
            HistoryFile source,
            Format format,
            List<String> shadowed,
            boolean hasIgnoredFields,
            long firstLineOutOfOrder,
            List<String> unexplained,
            boolean hasProcesses,
            Sources sources) {}

    /** The names under which the built-in models get the functions. */
    public enum Naming {
        /** Those of events stay. */
        AS_WRITTEN,
        /** Those that the built-in models know. */
        STANDARD,
        /** The same, but the file is not refused for what only the built-in models need. */
        FOR_OWN_MODEL
    }

    public Report read(Naming naming, LongConsumer bytesRead) throws IOException {
        return read(naming, bytesRead, List.of());
    }

    /** The same with further notes. */
    public Report read(Naming naming, LongConsumer bytesRead, List<String> notes) throws IOException {
        if (!joined.isEmpty()) {
            return JoinedFiles.read(this, naming, notes);
        }
        FieldMapping mapping = mapping();
        HistoryDraft draft = parse(mapping, bytesRead);
        try {
            mapping.finish(draft);
            return report(draft, mapping, naming, notes);
        } catch (BadInput e) {
            throw new HistoryFormatException(file.toString(), e.line(), String.valueOf(e.getMessage()));
        }
    }

    Report report(HistoryDraft draft, FieldMapping mapping, Naming naming, List<String> notes) {
        interpret(draft, naming, options.forFile(file).keys());
        notes.forEach(draft::note);
        var read = draft.columns;
        return new Report(
                History.of(draft).withOrderOf(EqualTimes.ANY_CLIENT, false),
                this,
                draft.format,
                mapping.shadowed(),
                read.hasIgnoredFields,
                read.firstLineOutOfOrder,
                mapping.unexplained(),
                !draft.traits.contains(Trait.NO_PROCESSES),
                read.sources);
    }

    /** Adds the meaning that the built-in models give to what the reader recorded; throws a {@link BadInput} if it has none. */
    private static void interpret(HistoryDraft draft, Naming naming, ReadOptions.Keys keys) {
        Conventions conventions = new Conventions(draft);
        if (naming != Naming.AS_WRITTEN || draft.traits.contains(Trait.ANY_SPELLING)) {
            conventions.rename();
        }
        conventions.interpret();
        if (keys != ReadOptions.Keys.INDEPENDENT && (naming == Naming.STANDARD || draft.traits.contains(Trait.ROWS))) {
            conventions.requireKeys();
        }
        if (naming != Naming.FOR_OWN_MODEL) {
            draft.refuseMisfit();
            draft.columns.hasIgnoredFields |= draft.traits.contains(Trait.RESULT_COLUMN);
        } else if (draft.traits.contains(Trait.RESULT_COLUMN)) {
            refuseFalseResult(draft);
        }
    }

    /** A model of the user's own would take an operation as done although "result" may say that it failed. */
    private static void refuseFalseResult(HistoryDraft draft) {
        History history = History.of(draft);
        for (int op = 0; op < history.size(); op++) {
            if ("false".equalsIgnoreCase(String.valueOf(history.recorded(op).result()))) {
                throw new BadInput(history.invokedLine(op), FALSE_RESULT);
            }
        }
    }

    /** A file in no known format gets the one in which rules for its fields would read it. */
    public Format format() throws IOException {
        return options.format() == null ? detect(file).closestFormat() : options.format();
    }

    /** Jepsen's tests add fields and fail reads freely, but in these formats both may mean anything. */
    public static boolean isHomeMade(Format format) {
        return format == Format.JSONL || format == Format.JSON || format == Format.CSV;
    }

    /** Whether {@code --field} applies to the format. */
    public static boolean hasNamedFields(Format format) {
        return format != Format.JEPSEN_TXT && format != Format.JEPSEN_LOG && format != Format.PLUME;
    }

    public HistoryFile with(List<String> rules) {
        return new HistoryFile(
                file, options, Stream.concat(fields.stream(), rules.stream()).toList(), joined);
    }

    /** Passes the records of each file and their lines to the observer, up to the first error. */
    public void sample(ObjLongConsumer<Fields> observer) throws IOException {
        FieldMapping mapping = mapping();
        mapping.sample(observer);
        for (HistoryFile part : parts()) {
            try {
                if (hasNamedFields(part.format())) {
                    part.parse(mapping, bytes -> {});
                }
            } catch (HistoryFormatException stopped) {
                // The records up to here are sample enough.
            }
        }
    }

    List<HistoryFile> parts() {
        return (joined.isEmpty() ? Stream.of(file) : joined.stream())
                .map(part -> new HistoryFile(part, options, fields))
                .toList();
    }

    FieldMapping mapping() {
        return new FieldMapping(fields, options.forFile(file).keys());
    }

    HistoryDraft parse(FieldMapping mapping, LongConsumer bytesRead) throws IOException {
        try (BufferedInputStream in = TextInput.open(file, bytesRead)) {
            FormatDetection content = new FormatDetection(TextInput.sample(in));
            Format format = options.format() == null ? content.format() : options.format();
            if (!mapping.isIdentity()) {
                format = format == Format.JSONL ? Format.JSON : format == null ? content.closestFormat() : format;
            }
            if (format == null) {
                throw new HistoryFormatException(file.toString(), 1, content.problem());
            }
            return read(format, in, file.toString(), options.forFile(file), BlockOptions.DEFAULT, mapping);
        } catch (ZipException | EOFException e) {
            throw damaged(file, e);
        }
    }

    /**
     * Reads a history of the format to its end.
     *
     * @param file its name in error messages
     * @throws HistoryFormatException naming file, line and what was expected there
     */
    public static HistoryDraft read(
            Format format, BufferedInputStream in, String file, ReadOptions reading, BlockOptions blocks)
            throws IOException {
        HistoryDraft draft = read(format, in, file, reading, blocks, new FieldMapping(List.of(), reading.keys()));
        try {
            interpret(draft, Naming.AS_WRITTEN, reading.keys());
        } catch (BadInput e) {
            throw new HistoryFormatException(file, e.line(), String.valueOf(e.getMessage()));
        }
        return draft;
    }

    private static HistoryDraft read(
            Format format,
            BufferedInputStream in,
            String file,
            ReadOptions reading,
            BlockOptions blocks,
            FieldMapping mapping)
            throws IOException {
        if (!mapping.isIdentity() && !hasNamedFields(format)) {
            throw new IllegalArgumentException(
                    "--field does not apply to " + format.label() + ", whose fields have no names");
        }
        try {
            HistoryDraft draft = switch (format) {
                case JSONL -> new JsonlReader(in, reading, blocks).read();
                case JEPSEN_EDN, PORCUPINE_KV -> new EdnHistoryReader(in, reading, format, blocks, mapping).read();
                case JEPSEN_TXT, JEPSEN_LOG -> new JepsenLineReader(in, reading, format, blocks).read();
                case JSON -> new JsonHistoryReader(in, reading, blocks, mapping).read();
                case CSV -> RowHistory.of(CsvTable.read(in, mapping.isIdentity() ? null : mapping), reading);
                case PLUME -> new PlumeReader(in, blocks).read();
            };
            draft.format = format;
            if (format == Format.PORCUPINE_KV
                    || format == Format.JEPSEN_EDN
                    || format == Format.JEPSEN_TXT
                    || format == Format.JEPSEN_LOG) {
                draft.values.markAsEdn();
                draft.keys.markAsEdn();
            }
            return draft;
        } catch (BadInput e) {
            throw new HistoryFormatException(file, e.line(), String.valueOf(e.getMessage()));
        }
    }

    public static FormatDetection detect(Path file) throws IOException {
        try (BufferedInputStream in = TextInput.open(file)) {
            return new FormatDetection(TextInput.sample(in));
        } catch (ZipException | EOFException e) {
            throw damaged(file, e);
        }
    }

    /** {@link GZIPInputStream} tells of data cut short by the end of the file, with or without a word. */
    private static HistoryFormatException damaged(Path file, IOException e) {
        String how = e instanceof EOFException ? "it ends too early" : "its data is corrupt";
        return new HistoryFormatException(file.toString(), 1, "a damaged gzip file: " + how);
    }
}
