package dev.minos.checker;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One occurrence of behaviour that a guarantee forbids, with the operations that prove it. Immutable.
 *
 * @param name the kind of anomaly, such as {@code stale-read} or {@code G2-item}; every occurrence has the same name
 * @param description what happened in this occurrence, as a sentence
 * @param evidence the facts that prove it, in reading order; for a dependency cycle, its {@linkplain Evidence#edge
 *     edges}, then the facts that these rest on
 */
public record Anomaly(String name, String description, List<Evidence> evidence) {
    public Anomaly {
        if (name.isBlank() || description.isBlank()) {
            throw new IllegalArgumentException("an anomaly needs a name and a description");
        }
        evidence = List.copyOf(evidence);
    }

    /**
     * One fact of the history.
     *
     * @param text the fact, for a reader who does not know the checker
     * @param operations the {@link Operation#index} of each operation that it refers to
     * @param edge the type of dependency, such as {@code wr}, if the fact is an edge from the first of two operations
     *     to the second; otherwise null
     * @param steps the steps of transactions that it rests on; pictures never leave these out
     */
    public record Evidence(
            String text, List<Integer> operations, @Nullable String edge, List<Step> steps) {
        public Evidence {
            operations = List.copyOf(operations);
            steps = List.copyOf(steps);
            if (text.isBlank()) {
                throw new IllegalArgumentException("evidence needs a text");
            }
            if (edge != null && operations.size() != 2) {
                throw new IllegalArgumentException("an edge joins two operations, not " + operations.size());
            }
        }

        /** A fact that names no steps. */
        public Evidence(String text, List<Integer> operations, @Nullable String edge) {
            this(text, operations, edge, List.of());
        }

        /** A fact that is not an edge. */
        public Evidence(String text, List<Integer> operations) {
            this(text, operations, null);
        }

        /** A fact about these operations. */
        public static Evidence of(String text, Operation... operations) {
            return new Evidence(
                    text, Arrays.stream(operations).map(Operation::index).toList());
        }

        /** A dependency of the given type: {@code from} must precede {@code to}. */
        public static Evidence edge(String type, String text, Operation from, Operation to) {
            return new Evidence(text, List.of(from.index(), to.index()), type);
        }
    }

    /**
     * One step of a transaction.
     *
     * @param operation the {@link Operation#index} of the transaction
     * @param position its place among the steps, from 0
     */
    public record Step(int operation, int position) {}

    /** An anomaly with the given evidence. */
    public static Anomaly of(String name, String description, Evidence... evidence) {
        return new Anomaly(name, description, List.of(evidence));
    }

    /** A counterexample to linearizability, named after its {@link Counterexample.Kind}. */
    public static Anomaly of(Counterexample example) {
        return of(nameOf(example.kind()), example);
    }

    /** A counterexample under a name of the caller's choice. Each operation is one piece of evidence; the folded ones share one. */
    public static Anomaly of(String name, Counterexample example) {
        List<Evidence> evidence = new ArrayList<>();
        List<Integer> folded = example.folded();
        if (!folded.isEmpty()) {
            evidence.add(new Evidence(Phrases.folded(folded.size()), folded));
        }
        for (Operation operation : example.shown()) {
            String role = example.roles().get(operation.index());
            String subject = operation.f() + (operation.key() == null ? "" : " of " + Phrases.key(operation.key()))
                    + " by process " + operation.process();
            evidence.add(Evidence.of(role == null ? subject : subject + ": " + role, operation));
        }
        return new Anomaly(name, example.sentence(), evidence);
    }

    private static String nameOf(Counterexample.Kind kind) {
        return switch (kind) {
            case STALE_READ -> "stale-read";
            case LOST_WRITE -> "missed-write";
            case RESURRECTED_VALUE -> "resurrected-value";
            case VALUE_FROM_NOWHERE -> "unwritten-value";
            case READ_FROM_THE_FUTURE -> "future-read";
            case DOUBLE_SWAP -> "lost-update";
            case WRONG_REFUSAL -> "false-cas-mismatch";
            case ORDER_CONFLICT -> "order-conflict";
            case OTHER -> "nonlinearizable";
        };
    }

    /** The {@link Operation#index} of every operation in the evidence, ascending, each once. */
    public List<Integer> operations() {
        return evidence.stream()
                .flatMap(fact -> fact.operations().stream())
                .distinct()
                .sorted()
                .toList();
    }
}
