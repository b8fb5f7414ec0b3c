package dev.minos.history.internal.guess;

import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.format.HistoryFile.Naming;
import dev.minos.history.internal.text.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.LongConsumer;

/** Reads a file, and gives its history the means to read it in other ways. */
public record GuessingReader(HistoryFile source) {

    /** A field that holds only names of functions is used at once; any other guess is left to a {@link Proposal}. */
    public History read(Naming naming, LongConsumer bytesRead) throws IOException {
        HistoryFile.Report report = read(naming, bytesRead, List.of());
        // A pipe cannot be read again.
        return Files.isRegularFile(source.file()) ? OtherReadings.withOrigin(report, naming) : report.history();
    }

    private HistoryFile.Report read(Naming naming, LongConsumer bytesRead, List<String> notes) throws IOException {
        try {
            return source.read(naming, bytesRead, notes);
        } catch (HistoryFormatException refusal) {
            if (!Files.isRegularFile(source.file())) {
                throw refusal;
            }
            String certain = Proposal.layoutOf(source).certain();
            if (certain == null) {
                throw refusal;
            }
            String note = "the functions are taken from \"" + BadInput.brief(certain.substring("f=".length())) + '"';
            return new GuessingReader(source.with(List.of(certain))).read(naming, bytesRead, List.of(note));
        }
    }
}
