package dev.minos.search.finding;

import dev.minos.report.internal.html.Formats;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Which situations of replication the episodes with a verdict have reached. It belongs to one thread. */
public final class ReplicationCoverage {
    /** A search must reach one in so many of the situations that it can aim at. */
    private static final int OWED_ONE_IN = 4;

    private final Map<String, Long> episodes = new HashMap<>();
    private final List<Entry.Scope> scopes;

    /** @param scopes what could be tried; the list may still change */
    ReplicationCoverage(List<Entry.Scope> scopes) {
        this.scopes = scopes;
    }

    void add(Entry.Episode episode) {
        if (!episode.tested().isEmpty()) {
            episode.replication().forEach(situation -> episodes.merge(situation, 1L, Long::sum));
        }
    }

    /** Returns the number of episodes for each situation that the search can aim at. */
    public Map<String, Long> counts() {
        Map<String, Long> counts = new LinkedHashMap<>();
        scopes.forEach(scope -> scope.replication().forEach(name -> counts.put(name, episodes.getOrDefault(name, 0L))));
        return counts;
    }

    private List<String> unreached() {
        return counts().keySet().stream()
                .filter(name -> !episodes.containsKey(name))
                .toList();
    }

    String reachedOfAll() {
        return counts().size() - unreached().size() + " of the " + Formats.count(counts().size(), "situation")
                + " of replication";
    }

    /** Returns a line on what was reached; none if the search aims at no situation. */
    public List<String> lines() {
        String missing = unreached().isEmpty() ? "" : " Not reached: " + String.join(", ", unreached()) + ".";
        return counts().isEmpty()
                ? List.of()
                : List.of("Episodes with a verdict reached " + reachedOfAll() + "." + missing);
    }

    /** Returns why the search has tested too little of the store's replication. */
    Optional<String> shortfall() {
        int owed = (counts().size() + OWED_ONE_IN - 1) / OWED_ONE_IN;
        return counts().size() - unreached().size() >= owed
                ? Optional.empty()
                : Optional.of("episodes with a verdict reached " + reachedOfAll() + ", and must reach " + owed
                        + "; give it a longer --time");
    }
}
