package dev.minos.checker.measure.internal.metric;

import static dev.minos.checker.internal.normal.KeyHistory.ABSENT;
import static dev.minos.checker.internal.normal.KeyHistory.KEEP;
import static dev.minos.checker.internal.normal.KeyHistory.NEVER;

import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.order.ByTime;
import dev.minos.checker.measure.internal.key.Evidence;
import dev.minos.checker.measure.internal.key.Key;
import dev.minos.checker.measure.internal.key.Versions;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Partition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Finds the losses of one key; see {@link Losses} for what they are. The check takes O(n log n) time. */
final class LossCheck {
    private final Key key;
    private final KeyHistory h;
    private final Versions versions;
    /** The observations of values that are possible, by invocation, and how old each value certainly is. */
    private final int[] observers;

    private final int[] age;
    private int count;
    /** For each position in {@link #observers}, the observation from there on that saw the oldest value. */
    private final int[] oldest;
    /**
     * For each position in {@link #observers}, the observation from there on that saw the oldest value among those that
     * also changed the value, if there are any.
     */
    private final int[] oldestUpdate;
    /** The moment at which the newest value that was ever observed was proved. */
    private int newest = Versions.NONE;

    private LossCheck(Key key) {
        this.key = key;
        this.h = key.h;
        this.versions = key.versions;
        this.observers = new int[h.size];
        this.age = new int[h.size];
        for (int op = 0; op < h.size; op++) {
            int value = key.saw(op);
            int proved = value == Key.NONE ? NEVER : versions.latestProof(value, h.completed[op]);
            newest = value == Key.NONE ? newest : Math.max(newest, proved);
            if (proved != NEVER && (proved != Versions.NONE || value == h.initial)) {
                age[count] = proved;
                observers[count++] = op;
            }
        }
        this.oldest = oldest(op -> true);
        this.oldestUpdate = oldest(op -> h.effect[op] != KEEP);
    }

    private int[] oldest(IntPredicate counts) {
        int[] from = new int[count + 1];
        from[count] = Key.NONE;
        for (int i = count - 1; i >= 0; i--) {
            boolean isOlder = from[i + 1] == Key.NONE || age[i] < age[from[i + 1]];
            from[i] = isOlder && counts.test(observers[i]) ? i : from[i + 1];
        }
        return from;
    }

    /** Returns what was lost of the part {@code part} of {@code partition}, which {@code key} is the normal form of. */
    static Losses find(Key key, Partition partition, int part) {
        LossCheck check = new LossCheck(key);
        return Measures.sum(Measures.sum(check.lost(), check.resurrected()), check.failedButSeen(partition, part));
    }

    private Losses lost() {
        boolean[] seen = new boolean[h.values];
        for (int op = 0; op < h.size; op++) {
            if (key.saw(op) != Key.NONE) {
                seen[key.saw(op)] = true;
            }
        }
        int lost = 0;
        Evidence evidence = null;
        for (int op = 0; op < h.size; op++) {
            int value = h.effect[op];
            boolean unseen = h.required(op) && value != KEEP && !seen[value] && versions.onlySetter(value) == op;
            int witness = unseen ? olderSeenAfter(op) : Key.NONE;
            if (witness != Key.NONE) {
                lost++;
                evidence = evidence != null
                        ? evidence
                        : key.evidence(
                                key.words(op) + " was acknowledged, and none of these reads saw it; "
                                        + key.words(witness) + " began later and saw an older value",
                                op,
                                witness);
            }
        }
        return new Losses(lost, evidence, 0, null, 0, null);
    }

    /**
     * Returns an observation begun after {@code op} was complete, of a value proved before {@code op} began. A read
     * that only lags is no witness: it counts only if nothing newer was ever observed.
     */
    private int olderSeenAfter(int op) {
        int low = ByTime.firstAfter(observers, 0, count, h.invoked, h.completed[op]);
        int witness = (newest < h.invoked[op] ? oldest : oldestUpdate)[low];
        return witness != Key.NONE && age[witness] < h.invoked[op] ? observers[witness] : Key.NONE;
    }

    private Losses resurrected() {
        int[] deletes = new int[h.size];
        int size = 0;
        for (int op = 0; op < h.size; op++) {
            if (h.effect[op] == ABSENT && h.required(op)) {
                deletes[size++] = op;
            }
        }
        int[] firstComplete = new int[size];
        for (int i = size - 1; i >= 0; i--) {
            boolean first = i == size - 1 || h.completed[deletes[i]] < h.completed[firstComplete[i + 1]];
            firstComplete[i] = first ? deletes[i] : firstComplete[i + 1];
        }
        int resurrected = 0;
        Evidence evidence = null;
        for (int i = 0; i < count; i++) {
            int op = observers[i];
            int from = firstBegunAfter(deletes, size, age[i]);
            boolean back = key.saw(op) != ABSENT && from < size && h.completed[firstComplete[from]] < h.invoked[op];
            if (back) {
                resurrected++;
                evidence = evidence != null ? evidence : evidenceOf(op, firstComplete[from]);
            }
        }
        return new Losses(0, null, resurrected, evidence, 0, null);
    }

    private Evidence evidenceOf(int op, int delete) {
        int writer = versions.onlySetter(key.saw(op));
        String sentence = key.words(op) + " began after " + key.words(delete) + " had been acknowledged";
        return writer == Versions.NONE
                ? key.evidence(sentence, op, delete)
                : key.evidence(sentence, op, delete, writer);
    }

    private int firstBegunAfter(int[] operations, int size, int moment) {
        return ByTime.firstAfter(operations, 0, size, h.invoked, moment);
    }

    private Losses failedButSeen(Partition partition, int part) {
        Map<Integer, Integer> failed = failedWrites(partition, part);
        int seen = 0;
        Evidence evidence = null;
        for (int op = 0; op < h.size && !failed.isEmpty(); op++) {
            int value = key.saw(op);
            if (value == Key.NONE || value == h.initial || versions.exists(value)) {
                continue;
            }
            Integer write = failed.get(observed(op));
            if (write != null) {
                seen++;
                evidence = evidence != null ? evidence : failedEvidence(op, write);
            }
        }
        return new Losses(0, null, 0, null, seen, evidence);
    }

    private Evidence failedEvidence(int op, int write) {
        return new Evidence(
                key.name(),
                Stream.of(key.history.index(write), key.index(op)).sorted().toList(),
                key.words(op) + " saw a value whose write (index " + key.history.index(write)
                        + ") is recorded as failed");
    }

    /** Returns the history's number of the value that {@code op} saw. */
    private int observed(int op) {
        int source = h.source[op];
        History history = key.history;
        if (key.isRead(op)) {
            return history.result(source);
        }
        return history.actual(source) != History.NONE ? history.actual(source) : history.expected(source);
    }

    /** Returns the first failed write or cas of each value, by the history's number of the value. */
    private Map<Integer, Integer> failedWrites(Partition partition, int part) {
        Map<Integer, Integer> out = new HashMap<>();
        for (int j = 0; j < partition.operations(part); j++) {
            int op = partition.operation(part, j);
            if (key.history.outcome(op) == Outcome.FAIL && key.history.argument(op) > 0) {
                out.putIfAbsent(key.history.argument(op), op);
            }
        }
        return out;
    }
}
