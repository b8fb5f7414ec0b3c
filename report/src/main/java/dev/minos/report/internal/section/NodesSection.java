package dev.minos.report.internal.section;

import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.internal.explain.NodeRow;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.DiskFaults;
import dev.minos.scenario.internal.record.Note;
import java.io.IOException;
import java.util.List;

/** Shows the nodes of a store that stalled, crashed or diverged, and the disk faults of any run that the store failed. */
public final class NodesSection {
    private NodesSection() {}

    public static Markup of(Run run) throws IOException {
        RecordedRun recorded = run.recorded();
        if (recorded == null || !run.judgement().isStoreFailure()) {
            return Markup.NONE;
        }
        List<NodeRow> rows = NodeRow.areDue(run.judgement()) ? NodeRow.of(recorded, run.history()) : List.of();
        List<Markup> faults = DiskFaults.harshness(run.faults()).stream()
                .map(text -> Markup.of("<li>{}</li>", Formats.visible(text, 900)))
                .toList();
        Markup table = Markup.of("""
                <section><h2>Nodes at the end of the run</h2><table class="node-rows">
                <thead><tr><th scope="col">node</th><th scope="col">last status</th><th scope="col">failing</th>
                <th scope="col">most frequent error</th></tr></thead>
                {}</table></section>
                """, rows.stream().map(NodesSection::row).toList());
        return Markup.of(
                "{}{}{}",
                NodeRow.traces(run.judgement()).stream()
                        .map(NodesSection::trace)
                        .toList(),
                Markup.when(!rows.isEmpty(), table),
                Markup.when(
                        !faults.isEmpty(),
                        Markup.of("<section><h2>The simulated disk</h2><ul>{}</ul></section>", faults)));
    }

    private static Markup trace(Note crash) {
        return Markup.of(
                "<section><h2>The log of {} at its crash</h2><pre class=\"crash-log\">{}</pre></section>",
                crash.clause().node(),
                String.join("\n", crash.trace()));
    }

    private static Markup row(NodeRow row) {
        Markup log = Markup.of(
                "<tr><td colspan=\"4\" data-label=\"log lines that only it has\">{}</td></tr>",
                each("<p><code>{}</code></p>", row.log()));
        return Markup.of(
                "<tbody><tr><th scope=\"rowgroup\">{}</th><td>{}</td><td>{}</td><td data-label=\"error\">{}</td></tr>{}</tbody>",
                row.node(),
                row.status(),
                each("<p class=\"failing\">{}</p>", row.failing()),
                each("<p><code>{}</code></p>", row.errors()),
                Markup.when(!row.log().isEmpty(), log));
    }

    private static List<Markup> each(String template, List<String> texts) {
        return texts.stream().map(text -> Markup.of(template, text)).toList();
    }
}
