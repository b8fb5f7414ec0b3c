package dev.minos.report.internal.anomaly;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.report.internal.html.Formats;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The steps of a transaction in Jepsen's notation, as short lines: {@code append k1 3}, {@code r k2 → [1, 2]}. */
final class TransactionSteps {
    private static final int MAX_STEPS = 16;
    /** Dependencies follow from the end of a list, so that is the part shown. */
    private static final int MAX_ELEMENTS = 5;

    private static final int VALUE_LENGTH = 24;

    private TransactionSteps() {}

    /** Empty if the operation is not a list of steps. */
    static List<String> of(Operation op) {
        boolean hasReads = op.outcome() == Outcome.OK && op.result() != null;
        if (!((hasReads ? op.result() : op.argument()) instanceof List<?> steps)) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        for (Object element : steps.subList(0, Math.min(MAX_STEPS, steps.size()))) {
            if (!(element instanceof List<?> step) || step.size() != 3) {
                return List.of();
            }
            String name = word(step.get(0));
            String value = !name.equals("r") ? " " + value(step.get(2)) : hasReads ? " → " + value(step.get(2)) : "";
            lines.add(name + " " + word(step.get(1)) + value);
        }
        if (steps.size() > MAX_STEPS) {
            lines.add("… " + Formats.count(steps.size() - MAX_STEPS, "more step"));
        }
        return lines;
    }

    /** Without the colon of an EDN keyword. */
    private static String word(@Nullable Object word) {
        return Formats.visible(String.valueOf(word).replaceFirst("^:", ""), VALUE_LENGTH);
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
