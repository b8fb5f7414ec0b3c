package dev.minos.history.internal.guess;

import static dev.minos.history.internal.guess.FieldGuesses.MOST_WORDS;
import static dev.minos.history.internal.guess.FieldGuesses.UPDATES;
import static dev.minos.history.internal.guess.FieldGuesses.outcome;
import static dev.minos.history.internal.guess.FieldGuesses.where;

import dev.minos.history.Outcome;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.rows.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Guesses which words and flags of a file state outcomes, as rules of {@code --field}. One thread, one file. */
final class OutcomeGuesses {
    private final FieldGuesses layout;
    private final List<String> marks = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    OutcomeGuesses(FieldGuesses layout) {
        this.layout = layout;
        if (!layout.knows("f")) {
            return;
        }
        layout.fieldsWithoutMeaning().forEach(this::mark);
        List<Integer> notOk = layout.where(r -> layout.get(r, "outcome").equalsIgnoreCase("false"));
        if (has(notOk, "(?!read|cas).*")) {
            // A rule for one error leaves the other failures as they are.
            layout.contents(where(notOk, r -> !layout.f(r).equals("read")), layout.field("error")).stream()
                    .filter(error -> Answers.isFault(error) && FieldRule.isPrintable(error))
                    .limit(1)
                    .forEach(error -> marks.add("info=" + layout.field("error") + ":" + error));
            marks.add("info=" + layout.field("outcome") + ":false");
        } else if (has(notOk, "read")
                && layout.contents(notOk, layout.field("error")).isEmpty()) {
            marks.add("absent=" + layout.field("outcome") + ":false");
        }
        String result = layout.resultField();
        if (marks.stream().noneMatch(mark -> mark.startsWith("absent"))
                && layout.reads().stream().anyMatch(r -> layout.isEmptyString(r, result))) {
            marks.add("absent=" + result + ":");
        }
        marks.addAll(failures);
    }

    /** The rules for fields that vary with the outcome. The likeliest rule of a field comes first. */
    List<String> marks() {
        return marks;
    }

    /** A field varies with the outcome if all reads that returned data agree in it, and some other operations differ. */
    private void mark(String field) {
        List<Integer> completed = layout.where(layout::completes);
        Set<String> words = layout.contents(completed, field);
        Set<String> usual = layout.contents(layout.where(layout::returnsData), field);
        boolean isUsuallySet = usual.stream().anyMatch(FieldRule::isTrue);
        if (words.stream().allMatch(FieldRule::isBoolean) || (!isUsuallySet && words.size() > MOST_WORDS)) {
            List<Integer> set = where(completed, r -> FieldRule.isTrue(layout.cell(r, field)));
            List<Integer> unset = where(completed, r -> !FieldRule.isTrue(layout.cell(r, field)));
            Outcome named = outcome(field.substring(field.lastIndexOf('.') + 1));
            if (named == Outcome.INFO || named == Outcome.FAIL) {
                marks.addAll(set.isEmpty() ? List.of() : List.of(Header.plain(named.name()) + "=" + field));
            } else if (field.matches("(?i).*(found|exists?|present|missing|absent)")) {
                // Taking such a flag for a timeout would excuse a lost key.
                boolean isNegative = field.matches("(?i).*(not.*|missing|absent)");
                if (has(isNegative ? set : unset, "read|dequeue")) {
                    marks.add("absent=" + field + (isNegative ? "" : ":false"));
                }
            } else if (!words.isEmpty()) {
                if (has(unset, "cas")
                        && (has(set, "cas") || set.isEmpty())
                        && (isUsuallySet || !has(set, "(?!cas).*"))) {
                    marks.add("mismatch=" + field + ":false");
                }
                flag(field + ":false", unset, set);
                flag(field, set, unset);
                // Reads may leave a flag empty that concerns only updates.
                if (where(unset, layout::returnsData).stream()
                                .allMatch(r -> layout.cell(r, field).isEmpty())
                        && has(set, UPDATES)) {
                    failure(
                            field + ":false",
                            where(unset, r -> !layout.cell(r, field).isEmpty()));
                }
            }
        } else if (words.size() <= MOST_WORDS && usual.size() <= 1) {
            words.removeAll(usual);
            List<Integer> unusual = where(completed, r -> words.contains(layout.cell(r, field)));
            for (String word : words) {
                if (2 * unusual.size() <= completed.size() && FieldRule.isPrintable(word)) {
                    List<Integer> marked = where(unusual, r -> word.equals(layout.cell(r, field)));
                    String meaning = meaningOfWord(marked, word);
                    if (!meaning.equals("info") || mayBeOutcome(field, usual, word)) {
                        marks.add(meaning + "=" + field + ":" + word);
                    }
                }
                // Other numbers than HTTP's errors are more often ids, sizes or attempts.
                if (FieldRule.isPrintable(word) && word.matches("\\D+|[45]\\d\\d")) {
                    failure(field + ":" + word, where(unusual, r -> word.equals(layout.cell(r, field))));
                }
            }
        }
    }

    /** A flag that tells some updates from others is about their fate; one that tells only reads apart is about the key. */
    private void flag(String condition, List<Integer> marked, List<Integer> others) {
        if (marked.stream().noneMatch(layout::returnsData)) {
            boolean splits = has(marked, UPDATES) && has(others, UPDATES);
            if (!splits && has(marked, "read|dequeue")) {
                marks.add("absent=" + condition);
            }
            if (splits || (!marked.isEmpty() && !others.isEmpty() && !has(marked, UPDATES))) {
                marks.add("info=" + condition);
                failure(condition, marked);
            }
        }
    }

    /** Some of the updates that pass for acknowledged may have been refused, and then no read may see them. */
    private void failure(String condition, List<Integer> marked) {
        List<Integer> updates = where(marked, r -> layout.f(r).matches(UPDATES));
        int all = layout.where(r -> layout.completes(r) && layout.f(r).matches(UPDATES))
                .size();
        boolean statesOutcomes =
                layout.knows("outcome") || layout.contents(layout.field("type")).size() > 2;
        if (!updates.isEmpty()
                && updates.size() < all
                && !statesOutcomes
                && !marks.contains("fail=" + condition)
                && !failures.contains("fail=" + condition)
                && layout.contents(updates, layout.field("error")).isEmpty()) {
            failures.add("fail=" + condition);
        }
    }

    /** Any field can acquit by discarding operations, so its name, its usual content or the word must speak of outcomes. */
    private static boolean mayBeOutcome(String field, Set<String> usual, String word) {
        return field.matches("(?i).*(stat(e|us)|code|result|outcome|reply|response|reason|err).*")
                || usual.stream().allMatch(text -> !Row.isError(text) || outcome(text) == Outcome.OK)
                || Answers.meaning(word) != null
                || Answers.isFault(word);
    }

    private String meaningOfWord(List<Integer> marked, String word) {
        if (outcome(word) != null || word.matches("(?i)err(or)?|.*(time|deadline).*|5\\d\\d")) {
            return outcome(word) == Outcome.FAIL ? "fail" : "info";
        }
        return !has(marked, "(?!read).*") ? "absent" : !has(marked, "(?!cas).*") ? "mismatch" : "info";
    }

    private boolean has(List<Integer> some, String functions) {
        return some.stream().map(layout::f).distinct().anyMatch(f -> f.matches(functions));
    }
}
