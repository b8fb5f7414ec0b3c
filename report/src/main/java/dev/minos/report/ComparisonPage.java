package dev.minos.report;

import dev.minos.report.internal.data.RunDirectories;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.Page;
import dev.minos.report.internal.overview.Change;
import dev.minos.report.internal.section.Digest;
import dev.minos.report.internal.section.ModeFigures;
import dev.minos.report.internal.section.SaturationNote;
import dev.minos.report.internal.section.VerdictMarkup;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.shrink.Rate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Two runs (or suites) side by side, before and after a change: verdicts that differ first, then what each read mode
 * cost in both. One page that is self-contained. Instances are for one thread.
 */
public final class ComparisonPage {
    public static final String FILE = "comparison.html";

    private final Map<String, List<Digest>> before;
    private final Map<String, List<Digest>> after;
    private final List<String> scenarios;

    private ComparisonPage(Map<String, List<Digest>> before, Map<String, List<Digest>> after) {
        this.before = before;
        this.after = after;
        Set<String> both = new LinkedHashSet<>(before.keySet());
        both.retainAll(after.keySet());
        scenarios = List.copyOf(both);
    }

    /**
     * Writes {@code comparison.html} into the directory of the second run and returns its path.
     *
     * @throws IOException when a file cannot be read, or when the two have no scenario in common
     */
    public static Path write(Path before, Path after) throws IOException {
        return write(before, after, line -> {});
    }

    /**
     * Writes {@code comparison.html} as {@link #write(Path, Path)} does, and passes the page's conclusion to
     * {@code told}, line by line.
     */
    public static Path write(Path before, Path after, Consumer<String> told) throws IOException {
        return compare(before, after, told).file();
    }

    /**
     * The page of a comparison, and its worst result. This type is not API.
     *
     * @param outcome a pass if every scenario is fixed or has no failure
     */
    public record Result(Path file, Conclusion outcome, boolean isFixed, String reason) {}

    /** Writes the page like {@link #write(Path, Path, Consumer)}. This method is not API. */
    public static Result compare(Path before, Path after, Consumer<String> told) throws IOException {
        Path target = after.toRealPath();
        Map<String, String> names = new HashMap<>();
        ComparisonPage page = new ComparisonPage(digests(before.toRealPath(), names), digests(target, names));
        Change worst = page.scenarios.stream()
                .map(page::change)
                .min(Comparator.comparing(Change::kind))
                .orElseThrow(() -> new IOException(before + " and " + after + " have no scenario in common"));
        Conclusion outcome = switch (worst.kind()) {
            case REGRESSED, FAILING -> Conclusion.VIOLATED;
            case UNDECIDED, UNCONFIRMED -> Conclusion.UNKNOWN;
            case FIXED, NO_FAILURE -> Conclusion.EXPECTED;
        };
        Path file = Page.write(target.resolve(FILE), page.html(before, after, told));
        return new Result(file, outcome, worst.kind() == Change.Kind.FIXED, worst.sentence());
    }

    private Change change(String scenario) {
        return Change.ofRuns(runs(before, scenario), runs(after, scenario));
    }

    /**
     * Returns the runs by scenario. A replay is called NAME-N; {@code names} collects the scenario of each, for its own
     * replays.
     */
    private static Map<String, List<Digest>> digests(Path directory, Map<String, String> names) throws IOException {
        Map<String, List<Digest>> digests = new LinkedHashMap<>();
        for (Path run : RunDirectories.runsOf(directory)) {
            Digest digest = Digest.of(run);
            String name = digest.run().info().scenario();
            if (digest.run().info().suite().equals("replay")) {
                String replayed = name.replaceFirst("-\\d+$", "");
                name = names.getOrDefault(replayed, replayed);
                names.put(digest.run().info().scenario(), name);
            }
            digests.computeIfAbsent(name, key -> new ArrayList<>()).add(digest);
        }
        return digests;
    }

    private String html(Path beforePath, Path afterPath, Consumer<String> told) throws IOException {
        List<String> notCompared = notCompared(afterPath);
        String compared = notCompared.isEmpty() ? "Both runs" : "The scenarios that ran both times";
        List<String> changes = new ArrayList<>();
        TreeMap<Change.Kind, Integer> counts = new TreeMap<>();
        for (String scenario : scenarios) {
            Change change = change(scenario);
            if (change.kind() != Change.Kind.NO_FAILURE) {
                counts.merge(change.kind(), 1, Integer::sum);
                changes.add(Formats.visible(scenario, 60) + ": " + change.kind().text + ". " + change.sentence());
            }
        }
        changes.addAll(changes());
        StringJoiner heading = new StringJoiner("; ", "", ".")
                .setEmptyValue(
                        changes.isEmpty()
                                ? compared + " have the same verdicts."
                                : Formats.count(changes.size(), "verdict") + " changed.");
        counts.forEach((kind, count) -> heading.add(Formats.count(count, "scenario") + " " + kind.text));
        String style = !counts.isEmpty() ? counts.firstKey().cssClass : changes.isEmpty() ? "" : "verdict-unknown";
        changes.addAll(notCompared);
        told.accept(heading.toString());
        changes.forEach(change -> told.accept("  " + change));
        List<Markup> sections = scenarios.stream().map(this::section).toList();
        Markup main = Markup.of(
                """
                <a class="skip" href="#verdict">Skip to the verdict</a>
                <header class="top"><span class="brand">Minos</span> <span>comparison</span></header>
                <main><section id="verdict" class="verdict {}" aria-labelledby="verdict-heading">
                <h1 id="verdict-heading">{}</h1><ul class="sentences">{}</ul>
                <p>Before: <code>{}</code><br>After: <code>{}</code></p></section>{}</main>
                """,
                style,
                heading.toString(),
                changes.stream().map(change -> Markup.of("<li>{}</li>", change)).toList(),
                Formats.visible(beforePath.toString(), 200),
                Formats.visible(afterPath.toString(), 200),
                sections);
        return Page.still("Comparison – Minos", main);
    }

    /** Runs that were cut short are left out, unless there is no other. */
    private static List<Digest> runs(Map<String, List<Digest>> digests, String scenario) {
        List<Digest> all = digests.getOrDefault(scenario, List.of());
        List<Digest> counted =
                all.stream().filter(one -> Rate.counts(one.run().judgement())).toList();
        return counted.isEmpty() ? all : counted;
    }

    /** Returns the worst run of a scenario, which gives the verdicts of all its replays. */
    private static Digest digest(Map<String, List<Digest>> digests, String scenario) {
        return Collections.max(
                runs(digests, scenario),
                Comparator.comparing(one -> one.run().judgement().conclusion()));
    }

    private List<String> notCompared(Path afterPath) throws IOException {
        List<String> alone = new ArrayList<>();
        before.keySet().stream().filter(s -> !after.containsKey(s)).forEach(s -> alone.add(s + " (only before)"));
        after.keySet().stream().filter(s -> !before.containsKey(s)).forEach(s -> alone.add(s + " (only after)"));
        RecordedRun.skippedIn(afterPath).stream()
                .filter(one -> !before.containsKey(one.getKey()))
                .forEach(one -> alone.add(one.getKey() + " (skipped)"));
        return alone.isEmpty() ? alone : List.of("Not compared: " + Formats.visible(Formats.list(alone), 400) + ".");
    }

    private List<String> changes() {
        List<String> changes = new ArrayList<>();
        for (String scenario : scenarios) {
            RunVerdict then = digest(before, scenario).run().judgement();
            RunVerdict now = digest(after, scenario).run().judgement();
            changes.addAll(changes(Formats.visible(scenario, 60) + ": ", then, now));
            // Perhaps because a node crashed, or the run was never judged.
            if (!then.outcome().equals(now.outcome())) {
                changes.add(Formats.visible(scenario, 60) + ": the outcome changed from “" + then.outcome() + "” to “"
                        + now.outcome() + "”.");
            }
        }
        return changes;
    }

    private static List<String> changes(String scenario, RunVerdict before, RunVerdict after) {
        List<String> changes = new ArrayList<>();
        for (ModeResult now : after.modes()) {
            ModeResult then = before.mode(now.mode());
            String old = then == null ? "" : before.status(then).label();
            String label = after.status(now).label();
            if (then != null && !old.equals(label)) {
                changes.add(scenario + "the verdict of " + Formats.visible(now.mode(), 40) + " changed from “" + old
                        + "” to “" + label + "”.");
            }
        }
        return changes;
    }

    private Markup section(String scenario) {
        Digest then = digest(before, scenario);
        Digest now = digest(after, scenario);
        List<Digest> earlier = runs(before, scenario);
        List<Digest> later = runs(after, scenario);
        List<Markup> rows = new ArrayList<>();
        for (String kind : now.kinds()) {
            if (then.kinds().contains(kind)) {
                rows.add(rows(new Side(then, earlier, kind), new Side(now, later, kind)));
            }
        }
        return Markup.of(
                """
                <article class="run"><h2>{}</h2>{}
                <div class="scroll" tabindex="0" role="group" aria-label="Before and after"><table class="tallies">
                <thead><tr><th scope="col">operation</th><th scope="col" class="n">before</th><th scope="col" class="n">after</th>
                <th scope="col" class="n">change</th></tr></thead>{}</table></div>{}{}
                <h3>Throughput (ops/s)</h3>{}</article>
                """,
                Formats.visible(scenario, 80),
                Markup.when(
                        earlier.size() + later.size() > 2,
                        Markup.of(
                                "<p>The figures cover {} before and {} after, with the range of single runs in brackets."
                                        + " The verdicts and the chart are those of the worst run.</p>",
                                Formats.count(earlier.size(), "run"),
                                Formats.count(later.size(), "run"))),
                rows,
                SaturationNote.of(then.run().judgement(), "the run before"),
                SaturationNote.of(now.run().judgement(), "the run after"),
                curve(then, now));
    }

    /** One kind of operation in all runs of one side, of which {@code digest} is the worst. */
    private record Side(Digest digest, List<Digest> runs, String kind) {
        Stream<ModeFigures> each() {
            return runs.stream()
                    .flatMap(one -> Stream.ofNullable(one.run().figures().get(kind)));
        }

        ModeFigures figures() {
            return ModeFigures.merge(each().toList());
        }

        double rate() {
            return figures().all().ok()
                    / runs.stream().mapToDouble(Digest::seconds).sum();
        }

        /**
         * Returns the range of a figure over the runs, as text. A run without the figure gives a negative number, and
         * is left out.
         */
        String range(ToDoubleFunction<Side> figure) {
            DoubleSummaryStatistics all = runs.stream()
                    .mapToDouble(one -> figure.applyAsDouble(new Side(one, List.of(one), kind)))
                    .filter(value -> value >= 0)
                    .summaryStatistics();
            return all.getMin() < all.getMax() ? " (" + decimal(all.getMin()) + "–" + decimal(all.getMax()) + ")" : "";
        }

        double millis(double percentile) {
            return figures().all().latencyNanos(percentile) / 1e6;
        }

        double silence() {
            return each().mapToLong(one -> one.all().longestGapNanos()).max().orElse(0) / 1e6;
        }

        String verdict() {
            return digest.run().finding(kind).map(ModeStatus::label).orElse("");
        }

        String anomalies() {
            @Nullable ModeResult mode = digest.run().judgement().mode(kind);
            return mode == null ? "" : VerdictMarkup.anomalies(mode);
        }

        String guarantee() {
            return VerdictMarkup.guarantee(digest.run().info(), kind);
        }
    }

    private static Markup rows(Side then, Side now) {
        List<Markup> rows = new ArrayList<>();
        rows.add(words("claimed guarantee", then.guarantee(), now.guarantee()));
        rows.add(words("verdict", then.verdict(), now.verdict()));
        rows.add(words("anomalies", then.anomalies(), now.anomalies()));
        if (then.figures().reads() > 0 && now.figures().reads() > 0) {
            rows.add(row(
                    "stale reads",
                    Formats.count(then.figures().stale()),
                    Formats.count(now.figures().stale()),
                    change((double) then.figures().stale(), (double)
                            now.figures().stale())));
        }
        rows.add(row(
                "throughput (ops/s)",
                decimal(then.rate()) + then.range(Side::rate),
                decimal(now.rate()) + now.range(Side::rate),
                change(then.rate(), now.rate())));
        for (Availability.Scope scope : Availability.Scope.values()) {
            rows.add(availability(scope, then, now));
        }
        if (then.figures().all().ok() > 0 && now.figures().all().ok() > 0) {
            rows.add(millis("p50 latency", then.millis(50), now.millis(50)));
            rows.add(millis("p99 latency", then.millis(99), now.millis(99)));
        }
        rows.add(millis("longest outage", then.silence(), now.silence()));
        return Markup.of(
                "<tbody><tr class=\"part\"><th colspan=\"4\" scope=\"rowgroup\"><span>{}</span></th></tr>{}</tbody>",
                Formats.visible(now.digest().labels().get(now.digest().kinds().indexOf(now.kind())), 60),
                rows);
    }

    /**
     * Returns a row of words, or nothing if neither run has a value. A run of an older version may lack one, which is
     * no change.
     */
    private static Markup words(String name, String then, String now) {
        boolean changed = !then.isEmpty() && !now.isEmpty() && !then.equals(now);
        return Markup.when(
                !(then + now).isEmpty(),
                row(name, then.isEmpty() ? "–" : then, now.isEmpty() ? "–" : now, changed ? "changed" : ""));
    }

    private static Markup millis(String name, double then, double now) {
        return row(
                name, Formats.duration((long) (then * 1e6)), Formats.duration((long) (now * 1e6)), change(then, now));
    }

    private static Markup row(String name, String then, String now, String change) {
        return Markup.of(
                "<tr><th scope=\"row\">{}</th><td class=\"n\">{}</td><td class=\"n\">{}</td><td class=\"n\">{}</td></tr>",
                name,
                then,
                now,
                change);
    }

    private static String decimal(double value) {
        return value >= 100 ? Formats.count(Math.round(value)) : String.format(Locale.ROOT, "%.1f", value);
    }

    /** Returns a row of availabilities, or nothing if neither run has a figure. */
    private static Markup availability(Availability.Scope scope, Side then, Side now) {
        Availability.Share old = then.figures().availability(scope);
        Availability.Share share = now.figures().availability(scope);
        ToDoubleFunction<Side> percent =
                side -> side.figures().availability(scope).percent();
        String change = old.percent() < 0 || share.percent() < 0 ? "" : points(share.percent() - old.percent());
        return Markup.when(
                old.percent() >= 0 || share.percent() >= 0,
                row(
                        "availability, " + scope.title,
                        old.text(scope) + then.range(percent),
                        share.text(scope) + now.range(percent),
                        change));
    }

    static String change(double then, double now) {
        if (then == now) {
            return "same";
        }
        if (then == 0) {
            return "new";
        }
        double share = 100 * (now - then) / then;
        if (share >= 200) {
            return String.format(Locale.ROOT, "×%.1f", now / then);
        }
        return Math.abs(share) < 0.5 ? "same" : String.format(Locale.ROOT, "%+.0f %%", share);
    }

    private static String points(double points) {
        return Math.abs(points) < 0.05 ? "same" : String.format(Locale.ROOT, "%+.1f points", points);
    }

    /** Returns a chart of both runs' responses a second, each from its own first request on. */
    private static Markup curve(Digest then, Digest now) {
        double most = 1;
        for (int i = 0; i < then.answered().length; i++) {
            most = Math.max(most, Math.max(then.perSecond(i), now.perSecond(i)));
        }
        double longest = Math.max(then.seconds(), now.seconds());
        return Markup.of(
                """
                <svg class="curve" viewBox="0 0 900 200" role="img" aria-label="Throughput before and after">
                <line class="axis" x1="50" y1="170" x2="890" y2="170"/>
                <text x="44" y="20" class="end">{}</text><text x="44" y="172" class="end">0</text>
                <text x="50" y="188">0 s</text><text x="890" y="188" class="end">{}</text>
                <polyline class="then" points="{}"/><polyline class="now" points="{}"/>
                <text class="then-text" x="60" y="198">dashed: before</text><text class="now-text" x="180" y="198">solid: after</text>
                </svg>
                """, decimal(most), decimal(longest) + " s", points(then, longest, most), points(now, longest, most));
    }

    private static String points(Digest digest, double longest, double most) {
        StringBuilder points = new StringBuilder();
        int n = digest.answered().length;
        for (int i = 0; i < n; i++) {
            double x = 50 + 840 * (i + 0.5) / n * digest.seconds() / longest;
            double y = 170 - 155 * digest.perSecond(i) / most;
            points.append(Formats.number(x))
                    .append(',')
                    .append(Formats.number(y))
                    .append(' ');
        }
        return points.toString().strip();
    }
}
