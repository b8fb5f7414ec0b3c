package dev.minos.checker.internal.explain;

import dev.minos.checker.Counterexample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Chooses the counterexample that a verdict quotes, and that the terminal and the top of a report draw. */
public final class MostTelling {
    private MostTelling() {}

    /** The others keep their order, so that the first few that a result lists are not all of one kind. */
    public static List<Counterexample> first(List<Counterexample> examples) {
        int best = 0;
        for (int i = 1; i < examples.size(); i++) {
            best = weight(examples.get(i)) > weight(examples.get(best)) ? i : best;
        }
        List<Counterexample> ordered = new ArrayList<>(examples);
        Collections.rotate(ordered.subList(0, Math.min(best + 1, ordered.size())), 1);
        return List.copyOf(ordered);
    }

    private static long weight(Counterexample example) {
        return switch (example.kind()) {
            case VALUE_FROM_NOWHERE, READ_FROM_THE_FUTURE, DOUBLE_SWAP -> Long.MAX_VALUE;
            default -> example.gapNanos();
        };
    }
}
