package dev.minos.report.internal.history;

import dev.minos.history.History;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.Page;
import dev.minos.report.internal.timeline.TimelineSection;
import dev.minos.report.internal.timeline.Witnesses;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * One page for any number of histories that have no run directory. Each history is rendered when it is added, so only
 * one is in memory at a time. Instances are for one thread.
 */
public final class HistoryReport {
    /** The size of sections and chart data, without timelines. Beyond it, further histories get only a summary. */
    private static final int ROOM_BYTES = 4_000_000;

    private static final int MIN_CHART_BYTES = 60_000;

    private final int expectedFiles;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Markup> skipped = new ArrayList<>();
    private final StringJoiner charts = new StringJoiner(",");
    private long usedBytes;

    /** @param operations as shown; empty if the file was not checked */
    private record Entry(
            String anchor,
            String file,
            Conclusion outcome,
            String label,
            String operations,
            Markup summary,
            Markup body) {}

    /** @param expectedFiles how many files will be added; they share the room for charts */
    public HistoryReport(int expectedFiles) {
        this.expectedFiles = expectedFiles;
    }

    public void add(CheckedHistory checked) {
        String anchor = nextAnchor();
        HistorySection section = new HistorySection(anchor, checked);
        // Half of the room is kept for the counterexamples of later files.
        int chartBytes = ROOM_BYTES / (expectedFiles == 1 ? 1 : 2 * expectedFiles);
        boolean full = usedBytes > ROOM_BYTES;
        boolean charted = !full && chartBytes >= MIN_CHART_BYTES && section.canBeCharted();
        Markup timeline = full ? Markup.NONE : section.timeline(TimelineSection.ROOM_BYTES / expectedFiles);
        Markup body = full ? section.brief() : charted ? section.withCharts(timeline) : section.withoutCharts(timeline);
        int bodyBytes = bytes(body.html()) - bytes(timeline.html());
        usedBytes += bodyBytes;
        if (charted) {
            String data = section.chartData(Math.max(MIN_CHART_BYTES, chartBytes - bodyBytes));
            usedBytes += bytes(data);
            charts.add('"' + anchor + "\":" + data);
        }
        entries.add(new Entry(
                anchor,
                checked.file(),
                checked.verdict().conclusion(),
                checked.label() + (checked.warnings().isEmpty() ? "" : ", with a warning"),
                Formats.count(checked.history().size()),
                section.summary(),
                body));
    }

    /** Adds a file that got no verdict, for instance because it could not be read. */
    public void addUnchecked(String file, String reason) {
        Markup summary = Markup.of("<p><bdi>{}</bdi></p>", Formats.visible(reason, 900));
        entries.add(new Entry(nextAnchor(), file, Conclusion.UNKNOWN, "Not checked", "", summary, Markup.NONE));
    }

    /** Adds a line about a scenario that a suite left out. It does not change the outcome. */
    public void addSkipped(String line) {
        skipped.add(Markup.of("<p><bdi>{}</bdi></p>", Formats.visible(line, 900)));
    }

    private String nextAnchor() {
        return "history-" + (entries.size() + 1);
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns the page. At least one file must have been added. */
    public String html() {
        List<Entry> sorted = entries.stream()
                .sorted(Comparator.comparing(Entry::outcome).reversed())
                .toList();
        Entry worst = sorted.get(0);
        boolean single = sorted.size() == 1;
        String name = single ? name(worst) : Formats.count(sorted.size()) + " histories";
        List<String> labels = sorted.stream().map(Entry::label).distinct().toList();
        String label = labels.size() == 1
                ? worst.label()
                : worst.outcome() == Conclusion.EXPECTED ? "Passed" : Formats.outcome(worst.outcome());
        Markup main = Markup.of(
                """
                <a class="skip" href="#verdict">Skip to the verdict</a>
                <header class="top"><span class="brand">Minos</span> <span>history check</span></header>
                <main><section id="verdict" class="verdict verdict-{}" aria-labelledby="verdict-heading">
                <p class="badge"><span aria-hidden="true">{}</span> {}</p>
                <h1 id="verdict-heading"><bdi>{}</bdi></h1>{}{}</section>
                <p class="note">A history does not record the system under test. Any read modes that it names are checked separately.</p>
                {}{}</main>
                <footer><p>Written by <code>minos check --report</code>. <code>#12</code> is the operation with index 12, as in
                the command's output.</p></footer>
                """,
                worst.outcome().text(),
                Formats.mark(worst.outcome()),
                label,
                name,
                single ? worst.summary() : counts(labels),
                skipped,
                single ? Markup.NONE : table(sorted),
                sorted.stream()
                        .map(entry -> single ? article(entry, Markup.NONE) : article(entry, head(entry)))
                        .toList());
        String title = label + ": " + name + " – Minos";
        return Page.report(title, main, "{" + charts + "}");
    }

    /** Returns the name of a file. A long path keeps its end, which tells files apart. */
    private static String name(Entry entry) {
        String file = entry.file();
        return Formats.visible(file.length() > 160 ? "…" + file.substring(file.length() - 160) : file, 200);
    }

    private Markup counts(List<String> labels) {
        List<Markup> items = labels.stream()
                .map(label -> Markup.of(
                        "<li>{}: {}</li>",
                        label,
                        Formats.count(entries.stream()
                                .filter(entry -> entry.label().equals(label))
                                .count())))
                .toList();
        return Markup.of("<ul class=\"sentences\">{}</ul>", items);
    }

    private static Markup table(List<Entry> sorted) {
        List<Markup> rows = sorted.stream()
                .map(entry -> Markup.of(
                        "<tr><th scope=\"row\"><a href=\"#{}\"><bdi>{}</bdi></a></th>"
                                + "<td class=\"nowrap outcome-{}\">{} {}</td><td class=\"n\">{}</td></tr>",
                        entry.anchor(),
                        name(entry),
                        entry.outcome().text(),
                        Formats.mark(entry.outcome()),
                        entry.label(),
                        entry.operations()))
                .toList();
        return Markup.of("""
                <section id="files"><h2>Files</h2><div class="scroll" tabindex="0" role="group" aria-label="Files"><table>
                <thead><tr><th scope="col">file</th><th scope="col">verdict</th><th scope="col" class="n">operations</th></tr></thead>
                <tbody>{}</tbody></table></div></section>
                """, rows);
    }

    private static Markup head(Entry entry) {
        return Markup.of(
                "<h2><bdi>{}</bdi></h2><p class=\"badge badge-{}\"><span aria-hidden=\"true\">{}</span> {}</p>{}",
                name(entry),
                entry.outcome().text(),
                Formats.mark(entry.outcome()),
                entry.label(),
                entry.summary());
    }

    private static Markup article(Entry entry, Markup head) {
        return Markup.of("<article class=\"run\" id=\"{}\">{}{}</article>\n", entry.anchor(), head, entry.body());
    }

    /**
     * One history and the result of its check.
     *
     * @param verdict has a single mode with an empty name if the history names none
     * @param isOfRun whether a run's expectations apply
     * @param warnings what weakens a good verdict
     * @param notes how the file was read, and hints at the cause of a violation
     * @param figures what the checker counted, in the order to show
     */
    public record CheckedHistory(
            String file,
            String format,
            String model,
            History history,
            RunVerdict verdict,
            boolean isOfRun,
            List<String> warnings,
            List<String> notes,
            Map<String, Number> figures,
            List<Witnesses> witnesses) {
        public CheckedHistory {
            warnings = List.copyOf(warnings);
            notes = List.copyOf(notes);
            witnesses = List.copyOf(witnesses);
            figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
        }

        /** Returns the outcome in a word or two, such as "Linearizable" or "As expected". */
        String label() {
            if (isOfRun || verdict.conclusion() != Conclusion.EXPECTED) {
                return Formats.outcome(verdict.conclusion());
            }
            return verdict.modes().stream().allMatch(mode -> mode.subject().linearizability())
                    ? "Linearizable"
                    : "Valid";
        }
    }
}
