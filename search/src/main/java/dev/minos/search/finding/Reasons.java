package dev.minos.search.finding;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts why episodes had no verdict, each kind of reason in the words of its first episode. Belongs to one thread. */
final class Reasons {
    private static final int MAX_REASONS = 30;

    private final Map<String, Long> counts = new HashMap<>();
    private final Map<String, String> examples = new HashMap<>();

    void add(String reason) {
        counts.merge(firstOfItsKind(reason), 1L, Long::sum);
    }

    /** Reasons are of one kind if their first clauses differ only in numbers. */
    static String kindOf(String reason) {
        return reason.split("; |\\. ", 2)[0].replaceAll("\\d+([.,]\\d+)*|\\.$", "");
    }

    private String firstOfItsKind(String reason) {
        String kind = kindOf(reason);
        if (examples.size() < MAX_REASONS) {
            examples.putIfAbsent(kind, reason);
        }
        return examples.getOrDefault(kind, "Other reasons.");
    }

    List<Map.Entry<String, Long>> mostFrequentFirst() {
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .toList();
    }
}
