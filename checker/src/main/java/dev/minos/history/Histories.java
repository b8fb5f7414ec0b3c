package dev.minos.history;

import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.format.FieldGuesses;
import dev.minos.history.internal.format.FieldMapping;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.FieldSample;
import dev.minos.history.internal.format.FormatDetection;
import dev.minos.history.internal.format.Functions;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.TextInput;
import dev.minos.history.internal.write.EdnWriter;
import dev.minos.history.internal.write.JsonlWriter;
import java.io.BufferedInputStream;
import java.io.BufferedWriter;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Histories in files. */
public final class Histories {
    private Histories() {}

    /** Reads a history, whatever its format. */
    public static History read(Path file) throws IOException {
        return read(file, ReadOptions.detect());
    }

    /**
     * Reads a history, gzipped or not.
     *
     * @throws HistoryFormatException naming file, line and what was expected there
     */
    public static History read(Path file, ReadOptions options) throws IOException {
        return read(file, options, bytes -> {});
    }

    /**
     * Reads a history and reports progress.
     *
     * @param bytesRead receives, on the calling thread, the number of bytes read so far. They are counted before
     *     decompression, so the last number is the size of the file.
     * @throws HistoryFormatException naming file, line and what was expected there
     */
    public static History read(Path file, ReadOptions options, LongConsumer bytesRead) throws IOException {
        return History.of(draft(file, options, List.of(), bytesRead));
    }

    /**
     * The same for the built-in models: functions are in lower case, and {@code get}, {@code put}, {@code set} and {@code del}
     * become {@code read}, {@code write} and {@code delete}. {@link #read} keeps the names of events for a model of your own.
     */
    public static History readStandardized(Path file, ReadOptions options, LongConsumer bytesRead) throws IOException {
        return readStandardized(file, options, List.of(), bytesRead);
    }

    /**
     * The same for a file with fields of its own.
     *
     * @param fields what they mean, as for {@code minos check --field}: {@code key=input.name}, {@code absent=found:false}
     */
    public static History readStandardized(Path file, ReadOptions options, List<String> fields, LongConsumer bytesRead)
            throws IOException {
        HistoryDraft draft = draft(file, options, fields, bytesRead);
        Functions.standardize(draft, file.toString());
        return History.of(draft);
    }

    /**
     * Guesses what the fields mean that {@code fields} leaves out. The first group of rules, which may be empty, says where
     * the parts of an operation are. Each other group is one reading of a field that varies with the outcome.
     */
    public static List<List<String>> guessFields(Path file, ReadOptions options, List<String> fields)
            throws IOException {
        FieldGuesses guesses = guesses(file, options, fields);
        String certain = guesses.certain();
        if (certain != null) {
            guesses = guesses(
                    file,
                    options,
                    Stream.concat(fields.stream(), Stream.of(certain)).toList());
        }
        return Stream.concat(
                        Stream.of(guesses.layout()), guesses.marks().stream().map(mark -> List.of(mark)))
                .toList();
    }

    private static FieldGuesses guesses(Path file, ReadOptions options, List<String> fields) throws IOException {
        FieldSample sample = new FieldSample();
        try {
            parse(file, options, new FieldMapping(fields, sample), bytes -> {});
        } catch (HistoryFormatException | IllegalArgumentException stopped) {
            // The records up to here are sample enough.
        }
        return new FieldGuesses(sample);
    }

    /** A field that holds only names of functions is used at once; any other guess is left to the user. */
    private static HistoryDraft draft(Path file, ReadOptions options, List<String> fields, LongConsumer bytesRead)
            throws IOException {
        try {
            return parse(file, options, new FieldMapping(fields, null), bytesRead);
        } catch (HistoryFormatException refusal) {
            if (!Files.isRegularFile(file)) {
                throw refusal;
            }
            FieldGuesses guesses = guesses(file, options, fields);
            String certain = guesses.certain();
            if (certain == null || fields.contains(certain)) {
                throw refusal.with(FieldRule.advice(guesses.layout()));
            }
            HistoryDraft draft = draft(
                    file,
                    options,
                    Stream.concat(fields.stream(), Stream.of(certain)).toList(),
                    bytesRead);
            draft.note("the functions are taken from \"" + BadInput.brief(certain.substring("f=".length())) + '"');
            return draft;
        }
    }

    private static HistoryDraft parse(Path file, ReadOptions options, FieldMapping mapping, LongConsumer bytesRead)
            throws IOException {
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
            return format.read(in, file.toString(), options.forFile(file), blocks, mapping);
        } catch (ZipException | EOFException e) {
            throw damaged(file, e);
        }
    }

    /**
     * The format of the file, found from its content; null when it is none of ours.
     *
     * @throws HistoryFormatException if it is a damaged gzip file
     */
    public static @Nullable Format format(Path file) throws IOException {
        return detect(file).format();
    }

    /** The same, but a file in none of our formats gets the one in which rules for its fields would read it. */
    public static Format closestFormat(Path file) throws IOException {
        return detect(file).closestFormat();
    }

    /**
     * Whether the file starts like a history with operations, rather than like other JSON, EDN, CSV or a log.
     *
     * @throws HistoryFormatException if it is a damaged gzip file
     */
    public static boolean isHistory(Path file) throws IOException {
        return detect(file).hasOperations();
    }

    private static FormatDetection detect(Path file) throws IOException {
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

    /** Writes a history as {@code history.jsonl}. */
    public static void writeJsonl(History history, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            JsonlWriter.write(history, out);
        }
    }

    /** Writes a history as Jepsen's {@code history.edn}; operations with keys as {@code [key value]}. */
    public static void writeEdn(History history, Path file) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            EdnWriter.write(history, out);
        }
    }
}
