package dev.minos.search.finding;

import dev.minos.report.internal.html.Formats;
import dev.minos.search.generate.Pairs;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which workloads have met which families of faults, in episodes with a verdict. It belongs to one thread. */
public final class Coverage {
    /** Returns those that find the most bugs. */
    private static final List<String> MAIN = List.of("kill", "power", "partition", Pairs.CRASH_POINT);

    private static final int MOST_NAMED = 3;

    private final Map<String, Map<String, Long>> met = new TreeMap<>();
    private final List<Entry.Scope> scopes;
    private boolean hasClusters;
    private long millis;

    /** @param scopes what could be tried; the list may still change */
    public Coverage(List<Entry.Scope> scopes) {
        this.scopes = scopes;
    }

    /** A continued search turns to the pairs that are left, so it starts with those of the earlier invocations. */
    void startWith(Coverage earlier) {
        hasClusters = earlier.hasClusters;
        millis = earlier.millis;
        earlier.met.forEach((workload, families) -> met.put(workload, new TreeMap<>(families)));
    }

    void add(Entry.Episode episode) {
        millis += episode.millis();
        if (episode.nodes() > 1 && !hasClusters) {
            hasClusters = true;
            met.clear();
        }
        for (String workload : episode.nodes() > 1 || !hasClusters ? episode.tested() : List.<String>of()) {
            Map<String, Long> row = met.computeIfAbsent(workload, unused -> new TreeMap<>());
            families(episode).forEach(family -> row.merge(family, 1L, Long::sum));
        }
    }

    public static Set<String> families(Entry.Episode episode) {
        return Pairs.families(episode.situations().stream(), !episode.struck().isEmpty());
    }

    /** Returns those that could be tried, the main ones first. */
    public List<String> families() {
        return scopes.stream()
                .flatMap(scope -> Pairs.families(scope.faults().stream(), scope.hasCrashPoints()).stream())
                .distinct()
                .sorted(Comparator.comparing(family -> !MAIN.contains(family)))
                .toList();
    }

    List<String> workloads() {
        return scopes.stream()
                .flatMap(scope -> scope.workloads().stream())
                .distinct()
                .toList();
    }

    /** Episodes by workload and then by family. Single nodes count only in a search that has had nothing else. */
    public Map<String, Map<String, Long>> met() {
        return met;
    }

    /** The families that each workload has not met, for those that lack any. */
    public Map<String, List<String>> neverMet() {
        Map<String, List<String>> all = new LinkedHashMap<>();
        for (String workload : workloads()) {
            Map<String, Long> row = met().getOrDefault(workload, Map.of());
            Stream<String> lacking = families().stream().filter(family -> !row.containsKey(family));
            all.put(workload, lacking.toList());
        }
        all.values().removeIf(List::isEmpty);
        return all;
    }

    /** Returns the workloads that met no fault at all. */
    List<String> untested() {
        return neverMet().entrySet().stream()
                .filter(row -> families().equals(row.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    String metOfAll() {
        int all = workloads().size() * families().size();
        int missing = neverMet().values().stream().mapToInt(List::size).sum();
        return all - missing + " of " + Formats.count(all, "pair") + " of a workload and a fault family";
    }

    /** A line with the main pairs that never met, and every workload that met no fault; none if all have met. */
    public List<String> gaps() {
        Map<String, List<String>> lacking = neverMet();
        int missing = lacking.values().stream().mapToInt(List::size).sum();
        int all = workloads().size() * families().size();
        boolean lacksMain = lacking.values().stream().anyMatch(families -> MAIN.contains(families.get(0)));
        String named = lacking.entrySet().stream()
                .filter(row -> !lacksMain || MAIN.contains(row.getValue().get(0)))
                .limit(MOST_NAMED)
                .map(row -> row.getKey() + " with "
                        + row.getValue().stream().limit(MAIN.size()).collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; "));
        String idle =
                untested().isEmpty() ? "" : " These workloads met no fault: " + String.join(", ", untested()) + ".";
        // The pairs that are left need rarer clusters, and come about half as fast.
        long minutes = 1 + 2 * millis * missing / Math.max(1, all - missing) / 60_000;
        String time = missing == all
                ? ""
                : " They need about " + Formats.count(minutes, "more minute")
                        + "; run the search again to continue it.";
        return missing == 0
                ? List.of()
                : List.of(missing + " of " + Formats.count(all, "pair")
                        + " of a workload and a fault family never met, such as " + named + "." + time + idle);
    }
}
