package dev.minos.history.internal.format;

import dev.minos.history.internal.text.BadInput;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Counts the first few distinct words of a field, for a message. One thread. */
final class WordCounts {
    private static final int MOST = 12;

    /** By the word and its context. */
    private final Map<List<String>, Integer> counts = new LinkedHashMap<>();

    private int others;

    void add(String word) {
        add(word, "");
    }

    /** The same word is counted separately for each context, which is printed after it. */
    void add(String word, String context) {
        List<String> entry = List.of(BadInput.brief(word), context);
        if (counts.size() < MOST || counts.containsKey(entry)) {
            counts.merge(entry, 1, Integer::sum);
        } else {
            others++;
        }
    }

    boolean isEmpty() {
        return counts.isEmpty();
    }

    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", "", others == 0 ? "" : ", others (" + others + ")");
        counts.forEach((entry, count) -> text.add("'" + entry.get(0) + "'" + entry.get(1) + " (" + count + ")"));
        return text.toString();
    }
}
