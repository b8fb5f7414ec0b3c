package dev.minos.history;

import com.fasterxml.jackson.core.json.PackageVersion;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.format.HistoryFile.Naming;
import dev.minos.history.internal.guess.GuessingReader;
import dev.minos.history.internal.write.JsonlWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Reads histories from files and writes them. */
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
        HistoryFile source = new HistoryFile(file, options, List.of());
        return readFrom(source, Naming.AS_WRITTEN, bytesRead);
    }

    /**
     * Reads a history for the built-in models: functions are in lower case, and {@code get}, {@code put}, {@code set}
     * and {@code del} become {@code read}, {@code write} and {@code delete}. A model of your own gets the names as they
     * are written.
     */
    public static History readStandardized(Path file, ReadOptions options, LongConsumer bytesRead) throws IOException {
        return readStandardized(file, options, List.of(), bytesRead);
    }

    /**
     * Reads a history for the built-in models from a file with fields of its own.
     *
     * @param fields what the fields mean, as for {@code minos check --field}: {@code key=input.name},
     *     {@code absent=found:false}
     */
    public static History readStandardized(Path file, ReadOptions options, List<String> fields, LongConsumer bytesRead)
            throws IOException {
        HistoryFile source = new HistoryFile(file, options, fields);
        return readFrom(source, Naming.STANDARD, bytesRead);
    }

    /**
     * Reads a history for a model of your own. Unlike {@link #read}, it accepts what the built-in models cannot use, such as
     * a read without a key among operations with keys, or a cas whose argument is no pair.
     *
     * @param fields as for {@link #readStandardized(Path, ReadOptions, List, LongConsumer)}; may be empty
     */
    public static History readForOwnModel(Path file, ReadOptions options, List<String> fields) throws IOException {
        return readFrom(new HistoryFile(file, options, fields), Naming.FOR_OWN_MODEL, bytes -> {});
    }

    private static History readFrom(HistoryFile source, Naming naming, LongConsumer bytesRead) throws IOException {
        try {
            return new GuessingReader(source).read(naming, bytesRead);
        } catch (LinkageError e) {
            // A user's project may choose the version of Jackson. Only JSON needs 2.16, so it is not checked in
            // advance.
            if (PackageVersion.VERSION.getMinorVersion() >= 16) {
                throw e;
            }
            throw new IllegalStateException(
                    "Reading this history needs jackson-core 2.16 or newer, not " + PackageVersion.VERSION + ".", e);
        }
    }

    /**
     * Returns the format of the file, found from its content, or null when it is none of ours.
     *
     * @throws HistoryFormatException if it is a damaged gzip file
     */
    public static @Nullable Format format(Path file) throws IOException {
        return HistoryFile.detect(file).format();
    }

    /**
     * Returns whether the file starts like a history with operations, rather than like other JSON, EDN, CSV or a log.
     *
     * @throws HistoryFormatException if it is a damaged gzip file
     */
    public static boolean isHistory(Path file) throws IOException {
        return HistoryFile.detect(file).hasOperations();
    }

    /** Writes a history as {@code history.jsonl}. */
    public static void writeJsonl(History history, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            JsonlWriter.write(history, out);
        }
    }
}
