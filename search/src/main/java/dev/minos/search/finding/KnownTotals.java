package dev.minos.search.finding;

import dev.minos.report.internal.html.Formats;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What episodes have shown of the known findings, by their names. Belongs to one thread. */
final class KnownTotals {
    private final Map<String, Long> known = new TreeMap<>();
    private final Map<String, KnownCounts> covered = new TreeMap<>();
    private final Set<String> cleared = new HashSet<>();
    private final Set<String> recurred = new HashSet<>();
    private final Set<String> generic = new HashSet<>();

    static KnownTotals sum(Stream<KnownTotals> parts) {
        KnownTotals all = new KnownTotals();
        parts.forEach(part -> {
            part.known.forEach((name, times) -> all.known.merge(name, times, Long::sum));
            part.covered.forEach((name, counts) -> all.covered
                    .computeIfAbsent(name, unused -> new KnownCounts())
                    .add(counts));
            all.cleared.addAll(part.cleared);
            all.recurred.addAll(part.recurred);
            all.generic.addAll(part.generic);
        });
        return all;
    }

    void add(Entry.Results results) {
        cleared.addAll(results.cleared());
        recurred.addAll(results.recurred());
        results.covered().stream().filter(Entry.Covered::generic).forEach(one -> generic.add(one.entry()));
        results.known().forEach(name -> known.merge(name, 1L, Long::sum));
        results.covered().stream()
                .collect(Collectors.groupingBy(Entry.Covered::entry))
                .forEach((name, failures) -> covered.computeIfAbsent(name, unused -> new KnownCounts())
                        .add(failures));
    }

    /** @param reasons gives the reason of an entry */
    List<String> lines(UnaryOperator<String> reasons) {
        List<String> lines = new ArrayList<>();
        known.forEach((name, times) -> {
            lines.add("Known, in " + Formats.count(times, "episode") + ": " + reasons.apply(name) + " (" + name + ").");
            Stream.ofNullable(covered.get(name)).forEach(counts -> lines.addAll(counts.lines()));
            if (generic.contains(name)) {
                lines.add("  It matched only by a generic symptom and its faults, which another bug may share.");
            }
            if (recurred.contains(name)) {
                lines.add("  Its own scenario still fails.");
            } else if (cleared.contains(name)) {
                lines.add("  Its own scenario passed, so it may be fixed, and these episodes may show another bug.");
            } else if (generic.contains(name)) {
                lines.add("  No scenario of its own showed whether it is still present.");
            }
        });
        return lines;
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
