package dev.minos.scenario.internal.explain;

import dev.minos.scenario.Window;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Finds the faults that share a recovery. A recovery belongs to all faults since the store last recovered, because any
 * of them may have delayed it.
 */
public final class SharedRecovery {
    private SharedRecovery() {}

    /**
     * Returns the faults that were healed before this one, and after which no recovery was seen, in the order of their
     * healing.
     */
    public static List<Window> earlier(Window healed, Collection<Window> windows) {
        List<Window> before = windows.stream()
                .filter(other -> other.toNanos() < healed.toNanos())
                .sorted(Comparator.comparingLong(Window::toNanos))
                .toList();
        int first = before.size();
        while (first > 0 && !before.get(first - 1).recovered()) {
            first--;
        }
        return before.subList(first, before.size());
    }

    /** Quotes the faults to which the recovery after this one belongs. */
    public static String faults(Window healed, Collection<Window> windows, Function<Window, String> name) {
        List<Window> earlier = earlier(healed, windows);
        String last = "'" + name.apply(healed) + "'";
        if (earlier.isEmpty()) {
            return last;
        }
        String first = "'" + name.apply(earlier.get(0)) + "'";
        return earlier.size() == 1
                ? first + " and " + last
                : (earlier.size() + 1) + " faults, " + first + " to " + last;
    }
}
