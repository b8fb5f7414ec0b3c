package dev.minos.checker.internal.doubt;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.convention.Conventions;
import dev.minos.history.internal.convention.Meaning;
import dev.minos.history.internal.format.FieldRule;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The supposition that the word which some operations have in a field has a certain meaning. */
public record WordReading(History history, FieldWords field, BitSet ops, Meaning meaning) {
    private static final int MOST_RULES = 8;

    /** Returns a copy of the history in which these operations are indeterminate. */
    public static History withIndeterminate(History history, IntPredicate which) {
        BitSet ops = new HistoryFacts(history).where(which);
        return new WordReading(history, FieldWords.errors(history), ops, Meaning.INFO).applyTo(history);
    }

    @Nullable
    Meaning usualMeaning() {
        return field.usualMeaning(ops.nextSetBit(0));
    }

    WordReading as(Meaning other) {
        return new WordReading(history, field, ops, other);
    }

    /** Returns a copy of a history in this reading. It must have the same operations in the same order. */
    History applyTo(History other) {
        return applyAll(List.of(this), other);
    }

    static History applyAll(List<WordReading> readings, History other) {
        return readings.isEmpty()
                ? other
                : other.rewritten(columns -> readings.forEach(reading -> reading.apply(columns)));
    }

    private void apply(Columns columns) {
        HistoryFacts facts = new HistoryFacts(history);
        short read = (short) history.functions().indexOf(Operation.READ);
        Outcome outcome = meaning == Meaning.INFO ? Outcome.INFO : Outcome.FAIL;
        ops.stream().forEach(op -> {
            columns.error.set(op, meaning == Meaning.MISMATCH ? HistoryDraft.MISMATCH : History.NONE);
            if (meaning == Meaning.ABSENT) {
                Object argument = history.values().get(history.argument(op));
                Conventions.findNothing(columns, op, argument, facts.role(op) == HistoryFacts.Role.QUERY ? -1 : read);
            } else {
                columns.outcome.set(op, (short) outcome.ordinal());
                columns.result.set(op, Values.NULL);
            }
        });
    }

    /** Returns the operation that a question shows: the last that the violation names, or else the first. */
    int shown(BitSet cited) {
        BitSet both = HistoryFacts.among(ops, cited::get);
        return both.isEmpty() ? ops.nextSetBit(0) : both.length() - 1;
    }

    /** Returns the question whether the word of this operation has the meaning. */
    String question(int op) {
        return "does " + field.subject(op) + " mean that "
                + switch (meaning) {
                    case ABSENT -> history.f(op).matches("dequeue|drain") ? "nothing was found?" : "the key is absent?";
                    case MISMATCH -> "the cas saw another value, or none?";
                    case FAIL -> "the operation had no effect?";
                    case INFO -> "the outcome is unknown?";
                    case OK -> "the operation succeeded?";
                };
    }

    String evidence(int op) {
        return new HistoryFacts(history).name(op) + (field.isUnused() ? " has " : " ended with ") + field.subject(op);
    }

    /** Returns the rules of {@code --field} that state this reading. The result is empty if rules cannot. */
    List<String> rules() {
        Origin.File file = history.origin().file();
        List<String> words = ops.stream()
                .mapToObj(op -> field.at(op).strip())
                .distinct()
                .limit(MOST_RULES + 1)
                .toList();
        if (file == null || (field.name().equals("error") && words.contains(""))) {
            return List.of();
        }
        String name = field.isUnused() ? field.name() : file.nameOf(field.name());
        if (words.size() > MOST_RULES || !words.stream().allMatch(word -> FieldRule.isPrintable(word + " "))) {
            // As a flag, the field of errors says whether there is any.
            return name.equals("error") && meaning == Meaning.INFO ? List.of("info=error") : List.of();
        }
        return words.stream()
                .map(word -> meaning.rule(name, word.isEmpty() && isFlag() ? "false" : word))
                .toList();
    }

    private boolean isFlag() {
        return IntStream.range(0, history.size()).anyMatch(op -> field.at(op).equals("true"));
    }

    /** Returns how to state this reading: as an option, or else as a change of the recorder. */
    String action() {
        List<String> rules = rules();
        return !rules.isEmpty()
                ? FieldRule.option(rules)
                : "record such operations as "
                        + switch (meaning) {
                            case ABSENT -> "ok with nil";
                            case MISMATCH -> "fail with the error mismatch";
                            default -> meaning.name().toLowerCase(Locale.ROOT);
                        };
    }
}
