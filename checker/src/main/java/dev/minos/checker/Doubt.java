package dev.minos.checker;

import dev.minos.checker.internal.text.Phrases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A question about the input whose answer would reverse a verdict. {@link CheckResult#withDoubt} makes that verdict unknown.
 *
 * @param about the verdict that it would reverse
 * @param text the evidence that raises it, as a clause without a final period
 * @param answers what follows from each way to say yes, and last from no unless the text says that
 */
public record Doubt(Kind kind, Validity about, String text, String question, List<Answer> answers) {
    public Doubt {
        answers = List.copyOf(answers);
    }

    /** A doubt that only {@code --ignore-doubt} settles. */
    public Doubt(Kind kind, Validity about, String text) {
        this(kind, about, text, kind.question, List.of(new Answer(kind.option(), about)));
    }

    /**
     * One answer to the question.
     *
     * @param action the option of {@code minos check} that gives this answer, or else what to change in the recorder
     * @param validity the verdict that follows; unknown if it needs another answer or more time
     */
    public record Answer(String action, Validity validity) {}

    /** One clause for each answer. {@code pass} is the word for a valid history. */
    public List<String> clauses(String pass) {
        List<String> clauses = new ArrayList<>();
        for (Answer answer : answers) {
            String verdict = switch (answer.validity) {
                case VALID -> pass;
                case INVALID -> "violated";
                case UNKNOWN -> "still open";
            };
            boolean isYes = clauses.isEmpty() || clauses.size() < answers.size() - 1;
            clauses.add((isYes ? "if so: " : "if not: ") + answer.action + " (" + verdict + ")");
        }
        return clauses;
    }

    /** The evidence, the question and its answers on one line. */
    String reason() {
        return text + ". " + Phrases.capitalized(question) + " "
                + Phrases.capitalized(String.join("; ", clauses("valid")));
    }

    /** What a doubt concerns. {@link CheckOptions#ignoring} takes the input as it was read in these respects. */
    public enum Kind {
        /** The times, processes or ignored fields of the file say something else than the history that was read. */
        FIELDS("does the file mean what was read?"),
        /** A failed or indeterminate operation may have had a response, such as "not found". */
        FAILED_OPERATIONS("do failed operations say nothing about the state?"),
        /** An update returned something that the model does not use, such as a previous value or a fencing token. */
        UNUSED_RESULTS("may the check ignore this?"),
        /** The model tolerates something that no correct store does, such as an element that no client added. */
        TOLERATED_ANOMALIES("may the store do this?"),
        /** Values are printed by their identity, so their contents cannot be compared. */
        OBJECT_IDENTITIES("do different identities mean different values?"),
        /** The last line of a file may be cut short. */
        TORN_LINE("is the file complete?"),
        /** The times are too coarse to keep the order of every client. */
        EQUAL_TIMES("may a client's operations at equal times change places?"),
        /** The times may have another unit. */
        TIME_UNIT("are the times in nanoseconds?"),
        /** Files that were checked separately may be the clients of one run. */
        SEPARATE_FILES("are the files of separate runs?"),
        /** Any store would pass, for instance because every read failed or no write was acknowledged. */
        NOTHING_OBSERVED("may a history pass that tests nothing?");

        private final String question;

        Kind(String question) {
            this.question = question;
        }

        /** The option of {@code minos check} that dismisses doubts of this kind. */
        public String option() {
            return "--ignore-doubt " + text();
        }

        /** The name for {@code minos check --ignore-doubt}, such as {@code equal-times}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** @throws IllegalArgumentException if no kind has this {@link #text} */
        public static Kind named(String text) {
            return Arrays.stream(values())
                    .filter(kind -> kind.text().equals(text))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("There is no doubt '" + text + "'. Doubts: "
                            + Arrays.stream(values()).map(Kind::text).collect(Collectors.joining(", ")) + "."));
        }

        /** Those that a history cannot have if a run of Minos recorded it, because they concern how it is read. */
        public static Kind[] ofReading() {
            return EnumSet.complementOf(EnumSet.of(TOLERATED_ANOMALIES, NOTHING_OBSERVED))
                    .toArray(Kind[]::new);
        }

        /** A doubt of this kind about a pass. */
        public Doubt ofPass(String text) {
            return new Doubt(this, Validity.VALID, text);
        }

        /** A doubt of this kind about a violation. */
        public Doubt ofViolation(String text) {
            return new Doubt(this, Validity.INVALID, text);
        }
    }
}
