package dev.minos.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.report.internal.anomaly.WhySection;
import dev.minos.report.internal.data.OperationGroups;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.data.RunDirectories;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.Page;
import dev.minos.report.internal.messages.MessagesSection;
import dev.minos.report.internal.overview.ScenarioIndex;
import dev.minos.report.internal.overview.Summary;
import dev.minos.report.internal.overview.TopCounterexample;
import dev.minos.report.internal.section.ModeFigures;
import dev.minos.report.internal.section.NodesSection;
import dev.minos.report.internal.section.RunOverview;
import dev.minos.report.internal.section.RunSection;
import dev.minos.report.internal.section.StorySection;
import dev.minos.report.internal.timeline.TimelineSection;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.explain.Story;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.judge.stored.Standing;
import dev.minos.scenario.internal.record.RunFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Writes {@code report.html}: one page for one run, or for a suite with the runs of all its scenarios. The page opens
 * from disk, is self-contained, and stays under 10 MB however long the run was. Instances are for one thread.
 */
public final class ReportPage {
    public static final String FILE = "report.html";

    /** What the whole page may come to, beside timelines, style sheets and scripts. */
    private static final int ROOM_BYTES = 4_500_000;
    /** Below this nothing can be shown of a run; a suite of so many runs is more than one page. */
    private static final int LEAST_ROOM_BYTES = 40_000;

    /** The part of it that message diagrams may take. */
    private static final int MESSAGES_BYTES = 2_000_000;

    private final Path directory;
    private final Run.Source source;
    private final List<RunOverview> rows = new ArrayList<>();
    private final List<Markup> sections = new ArrayList<>();
    private final TopCounterexample top = new TopCounterexample();
    private final StringBuilder data = new StringBuilder("{");
    private int timelineBytesLeft = TimelineSection.ROOM_BYTES;
    private boolean hasMessages;
    private Conclusion outcome = Conclusion.UNKNOWN;
    private Markup nodes = Markup.NONE;

    private ReportPage(Path directory, Run.Source source) {
        this.directory = directory;
        this.source = source;
    }

    /**
     * Writes the page of the run or suite in this directory into it and returns its path.
     *
     * @throws IOException when a file of the run cannot be read, named with its line, or the page cannot be written
     */
    public static Path write(Path runOrSuiteDirectory) throws IOException {
        return write(runOrSuiteDirectory, Run.Source.STORED).file();
    }

    /**
     * Writes the page like {@link #write}, but checks each history again as {@code minos check} does. It changes no
     * {@code verdict.json}.
     */
    public static Path recheckAndWrite(Path runOrSuiteDirectory) throws IOException {
        return recheck(runOrSuiteDirectory).file();
    }

    /** A page that was written, and the outcome that it shows. This type is not API. */
    public record Written(Path file, Conclusion outcome) {}

    /** Writes the page like {@link #recheckAndWrite}. This method is not API. */
    public static Written recheck(Path runOrSuiteDirectory) throws IOException {
        return write(runOrSuiteDirectory, Run.Source.RECHECK);
    }

    /**
     * Returns the story of the failure with this key, the anomalies that show it, and the nodes, for a
     * search's page. This method is not API.
     */
    public static List<Markup> counterexamples(Path runDirectory, String key) throws IOException {
        Run run = Run.read(runDirectory.toRealPath(), Run.Source.STORED);
        RecordedRun recorded = Objects.requireNonNull(run.recorded());
        FailureKind kind = FailureKind.shownBy(recorded).stream()
                .filter(shown -> FailureKind.recurs(key, List.of(shown)))
                .findFirst()
                .orElse(null);
        List<Story> stories = kind == null ? List.of() : List.of(Story.of(recorded, kind));
        List<Markup> parts = new ArrayList<>(List.of(StorySection.of(recorded, stories)));
        run.verdicts().stream()
                .filter(mode -> !Violation.of(mode).isEmpty() && (kind == null || kind.isShownFirstIn(mode)))
                .filter(mode -> !WhySection.status(run, mode).isTolerated())
                .map(new WhySection(run)::mostTelling)
                .forEach(parts::add);
        parts.add(NodesSection.of(run));
        parts.removeIf(part -> part.html().isEmpty());
        return parts;
    }

    /** Returns the page that {@link #write} would write. */
    static String html(Path runOrSuiteDirectory) throws IOException {
        return new ReportPage(runOrSuiteDirectory.toRealPath(), Run.Source.STORED).html();
    }

    private static Written write(Path runOrSuiteDirectory, Run.Source source) throws IOException {
        ReportPage page = new ReportPage(runOrSuiteDirectory.toRealPath(), source);
        Path file = Page.write(page.directory.resolve(FILE), page.html());
        return new Written(file, page.outcome);
    }

    private String html() throws IOException {
        Standing standing = Standing.of(directory);
        List<Path> runs = RunDirectories.runsOf(directory);
        if (runs.isEmpty()) {
            throw new IOException(directory + ": neither a run (it has no run.json) nor a suite of runs");
        }
        for (Path run : runs) {
            add(run, runs.size());
        }
        Summary summary = new Summary(rows, standing);
        outcome = summary.outcome();
        ScenarioIndex index = new ScenarioIndex(rows);
        boolean isSuite = runs.size() > 1;
        RunInfo first = rows.get(0).info();
        String name = runs.size() == 1 ? first.scenario() : suiteName(first);
        Markup main = Markup.of(
                """
                <a class="skip" href="#verdict">Skip to the verdict</a>
                <header class="top"><span class="brand">Minos</span> <span>{}</span> <span class="meta">{}</span></header>
                {}<main>{}{}{}{}</main>
                <footer><p>This page is computed from the files of the run: <code>history.jsonl</code>,
                <code>faults.jsonl</code>, <code>status.jsonl</code>, <code>links.jsonl</code>, <code>verdict.json</code>, <code>nodes/</code>.
                Use <code>minos check</code> to check the history again and <code>minos replay</code> to repeat the faults.</p></footer>
                """,
                Formats.visible(name, 80),
                meta(first),
                Markup.when(isSuite, index.navigation(top)),
                summary.markup(RecordedRun.skippedIn(directory).size(), nodes),
                Markup.when(isSuite, Markup.of("{}{}", top.markup(), index.matrix())),
                skipped(),
                sections);
        String title = Formats.outcome(standing, outcome) + ": " + Formats.visible(name, 80) + " – Minos";
        String json = data.append('}').toString();
        return hasMessages ? Page.report(title, main, json, MessagesSection.SCRIPT) : Page.report(title, main, json);
    }

    private void add(Path runDirectory, int runs) throws IOException {
        Run run = Run.read(runDirectory, source);
        RunSection section = new RunSection(run);
        if (Files.isDirectory(runDirectory)) {
            writeSummary(runDirectory, section.overview().figures(), run.servedSeconds());
        }
        rows.add(section.overview());
        if (runs > 1) {
            top.offer(run);
        } else {
            nodes = NodesSection.of(run);
        }
        Markup messages = MessagesSection.of(run, directory, MESSAGES_BYTES / runs);
        hasMessages |= !messages.html().isEmpty();
        Markup timeline = section.timeline(timelineBytesLeft / (runs - sections.size()));
        timelineBytesLeft = Math.max(0, timelineBytesLeft - timeline.html().length());
        Markup markup = runs == 1 ? section.alone(timeline, messages) : section.inSuite(timeline, messages);
        sections.add(markup);
        if (run.history().size() > 0) {
            data.append(data.length() == 1 ? "\"" : ",\"")
                    .append(run.anchor())
                    .append("\":")
                    .append(section.chartData(room(markup, timeline, runs)));
        }
    }

    /** Returns how many bytes are left for the charts of one run. */
    private static int room(Markup section, Markup timeline, int runs) {
        int taken = section.html().getBytes(StandardCharsets.UTF_8).length
                - timeline.html().length();
        return Math.max(LEAST_ROOM_BYTES, ROOM_BYTES / runs - taken);
    }

    private static void writeSummary(Path runDirectory, Map<String, ModeFigures> figures, double seconds)
            throws IOException {
        long answers =
                figures.values().stream().mapToLong(mode -> mode.all().ok()).sum();
        ModeFigures writes = figures.get(OperationGroups.WRITE);
        String json = String.format(
                Locale.ROOT,
                "{\"answersPerSecond\":%.1f,\"longestWriteSilenceMillis\":%.1f}%n",
                answers / seconds,
                writes == null ? -1 : writes.all().longestGapNanos() / 1e6);
        Files.writeString(runDirectory.resolve(RunDirectories.SUMMARY), json);
    }

    private Markup skipped() throws IOException {
        List<Markup> items = RecordedRun.skippedIn(directory).stream()
                .map(one -> Markup.of(
                        "<li><b>{}</b>: {}</li>",
                        Formats.visible(one.getKey(), 60),
                        Formats.visible(one.getValue(), 600)))
                .toList();
        return Markup.when(
                !items.isEmpty(),
                Markup.of("<section id=\"skipped_scenarios\"><h2>Skipped scenarios</h2><ul>{}</ul></section>", items));
    }

    private String suiteName(RunInfo first) throws IOException {
        JsonNode suite = RunFiles.object(directory.resolve("suite.json"));
        return suite.path("suite").asText(first.suite().isEmpty() ? "suite" : first.suite());
    }

    private static String meta(RunInfo info) {
        String seed = info.seed().isEmpty() ? "" : "seed " + info.seed();
        return Formats.visible(
                Stream.of(info.system(), Formats.date(info.started()), seed)
                        .filter(s -> !s.isEmpty())
                        .reduce((a, b) -> a + " · " + b)
                        .orElse(""),
                120);
    }
}
