package dev.minos.report.internal.anomaly;

import dev.minos.checker.internal.text.Excerpts;
import dev.minos.history.Operation;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.StoredText;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** The operations of an anomaly with longer values than a picture has room for. Empty columns are left out. */
record OperationTable(List<Operation> operations, Violation violation) {
    static final int MAX_ROWS = 100;

    private static final int VALUE_LENGTH = 400;

    private record Column(String heading, boolean numeric, Function<Operation, String> cell) {
        Markup head() {
            return Markup.of("<th scope=\"col\" class=\"{}\">{}</th>", numeric ? "n" : "", heading);
        }

        Markup of(Operation op) {
            return Markup.of(numeric ? "<td class=\"n\">{}</td>" : "<td><bdi>{}</bdi></td>", cell.apply(op));
        }
    }

    /** @param total how many operations the anomaly has; the table may have fewer */
    Markup markup(int total) {
        List<Column> columns = columns()
                .filter(column -> operations.stream()
                        .anyMatch(op -> !column.cell().apply(op).isEmpty()))
                .toList();
        List<Markup> rows = operations.stream()
                .map(op -> Markup.of(
                        "<tr data-op=\"{}\">{}</tr>",
                        op.index(),
                        columns.stream().map(column -> column.of(op)).toList()))
                .toList();
        return Markup.of(
                """
                <details><summary>{} as a table</summary><div class="scroll" tabindex="0" role="group" aria-label="Operations">
                <table><thead><tr>{}</tr></thead><tbody>{}</tbody></table></div></details>
                """,
                total == 1
                        ? "The operation"
                        : (total > operations.size() ? operations.size() + " of the " : "The ")
                                + Formats.count(total, "operation"),
                columns.stream().map(Column::head).toList(),
                rows);
    }

    private Stream<Column> columns() {
        Excerpts excerpts = Formats.excerpts(operations.stream(), VALUE_LENGTH);
        return Stream.of(
                new Column("index", true, op -> String.valueOf(op.index())),
                new Column("process", true, op -> String.valueOf(op.process())),
                new Column("operation", false, op -> TransactionSteps.label(excerpts.in(op), violation, VALUE_LENGTH)),
                new Column("key", false, op -> Formats.key(op.key())),
                new Column("mode", false, op -> Formats.visible(Objects.requireNonNullElse(op.mode(), ""), 40)),
                new Column("node", false, op -> Formats.visible(Objects.requireNonNullElse(op.node(), ""), 20)),
                new Column("invoked at", true, op -> op.invokedNanos() < 0 ? "" : Formats.moment(op.invokedNanos())),
                new Column("latency", true, OperationText::took),
                new Column(
                        "role",
                        false,
                        op -> StoredText.sentence(violation.roleOf(op.index()).text(), 60)));
    }
}
