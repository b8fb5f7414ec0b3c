package dev.minos.testbed.maelstrom;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A word of {@code --nemesis}. Maelstrom has only the first. */
public enum FaultKind {
    PARTITION,
    DELAY,
    LOSS,
    DUPLICATE,
    REORDER,
    PAUSE,
    KILL;

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Its faults for a cluster of this size; none if it needs more nodes. From three nodes on, the first leaves a
     * connected majority.
     */
    public List<String> faults(int nodes) {
        if (nodes == 1 && this != PAUSE && this != KILL) {
            return List.of();
        }
        return switch (this) {
            case PARTITION -> partitions(nodes);
            case DELAY -> List.of("slow one 200ms jitter 100ms", "slow all>all 50ms jitter 50ms");
            case LOSS -> List.of("lose all>all 10%", "lose one 50%");
            case DUPLICATE -> List.of("duplicate all>all 25%");
            case REORDER -> List.of("reorder all>all 25%");
            case PAUSE -> nodes < 5 ? List.of("pause one") : List.of("pause one", "pause minority");
            case KILL -> nodes < 3 ? List.of("kill one") : List.of("kill one", "kill majority");
        };
    }

    private static List<String> partitions(int nodes) {
        List<String> faults = new ArrayList<>(List.of("isolate one"));
        if (nodes >= 3) {
            faults.addAll(List.of("partition halves", "partition bridge"));
        }
        if (nodes >= 5) {
            faults.add("partition ring");
        }
        return faults;
    }
}
