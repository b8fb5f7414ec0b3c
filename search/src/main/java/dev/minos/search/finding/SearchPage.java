package dev.minos.search.finding;

import dev.minos.report.ReportPage;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.Page;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.search.replication.Situation;
import dev.minos.search.sweep.SweepRecord;
import java.io.File;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings of one or several searches, what they tried, and what they never reached. */
public record SearchPage(SearchRecord search, Path home) {
    private static final int MAX_COMMANDS = 20;

    /** Enough for ten crash points on five nodes, which precede the disk that a finding needs. */
    private static final int LONGEST_SENTENCE = 20_000;

    public static Path write(SearchRecord search, Path file) throws IOException {
        return Page.write(
                file, new SearchPage(search, file.toAbsolutePath().resolve("..").normalize()).html());
    }

    String html() {
        Conclusion outcome = search.conclusion();
        String systems = Formats.visible(
                search.starts().stream().map(Entry.Start::system).distinct().collect(Collectors.joining(", ")), 120);
        List<Markup> findings = new ArrayList<>();
        List<Markup> names = new ArrayList<>();
        List<FindingGroup> groups = search.groups();
        for (FindingGroup group : groups) {
            int number = findings.size() + 1;
            findings.add(finding(number, group));
            String name = Formats.visible(FindingText.title(group, search), 400);
            Markup link = Markup.of(
                    "<p><a href=\"#finding-{}\">Finding {}</a>: {}</p>", number, search.numberOf(group), name);
            names.add(Markup.when(group.isNew() && groups.size() > 1, link));
        }
        List<String> reasons = search.reasons().stream()
                .map(reason -> Formats.count(reason.getValue()) + " × "
                        + reason.getKey().replaceAll("\\s*\\R\\s*", " | "))
                .toList();
        Markup main = Markup.of(
                """
                <header class="top"><span class="brand">Minos</span> <span>search</span> <span class="meta">{}</span></header>
                <main><section id="verdict" class="verdict verdict-{}" aria-labelledby="verdict-heading">
                <p class="badge"><span aria-hidden="true">{}</span> {}</p>
                <h1 id="verdict-heading">{}</h1>{}{}{}</section>
                {}{}{}{}{}{}</main>
                <footer><p>This page is computed from <code>journals/</code> and the kept episodes. Run the same command again to
                continue the search, and <code>minos report</code> with several directories to merge them.</p></footer>
                """,
                systems,
                outcome.text(),
                Formats.mark(outcome),
                Formats.outcome(search.standing(), outcome),
                Formats.visible(search.sentence(), 400),
                names,
                search.remarks().stream()
                        .map(line -> Markup.of("<p>{}</p>", Formats.visible(line, 2000)))
                        .toList(),
                Markup.when(
                        outcome == Conclusion.EXPECTED,
                        Markup.of("<p>This does not prove the store correct. See below what was never reached.</p>")),
                findings,
                List.of(facts(), strategies(), replication()),
                pairs(),
                situations(),
                steps(),
                List.of(
                        list("Not tried", search.inScope(Entry.Scope::omitted)),
                        list(
                                "Not tested by the sweep",
                                search.sweep().map(SweepRecord::untested).orElse(List.of())),
                        list("Episodes without a verdict", reasons),
                        list(
                                "Kept episodes without a verdict",
                                search.undecided().stream()
                                        .map(one -> one.run() + ": " + one.reason() + " " + one.error())
                                        .toList())));
        return Page.still("Search: " + systems + " – Minos", main);
    }

    private Markup finding(int number, FindingGroup group) {
        LocatedFinding located = group.episodes().get(0);
        Entry.Finding finding = located.finding();
        Entry.Reproduction reproduction = finding.reproduction();
        return Markup.of(
                """
                <section class="run" id="finding-{}"><h2>{}: {}</h2>
                <p>{}</p>{}
                <p>Seen in {}, first after {}. It needs {}.</p>{}
                <h3>Scenario: {}</h3>
                {}{}</section>
                """,
                number,
                group.isOutdated()
                        ? "Earlier finding"
                        : group.isKnown() ? "Known finding" : "Finding " + search.numberOf(group),
                Formats.visible(FindingText.title(group, search), 300),
                Formats.visible(finding.happened(), LONGEST_SENTENCE),
                withTrace(finding.details().trace(), evidence(located)),
                Formats.count(Math.max(1, search.occurrences(group)), "episode"),
                Formats.duration(group.firstMillis() * 1_000_000),
                Formats.visible(FindingText.needs(finding), 200),
                Markup.when(
                        !finding.details().settings().isEmpty(),
                        Markup.of("<p>Settings {}.</p>", Formats.visible(FindingText.settings(finding), 400))),
                reproduction.text(),
                scenario(located),
                nextSteps(group));
    }

    /**
     * Returns a finding's faults and the command that runs its scenario. The journal has the faults even if the
     * scenario's file is gone.
     */
    private Markup scenario(LocatedFinding located) {
        Entry.Reproduction reproduction = located.finding().reproduction();
        List<Markup> faults = List.of(
                Markup.when(!reproduction.remark().isEmpty(), Markup.of("<p>Faults: {}.</p>", reproduction.remark())),
                block(reproduction.shown()));
        if (!located.has(reproduction.scenario())) {
            return Markup.of("<p>The scenario's file is gone. These were its faults:</p>{}", faults);
        }
        return Markup.of(
                "<p>The faults of <a href=\"{}\">the scenario</a>, and the command that runs it:</p>{}{}",
                link(located.directory(), reproduction.scenario()),
                faults,
                command(located.command()));
    }

    private Markup nextSteps(FindingGroup group) {
        LocatedFinding first = group.episodes().get(0);
        String run = first.finding().run();
        String summary = BugReport.nameOf(first.finding().reproduction().scenario());
        if (!first.has(summary)) {
            return Markup.NONE;
        }
        return Markup.of(
                """
                <p>These commands measure how often the episode fails, and shrink it:</p>{}{}
                <p>It has a <a href="{}">summary for a bug tracker</a> and an <a href="{}">entry for the file of known findings</a>.</p>{}
                """,
                command(FindingText.replay(group)),
                command(ReplayLine.command("shrink", first.run())),
                link(first.directory(), summary),
                link(first.directory(), run + "/" + FindingText.SNIPPET),
                group.episodes().stream().skip(1).map(this::otherEpisode).toList());
    }

    private Markup otherEpisode(LocatedFinding other) {
        String report = link(other.directory(), other.finding().run() + "/report.html");
        String needs = Formats.visible(FindingText.needs(other.finding()), 200);
        return Markup.of("<p><a href=\"{}\">Another episode</a> needs {}.</p>", report, needs);
    }

    /** Returns the markup of a command. The page has no script, so a click selects the whole command for copying. */
    private static Markup command(String line) {
        String style = "white-space: pre-wrap; overflow-wrap: anywhere; -webkit-user-select: all; user-select: all";
        return Markup.of("<pre class=\"picture\" style=\"{}\">{}</pre>", style, Formats.visible(line, 4000));
    }

    /**
     * Returns the evidence after the stack trace. The trace is left out if the evidence has it already, as it does if
     * the trace is in the episode's verdict.
     */
    private static List<Markup> withTrace(List<String> trace, Markup evidence) {
        Markup whole = Markup.of(">{}</pre>", String.join("\n", trace));
        boolean isShown = evidence.html().contains(whole.html());
        return List.of(Markup.when(!isShown, block(trace)), evidence);
    }

    /** Returns the episode's own drawing, or the journal's text if there is none. */
    private Markup evidence(LocatedFinding located) {
        Entry.Finding finding = located.finding();
        Markup text = block(Stream.concat(finding.counterexample().stream(), finding.details().story().stream())
                .toList());
        try {
            List<Markup> figures = ReportPage.counterexamples(located.evidence(), finding.key());
            return Markup.of(
                    "{}<p><a href=\"{}\">The report of this run</a> has its charts and logs.</p>",
                    figures.isEmpty() ? List.of(text) : figures,
                    link(located.directory(), located.evidenceName() + "/report.html"));
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            return Markup.of("{}<p class=\"hint\">The episode's files are gone or cannot be read.</p>", text);
        }
    }

    private static Markup block(List<String> lines) {
        String text = lines.stream()
                .map(line -> Formats.visible(line.replace("\t", "    "), 1000))
                .collect(Collectors.joining("\n"));
        return Markup.when(!text.isBlank(), Markup.of("<pre class=\"picture\" tabindex=\"0\">{}</pre>", text));
    }

    /**
     * Returns a link to a file. It is relative and encoded, so that no name in a journal can make it another kind of
     * address.
     */
    private String link(Path directory, String file) {
        String base = home.relativize(directory.toAbsolutePath().normalize()).toString();
        return Arrays.stream((base.replace(File.separatorChar, '/') + "/" + file).split("/"))
                .filter(part -> !part.isEmpty())
                .map(part -> URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20"))
                .collect(Collectors.joining("/"));
    }

    private Markup facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put(
                "Episodes",
                Formats.count(search.episodes()) + ", of which " + Formats.count(search.passed()) + " passed");
        facts.put("Time in episodes", Formats.duration(search.millis() * 1_000_000));
        facts.put("Operations", Formats.count(search.operations()));
        facts.put(
                "Workloads",
                search.inScope(Entry.Scope::workloads).stream()
                        .map(name -> name + " " + search.workloads().getOrDefault(name, 0L))
                        .collect(Collectors.joining(", ")));
        facts.put("Failover time", search.failover() == 0 ? "" : Formats.duration(search.failover() * 1_000_000));
        List<Entry.Start> starts = search.starts();
        for (Entry.Start start : starts) {
            facts.put("Last started", start.started());
            facts.put("Build of the store", start.build());
            facts.put("Minos", start.version());
        }
        List<String> commands = starts.subList(Math.max(0, starts.size() - MAX_COMMANDS), starts.size()).stream()
                .map(start -> start.command() + "   # seed " + start.seed() + ", shard " + start.shard())
                .toList();
        Markup totals = Page.facts("Totals", facts);
        return Markup.of(
                "<section class=\"run\" id=\"tried\"><h2>What was tried</h2>{}{}</section>", totals, block(commands));
    }

    private Markup strategies() {
        List<Markup> rows = new ArrayList<>();
        search.strategies().forEach((name, totals) -> {
            Stream<String> counts = Stream.of(
                            totals.episodes(),
                            totals.judged(),
                            totals.plannedFaults(),
                            totals.faults(),
                            totals.leaderChanges(),
                            totals.firstFindings())
                    .map(count -> Formats.count(count));
            List<Markup> cells = Stream.concat(Stream.of(Formats.duration(totals.millis() * 1_000_000)), counts)
                    .map(text -> Markup.of("<td class=\"n\">{}</td>", text))
                    .toList();
            rows.add(Markup.of("<tr><th scope=\"row\">{}</th>{}</tr>", Formats.visible(name, 40), cells));
        });
        List<String> columns = List.of(
                "time", "episodes", "with a verdict", "planned faults", "faults", "elections", "first findings");
        String hint = "Faults count only if they took effect, and like elections only in episodes with a verdict.";
        return table("strategies", "Strategies", hint, "strategy", columns, rows);
    }

    private Markup replication() {
        Map<String, Long> counts = search.replication().counts();
        List<Markup> rows = counts.keySet().stream()
                .map(name -> row(
                        name + ": " + Situation.describe(name),
                        List.of(name),
                        counts.getOrDefault(name, 0L) == 0 ? Map.of() : counts))
                .toList();
        String hint = "The number of episodes with a verdict that reached the situation.";
        return table("replication", "Situations of replication", hint, "situation", List.of("episodes"), rows);
    }

    private Markup situations() {
        List<String> events = Stream.concat(
                        search.inScope(Entry.Scope::events).stream(), search.events().keySet().stream())
                .distinct()
                .toList();
        List<String> columns =
                Stream.concat(Stream.of("no event"), events.stream()).toList();
        List<Markup> rows = new ArrayList<>();
        for (String fault : search.inScope(Entry.Scope::faults)) {
            Stream<String> keys =
                    Stream.concat(Stream.of(fault), events.stream().map(event -> fault + " " + event));
            rows.add(row(FaultText.name(fault), keys.toList(), search.situations()));
        }
        rows.add(Markup.of(
                "<tr><th scope=\"row\">episodes with the event</th><td></td>{}</tr>", cells(events, search.events())));
        String hint =
                "The number of episodes with a verdict in which the fault struck while the event was in progress.";
        return table("situations", "Faults against events", hint, "fault", columns, rows);
    }

    private Markup pairs() {
        Coverage coverage = search.coverage();
        List<Markup> rows = coverage.workloads().stream()
                .filter(name -> !coverage.families().isEmpty())
                .map(name -> row(name, coverage.families(), coverage.met().getOrDefault(name, Map.of())))
                .toList();
        String hint =
                "The number of episodes with a verdict in which the workload met a fault of the family, on a full cluster.";
        return table("pairs", "Workloads against faults", hint, "workload", coverage.families(), rows);
    }

    private Markup steps() {
        List<String> faults = search.steps().byStep().values().stream()
                .flatMap(struck -> struck.keySet().stream())
                .distinct()
                .sorted()
                .toList();
        String all = Formats.count(search.steps().byStep().size(), "step");
        String hint =
                "The steps by which the store changes its files, and the number of episodes with a verdict in which a fault struck there.";
        List<Markup> rows = new ArrayList<>();
        List<Markup> missed = new ArrayList<>();
        search.steps().byStep().forEach((step, counts) -> {
            if (counts.isEmpty()) {
                missed.add(Markup.of("<li>{}</li>", Formats.visible(step, 300)));
            } else {
                rows.add(row(step, faults, counts));
            }
        });
        String heading = "Crash points: " + search.steps().struck() + " of " + all + " struck";
        Markup folded = Markup.of(
                "{}<details><summary>{} not struck</summary><ul>{}</ul></details>",
                Markup.when(rows.isEmpty(), Markup.of("<h3>{}</h3>", heading)),
                Formats.count(missed.size(), "step"),
                missed);
        return Markup.of(
                "{}{}", table("steps", heading, hint, "step", faults, rows), Markup.when(!missed.isEmpty(), folded));
    }

    private static Markup table(
            String id, String heading, String hint, String corner, List<String> columns, List<Markup> rows) {
        List<Markup> headings = columns.stream()
                .map(name -> Markup.of("<th scope=\"col\" class=\"n\">{}</th>", Formats.visible(name, 40)))
                .toList();
        return Markup.when(!rows.isEmpty(), Markup.of("""
                <section id="{}"><h3 id="{}-heading">{}</h3>
                <p class="hint">{}</p>
                <div class="scroll" tabindex="0" role="group" aria-labelledby="{}-heading"><table>
                <thead><tr><th scope="col">{}</th>{}</tr></thead><tbody>{}</tbody></table></div></section>
                """, id, id, heading, hint, id, corner, headings, rows));
    }

    private static Markup row(String name, List<String> keys, Map<String, Long> counts) {
        return Markup.of("<tr><th scope=\"row\">{}</th>{}</tr>", Formats.visible(name, 300), cells(keys, counts));
    }

    private static List<Markup> cells(List<String> keys, Map<String, Long> counts) {
        return keys.stream()
                .map(key -> counts.containsKey(key)
                        ? Markup.of("<td class=\"n\">{}</td>", Formats.count(counts.getOrDefault(key, 0L)))
                        : Markup.of("<td class=\"n undecided\">never</td>"))
                .toList();
    }

    private static Markup list(String heading, List<String> items) {
        Stream<Markup> lines = items.stream().map(item -> Markup.of("<li>{}</li>", Formats.visible(item, 4000)));
        return Markup.when(
                !items.isEmpty(), Markup.of("<section><h3>{}</h3><ul>{}</ul></section>", heading, lines.toList()));
    }
}
