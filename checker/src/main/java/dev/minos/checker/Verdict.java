package dev.minos.checker;

import dev.minos.checker.internal.explain.MostTelling;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** What a check found. Immutable. */
public sealed interface Verdict {
    /** Every key, in the order in which the history first names them. */
    List<KeyResult> keys();

    /** How long the check took. */
    long nanos();

    /** The history has a linearization. */
    record Linearizable(List<KeyResult> keys, long nanos) implements Verdict {
        public Linearizable {
            keys = List.copyOf(keys);
        }
    }

    /** At least one key has no linearization. */
    record Violated(List<KeyResult> keys, long nanos) implements Verdict {
        public Violated {
            keys = List.copyOf(keys);
        }

        /**
         * One for each violated key, in the order of the keys, except that the most telling one is first: one that no
         * lagging replica can explain, or else the one whose evidence is oldest, such as the stalest read.
         */
        public List<Counterexample> counterexamples() {
            return MostTelling.first(keys.stream()
                    .map(KeyResult::counterexample)
                    .filter(Objects::nonNull)
                    .toList());
        }

        /** The first of them. */
        public Counterexample counterexample() {
            return counterexamples().get(0);
        }
    }

    /**
     * No key is violated but not all could be decided, or there is a {@link Doubt}. After a doubt, the keys have their
     * results for the history as it was read.
     *
     * @param reason why, how far the check got, and a suggested remedy
     */
    record Unknown(String reason, List<KeyResult> keys, long nanos) implements Verdict {
        public Unknown {
            keys = List.copyOf(keys);
        }
    }

    /** {@code linearizable}, {@code violated} or {@code unknown}. */
    default String word() {
        return this instanceof Linearizable ? "linearizable" : this instanceof Violated ? "violated" : "unknown";
    }

    /** How many operations constrained the state. */
    default long operations() {
        return keys().stream().mapToLong(KeyResult::operations).sum();
    }

    /** The part of {@link #nanos} spent on counterexamples, in proportion to their share of the keys' times. */
    default long explainNanos() {
        long all = keys().stream().mapToLong(KeyResult::nanos).sum();
        long explaining = keys().stream().mapToLong(KeyResult::explainNanos).sum();
        return all == 0 ? 0 : Math.round((double) explaining / all * nanos());
    }

    /** The engines that decided, each once, with commas. */
    default String engines() {
        return keys().stream().map(KeyResult::engine).distinct().sorted().collect(Collectors.joining(", "));
    }
}
