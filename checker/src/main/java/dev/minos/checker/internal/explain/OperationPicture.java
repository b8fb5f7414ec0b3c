package dev.minos.checker.internal.explain;

import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.Counterexample;
import dev.minos.checker.internal.text.Excerpts;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.edn.ValueText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a counterexample, drawn one below the other in plain ASCII. An event that is to the left of another
 * came before it; the distances mean nothing.
 */
public final class OperationPicture {
    private static final int LEAST_WIDTH = 36;
    /**
     * The most operations in a picture. A larger counterexample shows its end, because that is where it becomes
     * impossible.
     */
    private static final int MOST_OPERATIONS = 40;

    private static final int LONGEST_VALUE = 24;
    private static final int LONGEST_STRUCTURE = 60;
    private static final int MOST_ELEMENTS = 6;
    private static final int MOST_STEPS = 6;

    private final List<Integer> moments;

    /** The number of columns. Each moment has a column of its own, so that the picture shows the true order. */
    private final int width;

    private OperationPicture(List<Operation> operations) {
        TreeSet<Integer> ends = new TreeSet<>();
        for (Operation operation : operations) {
            ends.add(operation.invoked());
            if (operation.completed() != History.NEVER) {
                ends.add(operation.completed());
            }
        }
        moments = new ArrayList<>(ends);
        width = Math.max(LEAST_WIDTH, moments.size());
    }

    /** Returns the lines of the picture of a counterexample, without line ends. */
    public static List<String> draw(Counterexample example) {
        List<String> lines = new ArrayList<>(draw(example.shown(), example.roles(), List.of()));
        int folded = example.folded().size();
        if (folded > 0) {
            lines.add(0, "(" + Phrases.folded(folded) + "; the JSON result lists them)");
        }
        return lines;
    }

    /**
     * Returns the lines of a picture of any operations. {@code roles} has a remark for some of them, by index. No step
     * of the evidence is left out.
     */
    public static List<String> draw(List<Operation> operations, Map<Integer, String> roles, List<Evidence> evidence) {
        int hidden = Math.max(0, operations.size() - MOST_OPERATIONS);
        boolean severalKeys = operations.stream().map(Operation::key).distinct().count() > 1;
        List<Operation> inOrder = operations.stream()
                .sorted(Comparator.comparingInt(Operation::invoked))
                .skip(hidden)
                .toList();
        Excerpts excerpts = Excerpts.among(inOrder.stream(), LONGEST_VALUE, "...");
        Function<Operation, String> label =
                o -> (severalKeys && o.key() != null ? value(o.key()) + ": " : "") + label(excerpts.in(o), evidence);
        OperationPicture picture = new OperationPicture(inOrder);
        int names = inOrder.stream().mapToInt(o -> name(o).length()).max().orElse(0);
        int labels =
                inOrder.stream().mapToInt(o -> label.apply(o).length()).max().orElse(0);
        List<String> lines = new ArrayList<>();
        if (hidden > 0) {
            lines.add("(" + hidden + " earlier operations; --json lists them all)");
        }
        for (Operation operation : inOrder) {
            String role = roles.getOrDefault(operation.index(), "");
            if (excerpts.in(operation).argument() instanceof Excerpts.Excerpt excerpt) {
                role = role.replace(Phrases.value(operation.argument()), value(excerpt));
            }
            String line = padded(name(operation), names) + picture.bar(operation) + "  "
                    + padded(label.apply(operation), labels) + role;
            lines.add(line.stripTrailing());
        }
        return lines;
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(width - text.length() + 2);
    }

    private String bar(Operation operation) {
        int from = column(operation.invoked());
        boolean open = operation.completed() == History.NEVER;
        int to = open ? width : column(operation.completed());
        return " ".repeat(from)
                + "|"
                + "-".repeat(Math.max(0, to - from - 1))
                + (open ? ">" : "|")
                + " ".repeat(width - to);
    }

    private int column(int moment) {
        return moments.size() == 1 ? 0 : moments.indexOf(moment) * (width - 1) / (moments.size() - 1);
    }

    private static String name(Operation operation) {
        String node = operation.node() == null ? "" : " on " + operation.node();
        return "#" + operation.index() + " process " + operation.process() + node;
    }

    private static String label(Operation operation, List<Evidence> evidence) {
        String f = operation.f();
        CitedSteps cited = new CitedSteps(evidence, operation.index());
        return switch (cited.isEmpty() ? f : "txn") {
            case Operation.READ ->
                "read" + (operation.argument() == null ? "" : " " + value(operation.argument()))
                        + (operation.outcome() == Outcome.OK ? " -> " + value(operation.result()) : "");
            case Operation.CAS ->
                "cas " + value(operation.expected()) + " to " + value(operation.argument()) + answer(operation);
            case "txn" -> {
                Object result = operation.result();
                yield isSteps(result)
                        ? f + " " + steps(result, cited)
                        : f + " " + steps(operation.argument(), cited) + (result == null ? "" : " -> " + value(result))
                                + (operation.outcome() == Outcome.FAIL ? " (failed)" : "");
            }
            default -> {
                String argument = operation.argument() == null ? "" : " " + value(operation.argument());
                // Jepsen's responses repeat the argument.
                String result = operation.result() == null || operation.result().equals(operation.argument())
                        ? ""
                        : " -> " + value(operation.result());
                yield f + argument + result;
            }
        };
    }

    private static boolean isSteps(@Nullable Object value) {
        return value instanceof List<?> all
                && all.stream().allMatch(one -> one instanceof List<?> step && isStep(step));
    }

    /** Returns whether the parts form a step of a transaction. A read may leave out its result. */
    private static boolean isStep(List<?> parts) {
        return parts.size() == 3
                || (parts.size() == 2 && String.valueOf(parts.get(0)).matches(":?r"));
    }

    /** Returns the steps of a transaction as text, such as "r :x 1, w :y 2". */
    private static String steps(@Nullable Object transaction, CitedSteps cited) {
        return transaction instanceof List<?> steps
                ? String.join(", ", cited.texts(steps.size(), MOST_STEPS, at -> step(steps.get(at)), gap -> "..."))
                : value(transaction);
    }

    private static String step(@Nullable Object step) {
        if (!(step instanceof List<?> parts) || !isStep(parts)) {
            return value(step);
        }
        Object value = parts.size() == 3 ? parts.get(2) : null;
        return (parts.get(0) + " " + parts.get(1)).replaceFirst("^:", "").replaceAll("\\p{Cntrl}", "?") + " "
                + (value instanceof List<?> list ? endOf(list) : value == null ? "nil" : value(value));
    }

    /** Returns the last elements of a list as text, because dependencies follow from the end of a list. */
    private static String endOf(List<?> list) {
        int from = Math.max(0, list.size() - MOST_ELEMENTS);
        return list.subList(from, list.size()).stream()
                .map(OperationPicture::value)
                .collect(Collectors.joining(" ", from == 0 ? "[" : "[... ", "]"));
    }

    private static String answer(Operation operation) {
        if (!operation.refused()) {
            Object result = operation.result();
            boolean saysOk = result == null
                    || result.equals(true)
                    || result.equals(Arrays.asList(operation.expected(), operation.argument()));
            return saysOk ? "" : " -> " + value(result);
        }
        return operation.actualKnown() ? ", mismatch: it was " + value(operation.actual()) : ", mismatch";
    }

    private static String value(@Nullable Object value) {
        if (value instanceof Excerpts.Excerpt excerpt) {
            return ValueText.withVisibleSpaces(excerpt.text()).replaceAll("\\p{Cc}", "?");
        }
        String text = value == null ? "nothing" : Values.text(value);
        String shown = text.replaceAll("\\p{Cntrl}", "?");
        int limit = value instanceof Collection || value instanceof Map ? LONGEST_STRUCTURE : LONGEST_VALUE;
        return shown.length() <= limit ? shown : shown.substring(0, limit - 3) + "...";
    }
}
