package dev.minos.search.finding;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** How the strategies of a search have used its time, and what each has found first. It belongs to one thread. */
public final class StrategyTotals {
    private final Map<String, Totals> totals = new HashMap<>();
    private final Set<String> findings = new HashSet<>();

    /**
     * @param judged the episodes with a verdict
     * @param plannedFaults the steps of the plans of all its episodes
     * @param faults those that took effect in episodes with a verdict
     * @param leaderChanges in episodes with a verdict
     * @param firstFindings the findings that no earlier episode had shown
     */
    public record Totals(
            long episodes,
            long judged,
            long millis,
            long plannedFaults,
            long faults,
            long leaderChanges,
            long firstFindings) {
        private Totals plus(Totals other) {
            return new Totals(
                    episodes + other.episodes,
                    judged + other.judged,
                    millis + other.millis,
                    plannedFaults + other.plannedFaults,
                    faults + other.faults,
                    leaderChanges + other.leaderChanges,
                    firstFindings + other.firstFindings);
        }
    }

    /** Episodes of earlier releases name no strategy, and count for none. */
    void add(Entry.Episode episode) {
        int known = findings.size();
        if (episode.results() != null) {
            findings.addAll(episode.results().findings());
        }
        if (episode.strategy().isEmpty()) {
            return;
        }
        int faults = episode.time() == null ? 0 : episode.time().faults();
        int planned = episode.plan().size();
        Totals own = episode.tested().isEmpty()
                ? new Totals(1, 0, episode.millis(), planned, 0, 0, 0)
                : new Totals(1, 1, episode.millis(), planned, faults, episode.leaderChanges(), findings.size() - known);
        totals.merge(episode.strategy(), own, Totals::plus);
    }

    /** Returns the totals by the strategy's name, in descending order of time. */
    public Map<String, Totals> byName() {
        Map<String, Totals> ordered = new LinkedHashMap<>();
        totals.entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<String, Totals> one) ->
                                -one.getValue().millis())
                        .thenComparing(Map.Entry::getKey))
                .forEach(one -> ordered.put(one.getKey(), one.getValue()));
        return ordered;
    }
}
