package dev.minos.history.internal.format;

import dev.minos.history.internal.text.BadInput;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;

/** Counts the first few distinct words of a field, for a message. Instances are for one thread. */
final class WordCounts {
    private static final int MOST = 12;

    /** The count of each word as it is printed, with its context after a line end. */
    private final Map<String, int[]> counts = new LinkedHashMap<>();

    private int others;

    void add(String word) {
        add(word, "");
    }

    /** Counts a word. Each context of a word is counted separately, and is printed after the word. */
    void add(String word, String context) {
        int[] count = context.isEmpty() ? counts.get(word) : null;
        if (count == null) {
            String entry = BadInput.brief(word) + (context.isEmpty() ? "" : "\n" + context);
            count = counts.size() < MOST ? counts.computeIfAbsent(entry, unused -> new int[1]) : counts.get(entry);
        }
        if (count == null) {
            others++;
        } else {
            count[0]++;
        }
    }

    boolean isEmpty() {
        return counts.isEmpty();
    }

    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", "", others == 0 ? "" : ", others (" + others + ")");
        counts.forEach((entry, count) -> text.add(
                "'" + (entry.contains("\n") ? entry.replace('\n', '\'') : entry + "'") + " (" + count[0] + ")"));
        return text.toString();
    }
}
