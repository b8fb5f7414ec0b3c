package dev.minos.search.finding;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.explain.JUnitXml;
import dev.minos.scenario.internal.explain.ViolationText;
import dev.minos.scenario.internal.judge.failure.CrashKey;
import dev.minos.scenario.internal.shrink.ReplayLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Findings as text: for the terminal and for CI servers. */
public final class FindingText {

    static final String SNIPPET = "known.yaml";

    private FindingText() {}

    public static String title(Entry.Finding finding) {
        String title = finding.details().title().isEmpty()
                ? finding.description()
                : finding.details().title();
        return Stream.concat(Stream.of(title), finding.details().conditions().stream())
                .collect(Collectors.joining(", "));
    }

    /** Returns what happened. The verdict on a crash would repeat its log for each node. */
    public static List<String> evidence(Entry.Finding finding) {
        List<String> trace = finding.details().trace();
        List<String> lines = new ArrayList<>(trace.isEmpty() ? List.of(finding.sentence()) : List.of());
        finding.counterexample().stream()
                .filter(text -> !text.isBlank()
                        && ViolationText.quoted(text, finding.sentence()).isEmpty())
                .forEach(text -> lines.add(text.replaceFirst("^  ", "")));
        trace.forEach(line -> lines.add("log      " + line.replace("\t", "    ")));
        finding.details().story().forEach(line -> lines.add("story    " + line));
        return lines;
    }

    /** Returns what it takes to see the finding again. */
    public static List<String> conditions(Entry.Finding finding) {
        Entry.Reproduction reproduction = finding.reproduction();
        List<String> lines = new ArrayList<>(List.of("needs    " + needs(finding)));
        if (!reproduction.remark().isEmpty()
                && (reproduction.withoutFaults() || reproduction.plan().isEmpty())) {
            lines.add("faults   " + reproduction.remark());
        }
        if (!finding.details().settings().isEmpty()) {
            lines.add("settings " + settings(finding));
        }
        if (reproduction.replays() > 0) {
            lines.add("rate     " + reproduction.text());
        }
        return lines;
    }

    /** Returns the command that measures how often a finding fails, and then leads on to its fix. */
    public static String replay(FindingGroup group) {
        LocatedFinding first = group.episodes().get(0);
        // A run's directory stands for its first finding.
        boolean isFurther = first.scenario().getFileName().toString().startsWith("finding-");
        return ReplayLine.command("replay", isFurther ? first.scenario() : first.run()) + " --times 3";
    }

    /** Returns a new finding in one line. */
    public static String headline(Entry.Finding finding) {
        return "New: " + finding.description() + " (" + finding.id() + "); needs " + needs(finding) + ".";
    }

    static String settings(Entry.Finding finding) {
        return "that differ from the defaults: "
                + String.join(", ", finding.details().settings());
    }

    static String needs(Entry.Finding finding) {
        if (finding.reproduction().plan().isEmpty() && !finding.faults().isEmpty()) {
            return "no fault of its scenario, although its cluster also met " + String.join(", ", finding.faults());
        }
        return finding.faults().isEmpty()
                ? "no fault"
                : (finding.minimal() ? "" : "at most ")
                        + String.join(", ", finding.faults())
                        + (finding.call().isEmpty() ? "" : ", at the call '" + finding.call() + "'");
    }

    /**
     * Returns the lines on reporting and accepting a finding.
     *
     * @param all the new findings, in the order of their numbers
     */
    public static List<String> nextSteps(FindingGroup group, List<FindingGroup> all, Path knownFile) {
        List<String> lines = new ArrayList<>();
        lines.add("  summary  " + group.episodes().get(0).summary());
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

    /**
     * Returns the name of a finding's episode. The runs of an episode's other workloads have its name, followed by a
     * number.
     */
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

            for (LocatedFinding one : own.isEmpty() ? run.getValue() : own) {
                entries.append(KnownFindings.snippet(one));
                Files.writeString(
                        one.summary(), BugReport.of(one, search.starts().get(0)).markdown(BugReport.BESIDE));
            }
            Files.writeString(run.getKey().resolve(SNIPPET), entries);
        }
    }

    /** Returns the search as JUnit XML. The search is one test case, and each finding is another. */
    public static String junit(SearchRecord search) {
        List<JUnitXml.Check> checks = new ArrayList<>();
        checks.add(new JUnitXml.Check("as expected", search.conclusion(), search.sentence(), search.remarks()));
        for (FindingGroup group :
                search.groups().stream().filter(FindingGroup::isNew).toList()) {
            Entry.Finding one = group.finding();
            String name = one.id() + ": " + one.description();
            List<String> lines = new ArrayList<>(evidence(one));
            lines.addAll(conditions(one));
            lines.add("run      " + group.episodes().get(0).command());
            checks.add(new JUnitXml.Check(name, Conclusion.VIOLATED, one.description(), lines));
        }
        for (String name : search.known().keySet()) {
            checks.add(new JUnitXml.Check(name, null, "Known: " + search.reason(name), List.of()));
        }
        String system =
                search.starts().isEmpty() ? "" : "-" + search.starts().get(0).system();
        return JUnitXml.ofChecks("search" + system, checks, search.millis());
    }
}
