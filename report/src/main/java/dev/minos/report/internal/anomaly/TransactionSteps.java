package dev.minos.report.internal.anomaly;

import dev.minos.checker.internal.explain.CitedSteps;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The steps of a transaction in Jepsen's notation, as short lines: {@code append k1 3}, {@code r k2 → [1, 2]}. */
public final class TransactionSteps {
    /** About how many characters a step takes. */
    private static final int STEP_LENGTH = 14;

    /** Dependencies follow from the end of a list, so that is the part shown. */
    private static final int MAX_ELEMENTS = 5;

    private static final int VALUE_LENGTH = 24;

    private TransactionSteps() {}

    /** Empty if the operation is not a list of steps. Those that the evidence cites are never left out. */
    static List<String> of(Operation op, Violation violation, int room) {
        boolean hasReads = op.outcome() == Outcome.OK && op.result() != null;
        if (!((hasReads ? op.result() : op.argument()) instanceof List<?> steps)
                || !steps.stream().allMatch(TransactionSteps::isStep)) {
            return List.of();
        }
        return new CitedSteps(violation.evidence(), op.index())
                .texts(
                        steps.size(),
                        room,
                        at -> step((List<?>) steps.get(at), hasReads),
                        gap -> "… " + Formats.count(gap, "more step"));
    }

    /** The operation in one line: its steps if the evidence cites any, otherwise values of up to so many characters. */
    static String label(Operation op, Violation violation, int limit) {
        List<String> steps = new CitedSteps(violation.evidence(), op.index()).isEmpty()
                ? List.of()
                : of(op, violation, limit / STEP_LENGTH);
        String outcome = OperationText.outcome(op);
        return steps.isEmpty()
                ? OperationText.label(op, limit)
                : String.join("; ", steps) + (outcome.isEmpty() ? "" : ", " + outcome);
    }

    /** The keys of the steps, by their names; empty if the operation is not a transaction of steps. */
    public static List<String> keys(Operation op, Function<@Nullable Object, String> name) {
        if (!op.f().equals("txn")
                || !(op.argument() instanceof List<?> steps)
                || !steps.stream().allMatch(TransactionSteps::isStep)) {
            return List.of();
        }
        return steps.stream()
                .map(step -> name.apply(((List<?>) step).get(1)))
                .distinct()
                .toList();
    }

    /** A read may leave out its result. */
    private static boolean isStep(@Nullable Object step) {
        return step instanceof List<?> parts && (parts.size() == 3 || (parts.size() == 2 && isRead(parts)));
    }

    private static boolean isRead(List<?> step) {
        return word(step.get(0)).equals("r");
    }

    private static String step(List<?> step, boolean hasReads) {
        String value = value(step.size() == 3 ? step.get(2) : null);
        return word(step.get(0)) + " " + word(step.get(1))
                + (!isRead(step) ? " " + value : hasReads ? " → " + value : "");
    }

    /** Without the colon of an EDN keyword. */
    private static String word(@Nullable Object word) {
        return Formats.key(word instanceof Number ? word : String.valueOf(word).replaceFirst("^:", ""));
    }

    private static String value(@Nullable Object value) {
        if (!(value instanceof List<?> list)) {
            return Formats.value(value, VALUE_LENGTH);
        }
        int from = Math.max(0, list.size() - MAX_ELEMENTS);
        return list.subList(from, list.size()).stream()
                .map(element -> Formats.value(element, VALUE_LENGTH))
                .collect(Collectors.joining(", ", from == 0 ? "[" : "[…, ", "]"));
    }
}
