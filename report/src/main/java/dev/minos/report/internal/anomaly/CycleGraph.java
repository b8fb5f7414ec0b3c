package dev.minos.report.internal.anomaly;

import static dev.minos.report.internal.html.Formats.number;

import dev.minos.checker.Anomaly;
import dev.minos.history.Operation;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.StoredText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Draws the dependencies of an anomaly: a box with the steps of each transaction, and a labelled arrow for each edge. The
 * boxes form a ring of two columns, clockwise in the order of the evidence, so a cycle of any length has no crossing.
 */
final class CycleGraph {
    private static final int MAX_STEPS = 16;
    private static final double MARGIN = 8;
    private static final double PADDING = 10;
    private static final double LINE = 17;
    private static final double CHARACTER = 7.3;
    private static final double COLUMN_GAP = 130;
    private static final double ROW_GAP = 64;
    /** How far each of two opposite arrows is from the line between their boxes. */
    private static final double SPREAD = 13;

    private final Map<Integer, Box> boxes = new LinkedHashMap<>();
    /** By the indexes of both ends. */
    private final Map<List<Integer>, String> labels = new LinkedHashMap<>();

    private final double width;
    private final double height;

    /** @param lines the heading, then the steps */
    private record Box(Operation operation, int column, int row, List<String> lines) {}

    private CycleGraph(List<Operation> ring, List<Anomaly.Evidence> edges, Violation violation) {
        int rows = (ring.size() + 1) / 2;
        for (int i = 0; i < ring.size(); i++) {
            Operation op = ring.get(i);
            boolean isRight = i >= 1 && i <= rows;
            int row = isRight ? i - 1 : (ring.size() - i) % ring.size();
            boxes.put(op.index(), new Box(op, isRight ? 1 : 0, row, lines(op, violation)));
        }
        for (Anomaly.Evidence edge : edges) {
            labels.merge(edge.operations(), Formats.visible(String.valueOf(edge.edge()), 12), (a, b) -> a + ", " + b);
        }
        int characters = 0;
        int lines = 0;
        for (Box box : boxes.values()) {
            lines = Math.max(lines, box.lines().size());
            for (String line : box.lines()) {
                characters = Math.max(characters, StoredText.columns(line));
            }
        }
        width = characters * CHARACTER + 2 * PADDING;
        height = lines * LINE + 2 * PADDING;
    }

    /** Empty if the anomaly has no edge between two operations of the history, or too many operations. */
    static Markup of(Violation violation, List<Operation> operations, String title) {
        Map<Integer, Operation> byIndex =
                operations.stream().collect(Collectors.toMap(Operation::index, Function.identity()));
        List<Anomaly.Evidence> edges = violation.evidence().stream()
                .filter(fact -> fact.edge() != null && fact.operations().size() == 2)
                .filter(fact -> fact.operations().stream()
                                .distinct()
                                .filter(byIndex::containsKey)
                                .count()
                        == 2)
                .toList();
        List<Operation> ring = edges.stream()
                .flatMap(edge -> edge.operations().stream())
                .distinct()
                .map(index -> Objects.requireNonNull(byIndex.get(index)))
                .toList();
        return ring.isEmpty() || ring.size() > ViolationFigure.MAX_DRAWN
                ? Markup.NONE
                : new CycleGraph(ring, edges, violation).svg(title);
    }

    private static List<String> lines(Operation op, Violation violation) {
        List<String> steps = TransactionSteps.of(op, violation, MAX_STEPS);
        String outcome = OperationText.outcome(op);
        List<String> lines = new ArrayList<>();
        lines.add((steps.isEmpty() ? "#" : "T") + op.index() + ", process " + op.process()
                + (outcome.isEmpty() ? "" : ", " + outcome));
        lines.addAll(steps.isEmpty() ? List.of(OperationText.label(op)) : steps);
        return lines;
    }

    private Markup svg(String title) {
        int rows = (boxes.size() + 1) / 2;
        double right = 2 * (MARGIN + width) + COLUMN_GAP;
        List<Markup> arrows = new ArrayList<>();
        labels.forEach((ends, label) -> arrows.add(arrow(ends.get(0), ends.get(1), label)));
        return Markup.of(
                """
                <div class="picture dependencies" tabindex="0" role="group" aria-label="Dependency graph">
                <svg class="cycle" style="min-width:{}px;max-width:{}px" viewBox="0 0 {} {}" role="group" aria-label="{}">
                {}{}</svg></div>
                """,
                number(0.9 * right),
                number(1.1 * right),
                number(right),
                number(2 * MARGIN + rows * (height + ROW_GAP) - ROW_GAP),
                title,
                arrows,
                boxes.values().stream().map(this::box).toList());
    }

    private double left(Box box) {
        return MARGIN + box.column() * (width + COLUMN_GAP);
    }

    private double top(Box box) {
        return MARGIN + box.row() * (height + ROW_GAP);
    }

    private Markup box(Box box) {
        List<Markup> lines = new ArrayList<>();
        for (String line : box.lines()) {
            lines.add(Markup.of(
                    "<text class=\"{}\" x=\"{}\" y=\"{}\">{}</text>",
                    lines.isEmpty() ? "name" : "",
                    number(left(box) + PADDING),
                    number(top(box) + PADDING + 12 + LINE * lines.size()),
                    line));
        }
        return Markup.of(
                "<g class=\"txn\" data-op=\"{}\"><rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"6\"/>{}</g>\n",
                box.operation().index(),
                number(left(box)),
                number(top(box)),
                number(width),
                number(height),
                lines);
    }

    /** Drawn along the x axis and rotated, with its label upright in the middle. */
    private Markup arrow(int fromIndex, int toIndex, String label) {
        Box from = Objects.requireNonNull(boxes.get(fromIndex));
        Box to = Objects.requireNonNull(boxes.get(toIndex));
        double dx = left(to) - left(from);
        double dy = top(to) - top(from);
        double distance = Math.hypot(dx, dy);
        double inside = Math.min(width / 2 / Math.abs(dx), height / 2 / Math.abs(dy));
        double half = distance * (0.5 - inside) - 3;
        double aside = labels.containsKey(List.of(toIndex, fromIndex)) ? SPREAD / distance : 0;
        double labelWidth = label.length() * CHARACTER + 10;
        return Markup.of(
                """
                <g class="edge" transform="translate({} {})"><path transform="rotate({})" d="M{} 0H{}l-9 -4v8l9 -4"/>
                <rect x="{}" y="-9" width="{}" height="18"/><text y="4">{}</text></g>
                """,
                number(left(from) + (width + dx) / 2 + dy * aside),
                number(top(from) + (height + dy) / 2 - dx * aside),
                number(Math.toDegrees(Math.atan2(dy, dx))),
                number(-half),
                number(half),
                number(-labelWidth / 2),
                number(labelWidth),
                label);
    }
}
