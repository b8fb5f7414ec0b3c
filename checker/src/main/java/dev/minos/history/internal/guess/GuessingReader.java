package dev.minos.history.internal.guess;

import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.format.HistoryFile.Naming;
import dev.minos.history.internal.format.OutcomeRules;
import dev.minos.history.internal.text.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Reads a file, and guesses the rules of {@code --field} that it lacks. */
public record GuessingReader(HistoryFile source) {
    /** It changes no record, but has the mapping look at each. */
    private static final List<String> NEUTRAL_RULE = List.of("type=type");

    private static final int GUESSING_ROUNDS = 3;

    /** A field that holds only names of functions is used at once; any other guess is left to the user. */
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
            FieldGuesses guesses = guesses(source);
            String certain = guesses.certain();
            if (certain == null || source.fields().contains(certain)) {
                String duration = guesses.duration();
                String advice = duration == null
                        ? advice(guesses, refusal, naming)
                        : ". \"" + duration
                                + "\" seems to hold durations, but a row needs a start time and an end time";
                throw new HistoryFormatException(refusal.file(), refusal.line(), refusal.problem() + advice);
            }
            String note = "the functions are taken from \"" + BadInput.brief(certain.substring("f=".length())) + '"';
            return new GuessingReader(source.with(List.of(certain))).read(naming, bytesRead, List.of(note));
        }
    }

    /** What to append to a refusal: a guess with which the file was read, and the words that only the user can explain. */
    private String advice(FieldGuesses guesses, HistoryFormatException refusal, Naming naming) throws IOException {
        if (refusal.problem().equals(HistoryFile.FALSE_RESULT)) {
            List<String> asOutputs = new ArrayList<>(List.of("output=result"));
            asOutputs.addAll(guesses(source.with(asOutputs)).answers());
            return "; say which with " + FieldRule.option(asOutputs) + " or --field outcome=result";
        }
        List<String> guess = guesses.layout();
        for (int round = 1; guesses.knows("f"); round++) {
            HistoryFile trial = source.with(guess.isEmpty() ? NEUTRAL_RULE : guess);
            try {
                trial.read(naming, bytes -> {});
                return FieldRule.advice(guess);
            } catch (HistoryFormatException next) {
                if (next.problem().equals(refusal.problem()) && guess.isEmpty()) {
                    break;
                } else if (next.problem().endsWith(OutcomeRules.MEANINGS)) {
                    return (next.problem().equals(refusal.problem()) ? "" : ". " + next.problem())
                            + FieldRule.advice(guess);
                }
                List<String> more = Stream.concat(guess.stream(), guesses(trial).layout().stream())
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

    /** Guesses where the parts of an operation are; empty if the reader finds them by itself. */
    public List<String> guessLayout() throws IOException {
        return guesses(source).layout();
    }

    private static FieldGuesses guesses(HistoryFile file) throws IOException {
        return new FieldGuesses(FieldSample.of(file.table(), FieldSample.MOST_READ));
    }
}
