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
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.TextInput;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file with the reader of its format and the rules of {@code --field}.
 *
 * @param joined all files of a joined history, from {@code file} on; empty if it is not joined
 * @param kept the records of the file, which the readings {@link #with} other rules share
 */
public record HistoryFile(Path file, ReadOptions options, List<String> fields, List<Path> joined, Kept kept) {
    /** The beginning of the note that names the columns which were not recognized. */
    public static final String IGNORED_COLUMNS = "ignored columns: ";

    /** Why a file is refused for a model of the user's own. */
    public static final String FALSE_RESULT =
            "\"result\" is false, which may be an output or a failure; say which with --field output=result or --field outcome=result";

    /** A key of several fields replaces a rule that names some of them, so that an answer can be appended to a command. */
    public HistoryFile {
        List<String> all = fields;
        fields = all.stream()
                .filter(rule -> all.stream().noneMatch(other -> extendsKey(other, rule)))
                .toList();
    }

    private static boolean extendsKey(String rule, String shorter) {
        return rule.startsWith("key=")
                && shorter.startsWith("key=")
                && rule.endsWith("+" + shorter.substring("key=".length()));
    }

    public HistoryFile(Path file, ReadOptions options, List<String> fields) {
        this(file, options, fields, List.of());
    }

    public HistoryFile(Path file, ReadOptions options, List<String> fields, List<Path> joined) {
        this(file, options, fields, joined, new Kept());
    }

    /** Holds the records of a file for as long as there is memory for them. Its lock serializes the readings. */
    public static final class Kept {
        private SoftReference<@Nullable FileTable> records = new SoftReference<>(null);
        private boolean hadRules;

        /** The format that the latest reading detected. */
        private volatile @Nullable Format format;

        /** Returns the kept records if they suit a reading with rules, or one without, and otherwise null. */
        private @Nullable FileTable get(boolean hasRules) {
            FileTable read = records.get();
            return read != null && (read.isForAnyRules() || hadRules == hasRules) ? read : null;
        }

        private void set(FileTable read, boolean hasRules) {
            records = new SoftReference<>(read);
            hadRules = hasRules;
        }
    }

    /**
     * A history with what its reading found out about the file.
     *
     * @param source the file with the rules that were applied, including a guessed one
     * @param shadowed the standard fields whose content a rule replaced with null
     * @param hasIgnoredFields whether the file has fields whose meaning the reader may have missed
     * @param firstLineOutOfOrder the first line whose time contradicts the order of the lines; 0 if none does
     * @param unexplained what the reading leaves open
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
        /** The functions of events keep the names that they have in the file. */
        AS_WRITTEN,
        /** Functions get the names that the built-in models know. */
        STANDARD,
        /** Functions get their standard names, but the file is not refused for what only the built-in models need. */
        FOR_OWN_MODEL
    }

    public Report read(Naming naming, LongConsumer bytesRead) throws IOException {
        return read(naming, bytesRead, List.of());
    }

    /** Reads the file, and adds {@code notes} to those of the history. */
    public Report read(Naming naming, LongConsumer bytesRead, List<String> notes) throws IOException {
        synchronized (kept) {
            Map<String, TornLine> refused = new HashMap<>();
            while (true) {
                try {
                    return read(naming, bytesRead, notes, refused);
                } catch (HistoryFormatException e) {
                    // The torn last row of a joined file is left out if it is refused.
                    TornLine last = joined.isEmpty() ? null : TornLine.of(e);
                    if (last == null
                            || detect(Path.of(e.file())).closestFormat() != Format.CSV
                            || refused.put(e.file(), last) != null) {
                        throw e;
                    }
                }
            }
        }
    }

    private Report read(Naming naming, LongConsumer bytesRead, List<String> notes, Map<String, TornLine> refused)
            throws IOException {
        FieldMapping mapping = mapping();
        boolean hasRules = mapping.hasRules();
        FileTable read = refused.isEmpty() ? kept.get(hasRules) : null;
        if (read == null && !joined.isEmpty()) {
            read = JoinedFiles.read(this, hasRules, refused);
        }
        try {
            HistoryDraft draft = read == null ? parse(mapping, bytesRead) : draft(read, mapping);
            Report report = report(draft, mapping, naming, notes);
            if (read != null) {
                kept.set(read, hasRules);
            }
            return report;
        } catch (BadInput e) {
            throw (read == null ? Sources.NONE : read.sources())
                    .refusal(file.toString(), e.line(), String.valueOf(e.getMessage()));
        }
    }

    private HistoryDraft draft(FileTable read, FieldMapping mapping) throws IOException {
        Format format = formatFor(read.format(), mapping.hasRules());
        synchronized (read.table().cells()) {
            return marked(
                    new TableReading(format, options.forFile(file), mapping, !joined.isEmpty()).finish(read), format);
        }
    }

    /** Returns the format in which to read a file. With rules, events need not be on a line each. */
    private static Format formatFor(Format format, boolean hasRules) {
        return hasRules && format == Format.JSONL ? Format.JSON : format;
    }

    private Report report(HistoryDraft draft, FieldMapping mapping, Naming naming, List<String> notes) {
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
                draft.unexplained,
                !draft.traits.contains(Trait.NO_PROCESSES),
                read.sources);
    }

    /** Adds the meaning that the built-in models give to what the reader recorded; throws a {@link BadInput} if it has none. */
    private static void interpret(HistoryDraft draft, Naming naming, ReadOptions.Keys keys) {
        Conventions conventions = new Conventions(draft);
        if (naming == Naming.STANDARD) {
            conventions.renameForBuiltInModels();
        } else if (naming == Naming.FOR_OWN_MODEL || draft.traits.contains(Trait.ANY_SPELLING)) {
            conventions.respell();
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

    /**
     * Refuses a file in which "result" is false. A model of the user's own would take an operation as done although
     * "result" may say that it failed.
     */
    private static void refuseFalseResult(HistoryDraft draft) {
        History history = History.of(draft);
        for (int op = 0; op < history.size(); op++) {
            if ("false".equalsIgnoreCase(String.valueOf(history.recorded(op).result()))) {
                throw new BadInput(history.invokedLine(op), FALSE_RESULT);
            }
        }
    }

    /**
     * Returns the format of the file. A file in no known format gets the one in which rules for its fields would read
     * it.
     */
    public Format format() throws IOException {
        Format known = options.format() == null ? kept.format : options.format();
        return known == null ? detect(file).closestFormat() : known;
    }

    /**
     * Returns whether the format is one that users lay out themselves. Jepsen's tests add fields and fail reads freely,
     * but in such a format both may mean anything.
     */
    public static boolean isHomeMade(Format format) {
        return format == Format.JSONL || format == Format.JSON || format == Format.CSV;
    }

    /** Returns whether {@code --field} applies to the format. */
    public static boolean hasNamedFields(Format format) {
        return format != Format.JEPSEN_TXT && format != Format.JEPSEN_LOG && format != Format.PLUME;
    }

    public HistoryFile with(List<String> rules) {
        return new HistoryFile(
                file, options, Stream.concat(fields.stream(), rules.stream()).toList(), joined, kept);
    }

    /**
     * Returns the records of the file or the joined files with the rules applied, up to the first mistake in the
     * syntax. Unknown outcomes stay as they are. The table is empty if the fields of the format have no names.
     */
    public Table table() throws IOException {
        Table written = records();
        synchronized (written.cells()) {
            try {
                return mapping().forSample().apply(written);
            } catch (BadInput beyondALimit) {
                return written.copy(0);
            }
        }
    }

    /** Returns the records of {@link #table} as they are written. The caller must not change them. */
    public Table records() throws IOException {
        synchronized (kept) {
            FileTable read = kept.records.get();
            if (read == null || (read.refusal() != null && !kept.hadRules)) {
                read = joined.isEmpty() ? readRecords() : JoinedFiles.read(this, true, Map.of());
                kept.set(read, true);
            }
            return read.table();
        }
    }

    private FileTable readRecords() throws IOException {
        Format format = Format.JSON;
        Table table = FileTable.tableFor(format);
        HistoryFormatException refusal = null;
        try (BufferedInputStream in = TextInput.open(file)) {
            format = formatFor(format(), true);
            table = FileTable.tableFor(format);
            if (hasNamedFields(format)) {
                return FileTable.read(format, in, file.toString(), BlockOptions.DEFAULT, true, table);
            }
        } catch (HistoryFormatException e) {
            refusal = e;
        } catch (ZipException | EOFException e) {
            refusal = damaged(file, e);
        }
        return new FileTable(format, table, List.of(), List.of(), Sources.NONE, refusal, false);
    }

    private FieldMapping mapping() {
        return new FieldMapping(fields, options.forFile(file).keys());
    }

    private HistoryDraft parse(FieldMapping mapping, LongConsumer bytesRead) throws IOException {
        try (BufferedInputStream in = TextInput.open(file, bytesRead)) {
            FormatDetection content = new FormatDetection(TextInput.sample(in));
            Format format = options.format() == null ? content.format() : options.format();
            if (format == null && !mapping.hasRules()) {
                throw new HistoryFormatException(file.toString(), 1, content.problem());
            }
            format = format == null ? content.closestFormat() : format;
            kept.format = format;
            format = formatFor(format, mapping.hasRules());
            return read(format, in, file.toString(), options.forFile(file), BlockOptions.DEFAULT, mapping, kept);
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
        try {
            FieldMapping mapping = new FieldMapping(List.of(), reading.keys());
            HistoryDraft draft = read(format, in, file, reading, blocks, mapping, new Kept());
            interpret(draft, Naming.AS_WRITTEN, reading.keys());
            return draft;
        } catch (BadInput e) {
            throw new HistoryFormatException(file, e.line(), String.valueOf(e.getMessage()));
        }
    }

    private static HistoryDraft read(
            Format format,
            BufferedInputStream in,
            String file,
            ReadOptions options,
            BlockOptions blocks,
            FieldMapping mapping,
            Kept kept)
            throws IOException {
        if (hasNamedFields(format)) {
            Table table = FileTable.tableFor(format);
            TableReading reading = new TableReading(format, options, mapping, false);
            table.afterEachBatch(() -> reading.stream(table));
            FileTable read = FileTable.read(format, in, file, blocks, mapping.hasRules(), table);
            table.afterEachBatch(() -> {});
            if (!reading.hasStreamed()) {
                kept.set(read, mapping.hasRules());
            }
            return marked(reading.finish(read), format);
        } else if (mapping.hasRules()) {
            throw new IllegalArgumentException(
                    "--field does not apply to " + format.label() + ", whose fields have no names");
        }
        return marked(
                format == Format.PLUME
                        ? new PlumeReader(in, blocks).read()
                        : new JepsenLineReader(in, options, format, blocks).read(),
                format);
    }

    private static HistoryDraft marked(HistoryDraft draft, Format format) {
        draft.format = format;
        if (format == Format.PORCUPINE_KV) {
            draft.traits.add(Trait.ANY_SPELLING);
        }
        if (!isHomeMade(format) && format != Format.PLUME) {
            draft.values.markAsEdn();
            draft.keys.markAsEdn();
        }
        return draft;
    }

    public static FormatDetection detect(Path file) throws IOException {
        try (BufferedInputStream in = TextInput.open(file)) {
            return new FormatDetection(TextInput.sample(in));
        } catch (ZipException | EOFException e) {
            throw damaged(file, e);
        }
    }

    /**
     * Returns the exception for a damaged gzip file. {@link GZIPInputStream} reports truncated data as an end of file,
     * with or without a message.
     */
    static HistoryFormatException damaged(Path file, IOException e) {
        String how = e instanceof EOFException ? "it ends too early" : "its data is corrupt";
        return new HistoryFormatException(file.toString(), lineOfDamage(file), "a damaged gzip file: " + how);
    }

    /** Unpacks the file again, because the readers take whole blocks, and lose the lines of the damaged one. */
    private static long lineOfDamage(Path file) {
        long line = 1;
        if (!Files.isRegularFile(file)) {
            return line;
        }
        try (InputStream raw = Files.newInputStream(file);
                InputStream in = new GZIPInputStream(new BufferedInputStream(raw))) {
            byte[] block = new byte[1 << 13];
            for (int count = in.read(block); count >= 0; count = in.read(block)) {
                for (int at = 0; at < count; at++) {
                    line += block[at] == '\n' ? 1 : 0;
                }
            }
            return line;
        } catch (IOException damage) {
            return line;
        }
    }
}
