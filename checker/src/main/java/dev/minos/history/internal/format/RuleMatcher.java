package dev.minos.history.internal.format;

import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.text.BadInput;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Matches one rule with a content against the records of a file, and reports what it met. One thread. */
final class RuleMatcher {
    final FieldRule rule;
    /** What else the rule's field means; null if nothing. */
    private final @Nullable Column column;

    private final WordCounts unknownWords = new WordCounts();
    private final WordCounts otherFunctions = new WordCounts();
    private boolean hasMatched;
    private boolean wasFalse;
    private boolean latestHasContent;

    RuleMatcher(FieldRule rule, List<FieldRule> all) {
        this.rule = rule;
        column = Header.columnOf(all.stream()
                .filter(other -> other.renames() && other.field().equals(rule.field()))
                .map(FieldRule::meaning)
                .findFirst()
                .orElse(rule.field()));
    }

    /** What the rule makes of a content. It {@code isUnknown} if it is no spelling of a flag. */
    record Match(String text, boolean holds, boolean isUnknown, boolean isFalse) {}

    Match match(@Nullable Object found) {
        String text = FieldRule.text(found);
        if (!rule.isFlag()) {
            return new Match(text, rule.holds(text), false, false);
        }
        // Errors, times and the results of reads are free text, so as flags they say whether they are present.
        if (column == Column.ERROR) {
            return new Match(text, rule.holds(Row.isError(text)), false, false);
        } else if (column == Column.END
                || (rule.meaning().equals("absent") && (column == Column.VALUE || column == Column.RESULT))) {
            return new Match(text, rule.holds(FieldRule.isSet(text)), false, false);
        }
        boolean isTrue = FieldRule.isTrue(text);
        return new Match(text, rule.holds(isTrue), !FieldRule.isBoolean(text), !isTrue);
    }

    /** Takes note of the content of the next record, and returns whether the rule holds. */
    boolean meet(Match match) {
        hasMatched |= match.holds();
        wasFalse |= match.isFalse();
        latestHasContent = !match.text().isEmpty();
        if (match.isUnknown() || (!hasMatched && latestHasContent && !rule.isFlag())) {
            unknownWords.add(match.text());
        }
        return match.holds();
    }

    /** Counts a match that had no effect, because the rule's outcome is not one of this function. */
    void countUnused(String f) {
        // Records of every function may have an empty field, a false flag or a default value.
        if (!rule.holds(null) && column != Column.VALUE && column != Column.RESULT) {
            otherFunctions.add(f);
        }
    }

    boolean concerns(Column meaning) {
        return column == meaning;
    }

    /** Whether the field of the latest record is not empty. */
    boolean hasContent() {
        return latestHasContent;
    }

    /** For a record that the rule did not match: whether its flag says that the key existed. */
    boolean deniesAbsence() {
        return latestHasContent
                && column == null
                && rule.isFlag()
                && rule.meaning().equals("absent");
    }

    /**
     * Refuses a flag whose word for false is unknown.
     *
     * @param unused learns that the rule matched none of the words of its field
     * @param doubts learns what the rule leaves open
     */
    void report(Consumer<String> notes, Consumer<String> unused, Consumer<String> doubts) {
        String subject = "the rule " + rule;
        if (rule.isFlag() && !unknownWords.isEmpty()) {
            String words = unknownWords + "; name the words that it should match, as in " + rule.meaning() + "="
                    + rule.field() + ":WORD";
            if (!wasFalse) {
                throw new BadInput(1, subject + " expects true or false, but found " + words);
            }
            doubts.accept(subject + " takes unknown words for true: " + words);
        } else if (!hasMatched) {
            String sentence = subject + " matched nothing" + (unknownWords.isEmpty() ? "" : " among " + unknownWords);
            // In a field of outcomes, the word that a misspelled rule misses is refused.
            (unknownWords.isEmpty() || column == Column.OUTCOME || column == Column.END ? notes : unused)
                    .accept(sentence);
        }
        if (!otherFunctions.isEmpty()) {
            doubts.accept(subject + " also matches " + otherFunctions
                    + ", to which it does not apply, so the check ignores that answer");
        }
    }
}
