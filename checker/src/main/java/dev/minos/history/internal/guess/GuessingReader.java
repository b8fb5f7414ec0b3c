package dev.minos.history.internal.guess;

import dev.minos.history.HistoryFormatException;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.format.HistoryFile.Naming;
import dev.minos.history.internal.format.OutcomeRules;
import dev.minos.history.internal.text.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Reads a file, and guesses the rules of {@code --field} that it lacks. */
public record GuessingReader(HistoryFile source) {
    /** It changes no record, but has the mapping look at each. */
    private static final List<String> NEUTRAL_RULE = List.of("type=type");

    private static final int GUESSING_ROUNDS = 3;

    /** A field that holds only names of functions is used at once; any other guess is left to the user. */
    public HistoryFile.Report read(Naming naming, LongConsumer bytesRead) throws IOException {
        return read(naming, bytesRead, List.of());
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
        List<String> guess = layout(guesses);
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
                List<String> more = Stream.concat(guess.stream(), layout(guesses(trial)).stream())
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
        FieldGuesses guesses = guesses(source);
        Stream<String> others = Stream.concat(guesses.clocks().stream(), new OutcomeGuesses(guesses).marks().stream());
        return Stream.concat(Stream.of(layout(guesses)), others.map(List::of)).toList();
    }

    private static List<String> layout(FieldGuesses guesses) {
        return guesses.layout().stream().filter(FieldRule::isPrintable).toList();
    }

    private static FieldGuesses guesses(HistoryFile file) throws IOException {
        FieldSample sample = new FieldSample();
        try {
            file.sample(sample);
        } catch (FieldSample.Complete stopped) {
            // The records up to here are sample enough.
        }
        return new FieldGuesses(sample);
    }
}
