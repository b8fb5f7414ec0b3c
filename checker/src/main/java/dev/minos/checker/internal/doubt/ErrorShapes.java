package dev.minos.checker.internal.doubt;

import dev.minos.history.History;
import dev.minos.history.internal.format.FieldRule;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Groups errors that differ only in their operation's own key or function, or in a number that keeps changing, such as a
 * port. Other numbers stay, because 404 and 503 say different things.
 */
final class ErrorShapes {
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final String ANY = "*";
    private static final int MOST_GROUPS = 100;

    private ErrorShapes() {}

    /** @param mostVariants how many different numbers at one position of an error are told apart */
    static Collection<BitSet> groups(History history, FieldWords field, BitSet ops, int mostVariants) {
        Map<List<String>, List<Integer>> byTokens = new LinkedHashMap<>();
        ops.stream()
                .forEach(op -> byTokens.computeIfAbsent(tokens(history, op, field.at(op)), first -> new ArrayList<>())
                        .add(op));
        // By the error without its numbers, and by a position in it.
        Map<List<?>, Set<String>> variants = new HashMap<>();
        for (List<String> tokens : byTokens.keySet()) {
            for (int at = 0; at < tokens.size(); at++) {
                variants.computeIfAbsent(List.of(skeleton(tokens), at), first -> new HashSet<>())
                        .add(tokens.get(at));
            }
        }
        Map<List<String>, BitSet> groups = new LinkedHashMap<>();
        byTokens.forEach((tokens, some) -> {
            List<String> shape = new ArrayList<>(tokens);
            for (int at = 0; at < tokens.size() && tokens.size() > 1; at++) {
                if (variants.getOrDefault(List.of(skeleton(tokens), at), Set.of())
                                .size()
                        > mostVariants) {
                    shape.set(at, ANY);
                }
            }
            for (int op : some) {
                // Further errors are grouped by function, so that those of a write never cover those of a read.
                boolean fits = groups.size() < MOST_GROUPS || groups.containsKey(shape);
                groups.computeIfAbsent(fits ? shape : List.of("", ANY, history.f(op)), first -> new BitSet())
                        .set(op);
            }
        });
        return groups.values();
    }

    private static List<String> tokens(History history, int op, String error) {
        String key = history.key(op) == History.NONE
                ? ""
                : FieldRule.text(history.keys().get(history.key(op)));
        String f = history.recorded(op).f();
        String text = !error.contains(key) || key.matches("\\d*")
                ? error
                : error.replaceAll("\\b" + Pattern.quote(key) + "\\b", "key");
        return error.isEmpty()
                ? List.of()
                : SEPARATORS
                        .splitAsStream(text)
                        .map(token -> token.equalsIgnoreCase(f) ? ANY : token)
                        .toList();
    }

    private static List<String> skeleton(List<String> tokens) {
        return tokens.stream()
                .map(token -> token.chars().anyMatch(Character::isDigit) ? ANY : token)
                .toList();
    }
}
