package dev.minos.report.internal.history;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.report.internal.data.OperationGroups;
import dev.minos.report.internal.data.Timing;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How the operations of each function ended and, if the history has times, how long the successful ones took. */
record OutcomeTable(OperationGroups groups, Timing timing) {
    private static final int MAX_ROWS = 50;

    Markup markup() {
        if (groups.size() == 0) {
            return Markup.NONE;
        }
        Stream<String> headings = Stream.concat(
                Stream.of("ok", "failed", "indeterminate"),
                timing.known() ? Stream.of("p50 latency", "p99", "max") : Stream.empty());
        return Markup.of(
                """
                <section class="numbers"><h3>Operations</h3>
                <div class="scroll" tabindex="0" role="group" aria-label="Operations by outcome"><table>
                <thead><tr><th scope="col">function</th>{}</tr></thead><tbody>{}</tbody></table></div>{}</section>
                """,
                headings.map(text -> Markup.of("<th scope=\"col\" class=\"n\">{}</th>", text))
                        .toList(),
                IntStream.range(0, Math.min(MAX_ROWS, groups.size()))
                        .mapToObj(this::row)
                        .toList(),
                Markup.when(
                        groups.size() > MAX_ROWS,
                        Markup.of("<p class=\"hint\">{} more rows are not shown.</p>", groups.size() - MAX_ROWS)));
    }

    private Markup row(int group) {
        Stream<String> counts = Stream.of(Outcome.OK, Outcome.FAIL, Outcome.INFO)
                .map(outcome -> Formats.count(operations(group, outcome).count()));
        return Markup.of(
                "<tr><th scope=\"row\">{}</th>{}</tr>",
                Formats.visible(groups.labels().get(group), 80),
                Stream.concat(counts, timing.known() ? latencies(group).stream() : Stream.empty())
                        .map(text -> Markup.of("<td class=\"n\">{}</td>", text))
                        .toList());
    }

    private IntStream operations(int group, Outcome outcome) {
        History history = groups.history();
        return IntStream.range(0, history.size()).filter(i -> groups.of(i) == group && history.outcome(i) == outcome);
    }

    /** Percentiles by nearest rank. */
    private List<String> latencies(int group) {
        History history = groups.history();
        long[] nanos = operations(group, Outcome.OK)
                .mapToLong(i -> history.completedNanos(i) - history.invokedNanos(i))
                .sorted()
                .toArray();
        return Stream.of(50, 99, 100)
                .map(percent -> nanos.length == 0
                        ? "–"
                        : Formats.duration(nanos[(int) ((nanos.length * (long) percent + 99) / 100) - 1]))
                .toList();
    }
}
