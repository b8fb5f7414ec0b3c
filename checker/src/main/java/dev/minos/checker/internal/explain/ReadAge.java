package dev.minos.checker.internal.explain;

import dev.minos.checker.Counterexample;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.Comparator;

/** A counterexample to a staleness bound must name a time above the bound, but most explanations give only an order. */
public final class ReadAge {
    private ReadAge() {}

    /** Adds how late the last read began, unless the sentence has such a time or no read is late. */
    public static Counterexample addedTo(Counterexample found, long boundNanos) {
        Operation read = found.operations().stream()
                .filter(op -> op.f().equals(Operation.READ))
                .max(Comparator.comparingLong(Operation::invokedNanos))
                .orElse(null);
        if (read == null || (found.kind() == Counterexample.Kind.STALE_READ && found.gapNanos() > boundNanos)) {
            return found;
        }
        String age = found.operations().stream()
                .filter(op -> op.outcome() != Outcome.INFO && read.invokedNanos() - op.completedNanos() > boundNanos)
                .max(Comparator.comparingLong(Operation::completedNanos))
                .map(op -> " (read #" + read.index() + " began "
                        + ViolatedPart.gap(
                                op.completedNanos(), read.invokedNanos(), "after #" + op.index() + " had completed)"))
                .orElse("");
        return new Counterexample(
                found.key(),
                found.operations(),
                found.roles(),
                found.kind(),
                found.sentence() + age,
                found.culprit(),
                found.evidence(),
                found.start(),
                found.gapNanos());
    }
}
