package dev.minos.search.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What one known finding has covered. It belongs to one thread.
 *
 * @param faults the number of episodes with each kind of fault
 * @param narrowerSymptoms the keys of the failures that it covered only by a key of 0.5.0
 */
public record KnownCounts(Map<String, Long> faults, Set<String> narrowerSymptoms) {
    KnownCounts() {
        this(new TreeMap<>(), new TreeSet<>());
    }

    /** @param failures those that it covered in one episode; not empty */
    void add(List<Entry.Covered> failures) {
        List<String> kinds = failures.get(0).faults();
        (kinds.isEmpty() ? List.of("no fault") : kinds).forEach(kind -> faults.merge(kind, 1L, Long::sum));
        failures.stream().filter(Entry.Covered::broad).forEach(one -> narrowerSymptoms.add(one.key()));
    }

    void add(KnownCounts other) {
        other.faults.forEach((kind, episodes) -> faults.merge(kind, episodes, Long::sum));
        narrowerSymptoms.addAll(other.narrowerSymptoms);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(faults.entrySet().stream()
                .map(kind -> kind.getValue() + " with " + kind.getKey())
                .collect(Collectors.joining(", ", "  Episodes that it covered: ", ".")));
        if (!narrowerSymptoms.isEmpty()) {
            lines.add(
                    "  Warning: this entry is broad, and can hide other bugs. Replace its symptom with the narrower one that you mean:");
            narrowerSymptoms.forEach(key -> lines.add("    symptoms: [" + KnownFindings.quoted(key) + "]"));
        }
        return lines;
    }
}
