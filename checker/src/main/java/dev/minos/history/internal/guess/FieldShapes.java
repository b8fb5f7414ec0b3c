package dev.minos.history.internal.guess;

import dev.minos.history.internal.format.FieldRule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Recognizes keys and results by the shape of a field's contents, even if some reads contradict the writes. */
final class FieldShapes {
    /** These can have the shape of a key or a result. */
    private static final String OF_REQUESTS = FieldGuesses.DURATIONS
            + "|(.*[._-])?(host|server|replica|peer|thread|tid|session|client|worker|conn(ection)?|req(uest)?|attempts?"
            + "|retries|token|version)(_?(id|name))?|node_?name";

    private static final String OF_OBJECTS =
            "(?i)(.*[._-])?(key|lock|mutex|register|resource|object|path)(_?(id|name))?";

    private FieldShapes() {}

    static boolean isAboutRequest(String field) {
        return field.matches(OF_REQUESTS);
    }

    /** Whether only reads fill the field, and with the kind of text that is written. */
    static boolean holdsResults(FieldGuesses layout, String field) {
        List<Integer> writes = layout.where(r -> layout.f(r).matches(FieldGuesses.UPDATES));
        Set<String> kinds = new HashSet<>();
        layout.contents(writes, layout.field("value")).forEach(value -> kinds.add(kind(value)));
        return !isAboutRequest(field)
                && layout.contents(writes, field).isEmpty()
                && layout.contents(layout.reads(), field).stream()
                        .anyMatch(text -> kinds.contains(kind(text))
                                && !FieldRule.isBoolean(text)
                                && Answers.meaning(text) == null);
    }

    private static String kind(String text) {
        return text.replaceAll("\\p{L}+", "a").replaceAll("\\d+", "0");
    }

    /** The rules for the fields that may be the key, or a part of it such as a table. Separate locks cannot reverse a pass. */
    static List<String> keys(FieldGuesses layout, boolean ofViolation) {
        List<Integer> operations = layout.where(layout::completes);
        boolean ofLocks = operations.stream().anyMatch(r -> layout.f(r).equals("acquire"));
        return layout.fieldsWithoutMeaning().stream()
                .filter(field -> (ofViolation || !layout.knows("key")) && !isAboutRequest(field))
                .filter(field -> recurs(layout, operations, field))
                .filter(field -> field.matches(OF_OBJECTS)
                        || (isShared(layout, operations, field)
                                && !layout.contents(field).stream().allMatch(FieldRule::isBoolean)))
                .filter(field -> ofLocks ? ofViolation : readsFollowWrites(layout, operations, field))
                .map(field -> "key=" + field)
                .toList();
    }

    /** Every operation has a key, and keys come back after others, unlike ids and phases. */
    private static boolean recurs(FieldGuesses layout, List<Integer> operations, String field) {
        List<String> contents =
                operations.stream().map(r -> layout.ofOperation(r, field)).toList();
        long changes = IntStream.range(1, contents.size())
                .filter(at -> !contents.get(at).equals(contents.get(at - 1)))
                .count();
        return contents.stream().noneMatch(text -> text.matches("(?i)|true|false"))
                && changes >= Math.max(1, Set.copyOf(contents).size());
    }

    /** A content that only one process uses may just as well name that process or its lease. */
    private static boolean isShared(FieldGuesses layout, List<Integer> operations, String field) {
        Map<String, String> firstUsers = new HashMap<>();
        for (int r : operations) {
            String process = layout.get(r, "process");
            String first = firstUsers.putIfAbsent(layout.ofOperation(r, field), process);
            if (process.isEmpty() || (first != null && !first.equals(process))) {
                return true;
            }
        }
        return false;
    }

    /** Whether reads miss what was written under their own content at most half as often as they would by chance. */
    private static boolean readsFollowWrites(FieldGuesses layout, List<Integer> operations, String field) {
        Map<String, Set<String>> writtenUnder = new HashMap<>();
        for (int r : layout.where(r -> layout.f(r).matches(FieldGuesses.UPDATES))) {
            writtenUnder
                    .computeIfAbsent(layout.get(r, "value"), value -> new HashSet<>())
                    .add(layout.ofOperation(r, field));
        }
        Map<String, Integer> counts = new HashMap<>();
        operations.forEach(r -> counts.merge(layout.ofOperation(r, field), 1, Integer::sum));
        long misses = 0;
        long byChance = 0;
        for (int r : layout.where(layout::returnsData)) {
            Set<String> under = writtenUnder.get(layout.result(r));
            if (under != null) {
                misses += under.contains(layout.ofOperation(r, field)) ? 0 : 1;
                byChance += operations.size()
                        - under.stream()
                                .mapToInt(key -> counts.getOrDefault(key, 0))
                                .sum();
            }
        }
        return byChance > 0 && 2 * misses <= Math.round((double) byChance / operations.size());
    }
}
