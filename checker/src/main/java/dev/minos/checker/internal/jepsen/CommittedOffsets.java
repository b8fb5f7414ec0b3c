package dev.minos.checker.internal.jepsen;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Finds committed offsets that go back or were never committed, which Maelstrom does not check. One thread. */
final class CommittedOffsets {
    private record Commit(int op, long offset) {}

    private final History history;
    private final LogFindings findings;

    /** By key, then by the position of its completion: each acknowledged commit that raised the offset. */
    private final Map<String, NavigableMap<Integer, Commit>> acknowledged = new HashMap<>();

    /** By key, the highest offset of a commit that may have taken effect. */
    private final Map<String, Long> attempted = new HashMap<>();

    /** By key and offset, the latest time at which a commit of it may have taken effect. */
    private final Map<List<?>, Integer> latest = new HashMap<>();

    CommittedOffsets(History history, LogFindings findings) {
        this.history = history;
        this.findings = findings;
    }

    /** Call it in the order of completion, and before {@link #fetched}. */
    void commit(int op, String key, long offset) {
        attempted.merge(key, offset, Math::max);
        latest.merge(List.of(key, offset), history.completed(op), Math::max);
        if (history.outcome(op) != Outcome.OK) {
            return;
        }
        NavigableMap<Integer, Commit> rising = acknowledged.computeIfAbsent(key, unused -> new TreeMap<>());
        if (rising.isEmpty() || rising.lastEntry().getValue().offset < offset) {
            rising.put(history.completed(op), new Commit(op, offset));
        }
    }

    /** A client starts an absent key at 0, so the two are the same. */
    void fetched(int op, LogOperation assign) {
        for (String key : assign.keys()) {
            Long listed = assign.offsets().get(key);
            long offset = listed == null ? 0 : listed;
            NavigableMap<Integer, Commit> rising = acknowledged.get(key);
            Map.Entry<Integer, Commit> due = rising == null ? null : rising.lowerEntry(history.invoked(op));
            if (due != null && offset < due.getValue().offset) {
                Supplier<String> text =
                        () -> "a committed offset went back: " + clause(op, key, listed == null ? "none" : listed)
                                + ", after " + Proof.name(history, due.getValue().op) + " of offset "
                                + due.getValue().offset + " was acknowledged";
                // A log may let a later commit of a lower offset count.
                if (latest.getOrDefault(List.of(key, offset), -1) > history.invoked(due.getValue().op)) {
                    findings.warn("stale-committed-offset", text);
                } else {
                    findings.tolerate("stale-committed-offset", text);
                }
            } else if (offset > attempted.getOrDefault(key, 0L)) {
                findings.tolerate(
                        "uncommitted-offset",
                        () -> clause(op, key, offset) + ", which is more than any client committed");
            }
        }
    }

    private String clause(int op, String key, Object offset) {
        return Proof.name(history, op) + " fetched " + offset + " as the committed offset of " + LogFindings.key(key);
    }
}
