package dev.minos.search.internal.finding;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What episodes have shown of the known findings, by their names. Belongs to one thread. */
final class KnownTotals {
    private final Map<String, Long> known = new TreeMap<>();
    private final Map<String, KnownCounts> covered = new TreeMap<>();
    private final Set<String> cleared = new HashSet<>();

    static KnownTotals sum(Stream<KnownTotals> parts) {
        KnownTotals all = new KnownTotals();
        parts.forEach(part -> {
            part.known.forEach((name, times) -> all.known.merge(name, times, Long::sum));
            part.covered.forEach((name, counts) -> all.covered
                    .computeIfAbsent(name, unused -> new KnownCounts())
                    .add(counts));
            all.cleared.addAll(part.cleared);
        });
        return all;
    }

    void add(Entry.Results results) {
        cleared.addAll(results.cleared());
        results.known().forEach(name -> known.merge(name, 1L, Long::sum));
        results.covered().stream()
                .collect(Collectors.groupingBy(Entry.Covered::entry))
                .forEach((name, failures) -> covered.computeIfAbsent(name, unused -> new KnownCounts())
                        .add(failures));
    }

    Map<String, Long> episodes() {
        return known;
    }

    Map<String, KnownCounts> covered() {
        return covered;
    }

    /** Returns whether its scenario ran and passed. */
    boolean wasCleared(String name) {
        return cleared.contains(name);
    }
}
