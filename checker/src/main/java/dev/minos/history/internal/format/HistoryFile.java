package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.column.EqualTimes;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.Sources;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.TextInput;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Reads a file with the reader of its format and the rules of {@code --field}, and guesses the rules that are missing.
 *
 * @param joined further files of the same history
 */
public record HistoryFile(Path file, ReadOptions options, List<String> fields, List<Path> joined) {
    /** It changes no record, but has the mapping look at each. */
    private static final List<String> NEUTRAL_RULE = List.of("type=type");

    private static final int GUESSING_ROUNDS = 3;

    public HistoryFile(Path file, ReadOptions options, List<String> fields) {
        this(file, options, fields, List.of());
    }

    /**
     * @param source the file with the rules that were applied, including a guessed one
     * @param shadowed the standard fields whose content a rule replaced with null
     * @param doubts the notes of the history that are reasons to distrust a pass
     * @param hasIgnoredFields whether the file has fields whose meaning the reader may have missed
     * @param firstLineOutOfOrder the first line whose time contradicts the order of the lines; 0 if none does
     * @param draft what the history was made from, with the files of its lines and its equal times
     */
    public record Report(
            History history,
            HistoryFile source,
            List<String> shadowed,
            List<String> doubts,
            boolean hasIgnoredFields,
            long firstLineOutOfOrder,
            HistoryDraft draft) {
        public Sources sources() {
            return draft.columns.sources;
        }

        /** Whether the events were sorted by time. */
        public boolean isSorted() {
            return draft.columns.ties != null;
        }

        /** A sorted history with another order of its equal times. */
        public EqualTimes.Order order(boolean perKey, long favorite) {
            return Objects.requireNonNull(draft.columns.ties).order(draft, perKey, favorite);
        }
    }

    /** Functions keep their names, or get those that the built-in models know. */
    public enum Naming {
        AS_WRITTEN,
        STANDARD
    }

    /** A field that holds only names of functions is used at once; any other guess is left to the user. */
    public Report read(Naming naming, LongConsumer bytesRead) throws IOException {
        return read(naming, bytesRead, List.of());
    }

    private Report read(Naming naming, LongConsumer bytesRead, List<String> notes) throws IOException {
        FieldMapping mapping = mapping();
        HistoryDraft draft;
        try {
            draft = readAll(mapping, bytesRead);
        } catch (HistoryFormatException refusal) {
            if (!Files.isRegularFile(file)) {
                throw refusal;
            }
            FieldGuesses guesses = sample();
            String certain = guesses.certain();
            if (certain == null || fields.contains(certain)) {
                String duration = guesses.duration();
                String advice = duration == null
                        ? advice(guesses, refusal)
                        : ". \"" + duration
                                + "\" seems to hold durations, but a row needs a start time and an end time";
                throw new HistoryFormatException(refusal.file(), refusal.line(), refusal.problem() + advice);
            }
            String note = "the functions are taken from \"" + BadInput.brief(certain.substring("f=".length())) + '"';
            return with(List.of(certain)).read(naming, bytesRead, List.of(note));
        }
        notes.forEach(draft::note);
        if (naming == Naming.STANDARD) {
            Functions.standardize(draft, file.toString());
        }
        var read = draft.columns;
        return new Report(
                read.ties == null
                        ? History.of(draft)
                        : read.ties.order(draft, false, EqualTimes.ANY_CLIENT).history(),
                this,
                mapping.shadowed(),
                mapping.doubts(),
                read.hasIgnoredFields,
                read.firstLineOutOfOrder,
                draft);
    }

    /** What to append to a refusal: a guess with which the file was read, and the words that only the user can explain. */
    private String advice(FieldGuesses guesses, HistoryFormatException refusal) throws IOException {
        List<String> guess = layout(guesses);
        for (int round = 1; guesses.knows("f"); round++) {
            HistoryFile trial = with(guess.isEmpty() ? NEUTRAL_RULE : guess);
            try {
                trial.readAll(trial.mapping(), bytes -> {});
                return FieldRule.advice(guess);
            } catch (HistoryFormatException next) {
                if (next.problem().equals(refusal.problem()) && guess.isEmpty()) {
                    break;
                } else if (next.problem().endsWith(OutcomeRules.MEANINGS)) {
                    return (next.problem().equals(refusal.problem()) ? "" : ". " + next.problem())
                            + FieldRule.advice(guess);
                }
                List<String> more = Stream.concat(guess.stream(), layout(trial.sample()).stream())
                        .distinct()
                        .toList();
                if (more.equals(guess) || round == GUESSING_ROUNDS) {
                    return guess.isEmpty()
                            ? ""
                            : ". The guess " + String.join(",", guess) + " is not enough: on line " + next.line() + ", "
                                    + next.problem();
                }
                guess = more;
            }
        }
        return "";
    }

    /**
     * Guesses what the other fields mean. The first group of rules, which may be empty, says where the parts of an operation
     * are. Each other group is one reading of a field that varies with the outcome.
     */
    public List<List<String>> guessFields() throws IOException {
        FieldGuesses guesses = sample();
        Stream<String> others = Stream.concat(guesses.clocks().stream(), new OutcomeGuesses(guesses).marks().stream());
        return Stream.concat(Stream.of(layout(guesses)), others.map(List::of)).toList();
    }

    private static List<String> layout(FieldGuesses guesses) {
        return guesses.layout().stream().filter(FieldRule::isPrintable).toList();
    }

    /** A file in no known format gets the one in which rules for its fields would read it. */
    public Format format() throws IOException {
        return options.format() == null ? detect(file).closestFormat() : options.format();
    }

    /** Whether {@code --field} applies to the format. */
    public static boolean hasNamedFields(Format format) {
        return format != Format.JEPSEN_TXT && format != Format.JEPSEN_LOG && format != Format.PLUME;
    }

    public HistoryFile with(List<String> rules) {
        return new HistoryFile(
                file, options, Stream.concat(fields.stream(), rules.stream()).toList(), joined);
    }

    private FieldGuesses sample() throws IOException {
        FieldSample sample = new FieldSample();
        FieldMapping mapping = mapping();
        mapping.divert(sample);
        for (HistoryFile part : parts()) {
            try {
                if (hasNamedFields(part.format())) {
                    part.parse(mapping, bytes -> {});
                }
            } catch (HistoryFormatException | FieldSample.Complete stopped) {
                // The records up to here are sample enough.
            }
        }
        return new FieldGuesses(sample);
    }

    List<HistoryFile> parts() {
        return Stream.concat(Stream.of(file), joined.stream())
                .map(part -> new HistoryFile(part, options, fields))
                .toList();
    }

    private FieldMapping mapping() {
        return new FieldMapping(fields, options.forFile(file).keys());
    }

    private HistoryDraft readAll(FieldMapping mapping, LongConsumer bytesRead) throws IOException {
        if (!joined.isEmpty()) {
            return new JoinedFiles(this, mapping).read();
        }
        HistoryDraft draft = parse(mapping, bytesRead);
        try {
            mapping.finish(draft);
        } catch (BadInput e) {
            throw new HistoryFormatException(file.toString(), e.line(), String.valueOf(e.getMessage()));
        }
        return draft;
    }

    HistoryDraft parse(FieldMapping mapping, LongConsumer bytesRead) throws IOException {
        ReadOptions.Keys keys = options.forFile(file).keys();
        try (BufferedInputStream in = TextInput.open(file, bytesRead)) {
            FormatDetection content = new FormatDetection(TextInput.sample(in));
            Format format = options.format() == null ? content.format() : options.format();
            BlockOptions blocks = BlockOptions.DEFAULT;
            if (!mapping.isIdentity()) {
                blocks = new BlockOptions(blocks.blockBytes(), false);
                format = format == Format.JSONL ? Format.JSON : format == null ? content.closestFormat() : format;
            }
            if (format == null) {
                throw new HistoryFormatException(file.toString(), 1, content.problem());
            }
            if (format == Format.JSONL && keys == ReadOptions.Keys.INDEPENDENT && content.hasKeysInValues()) {
                format = Format.JSON;
            }
            return read(format, in, file.toString(), options.forFile(file), blocks, mapping);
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
        return read(format, in, file, reading, blocks, new FieldMapping(List.of(), reading.keys()));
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
                case JSONL -> new JsonlReader(in, file, reading, blocks).read();
                case PORCUPINE_KV ->
                    new EdnHistoryReader(in, reading, EdnHistoryReader.Dialect.PORCUPINE, blocks, mapping).read();
                case JEPSEN_EDN ->
                    new EdnHistoryReader(in, reading, EdnHistoryReader.Dialect.JEPSEN, blocks, mapping).read();
                case JEPSEN_TXT, JEPSEN_LOG -> new JepsenLineReader(in, reading, format, blocks).read();
                case JSON -> new JsonHistoryReader(in, reading, blocks, mapping).read();
                case CSV ->
                    RowHistory.of(
                            CsvTable.read(in, mapping.isIdentity() ? null : mapping), RowHistory.Cells.CSV, reading);
                case PLUME -> new PlumeReader(in, blocks).read();
            };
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
