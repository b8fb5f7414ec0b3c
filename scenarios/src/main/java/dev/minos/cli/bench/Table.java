package dev.minos.cli.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.cli.bench.targets.Spread;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Figures as people read them, and as programs do. */
final class Table {

    private Table() {}

    static String line(Load.Figures figures) {
        Load.Cell cell = figures.cell();
        return String.format(
                Locale.ROOT,
                "%s %s, %s, %d clients: %,.0f/s, p50 %.2f ms, p99 %.2f ms%s",
                cell.store(),
                cell.protocol(),
                cell.operation().text(),
                cell.clients(),
                figures.perSecond(),
                figures.p50Millis(),
                figures.p99Millis(),
                figures.refused() == 0 ? "" : ", " + figures.refused() + " rejected");
    }

    /** A Markdown table: a row for each kind of request and number of clients, a column for each way into a store. */
    static List<String> load(List<KvBench.Outcome> outcomes) {
        List<Load.Figures> all =
                outcomes.stream().flatMap(outcome -> outcome.load().stream()).toList();
        List<String> columns = all.stream().map(Table::column).distinct().toList();
        List<String> lines = new ArrayList<>();
        lines.add("| | clients | " + String.join(" | ", columns) + " |");
        lines.add("|---|---|" + "---|".repeat(columns.size()));
        for (Operation operation : Operation.values()) {
            all.stream()
                    .filter(figures -> figures.cell().operation() == operation)
                    .map(figures -> figures.cell().clients())
                    .distinct()
                    .sorted(Comparator.naturalOrder())
                    .forEach(clients -> lines.add(row(all, columns, operation, clients)));
        }
        return lines;
    }

    private static String column(Load.Figures figures) {
        return figures.cell().store() + " " + figures.cell().protocol();
    }

    private static String row(List<Load.Figures> all, List<String> columns, Operation operation, int clients) {
        StringBuilder row = new StringBuilder("| " + operation.text() + " | " + clients + " |");
        for (String column : columns) {
            Optional<Load.Figures> figures = all.stream()
                    .filter(each -> column(each).equals(column)
                            && each.cell().operation() == operation
                            && each.cell().clients() == clients)
                    .findFirst();
            row.append(figures.map(each -> String.format(
                            Locale.ROOT,
                            " %,.0f/s (%.2f, %.2f) |",
                            each.perSecond(),
                            each.p50Millis(),
                            each.p99Millis()))
                    .orElse(" |"));
        }
        return row.toString();
    }

    /** Median, smallest and largest of each kind of time. */
    static List<String> times(List<KvBench.Outcome> outcomes) {
        List<String> lines = new ArrayList<>();
        lines.add("| median (min, max) in ms | "
                + String.join(
                        " | ", outcomes.stream().map(KvBench.Outcome::store).toList()) + " |");
        lines.add("|---|" + "---|".repeat(outcomes.size()));
        lines.add(row("first acknowledged write after kill -9 of the leader", outcomes, KvBench.Outcome::failover));
        lines.add(row("restart of that node until it is ready", outcomes, KvBench.Outcome::nodeStart));
        lines.add(row("start of five nodes until all are ready", outcomes, KvBench.Outcome::clusterStart));
        return lines;
    }

    private static String row(String what, List<KvBench.Outcome> outcomes, Function<KvBench.Outcome, List<Double>> of) {
        StringBuilder row = new StringBuilder("| " + what + " |");
        for (KvBench.Outcome outcome : outcomes) {
            List<Double> sorted = of.apply(outcome).stream().sorted().toList();
            if (sorted.isEmpty()) {
                row.append(" |");
                continue;
            }
            row.append(String.format(
                    Locale.ROOT,
                    " %.0f (%.0f, %.0f), of %d |",
                    new Spread(sorted).median(),
                    sorted.get(0),
                    sorted.get(sorted.size() - 1),
                    sorted.size()));
        }
        return row.toString();
    }

    /** Nothing if there are none. */
    static List<String> worstCases(List<SmallWrites.Figures> cases) {
        List<String> lines = new ArrayList<>();
        if (!cases.isEmpty()) {
            lines.add("");
            lines.add("| a small write beside | writes | p50 in ms | p99 | max | p99 < 100 ms, max < 1 s |");
            lines.add("|---|---|---|---|---|---|");
            cases.forEach(figures -> lines.add(row(figures)));
        }
        return lines;
    }

    static String row(SmallWrites.Figures figures) {
        return String.format(
                Locale.ROOT,
                "| %s | %,d | %.1f | %.0f | %.0f | %s%s |",
                figures.name(),
                figures.writes(),
                figures.p50Millis(),
                figures.p99Millis(),
                figures.maxMillis(),
                figures.meetsTarget() ? "yes" : "no",
                figures.failed() == 0 ? "" : ", " + figures.failed() + " failed");
    }

    static ObjectNode json(List<KvBench.Outcome> outcomes) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        for (KvBench.Outcome outcome : outcomes) {
            ObjectNode store = root.putObject(outcome.store());
            for (Load.Figures figures : outcome.load()) {
                store.withArray("load")
                        .addObject()
                        .put("protocol", figures.cell().protocol())
                        .put("operation", figures.cell().operation().text())
                        .put("clients", figures.cell().clients())
                        .put("perSecond", figures.perSecond())
                        .put("p50Millis", figures.p50Millis())
                        .put("p99Millis", figures.p99Millis())
                        .put("refused", figures.refused());
            }
            for (SmallWrites.Figures figures : outcome.worstCases()) {
                store.withArray("worstCases")
                        .addObject()
                        .put("beside", figures.name())
                        .put("writes", figures.writes())
                        .put("failed", figures.failed())
                        .put("p50Millis", figures.p50Millis())
                        .put("p99Millis", figures.p99Millis())
                        .put("maxMillis", figures.maxMillis());
            }
            outcome.failover().forEach(store.putArray("failoverMillis")::add);
            outcome.nodeStart().forEach(store.putArray("nodeStartMillis")::add);
            outcome.clusterStart().forEach(store.putArray("clusterOfFiveStartMillis")::add);
        }
        return root;
    }
}
