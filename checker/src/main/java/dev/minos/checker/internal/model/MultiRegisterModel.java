package dev.minos.checker.internal.model;

import dev.minos.checker.Model;
import dev.minos.checker.NilRead;
import dev.minos.checker.internal.invariant.UnfitDataException;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.PackedSteps;
import dev.minos.history.internal.column.StepCursor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Several registers that one operation reads and writes together: {@code txn} of a list of {@code [f register value]},
 * f being {@code read} or {@code write} ({@code :r} and {@code :w} as Jepsen writes them); the result is the same list with
 * what was read, and may be missing where nothing was. A state has the registers that differ from their initial value.
 */
public final class MultiRegisterModel implements BuiltInModel<Map<Object, @Nullable Object>> {
    private final InitialValues initial;
    private final NilRead nilRead;

    public MultiRegisterModel() {
        this(InitialValues.NONE, NilRead.ABSENT);
    }

    public MultiRegisterModel(InitialValues initial, NilRead nilRead) {
        this.initial = initial;
        this.nilRead = nilRead;
    }

    @Override
    public String name() {
        return "multi-register";
    }

    @Override
    public Map<Object, @Nullable Object> initial() {
        return Map.of();
    }

    @Override
    public boolean observes(Operation operation) {
        return asked(operation).stream().allMatch(Step::reads);
    }

    @Override
    public @Nullable Map<Object, @Nullable Object> step(Map<Object, @Nullable Object> state, Operation operation) {
        Map<Object, @Nullable Object> registers = new HashMap<>(state);
        return apply(registers, operation) ? registers : null;
    }

    /** The writes of the operation, and its reads that say what a register held. */
    public List<Step> tellingSteps(Operation operation) {
        boolean isAnswered = operation.outcome() == Outcome.OK;
        List<Step> steps = isAnswered ? answered(asked(operation), operation) : asked(operation);
        if (!isAnswered || nilRead != NilRead.ABSENT) {
            steps = new ArrayList<>(steps);
            steps.removeIf(step -> step.reads() && !(isAnswered && tells(step)));
        }
        return steps;
    }

    /** Changes the registers in place, and returns whether the operation's result is right. */
    public boolean apply(Map<Object, @Nullable Object> registers, Operation operation) {
        for (Step step : tellingSteps(operation)) {
            if (step.reads()) {
                Object held = registers.getOrDefault(step.register(), initial.of(step.register()));
                if (!Objects.equals(held, step.value())) {
                    return false;
                }
            } else if (Objects.equals(step.value(), initial.of(step.register()))) {
                registers.remove(step.register());
            } else {
                registers.put(step.register(), step.value());
            }
        }
        return true;
    }

    /** A read or write is a transaction too, as in YugabyteDB's tests. Only its response has the steps of a read. */
    private static List<Step> asked(Operation operation) {
        return switch (operation.f()) {
            case "txn", Operation.WRITE -> steps(operation.argument(), operation);
            case Operation.READ -> operation.outcome() == Outcome.OK ? steps(operation.result(), operation) : List.of();
            default -> throw Responses.unknown(new MultiRegisterModel(), operation, "txn, read and write");
        };
    }

    private boolean tells(Step step) {
        return step.reads() && (step.value() != null || nilRead == NilRead.ABSENT);
    }

    /** The values that the operation writes. */
    public static List<@Nullable Object> written(Operation operation) {
        List<@Nullable Object> values = new ArrayList<>();
        asked(operation).stream().filter(step -> !step.reads()).forEach(step -> values.add(step.value()));
        return values;
    }

    /** True if the operation succeeded and says what some register held. */
    public boolean readsAnything(Operation operation) {
        return operation.outcome() == Outcome.OK
                && answered(asked(operation), operation).stream().anyMatch(this::tells);
    }

    @Override
    public String describe(Map<Object, @Nullable Object> state) {
        Map<Object, @Nullable Object> named = new TreeMap<>(Comparator.comparing(Object::toString));
        named.putAll(initial.byKey());
        state.forEach((register, value) -> {
            named.remove(register.toString().replaceFirst("^:", ""));
            named.put(register, value);
        });
        StringJoiner text = new StringJoiner(", ", "{", "}");
        named.forEach((register, value) -> text.add(Phrases.key(register) + "=" + Phrases.value(value)));
        if (initial.common() != null) {
            text.add((named.isEmpty() ? "every register " : "every other register ") + Phrases.value(initial.common()));
        }
        return named.isEmpty() && initial.common() == null ? "empty" : text.toString();
    }

    /** One read or write of a transaction. */
    public record Step(
            boolean reads, Object register, @Nullable Object value) {
        /** Returns null unless the value is a read or a write in the form {@code [f register value]}. */
        public static @Nullable Step of(@Nullable Object value) {
            if (!(value instanceof List<?> step) || step.size() != 3 || step.get(1) == null) {
                return null;
            }
            return switch (String.valueOf(step.get(0))) {
                case "r", ":r", "read", ":read" -> new Step(true, step.get(1), step.get(2));
                case "w", ":w", "write", ":write" -> new Step(false, step.get(1), step.get(2));
                default -> null;
            };
        }

        /** Returns null unless the value is a list of such steps. */
        static @Nullable List<Step> all(@Nullable Object value) {
            List<Step> steps = new ArrayList<>(4);
            if (value instanceof PackedSteps packed) {
                for (StepCursor step = packed.cursor(); step.next(); ) {
                    Object register = step.key().object();
                    if (register == null || step.function() == StepCursor.Function.APPEND) {
                        return null;
                    }
                    steps.add(new Step(
                            step.function() == StepCursor.Function.READ,
                            register,
                            step.value().object()));
                }
                return steps;
            }
            if (!(value instanceof List<?> list)) {
                return null;
            }
            list.stream().map(Step::of).filter(Objects::nonNull).forEach(steps::add);
            return steps.size() == list.size() ? steps : null;
        }

        public boolean readsNil() {
            return reads && value == null;
        }

        /** Whether this is the answer to what was asked: the same but for the value read. */
        boolean answers(Step asked) {
            return reads == asked.reads
                    && register.equals(asked.register)
                    && (reads || Objects.equals(value, asked.value));
        }
    }

    /** The steps with what they read. An answer that leaves any out, or tells of others, would hide what was done. */
    private static List<Step> answered(List<Step> asked, Operation operation) {
        if ((operation.result() == null || operation.f().equals(Operation.WRITE))
                && asked.stream().noneMatch(Step::reads)) {
            return asked;
        }
        List<Step> answered = steps(operation.result(), operation);
        boolean fits = answered.size() == asked.size();
        for (int i = 0; i < asked.size() && fits; i++) {
            fits = answered.get(i).answers(asked.get(i));
        }
        if (!fits) {
            throw new UnfitDataException(
                    operation.index(),
                    true,
                    "the response to a txn must be the same list with the values read, not "
                            + Phrases.value(operation.result()) + " to " + Phrases.value(operation.argument())
                            + " (index "
                            + operation.index() + ")");
        }
        return answered;
    }

    private static List<Step> steps(@Nullable Object value, Operation operation) {
        List<Step> steps = Step.all(value);
        if (steps == null) {
            throw malformed(operation);
        }
        if (operation.f().equals(Operation.READ) && !steps.stream().allMatch(Step::reads)) {
            throw new UnfitDataException(
                    operation.index(),
                    !Objects.equals(value, operation.argument()),
                    "the read at index " + operation.index() + " has a step that writes; record it as a txn");
        }
        return steps;
    }

    private static IllegalArgumentException malformed(Operation operation) {
        return new UnfitDataException(
                operation.index(),
                operation.f().equals(Operation.READ),
                "a txn is a list of [f register value] with f read or write, not "
                        + Phrases.value(
                                operation.f().equals(Operation.READ) ? operation.result() : operation.argument())
                        + " (index " + operation.index() + ")");
    }

    @Override
    public boolean perKey() {
        return false;
    }

    @Override
    public Model<?> withInnerSettings(InitialValues otherValues, NilRead otherNilRead) {
        return new MultiRegisterModel(otherValues, otherNilRead);
    }
}
