package dev.minos.drivers.http;

import dev.minos.yaml.internal.Suggestion;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds misspelled consistency parameters. Most stores ignore a parameter that they do not know and serve a weaker
 * read, which no exchange with a healthy cluster reveals.
 */
final class Spelling {
    private static final List<String> TERMS =
            List.of("consistent", "consistency", "linearizable", "serializable", "quorum", "strong", "stale", "level");
    /** Real words that are one edit away from a term. */
    private static final Set<String> WORDS = Set.of(
            "linearisable",
            "serialisable",
            "quorums",
            "string",
            "strung",
            "state",
            "scale",
            "stable",
            "stage",
            "style",
            "stall",
            "stake",
            "sale",
            "tale",
            "store",
            "levels",
            "lever",
            "label",
            "slate");

    private Spelling() {}

    /** A word of a request and the term that it resembles. */
    public record Typo(String word, String term) {}

    /** The first word of the text that is one edit away from a term; null if there is none. */
    public static @Nullable Typo find(String text) {
        for (String word : text.split("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])", -1)) {
            String lower = word.toLowerCase(Locale.ROOT);
            if (TERMS.contains(lower) || WORDS.contains(lower)) {
                continue;
            }
            for (String term : TERMS) {
                if (Suggestion.distance(lower, term) == 1) {
                    return new Typo(word, term);
                }
            }
        }
        return null;
    }
}
