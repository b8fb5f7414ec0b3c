package dev.minos.checker.measure.internal.metric;

import static dev.minos.checker.internal.normal.KeyHistory.KEEP;

import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.measure.internal.key.Key;
import dev.minos.checker.measure.internal.key.Versions;
import dev.minos.checker.measure.internal.metric.Sessions.Guarantee;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Finds the session guarantees that one key tests: those that {@link SessionCheck} would find violated if some
 * observation had seen an older value. A process that never reads a key that it wrote cannot miss its own write. O(n).
 */
final class SessionCoverage {
    private SessionCoverage() {}

    static Set<Guarantee> tested(Key key) {
        KeyHistory h = key.h;
        BitSet afterWrite = new BitSet();
        BitSet afterRead = new BitSet();
        Map<Integer, Set<Guarantee>> sessions = new HashMap<>();
        for (int op = 0; op < h.size; op++) {
            Set<Guarantee> done = sessions.computeIfAbsent(key.process(op), p -> EnumSet.noneOf(Guarantee.class));
            if (key.saw(op) != Key.NONE && key.saw(op) != h.initial) {
                done.add(Guarantee.WRITES_FOLLOW_READS);
            }
            afterRead.set(op, done.contains(Guarantee.WRITES_FOLLOW_READS));
            afterWrite.set(op, done.contains(Guarantee.MONOTONIC_WRITES));
            if (h.effect[op] != KEEP && h.effect[op] != h.initial) {
                done.add(Guarantee.MONOTONIC_WRITES);
            }
        }
        Map<Integer, Map<Guarantee, Integer>> debts = new HashMap<>();
        Set<Guarantee> tested = EnumSet.noneOf(Guarantee.class);
        for (int op = 0; op < h.size; op++) {
            // The guarantees that an observation of this process could violate if it begins after that moment.
            Map<Guarantee, Integer> owed = debts.computeIfAbsent(key.process(op), p -> new EnumMap<>(Guarantee.class));
            int value = key.saw(op);
            int invoked = h.invoked[op];
            owed.forEach((guarantee, since) -> {
                if (value != Key.NONE && since < invoked) {
                    tested.add(guarantee);
                }
            });
            if (value != Key.NONE && value != h.initial) {
                owed.merge(Guarantee.MONOTONIC_READS, h.completed[op], Math::min);
                int writer = key.versions.onlySetter(value);
                if (writer != Versions.NONE && afterWrite.get(writer)) {
                    owed.merge(Guarantee.MONOTONIC_WRITES, h.completed[op], Math::min);
                }
                if (writer != Versions.NONE && afterRead.get(writer)) {
                    owed.merge(Guarantee.WRITES_FOLLOW_READS, h.completed[op], Math::min);
                }
            }
            if (h.required(op) && h.effect[op] != KEEP && h.values > 1) {
                owed.merge(Guarantee.READ_YOUR_WRITES, h.completed[op], Math::min);
            }
        }
        return tested;
    }
}
