package dev.minos.history.internal.format;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.text.BadInput;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides how an operation ended, in the same way for a row and for an event. An instance serves one thread and one
 * file.
 */
final class OutcomeRules {

    /**
     * What a row or a completion event says about the end of its operation.
     *
     * @param stated the content of {@code statedField}; empty if the record states no outcome
     * @param word that content without case and punctuation
     * @param errorField null if the record reports no error
     */
    record Completion(
            long line,
            String f,
            String statedField,
            String stated,
            String word,
            @Nullable String errorField,
            List<RuleMatcher> matched) {}

    /** The updates that may report an absent key in a word. A false flag in them may only be Go's zero value. */
    private static final List<String> READING_UPDATES = List.of(Operation.CAS, "txn");

    private final List<FieldRule> rules;
    /** True if an {@code ok} rule names a field that has no other meaning, so that success is no longer the default. */
    private boolean needsOk;

    private final WordCounts unknownWords = new WordCounts();
    private @Nullable Completion firstUnknown;
    private int notOk;

    OutcomeRules(List<FieldRule> rules) {
        this.rules = rules;
        for (FieldRule ok : rules) {
            needsOk |= ok.meaning().equals("ok")
                    && Header.columnOf(ok.field()) == null
                    && rules.stream()
                            .allMatch(rule ->
                                    !rule.field().equals(ok.field()) || FieldRule.OUTCOMES.contains(rule.meaning()));
        }
    }

    /**
     * Returns what the record says without any rule, as one of {@link FieldRule#OUTCOMES}, or null if its word is
     * unknown.
     */
    static @Nullable String own(Completion completion) {
        String word = completion.word();
        if (completion.stated().isEmpty()) {
            return completion.errorField() == null ? "ok" : "info";
        }
        Outcome known = OutcomeWords.of(word);
        if (known == null) {
            return null;
        }
        return switch (known) {
            case OK -> "ok";
            case FAIL -> word.equals(Operation.MISMATCH) ? word : "fail";
            case INFO -> "info";
        };
    }

    /**
     * Returns the outcome under the rules, as one of {@link FieldRule#OUTCOMES}, or null if the word is unknown. After
     * a null, {@link #report} refuses the file.
     */
    @Nullable
    String decide(Completion completion) {
        String own = own(completion);
        String ruled = completion.matched().isEmpty() ? null : ruled(completion, own);
        if (ruled != null) {
            return ruled;
        }
        if (own == null) {
            unknownWords.add(completion.stated(), " for " + BadInput.brief(completion.f()));
            firstUnknown = Objects.requireNonNullElse(firstUnknown, completion);
        } else if (needsOk && own.equals("ok") && completion.stated().isEmpty()) {
            notOk++;
            return "info";
        } else if (own.equals("ok") || own.equals("info")) {
            for (RuleMatcher matcher : completion.matched()) {
                if (FieldRule.OUTCOMES.contains(matcher.rule.meaning())) {
                    matcher.countUnused(completion.f());
                }
            }
        }
        return own;
    }

    /** Returns the outcome of the first rule that applies, or null if none does. */
    private static @Nullable String ruled(Completion completion, @Nullable String own) {
        // A false flag of success says less than a rule that explains the error.
        boolean isExplained = false;
        for (RuleMatcher matcher : completion.matched()) {
            isExplained |= matcher.concerns(Column.ERROR)
                    && matcher.hasContent()
                    && !matcher.rule.isFlag()
                    && FieldRule.OUTCOMES.contains(matcher.rule.meaning())
                    && applies(matcher, completion, own);
        }
        for (String outcome : FieldRule.OUTCOMES) {
            for (RuleMatcher matcher : completion.matched()) {
                if (matcher.rule.meaning().equals(outcome)
                        && !(isExplained && matcher.rule.holds(null))
                        && applies(matcher, completion, own)) {
                    return outcome;
                }
            }
        }
        return null;
    }

    private static boolean applies(RuleMatcher matcher, Completion completion, @Nullable String own) {
        FieldRule rule = matcher.rule;
        // A timeout also leaves "found" false, so a false flag does not override a failure that another field reports.
        String reporting = completion.errorField();
        if (reporting == null && own != null && !own.equals("ok")) {
            reporting = completion.statedField();
        }
        boolean isOverruled =
                reporting != null && rule.holds(null) && !rule.field().equals(reporting);
        return switch (rule.meaning()) {
            case "absent" -> mayFindNothing(completion.f(), matcher) && !isOverruled;
            case Operation.MISMATCH -> completion.f().equals(Operation.CAS) && !isOverruled;
            default -> true;
        };
    }

    private static boolean mayFindNothing(String f, RuleMatcher matcher) {
        if (Functions.isQuery(f)) {
            return true;
        } else if (!matcher.hasContent() || matcher.concerns(Column.VALUE)) {
            return false;
        }
        return f.equals(Operation.DELETE) || (READING_UPDATES.contains(f) && !matcher.rule.isFlag());
    }

    /** Refuses unknown words, because only the user knows what they mean. */
    void report(Consumer<String> notes, Consumer<String> doubts) {
        Completion first = firstUnknown;
        if (first != null) {
            String field = rules.stream()
                    .filter(rule -> rule.meaning().equals(first.statedField()) && rule.renames())
                    .map(FieldRule::field)
                    .findFirst()
                    .orElse(BadInput.brief(first.statedField()));
            throw new BadInput(
                    first.line(),
                    '"' + field + "\" has outcomes that Minos does not know: " + unknownWords
                            + "; give each a rule of --field, such as info=" + field + ":WORD");
        }
        if (notOk > 0) {
            // A flag has no third state, but a field of words may have another word for success.
            boolean isFlag = rules.stream().anyMatch(rule -> rule.meaning().equals("ok") && rule.isFlag());
            (isFlag ? notes : doubts)
                    .accept("operations to which --field gives no outcome are indeterminate: " + notOk);
        }
    }
}
