package dev.minos.kv;

import java.util.Collection;
import java.util.Comparator;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/** "Did you mean …?": the nearest of the known words, if any is near. */
public final class Suggestion {
    private Suggestion() {}

    /** " Did you mean 'x'?" with a leading blank, or the list of known words. */
    public static String of(String word, Collection<String> known) {
        return known.stream()
                .filter(candidate -> near(word, candidate))
                .min(Comparator.comparingInt(candidate -> distance(word, candidate)))
                .map(candidate -> " Did you mean '" + candidate + "'?")
                .orElseGet(() -> known.isEmpty() ? "" : " Known: " + String.join(", ", known) + ".");
    }

    private static boolean near(String word, String candidate) {
        int allowed = Math.max(2, Math.min(word.length(), candidate.length()) / 3);
        return distance(word, candidate) <= allowed || (word.length() >= 4 && candidate.startsWith(word));
    }

    private static int distance(String word, String candidate) {
        return new DamerauLevenshteinDistance().apply(word, candidate);
    }
}
