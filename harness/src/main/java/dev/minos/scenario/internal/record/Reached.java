package dev.minos.scenario.internal.record;

import dev.minos.scenario.Condition;
import dev.minos.scenario.internal.describe.Plural;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The situations that a run has reached, on which its verdict rests. The maps are keyed by {@link Condition.Kind#text},
 * {@link #ROUND} or {@link #COMPLETE_ROUND}.
 *
 * @param counts how often each situation arose; zero is listed only if the scenario asks for the situation
 * @param writesReadBack the acknowledged writes of registers whose value a read returned
 * @param notObserved the scenario's conditions that this system cannot show, each with the reason
 */
public record Reached(Map<String, Long> counts, long writesReadBack, Map<String, String> notObserved) {
    /** The counts of a run that did not start, or of a release that recorded none. */
    public static final Reached NONE = new Reached(Map.of(), 0, Map.of());

    /** The key for the number of rounds that began, if the scenario has several. */
    public static final String ROUND = "round";

    /** The key for the number of rounds in which every step took effect. */
    public static final String COMPLETE_ROUND = "complete-round";

    public Reached {
        counts = Collections.unmodifiableMap(new TreeMap<>(counts));
        notObserved = Collections.unmodifiableMap(new TreeMap<>(notObserved));
    }

    /** Returns one line, such as {@code 2 failovers, 3 restarts, 530 writes read back}; empty for {@link #NONE}. */
    public String text() {
        List<String> parts = new ArrayList<>();
        Long rounds = counts.get(ROUND);
        if (rounds != null) {
            long complete = counts.getOrDefault(COMPLETE_ROUND, rounds);
            parts.add(
                    Plural.count(rounds, "round") + (complete < rounds ? " (" + complete + " with every fault)" : ""));
        }
        for (Condition.Kind kind : Condition.Kind.values()) {
            Long count = counts.get(kind.text());
            if (kind == Condition.Kind.WRITE && writesReadBack > 0) {
                parts.add(Plural.count(writesReadBack, "write") + " read back");
            } else if (count != null) {
                parts.add(kind.counted(count));
            }
        }
        notObserved.forEach((kind, reason) -> parts.add(kind + " not observed (" + reason + ")"));
        return String.join(", ", parts);
    }
}
