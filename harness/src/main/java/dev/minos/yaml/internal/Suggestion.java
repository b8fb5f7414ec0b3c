package dev.minos.yaml.internal;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/** Suggests the known word that is closest to a misspelled one. */
public final class Suggestion {
    private Suggestion() {}

    /** " Did you mean 'x'?" with a leading space, or the list of known words if none is close. */
    public static String of(String word, Collection<String> known) {
        return closest(word, known)
                .map(candidate -> " Did you mean '" + candidate + "'?")
                .orElseGet(() -> known.isEmpty() ? "" : " Known: " + String.join(", ", known) + ".");
    }

    /** Empty if no known word is close. */
    public static Optional<String> closest(String word, Collection<String> known) {
        return known.stream()
                .filter(candidate -> isClose(word, candidate))
                .min(Comparator.comparingInt(candidate -> distance(word, candidate)));
    }

    private static boolean isClose(String word, String candidate) {
        boolean isPrefix = word.length() >= 4 && candidate.startsWith(word);
        return isPrefix || distance(word, candidate) <= Math.max(2, Math.min(word.length(), candidate.length()) / 3);
    }

    /** Edit distance in which swapping two adjacent letters is one edit. */
    public static int distance(String word, String candidate) {
        return new DamerauLevenshteinDistance().apply(word, candidate);
    }
}
