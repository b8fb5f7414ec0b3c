package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.doubt.HistoryFacts.Role;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.convention.Conventions;
import dev.minos.history.internal.format.FieldRule;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The supposition that the word which some operations have in a field means a certain outcome. */
record WordReading(Question question, FieldWords field, BitSet ops, Meaning meaning) {
    private static final int MOST_RULES = 3;

    /** The outcomes of {@code --field}. */
    enum Meaning {
        ABSENT("nothing was found", "ok with nil"),
        MISMATCH("the cas saw another value, or none", "fail with the error mismatch"),
        FAIL("the operation had no effect", "fail"),
        INFO("the outcome is unknown", "info"),
        OK("the operation succeeded", "ok");

        private final String clause;
        private final String recorded;

        Meaning(String clause, String recorded) {
            this.clause = clause;
            this.recorded = recorded;
        }
    }

    WordReading as(Meaning other) {
        return new WordReading(question, field, ops, other);
    }

    /**
     * Returns a copy of the history in this reading. The history must have the operations of the question, in the same
     * order.
     */
    History applyTo(History history) {
        return history.rewritten(this::apply);
    }

    void apply(Columns columns) {
        ops.stream().forEach(op -> apply(columns, op));
    }

    private void apply(Columns columns, int op) {
        History history = question.history;
        Role role = question.evidence().role(op);
        if (meaning == Meaning.ABSENT ? role == Role.WRITE : meaning == Meaning.MISMATCH && role != Role.CAS) {
            return;
        }
        Outcome outcome = switch (meaning) {
            case ABSENT, OK -> Outcome.OK;
            case MISMATCH, FAIL -> Outcome.FAIL;
            case INFO -> Outcome.INFO;
        };
        columns.outcome.set(op, (short) outcome.ordinal());
        columns.error.set(op, meaning == Meaning.MISMATCH ? HistoryDraft.MISMATCH : History.NONE);
        columns.result.set(op, meaning == Meaning.OK ? columns.result.get(op) : Values.NULL);
        if (meaning == Meaning.ABSENT) {
            Conventions.findNothing(columns, op, history.values().get(history.argument(op)), (short)
                    (role == Role.QUERY ? -1 : history.functions().indexOf(Operation.READ)));
        }
    }

    CheckResult check() {
        return question.check(applyTo(question.history));
    }

    /** Returns a doubt if this reading does not pass, and otherwise null. */
    @Nullable
    Doubt ofPass(Doubt.Kind kind, Meaning otherwise) {
        CheckResult trial = check();
        return trial.validity() == Validity.VALID ? null : ask(kind, trial, trial.validity(), denial(kind, otherwise));
    }

    /**
     * Returns the doubt that asks whether this reading is right.
     *
     * @param violation the result that shows which of the operations matter
     * @param then the verdict under this reading
     */
    Doubt ask(Doubt.Kind kind, CheckResult violation, Validity then, String denial) {
        int op = shown(violation);
        return question.ask(kind, text(op), evidence(op), new Doubt.Answer(action(op), then), denial);
    }

    int shown(CheckResult violation) {
        BitSet changed = HistoryFacts.among(
                ops, op -> meaning != Meaning.ABSENT || question.evidence().role(op) != Role.WRITE);
        BitSet cited = question.evidence().cited(violation);
        cited.and(changed);
        return cited.isEmpty() ? (changed.isEmpty() ? ops : changed).nextSetBit(0) : cited.length() - 1;
    }

    String text(int op) {
        boolean isOfKey = meaning == Meaning.ABSENT && !question.history.f(op).matches("dequeue|drain");
        return "does " + subject(op) + " mean that " + (isOfKey ? "the key is absent" : meaning.clause) + "?";
    }

    private String subject(int op) {
        String word = Phrases.value(Phrases.shortened(field.at(op)));
        if (field.isUnused()) {
            return (field.at(op).isEmpty() ? "an empty " : word + " in ") + '"' + Phrases.shortened(field.name()) + '"';
        }
        return field.at(op).isEmpty() ? (field.name().equals("error") ? "a bare failure" : "an empty result") : word;
    }

    /** Names the operation, and the latest update that had succeeded on its key. */
    String evidence(int op) {
        History history = question.history;
        HistoryFacts evidence = question.evidence();
        int before = evidence.where(other -> history.key(other) == history.key(op)
                                && history.outcome(other) == Outcome.OK
                                && history.completed(other) < history.invoked(op)
                                && evidence.role(other) != Role.QUERY)
                        .length()
                - 1;
        return evidence.name(op)
                + (field.isUnused() ? " has " : history.outcome(op) == Outcome.OK ? " returned " : " ended with ")
                + subject(op)
                + (before < 0 ? "" : ", after " + evidence.name(before) + " had succeeded");
    }

    /**
     * Returns how to state this reading. If its operations have too many words, the word of the operation that is shown
     * is enough.
     */
    String action(int op) {
        String option = option();
        if (option == null) {
            BitSet alike = question.evidence()
                    .where(other -> ops.get(other) && field.at(other).equals(field.at(op)));
            option = alike.equals(ops) ? null : new WordReading(question, field, alike, meaning).option();
        }
        boolean isFailedCas = meaning == Meaning.MISMATCH && question.history.outcome(op) == Outcome.FAIL;
        return Objects.requireNonNullElse(
                option, isFailedCas ? "--failed-cas observe" : "record such operations as " + meaning.recorded);
    }

    /** Returns how to state that the word means {@code otherwise}, as it was read. */
    String denial(Doubt.Kind kind, Meaning otherwise) {
        return field.isUnused() && otherwise == Meaning.OK
                ? FieldRule.option(List.of("ignore=" + field.name()))
                : Objects.requireNonNullElse(as(otherwise).option(), kind.option());
    }

    /**
     * Returns the option with a rule for each word, or null unless reading the file with it changes just these
     * operations.
     */
    private @Nullable String option() {
        Origin.File file = question.history.origin().file();
        List<String> words = ops.stream()
                .mapToObj(op -> field.at(op).strip())
                .distinct()
                .limit(MOST_RULES + 1)
                .toList();
        if (file == null || words.size() > MOST_RULES || !FieldRule.isPrintable(String.join(" ", words) + " ")) {
            return null;
        }
        String name = field.isUnused() ? field.name() : file.nameOf(field.name());
        for (String empty : List.of(":false", ":")) {
            List<String> rules = words.stream()
                    .map(word -> meaning.name().toLowerCase(Locale.ROOT) + "=" + name
                            + (word.isEmpty() ? empty : word.equals("true") ? "" : ":" + word))
                    .toList();
            if (isStatedBy(file, rules)) {
                return FieldRule.option(rules);
            }
        }
        return null;
    }

    private boolean isStatedBy(Origin.File file, List<String> rules) {
        History asRead = question.history;
        try {
            History other = file.read(rules);
            return other.origin().unexplained().size()
                            <= asRead.origin().unexplained().size()
                    && ruled(other) >= ruled(asRead) + ops.cardinality()
                    && Arrays.equals(counts(other), counts(applyTo(asRead)));
        } catch (IOException | IllegalArgumentException | OutOfMemoryError unfit) {
            return false;
        }
    }

    private static long ruled(History history) {
        return IntStream.range(0, history.size())
                .filter(op -> history.ground(op).isRuled())
                .count();
    }

    /**
     * Returns how many operations have each outcome, where a mismatch counts as ok, and how many reads have a result.
     */
    private static int[] counts(History history) {
        int[] counts = new int[Outcome.values().length + 1];
        for (int op = 0; op < history.size(); op++) {
            counts[(history.refused(op) ? Outcome.OK : history.outcome(op)).ordinal()]++;
            counts[counts.length - 1] +=
                    history.f(op).equals(Operation.READ) && history.result(op) != Values.NULL ? 1 : 0;
        }
        return counts;
    }
}
