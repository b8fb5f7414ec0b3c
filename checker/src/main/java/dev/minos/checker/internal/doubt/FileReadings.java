package dev.minos.checker.internal.doubt;

import dev.minos.checker.Validity;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.column.Origin.Basis;
import dev.minos.history.internal.column.Origin.Reading;
import dev.minos.history.internal.format.FieldRule;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the file of a history again, with the rules of {@code --field} that would use what it leaves out. */
final class FileReadings {
    private static final int MOST_COMBINED = 6;

    private FileReadings() {}

    static @Nullable String unexplained(Question question) {
        List<String> open = question.history.origin().unexplained();
        return open.isEmpty() ? mergedNames(question) : open.get(0);
    }

    static @Nullable String mergedNames(Question question) {
        return question.hasOwnModel() ? new ModelInput(question.options.model(), question.history).mergedNames() : null;
    }

    /** Names the fewest readings that reverse the verdict. One piece of evidence convicts, but an acquittal may need several. */
    static @Nullable String reverse(Question question) {
        Origin.File file = question.history.origin().file();
        if (file == null) {
            return null;
        }
        try {
            List<Reading> readings = file.readings(question.isViolated()).stream()
                    .filter(reading -> reading.basis() != Basis.CONVENTION || !question.hasOwnModel())
                    .toList();
            for (Reading reading : readings) {
                String text = tried(question, file, List.of(reading));
                if (text != null) {
                    return text;
                }
            }
            for (List<Reading> several : question.isViolated() ? combinations(readings) : List.<List<Reading>>of()) {
                String text = question.hasTimeToSpare() ? tried(question, file, several) : null;
                if (text != null) {
                    return text;
                }
            }
            return null;
        } catch (IOException | OutOfMemoryError e) {
            return question.isViolated()
                    ? null
                    : "the file could not be read again with its ignored fields (" + e + ")";
        }
    }

    private static List<List<Reading>> combinations(List<Reading> readings) {
        int count = Math.min(readings.size(), MOST_COMBINED);
        return IntStream.range(1, 1 << count)
                .filter(subset -> Integer.bitCount(subset) > 1)
                .boxed()
                .sorted(Comparator.comparing(Integer::bitCount))
                .map(subset -> IntStream.range(0, count)
                        .filter(i -> ((subset >> i) & 1) == 1)
                        .mapToObj(readings::get)
                        .toList())
                .toList();
    }

    private static @Nullable String tried(Question question, Origin.File file, List<Reading> readings)
            throws IOException {
        List<String> rules = readings.stream()
                .flatMap(one -> one.rules().stream())
                .distinct()
                .toList();
        String ignored = "the check ignores "
                + readings.stream().map(Reading::subject).distinct().collect(Collectors.joining(", and "));
        try {
            Question other = question.about(file.read(rules));
            String with = ignored + ". With " + FieldRule.option(rules) + " the history ";
            if (!question.isViolated()) {
                // A pass is in doubt until the other reading passes too.
                Validity validity = ClientOrders.decide(other).validity();
                return validity == Validity.VALID ? null : with + Question.words(validity);
            }
            String caution = ", but if that guess is wrong, it hides a real violation";
            if (other.result.validity() == Validity.VALID) {
                return with + "is valid" + caution;
            }
            return other.isViolated() && UnusedResults.refusals(other) != null ? with + "may be valid" + caution : null;
        } catch (HistoryFormatException | IllegalArgumentException unfit) {
            return question.isViolated() || readings.get(0).basis() != Basis.STATED
                    ? null
                    : ignored + ", and the file cannot be checked with " + FieldRule.option(rules);
        }
    }
}
