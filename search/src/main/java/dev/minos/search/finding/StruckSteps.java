package dev.minos.search.finding;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The steps by which the store changes its files, and the faults that struck at each. Belongs to one thread. */
public final class StruckSteps {
    private final Map<String, Map<String, Long>> steps = new TreeMap<>();

    void learn(Entry.Episode episode) {
        episode.steps().forEach(this::strikesAt);
    }

    /** Only an episode with a verdict counts. */
    void addStrikes(Entry.Episode episode) {
        episode.struck().stream()
                .distinct()
                .map(strike -> strike.split(" at ", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> strikesAt(parts[1]).merge(parts[0], 1L, Long::sum));
    }

    private Map<String, Long> strikesAt(String step) {
        return steps.computeIfAbsent(step, unused -> new HashMap<>());
    }

    /** At how many steps a fault struck in an episode with a verdict. */
    public long struck() {
        return steps.values().stream().filter(faults -> !faults.isEmpty()).count();
    }

    /** Episodes with a verdict, by each learned step and then by the fault that struck there. */
    public Map<String, Map<String, Long>> byStep() {
        return steps;
    }
}
