package dev.minos.scenario.internal.result;

import dev.minos.checker.measure.Sessions.Guarantee;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Partition;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which session guarantees a history tests. A process that never reads a key that it wrote cannot miss its own write. */
public final class SessionCoverage {
    private SessionCoverage() {}

    /** The guarantees that the reads of this mode could have violated on some key; null or empty is every mode. */
    public static Set<Guarantee> tested(History history, @Nullable String mode) {
        History own = mode == null || mode.isEmpty() ? history : history.withReadsOf(mode);
        Partition keys = own.byKey();
        Set<Guarantee> tested = EnumSet.noneOf(Guarantee.class);
        for (int part = 0; part < keys.size(); part++) {
            tested.addAll(onKey(own, keys, part));
        }
        return tested;
    }

    private static Set<Guarantee> onKey(History history, Partition keys, int part) {
        Set<Guarantee> tested = EnumSet.noneOf(Guarantee.class);
        Set<Integer> readers = new HashSet<>();
        Set<Integer> writers = new HashSet<>();
        for (int j = 0; j < keys.operations(part); j++) {
            int i = keys.operation(part, j);
            if (history.outcome(i) == Outcome.OK) {
                int process = history.process(i);
                boolean isRead = history.f(i).equals(Operation.READ);
                if (writers.contains(process)) {
                    tested.add(isRead ? Guarantee.READ_YOUR_WRITES : Guarantee.MONOTONIC_WRITES);
                }
                if (readers.contains(process)) {
                    tested.add(isRead ? Guarantee.MONOTONIC_READS : Guarantee.WRITES_FOLLOW_READS);
                }
                (isRead ? readers : writers).add(process);
            }
        }
        // Only a process that reads twice can see writes in the wrong order.
        if (!tested.contains(Guarantee.MONOTONIC_READS)) {
            tested.retainAll(Set.of(Guarantee.READ_YOUR_WRITES));
        }
        return tested;
    }
}
