package dev.minos.checker;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A minimal set of operations on one key that has no linearization. They are taken from the history by steps that
 * cannot turn a linearizable history into a non-linearizable one, so they prove the violation.
 *
 * @param key the key, null for operations without one
 * @param operations in the order of their invocations
 * @param roles what part each operation plays, by its {@link Operation#index}, in words for display; programs use
 *     {@link #roleOf}
 * @param kind the kind of violation
 * @param sentence an explanation of the violation, for a reader who does not know the checker
 * @param culprit the operation that returned an impossible result
 * @param evidence the operation that proves it, if one does by itself: usually the acknowledged newer write
 * @param start the state in which the object is before them, in the model's words, if that replaces what came before:
 *     whatever took effect earlier must have left the object in that state; null is the initial state
 * @param gapNanos how long before the culprit began the evidence was complete; -1 unknown
 */
public record Counterexample(
        @Nullable Object key,
        List<Operation> operations,
        Map<Integer, String> roles,
        Kind kind,
        String sentence,
        Operation culprit,
        @Nullable Operation evidence,
        @Nullable String start,
        long gapNanos) {
    /** A counterexample that starts from the initial state. */
    public Counterexample(
            @Nullable Object key,
            List<Operation> operations,
            Map<Integer, String> roles,
            Kind kind,
            String sentence,
            Operation culprit,
            @Nullable Operation evidence,
            long gapNanos) {
        this(key, operations, roles, kind, sentence, culprit, evidence, null, gapNanos);
    }

    public Counterexample {
        operations = List.copyOf(operations);
        roles = Map.copyOf(roles);
    }

    /** The kind of violation. */
    public enum Kind {
        /** A read returned an old value although a newer one had been written before it began. */
        STALE_READ,
        /** A read returned nothing although a value had been written and not deleted. */
        LOST_WRITE,
        /** A value came back after it had been deleted. */
        RESURRECTED_VALUE,
        /** A value was observed that was never written. */
        VALUE_FROM_NOWHERE,
        /** A value was observed before its write began. */
        READ_FROM_THE_FUTURE,
        /** Two compare-and-sets succeeded on one and the same value. */
        DOUBLE_SWAP,
        /** A compare-and-set reported a mismatch although the value was the expected one. */
        WRONG_REFUSAL,
        /** Observations of different clients disagree on the order of two values. */
        ORDER_CONFLICT,
        /** None of the above by itself. */
        OTHER
    }

    /** The part that an operation plays in a counterexample. */
    public enum Role {
        /** The culprit of a stale read, a lost write or a resurrected value: it observed an outdated state. */
        STALE_OBSERVATION("stale-observation"),
        /** The write that a {@link #STALE_OBSERVATION} missed, or an earlier observation of that write. */
        NEWER_STATE("newer-state"),
        /** The culprit of any other kind of violation. */
        CULPRIT("culprit"),
        /** The evidence of any other kind of violation. */
        EVIDENCE("evidence"),
        /** Any other operation. */
        CONTEXT("context"),
        /** An operation of a long proof that only leads up to the state in which the others conflict. */
        SETUP("setup");

        private final String label;

        Role(String label) {
            this.label = label;
        }

        /** The name of the role in files. */
        public String label() {
            return label;
        }
    }

    /** The role of the operation with this {@link Operation#index}. */
    public Role roleOf(int index) {
        boolean stale = kind == Kind.STALE_READ || kind == Kind.LOST_WRITE || kind == Kind.RESURRECTED_VALUE;
        if (index == culprit.index()) {
            return stale ? Role.STALE_OBSERVATION : Role.CULPRIT;
        }
        if (evidence != null && index == evidence.index()) {
            return stale ? Role.NEWER_STATE : Role.EVIDENCE;
        }
        return Phrases.SETUP.equals(roles.get(index)) ? Role.SETUP : Role.CONTEXT;
    }

    /** The operations to show to a reader: all but the {@link #folded} ones. */
    public List<Operation> shown() {
        return operations.stream()
                .filter(op -> roleOf(op.index()) != Role.SETUP)
                .toList();
    }

    /** The {@link Operation#index} of each operation with the role {@link Role#SETUP}, ascending. */
    public List<Integer> folded() {
        return indexes().stream().filter(index -> roleOf(index) == Role.SETUP).toList();
    }

    /** The {@link Operation#index} of each operation, ascending. */
    public List<Integer> indexes() {
        return operations.stream().map(Operation::index).sorted().toList();
    }
}
