package dev.minos.report.internal.server;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.Page;
import dev.minos.report.internal.section.VerdictMarkup;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The list of all runs: filter, search, the course of one scenario over its runs, and a way to each run's files. */
public final class RunsPage {
    private static final int LISTED = 500;

    private final List<RunsIndex.Entry> all;
    private final RunsIndex.Filter filter;
    private final String token;

    public RunsPage(List<RunsIndex.Entry> all, RunsIndex.Filter filter, String token) {
        this.all = List.copyOf(all);
        this.filter = filter;
        this.token = token;
    }

    /** @param deleted the run whose deletion the page confirms; empty if there is none */
    public String html(String deleted) {
        List<RunsIndex.Entry> found =
                all.stream().filter(e -> e.matches(filter) && showsTheWords(e)).toList();
        Markup main = Markup.of(
                """
                <a class="skip" href="#runs">Skip to the runs</a>
                <header class="top"><span class="brand">Minos</span> <span>runs</span></header>
                <main><h1>{}</h1>{}{}{}
                <div class="scroll" tabindex="0" role="group" aria-label="Runs"><table id="runs">
                <thead><tr><th scope="col">started</th><th scope="col">scenario</th><th scope="col">outcome</th>
                <th scope="col">read modes</th><th scope="col" class="n">throughput (ops/s)</th>
                <th scope="col" class="n">longest write outage</th><th scope="col">files</th><th scope="col"></th></tr></thead>
                <tbody>{}</tbody></table></div>{}</main>
                """,
                all.isEmpty()
                        ? "No runs yet."
                        : Formats.count(found.size()) + " of " + Formats.count(all.size(), "run"),
                Markup.when(
                        !deleted.isEmpty(),
                        Markup.of(
                                "<p role=\"status\">The run <bdi>{}</bdi> was deleted.</p>",
                                Formats.visible(deleted, 200))),
                form(),
                trends(found),
                found.stream().limit(LISTED).map(this::row).toList(),
                Markup.when(
                        found.size() > LISTED,
                        Markup.of("<p class=\"hint\">Only the newest {} are listed.</p>", LISTED)));
        return Page.still("Runs – Minos", main);
    }

    private Markup form() {
        return Markup.of(
                """
                <form class="filter" method="get" action="/" role="search">
                <label>scenario {}</label><label>system {}</label><label>outcome {}</label>
                <label>search <input type="search" name="q" value="{}"></label><button>Show</button>
                </form>
                """,
                select("scenario", filter.scenario(), RunsIndex.Entry::name),
                select("system", filter.system(), RunsIndex.Entry::system),
                select("verdict", filter.verdict(), RunsIndex.Entry::verdict),
                filter.words());
    }

    private Markup select(String name, String chosen, Function<RunsIndex.Entry, String> field) {
        List<Markup> options = new ArrayList<>(List.of(Markup.of("<option value=\"\">all</option>")));
        Stream.concat(all.stream().map(field), Stream.of(chosen))
                .filter(value -> !value.isEmpty())
                .distinct()
                .sorted()
                .forEach(value -> options.add(Markup.of(
                        value.equals(chosen)
                                ? "<option value=\"{}\" selected>{}</option>"
                                : "<option value=\"{}\">{}</option>",
                        value,
                        Formats.visible(value, 60))));
        return Markup.of("<select name=\"{}\">{}</select>", name, options);
    }

    /**
     * Returns whether a row shows all words of the filter. It searches the text of the cells themselves, so that a
     * reader finds whatever a row shows.
     */
    private boolean showsTheWords(RunsIndex.Entry entry) {
        String shown = cells(entry).html().replaceAll("<[^>]*>", " ").toLowerCase(Locale.ROOT);
        return Stream.of(filter.words().toLowerCase(Locale.ROOT).split("\\s+"))
                .allMatch(word -> shown.contains(Markup.of("{}", word).html()));
    }

    private Markup row(RunsIndex.Entry entry) {
        return Markup.of("""
                <tr>{}<td><a href="/run/{}/">files</a></td>
                <td class="nowrap"><details><summary>delete</summary><form method="post" action="/delete?{}">
                <input type="hidden" name="token" value="{}"><input type="hidden" name="run" value="{}">
                <button>Delete permanently</button></form></details></td></tr>
                """, cells(entry), address(entry.path()), filter.query(), token, entry.path());
    }

    private static Markup cells(RunsIndex.Entry entry) {
        return Markup.of(
                """
                <td class="n">{}</td><th scope="row"><a href="/run/{}/report.html">{}</a> {}<small>{}</small></th>
                <td class="outcome nowrap outcome-{}">{} {}</td><td>{}{}</td><td class="n">{}</td><td class="n">{}</td>
                """,
                Formats.date(entry.started()),
                address(entry.path()),
                Formats.visible(entry.name(), 60),
                entry.system().isEmpty() ? "" : "on " + Formats.visible(entry.system(), 60),
                Formats.visible(entry.path(), 200),
                entry.outcome().text(),
                Formats.mark(entry.outcome()),
                entry.verdict(),
                entry.modes().stream().map(RunsPage::mode).toList(),
                Formats.visible(entry.sentence(), 200),
                entry.answersPerSecond() < 0 ? "–" : Formats.count(Math.round(entry.answersPerSecond())),
                entry.silenceMillis() < 0 ? "–" : Formats.duration((long) (entry.silenceMillis() * 1e6)));
    }

    private static Markup mode(RunsIndex.Mode mode) {
        ModeStatus.Kind status = mode.finding().kind();
        String anomalies = VerdictMarkup.anomalies(mode.verdict());
        return Markup.of(
                "<span class=\"mode\" title=\"{}\">{}: {}{}</span> ",
                status.note(),
                Formats.visible(mode.verdict().mode(), 30),
                VerdictMarkup.finding(mode.finding()),
                anomalies.isEmpty() || status.isTolerated() ? "" : " (" + anomalies + ")");
    }

    /** Returns the path of a run with each segment encoded for an address. */
    public static String address(String path) {
        List<String> segments = new ArrayList<>();
        for (String segment : path.split("/")) {
            segments.add(URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20"));
        }
        return String.join("/", segments);
    }

    /** Returns the trends of one scenario, oldest run first. With several scenarios a curve would mean nothing. */
    private Markup trends(List<RunsIndex.Entry> found) {
        List<RunsIndex.Entry> known = new ArrayList<>(
                found.stream().filter(e -> e.answersPerSecond() >= 0).limit(100).toList());
        boolean one = known.stream().map(RunsIndex.Entry::name).distinct().count() == 1;
        if (!one || known.size() < 2) {
            return Markup.of(
                    "<p class=\"hint\">Select a scenario with at least two runs to see trends in throughput and write outages.</p>");
        }
        Collections.reverse(known);
        return Markup.of(
                "<div class=\"trends\">{}{}</div>",
                trend("Throughput by run (ops/s)", known, RunsIndex.Entry::answersPerSecond),
                trend("Longest write outage by run (s)", known, e -> Math.max(0, e.silenceMillis()) / 1000));
    }

    private static Markup trend(String title, List<RunsIndex.Entry> runs, ToDoubleFunction<RunsIndex.Entry> value) {
        double most = Math.max(1e-9, runs.stream().mapToDouble(value).max().orElse(1));
        List<Markup> marks = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < runs.size(); i++) {
            double x = 50 + 380.0 * i / Math.max(1, runs.size() - 1);
            double y = 105 - 90 * value.applyAsDouble(runs.get(i)) / most;
            String at = Formats.number(x) + "," + Formats.number(y);
            line.append(at).append(' ');
            marks.add(Markup.of(
                    "<circle cx=\"{}\" cy=\"{}\" r=\"3.5\"><title>{}: {}</title></circle>",
                    Formats.number(x),
                    Formats.number(y),
                    Formats.visible(Objects.requireNonNullElse(runs.get(i).started(), ""), 30),
                    String.format(Locale.ROOT, "%.1f", value.applyAsDouble(runs.get(i)))));
        }
        return Markup.of(
                """
                <figure><figcaption>{}</figcaption><svg class="curve" viewBox="0 0 450 125" role="img" aria-label="{}">
                <line class="axis" x1="50" y1="105" x2="440" y2="105"/><text class="end" x="44" y="19">{}</text>
                <text class="end" x="44" y="109">0</text><text x="50" y="121">oldest</text><text class="end" x="430" y="121">newest</text>
                <polyline class="now" points="{}"/><g class="marks">{}</g></svg></figure>
                """,
                title,
                title,
                most >= 100 ? Formats.count(Math.round(most)) : String.format(Locale.ROOT, "%.1f", most),
                line.toString().strip(),
                marks);
    }
}
