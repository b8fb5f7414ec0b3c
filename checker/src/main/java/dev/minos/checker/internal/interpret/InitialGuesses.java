package dev.minos.checker.internal.interpret;

import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.MultiRegisterModel.Step;
import dev.minos.checker.internal.model.ReturningCounter;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Members;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Initial values that the first responses of an object suggest. They are guesses until a check confirms them. */
final class InitialGuesses {
    static final int MOST = 3;

    private InitialGuesses() {}

    /** For the operations of one key, the likeliest first; null stands for no initial value. */
    static List<@Nullable Object> of(Model<?> model, List<Operation> operations) {
        List<Operation> answered = answered(operations);
        List<Operation> reads =
                answered.stream().filter(op -> op.f().equals(Operation.READ)).toList();
        List<@Nullable Object> guesses = new ArrayList<>();
        if (Models.register(model)) {
            for (Operation op : answered) {
                if (op.f().equals(Operation.READ)) {
                    guesses.add(op.result());
                } else if (op.f().equals(Operation.CAS) && (!op.refused() || op.actualKnown())) {
                    guesses.add(op.refused() ? op.actual() : op.expected());
                }
            }
        } else {
            switch (model.name()) {
                case "counter", "counter-bounds", "counter-final" ->
                    reads.stream().findFirst().ifPresent(read -> counter(read, operations, guesses));
                case "add-and-get", "get-and-add" -> guesses.add(leastFound(model, answered));
                case "kv-append" -> reads.stream().findFirst().ifPresent(read -> text(read, operations, guesses));
                case "set", "set-final" -> guesses.add(neverAdded(reads, operations));
                case "queue", "total-queue" -> guesses.add(neverAdded(answered, operations));
                case "mutex" -> guesses.add(true);
                default -> {}
            }
            guesses.add(null);
        }
        return new ArrayList<>(guesses.stream().distinct().limit(MOST).toList());
    }

    /** The first value read from each register of a multi-register before a write to it was acknowledged. */
    static Map<Object, @Nullable Object> ofRegisters(List<Operation> operations) {
        Map<Object, @Nullable Object> guesses = new LinkedHashMap<>();
        Map<Object, Set<@Nullable Object>> written = new LinkedHashMap<>();
        Map<Object, Integer> firstWrite = new LinkedHashMap<>();
        Map<Object, @Nullable Object> fallback = new LinkedHashMap<>();
        for (Operation op : operations) {
            for (Step step : Transactions.steps(op.argument())) {
                if (!step.reads() && op.outcome() != Outcome.FAIL) {
                    written.computeIfAbsent(step.register(), unused -> new HashSet<>())
                            .add(step.value());
                    firstWrite.merge(step.register(), op.completed(), Math::min);
                }
            }
        }
        for (Operation op : answered(operations)) {
            Set<Object> ownWrites = new HashSet<>();
            for (Step step : Transactions.steps(op.result())) {
                Object register = step.register();
                if (!step.reads()) {
                    ownWrites.add(register);
                } else if (step.value() != null
                        && !ownWrites.contains(register)
                        && op.invoked() < firstWrite.getOrDefault(register, Integer.MAX_VALUE)) {
                    // A value that no write explains is better evidence.
                    boolean isWritten =
                            written.getOrDefault(register, new HashSet<>()).contains(step.value());
                    (isWritten ? fallback : guesses).putIfAbsent(register, step.value());
                }
            }
        }
        fallback.forEach(guesses::putIfAbsent);
        return guesses;
    }

    private static List<Operation> answered(List<Operation> operations) {
        return operations.stream()
                .filter(op -> op.outcome() == Outcome.OK || op.refused())
                .sorted(Comparator.comparingInt(Operation::completed))
                .toList();
    }

    /** Only a positive start: a negative one would explain away every lost increment. */
    private static void counter(Operation read, List<Operation> operations, List<@Nullable Object> guesses) {
        long certain = 0;
        long possible = 0;
        for (Operation op : operations) {
            long delta = op.argument() instanceof Long number && op.f().equals("add")
                    ? number
                    : op.f().equals("inc") ? 1 : op.f().equals("dec") ? -1 : 0;
            certain += op.outcome() == Outcome.OK && op.completed() < read.invoked() ? delta : 0;
            possible += op.outcome() != Outcome.FAIL && op.invoked() < read.completed() ? delta : 0;
        }
        for (long added : new long[] {certain, possible}) {
            if (read.result() instanceof Long value && value - added > 0) {
                guesses.add(value - added);
            }
        }
    }

    /** The least value that a returning counter reported, if it is positive. */
    private static @Nullable Long leastFound(Model<?> model, List<Operation> answered) {
        ReturningCounter counter = (ReturningCounter) ConfiguredModel.of(model).base();
        long least = answered.stream().mapToLong(counter::found).min().orElse(0);
        return least > 0 ? least : null;
    }

    /** What was read, and the same without the appended texts at its end. */
    private static void text(Operation read, List<Operation> operations, List<@Nullable Object> guesses) {
        if (!(read.result() instanceof String whole)) {
            return;
        }
        String rest = whole;
        for (int i = operations.size() - 1; i >= 0; i--) {
            Operation op = operations.get(i);
            String suffix = String.valueOf(op.argument());
            if (op.f().equals("append") && op.invoked() < read.completed() && rest.endsWith(suffix)) {
                rest = rest.substring(0, rest.length() - suffix.length());
            }
        }
        guesses.add(rest);
        guesses.add(whole);
    }

    /** The elements that came out and never went in, in the order in which they came out; null if there are none. */
    private static @Nullable Object neverAdded(List<Operation> responses, List<Operation> operations) {
        List<Collection<?>> results = new ArrayList<>();
        for (Operation op : responses) {
            if (op.result() instanceof Collection<?> many && !op.f().endsWith("queue")) {
                results.add(many);
            } else if (op.f().equals("dequeue") && op.result() != null) {
                results.add(List.of(op.result()));
            }
        }
        Set<@Nullable Object> elements = Members.union(results);
        operations.forEach(op -> elements.remove(op.argument()));
        return elements.isEmpty() ? null : new ArrayList<>(elements);
    }
}
