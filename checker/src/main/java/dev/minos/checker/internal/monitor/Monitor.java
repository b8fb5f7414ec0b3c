package dev.minos.checker.internal.monitor;

import dev.minos.checker.Counterexample.Kind;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.history.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A near-linear engine for one key of one built-in model. It is used once, by one thread. */
public interface Monitor {
    /**
     * YES with an order that may leave out operations without an effect, NO with operations that look involved, or
     * UNKNOWN if the history is outside the class that this engine decides.
     */
    Finding decide();

    /**
     * After NO: what is impossible. It is about all of this monitor's history, unless the engine has narrowed it down itself.
     *
     * @param recorded the history of which this one is a projection, or this one; the sentence must be true of it
     */
    Violation violation(Subject recorded);

    /** After NO: true if {@link #violation} is about the whole history, which {@link #project} can make smaller. */
    default boolean projects() {
        return false;
    }

    /**
     * The history reduced to {@code seeds} (ascending) and what they depend on, with all other values erased from the
     * responses. The projection of a linearizable history is linearizable.
     */
    default Part project(int[] seeds) {
        throw new UnsupportedOperationException();
    }

    /** After NO: false if the counterexample would only show where the monitor's own search ended. */
    default boolean explainsByProof() {
        return true;
    }

    /** After NO: a clause about this whole history, which follows the sentence that {@code smallest} gave for a projection. */
    default String remark(Monitor smallest, Violation found) {
        return "";
    }

    /**
     * A history that can be checked by itself.
     *
     * @param initial its initial state, as a value for {@code Model.state}
     */
    record Part(Object initial, List<Operation> operations) {}

    /**
     * A part that is not linearizable, and why.
     *
     * @param resumed whether the initial state of the part replaces earlier operations
     * @param sentence starts in lower case
     */
    record Violation(
            Part part,
            boolean resumed,
            Operation culprit,
            @Nullable Operation evidence,
            String sentence,
            Kind kind) {
        Violation(Part part, boolean resumed, Operation culprit, @Nullable Operation evidence, String sentence) {
            this(part, resumed, culprit, evidence, sentence, Kind.OTHER);
        }

        Violation as(Kind usual) {
            return new Violation(part, resumed, culprit, evidence, sentence, usual);
        }
    }
}
