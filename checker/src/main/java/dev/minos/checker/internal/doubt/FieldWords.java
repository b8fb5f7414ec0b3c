package dev.minos.checker.internal.doubt;

import dev.minos.checker.Doubt;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.convention.Meaning;
import dev.minos.history.internal.convention.UsualNames;
import dev.minos.history.internal.format.FieldRule;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What one field says about each operation of a history.
 *
 * @param name its name in the file if it is unused, and otherwise its meaning for {@code --field}
 * @param words gives the content for an operation, which is empty if there is none
 */
record FieldWords(String name, boolean isUnused, IntFunction<String> words) {
    /** The numbers of a message, such as a port. Three digits are a status, and 404 and 503 say different things. */
    private static final Pattern DETAIL = Pattern.compile("(?<!\\d)(?!\\d{3}(?!\\d))\\d+");

    /** Returns the fields that the reader did not use, as the invocations have them, or else the completions. */
    static List<FieldWords> ofOperations(History history) {
        return unused(history).stream()
                .map(field -> new FieldWords(field.name(), true, op -> {
                    String word = field.at(history.invokedRecord(op));
                    return word.isEmpty() && history.endedRecord(op) >= 0 ? field.at(history.endedRecord(op)) : word;
                }))
                .toList();
    }

    /** Returns the fields that the reader did not use, as the completions have them. */
    static List<FieldWords> ofResponses(History history) {
        return unused(history).stream()
                .map(field -> new FieldWords(field.name(), true, op -> response(history, field, op)))
                .toList();
    }

    /** A content counts as empty where an event only repeats its invocation. */
    private static String response(History history, Origin.Field field, int op) {
        int request = history.invokedRecord(op);
        if (history.origin().isOfRows()) {
            return field.at(request);
        }
        String word = history.endedRecord(op) < 0 ? "" : field.at(history.endedRecord(op));
        return !FieldRule.isBoolean(word) && word.equals(field.at(request)) ? "" : word;
    }

    private static List<Origin.Field> unused(History history) {
        Origin.File file = history.origin().file();
        return file == null ? List.of() : file.unused();
    }

    static FieldWords errors(History history) {
        return new FieldWords("error", false, op -> Objects.requireNonNullElse(history.error(op), ""));
    }

    /** Returns the field of outcomes, for the operations that failed because it is false. */
    static FieldWords falseOutcome() {
        return new FieldWords("outcome", false, op -> "false");
    }

    /** Returns the kind of the doubts that this field raises about a violation. */
    Doubt.Kind kind() {
        return !isUnused && name.equals("output") ? Doubt.Kind.UNUSED_RESULTS : Doubt.Kind.FIELDS;
    }

    String at(int op) {
        return words.apply(op);
    }

    /** Returns what the word of an operation usually means, or null. A flag that is left out is false. */
    @Nullable
    Meaning usualMeaning(int op) {
        if (kind() == Doubt.Kind.UNUSED_RESULTS && at(op).equals("false")) {
            return Meaning.FAIL;
        }
        return UsualNames.meaning(name, at(op).isEmpty() && isUnused ? "false" : at(op));
    }

    /**
     * Returns the operations by their words, or nothing if there are more than {@code most}. Messages that differ only in
     * their own key or in a number are one word.
     */
    Map<String, BitSet> byWord(History history, BitSet ops, int most) {
        Map<String, BitSet> byWord = new LinkedHashMap<>();
        for (int op = ops.nextSetBit(0); op >= 0 && byWord.size() <= most; op = ops.nextSetBit(op + 1)) {
            String word = at(op);
            byWord.computeIfAbsent(word.contains(" ") ? shape(history, op, word) : word, first -> new BitSet())
                    .set(op);
        }
        return byWord.size() > most ? Map.of() : byWord;
    }

    private static String shape(History history, int op, String message) {
        String key = history.key(op) == History.NONE
                ? ""
                : FieldRule.text(history.keys().get(history.key(op)));
        return DETAIL.matcher(key.length() < 2 ? message : message.replace(key, ""))
                .replaceAll("");
    }

    /** Names the word of an operation in a sentence. */
    String subject(int op) {
        String word = Phrases.value(Phrases.shortened(at(op)));
        if (isUnused) {
            return (at(op).isEmpty() ? "an empty " : word + " in ") + '"' + Phrases.shortened(name) + '"';
        }
        return at(op).isEmpty() ? "an empty " + name : word;
    }
}
