package dev.minos.search.internal.finding;

import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.failure.CrashKey;
import dev.minos.scenario.internal.output.JUnitXml;
import dev.minos.scenario.internal.result.ViolationText;
import dev.minos.scenario.internal.shrink.ReplayLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Findings as text: for the terminal, for a bug tracker and for CI servers. */
public final class FindingText {
    static final String SUMMARY = "summary.md";
    static final String SNIPPET = "known.yaml";

    private FindingText() {}

    /** Returns what happened, and how to see it again. */
    public static List<String> lines(LocatedFinding located) {
        Entry.Finding finding = located.finding();
        Entry.Reproduction reproduction = finding.reproduction();
        List<String> lines = new ArrayList<>(List.of("  " + finding.sentence()));
        finding.counterexample().stream()
                .filter(text -> ViolationText.quoted(text, finding.sentence()).isEmpty())
                .forEach(lines::add);
        finding.details().trace().forEach(line -> lines.add("  log      " + line.replace("\t", "    ")));
        if (!finding.cause().isEmpty()) {
            lines.add("  cause    " + finding.cause());
        }
        if (!reproduction.remark().isEmpty()) {
            lines.add("  faults   " + reproduction.remark());
        }
        reproduction.shown().forEach(step -> lines.add("  fault    " + step));
        lines.add("  needs    " + needs(finding));
        if (!finding.details().settings().isEmpty()) {
            lines.add("  settings " + settings(finding));
        }
        lines.add("  run      " + located.command());
        lines.add("  rate     " + reproduction.text());
        return lines;
    }

    /** Returns a new finding in one line. */
    public static String headline(Entry.Finding finding) {
        return "New: " + finding.description() + " (" + finding.id() + "); needs " + needs(finding) + ".";
    }

    static String settings(Entry.Finding finding) {
        return "changed by the search: " + String.join(", ", finding.details().settings());
    }

    static String needs(Entry.Finding finding) {
        return finding.faults().isEmpty()
                ? "no fault"
                : (finding.minimal() ? "" : "at most ")
                        + String.join(", ", finding.faults())
                        + (finding.call().isEmpty() ? "" : ", at the call '" + finding.call() + "'");
    }

    /**
     * Returns the commands that lead from a finding to its fix, and its files.
     *
     * @param all the new findings, in the order of their numbers
     */
    public static List<String> nextSteps(FindingGroup group, List<FindingGroup> all, Path knownFile) {
        Path run = group.episodes().get(0).run();
        List<String> lines = new ArrayList<>();
        Path scenario = group.episodes().get(0).scenario();
        // A run's directory stands for its first finding.
        Path target = scenario.getFileName().toString().startsWith("finding-") ? scenario : run;
        lines.add("  replay   " + ReplayLine.command("replay", target) + " --times 3");
        lines.add("  shrink   " + ReplayLine.command("shrink", target));
        lines.add("  summary  " + run.resolve(SUMMARY));
        group.episodes().stream().skip(1).forEach(other -> lines.add("  also in  " + other.run()));
        String file = ReplayLine.word(knownFile);
        List<FindingGroup> together = all.stream()
                .filter(other -> episodeOf(other).equals(episodeOf(group)))
                .toList();
        if (together.get(0).equals(group)) {
            String snippets = together.stream()
                    .map(other -> ReplayLine.word(other.episodes().get(0).run().resolve(SNIPPET)))
                    .distinct()
                    .collect(Collectors.joining(" "));
            String reasons = together.size() == 1
                    ? "its reason"
                    : "the reasons of this episode's " + together.size() + " findings";
            lines.add("  accept   cat " + snippets + " >> " + file);
            lines.add("           then fill in " + reasons + ", and search with --known " + file);
        } else {
            lines.add("  entry    added by the command of finding " + (all.indexOf(together.get(0)) + 1));
        }
        if (Identity.is(CrashKey.CODE_ONLY, group.finding().key())) {
            lines.add("           an exit code alone matches nothing, so also set 'log' or 'any-cause: true'");
        }
        return lines;
    }

    /** The runs of an episode's other workloads have its name, followed by a number. */
    private static String episodeOf(FindingGroup group) {
        return group.finding().run().replaceFirst("^(episode-\\d+-\\w+)-\\d+$", "$1");
    }

    /**
     * Writes the summary and the entries of each kept run. A run that speaks for new findings has only those, so that
     * the printed commands add no entry twice.
     */
    static void writeFiles(SearchRecord search) throws IOException {
        List<Entry.Finding> fresh = search.newFindings();
        Map<Path, List<LocatedFinding>> runs = search.groups().stream()
                .flatMap(group -> group.episodes().stream())
                .filter(one -> Files.isDirectory(one.run()))
                .collect(Collectors.groupingBy(LocatedFinding::run));
        for (Map.Entry<Path, List<LocatedFinding>> run : runs.entrySet()) {
            List<LocatedFinding> own = run.getValue().stream()
                    .filter(one -> fresh.contains(one.finding()))
                    .toList();
            StringBuilder entries = new StringBuilder();
            List<String> summaries = new ArrayList<>();
            for (LocatedFinding one : own.isEmpty() ? run.getValue() : own) {
                entries.append(KnownFindings.snippet(one));
                summaries.add(markdown(one, search.starts().get(0)));
            }
            Files.writeString(run.getKey().resolve(SNIPPET), entries);
            Files.writeString(run.getKey().resolve(SUMMARY), String.join("\n", summaries));
        }
    }

    /** Whatever a store or a user wrote is in a code span or an indented block, where Markdown has no markup. */
    static String markdown(LocatedFinding located, Entry.Start start) {
        Entry.Finding finding = located.finding();
        List<String> lines = new ArrayList<>(List.of(
                "  store    " + start.system(),
                "  build    " + (start.build().isEmpty() ? "not given with --store-build" : start.build()),
                "  found    " + start.started() + " by Minos " + start.version() + ", as " + finding.id(),
                "  search   " + start.command() + "   # seed " + start.seed(),
                ""));
        // The directory is elsewhere after a download. A command has it as the start of a word, which may be quoted.
        String directory = ReplayLine.word(located.run()).replaceAll("^'|'$", "");
        lines(located).forEach(line -> lines.add(line.replace(directory, "EPISODE")));
        lines.add("  files    EPISODE stands for the directory of this summary, " + finding.run());
        return "# `" + Formats.visible(finding.description(), 300).replace('`', '\'') + "`\n\n"
                + lines.stream()
                        .map(line -> "    " + Formats.visible(line.replaceFirst("^  ", ""), 2000) + "\n")
                        .collect(Collectors.joining());
    }

    /** The search is one test case, and each finding is another. */
    public static String junit(SearchRecord search) {
        List<JUnitXml.Check> checks = new ArrayList<>();
        checks.add(new JUnitXml.Check("as expected", search.conclusion(), search.sentence(), search.remarks()));
        for (FindingGroup group :
                search.groups().stream().filter(FindingGroup::isNew).toList()) {
            Entry.Finding one = group.finding();
            String name = one.id() + ": " + one.description();
            checks.add(new JUnitXml.Check(
                    name,
                    Conclusion.VIOLATED,
                    one.description(),
                    lines(group.episodes().get(0))));
        }
        for (String name : search.known().keySet()) {
            checks.add(new JUnitXml.Check(name, null, "Known: " + search.reason(name), List.of()));
        }
        String system =
                search.starts().isEmpty() ? "" : "-" + search.starts().get(0).system();
        return JUnitXml.ofChecks("search" + system, checks, search.millis());
    }
}
