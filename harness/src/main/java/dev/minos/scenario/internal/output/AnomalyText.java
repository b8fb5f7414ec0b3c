package dev.minos.scenario.internal.output;

import dev.minos.checker.Anomaly;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Anomalies as plain text, for {@code junit.xml}. */
final class AnomalyText {
    private AnomalyText() {}

    /** The first anomaly of each name, followed by its evidence, a line for each fact. */
    static List<String> lines(List<Anomaly> anomalies) {
        List<String> lines = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Anomaly anomaly : anomalies) {
            if (names.add(anomaly.name())) {
                lines.add("Anomaly " + anomaly.name() + ": " + anomaly.description());
                anomaly.evidence().forEach(fact -> lines.add("  " + fact.text() + operations(fact.operations())));
            }
        }
        return lines;
    }

    private static String operations(List<Integer> indexes) {
        return indexes.isEmpty()
                ? ""
                : indexes.stream().map(index -> "#" + index).collect(Collectors.joining(", ", " (", ")"));
    }
}
