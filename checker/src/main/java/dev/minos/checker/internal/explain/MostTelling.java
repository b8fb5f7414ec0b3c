package dev.minos.checker.internal.explain;

import static dev.minos.checker.internal.normal.KeyHistory.NEVER;

import dev.minos.checker.Counterexample;
import dev.minos.checker.internal.minimize.Minimizer.Task;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.measure.internal.key.Key;
import dev.minos.checker.measure.internal.key.Versions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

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

    /**
     * A task that blames the stalest read of a key and the operations that prove it stale, if that read would be more
     * telling than this counterexample. An engine blames the first contradiction that it meets, which may be slight.
     */
    public static Optional<Task> staler(HeldValue held, Counterexample found) {
        KeyHistory h = held.whole();
        Key key = new Key(held.history(), h, null);
        Versions versions = key.versions;
        long greatest = Math.max(0, weight(found));
        int[] blame = {};
        int lastWrite = 0;
        for (int read = 0; read < h.size; read++) {
            int written = key.isRead(read) ? versions.latestProof(h.guarded[read], h.completed[read]) : NEVER;
            int newer = written == NEVER ? versions.count() : versions.firstBegunAfter(written);
            if (versions.provedBefore(newer, h.invoked[read])) {
                int missed = versions.firstProved(newer);
                int proof = versions.proofOf(missed);
                long proved = key.history.completedNanos(h.source[proof]);
                long age = key.history.invokedNanos(h.source[read]) - proved;
                if (proved >= 0 && age > greatest) {
                    greatest = age;
                    lastWrite = written == Versions.NONE ? read : ~h.events[written];
                    blame = new int[] {read, missed, proof, lastWrite};
                }
            }
        }
        if (blame.length == 0) {
            return Optional.empty();
        }
        IntStream writers = IntStream.of(held.writers(h.guarded[blame[0]]));
        int[] kept = IntStream.concat(IntStream.of(blame), writers).toArray();
        // Without the last write of the value, the proof would not show that the read is stale.
        return Optional.of(new Task(h, Finding.no("a stale read", kept), Set.of(h.source[lastWrite])));
    }

    /** A violation that no lagging replica can explain weighs most, and then the one whose evidence is oldest. */
    public static long weight(Counterexample example) {
        return switch (example.kind()) {
            case VALUE_FROM_NOWHERE, READ_FROM_THE_FUTURE, DOUBLE_SWAP -> Long.MAX_VALUE;
            default -> example.gapNanos();
        };
    }
}
