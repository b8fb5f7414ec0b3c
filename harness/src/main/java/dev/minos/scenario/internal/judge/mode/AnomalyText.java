package dev.minos.scenario.internal.judge.mode;

import dev.minos.checker.Anomaly;
import dev.minos.checker.internal.explain.OperationPicture;
import dev.minos.history.History;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The anomalies of any checker, as lines of plain text. */
public final class AnomalyText {
    /** The detail that counts the anomalies of each name, as in "13 G1a", if not all are listed. */
    static final String FOUND = "found";

    private static final Pattern COUNT = Pattern.compile("(\\d{1,15}) (.+)");
    private static final int MAX_EXPLAINED = 3;
    private static final int MAX_EVIDENCE = 10;
    private static final int MAX_PROOF = 100;
    private static final int MAX_INDEXES = 8;
    private static final int MAX_LENGTH = 600;

    private AnomalyText() {}

    /**
     * Returns the names of the anomalies, such as "anomaly: stale-read" or "anomalies: stale-read (on 3 keys),
     * missed-write".
     *
     * @param keys the key of each counterexample; a set has a counterexample for each element
     */
    public static String names(List<Anomaly> anomalies, Map<String, List<String>> details, List<String> keys) {
        boolean isOnePerKey = keys.stream().distinct().count() == keys.size();
        return names(anomalies, details, isOnePerKey ? " (on %,d keys)" : " (%,d times)");
    }

    private static String names(List<Anomaly> anomalies, Map<String, List<String>> details, String format) {
        return (total(anomalies, details) == 1 ? "anomaly: " : "anomalies: ")
                + plain(counts(anomalies, details).entrySet().stream()
                        .map(count -> count.getKey()
                                + (count.getValue() == 1 ? "" : String.format(Locale.ROOT, format, count.getValue())))
                        .collect(Collectors.joining(", ")));
    }

    /** Returns how many anomalies of each name were found, of which a result may list only the first. */
    static Map<String, Long> counts(List<Anomaly> listed, Map<String, List<String>> details) {
        Map<String, Long> counts = new LinkedHashMap<>();
        listed.forEach(anomaly -> counts.merge(anomaly.name(), 1L, Long::sum));
        for (String found : details.getOrDefault(FOUND, List.of())) {
            Matcher count = COUNT.matcher(found);
            if (count.matches()) {
                counts.merge(count.group(2), Long.parseLong(count.group(1)), Math::max);
            }
        }
        return counts;
    }

    /** Returns how many anomalies were found in all. */
    public static long total(List<Anomaly> listed, Map<String, List<String>> details) {
        return counts(listed, details).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Returns all names, then the first anomaly of each of the first names, with its evidence and its operations. */
    public static List<String> lines(List<Anomaly> anomalies, Map<String, List<String>> details, History history) {
        List<String> lines = new ArrayList<>();
        if (total(anomalies, details) > 1) {
            lines.add(names(anomalies, details, " (%,d)"));
        }
        byName(anomalies).values().stream().limit(MAX_EXPLAINED).forEach(same -> explain(same.get(0), history, lines));
        return lines;
    }

    /** Returns the first anomaly of every name with all of its evidence, for a reader who has no history at hand. */
    public static List<String> unabridged(List<Anomaly> anomalies) {
        List<String> lines = new ArrayList<>();
        for (List<Anomaly> same : byName(anomalies).values()) {
            lines.add("Anomaly " + same.get(0).name() + ": " + same.get(0).description());
            same.get(0).evidence().forEach(fact -> lines.add("  " + fact.text() + indexes(fact)));
        }
        return lines;
    }

    /** Returns one line for each further fact that a checker reported. {@link #names} has the counts. */
    public static List<String> details(Map<String, List<String>> details) {
        return details.entrySet().stream()
                .filter(detail -> !detail.getValue().isEmpty())
                .filter(detail -> !detail.getKey().equals(FOUND)
                        || !detail.getValue().stream().allMatch(COUNT.asMatchPredicate()))
                .map(detail -> plain(detail.getKey() + ": " + String.join(", ", detail.getValue())))
                .toList();
    }

    /** Returns a text of a history or a checker, shortened and without control characters. */
    public static String plain(String text) {
        String shown = text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "..." : text;
        return shown.replaceAll("\\p{Cc}", "?");
    }

    /** Returns at most {@code limit} items as text, such as "a, b, ...". */
    public static String first(Stream<?> items, int limit) {
        List<String> texts = items.limit(limit + 1L).map(String::valueOf).toList();
        return texts.size() > limit ? String.join(", ", texts.subList(0, limit)) + ", ..." : String.join(", ", texts);
    }

    private static Map<String, List<Anomaly>> byName(List<Anomaly> anomalies) {
        return anomalies.stream()
                .collect(Collectors.groupingBy(Anomaly::name, LinkedHashMap::new, Collectors.toList()));
    }

    private static void explain(Anomaly anomaly, History history, List<String> lines) {
        lines.add(plain(anomaly.name() + ": " + anomaly.description()));
        List<Anomaly.Evidence> evidence = anomaly.evidence();
        List<Anomaly.Evidence> cycle = CycleDrawing.cycleOf(evidence);
        CycleDrawing.draw(cycle).forEach(line -> lines.add("  " + line));
        List<Anomaly.Evidence> facts = evidence.subList(cycle.size(), evidence.size());
        int most = cycle.isEmpty() ? MAX_EVIDENCE : MAX_PROOF;
        // The facts behind a cycle name their transactions themselves.
        facts.stream()
                .limit(most)
                .forEach(fact -> lines.add("  - " + plain(fact.text()) + (cycle.isEmpty() ? indexes(fact) : "")));
        if (facts.size() > most) {
            lines.add("  - and " + (facts.size() - most) + " more; --json has them all");
        }
        List<Operation> operations = cited(history, anomaly.operations());
        if (!operations.isEmpty()) {
            lines.add("");
            OperationPicture.draw(operations, Map.of(), evidence).forEach(line -> lines.add("  " + line));
            lines.add("");
        }
    }

    /** Returns the operations with these indexes, in the order of the history. */
    public static List<Operation> cited(History history, List<Integer> indexes) {
        Set<Integer> wanted = Set.copyOf(indexes);
        return IntStream.range(0, history.size())
                .filter(i -> wanted.contains(history.index(i)))
                .mapToObj(history::operation)
                .toList();
    }

    private static String indexes(Anomaly.Evidence fact) {
        List<Integer> indexes = fact.operations();
        String edge = fact.edge();
        if (edge != null) {
            return " (#" + indexes.get(0) + " -" + plain(edge) + "-> #" + indexes.get(1) + ")";
        }
        return indexes.isEmpty() ? "" : " (" + first(indexes.stream().map(index -> "#" + index), MAX_INDEXES) + ")";
    }
}
