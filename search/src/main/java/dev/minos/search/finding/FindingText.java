package dev.minos.search.finding;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.explain.JUnitXml;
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

    /** Returns the title of a finding as it is announced, before its replays. */
    public static String title(Entry.Finding finding) {
        return finding.headline();
    }

    /** Returns the title of a group, which no other of the search has. */
    public static String title(FindingGroup group, SearchRecord search) {
        Entry.Finding finding = group.finding();
        boolean isShared = search.groups().stream()
                        .filter(other ->
                                other.isNew() && other.finding().headline().equals(finding.headline()))
                        .count()
                > 1;
        return withConditions(
                isShared ? finding.description() + " (" + finding.id() + ")" : finding.headline(), finding);
    }

    static String withConditions(String title, Entry.Finding finding) {
        return Stream.concat(Stream.of(title), finding.details().conditions().stream())
                .collect(Collectors.joining(", "));
    }

    public static String happened(Entry.Finding finding) {
        return finding.happened();
    }

    /** Returns the command that measures how often a finding fails, and then leads on to its fix. */
    public static String replay(FindingGroup group) {
        LocatedFinding first = group.episodes().get(0);
        // A run's directory stands for its first finding.
        boolean isFurther = first.scenario().getFileName().toString().startsWith("finding-");
        return ReplayLine.command("replay", isFurther ? first.scenario() : first.run()) + " --times 3";
    }

    /** Returns a new finding in one line. */
    public static String headline(FindingGroup group, SearchRecord search) {
        return "New: " + title(group, search) + " (" + group.finding().id() + ").";
    }

    /** Returns the command that adds the entries of these findings to a file of known findings. */
    public static String accept(List<FindingGroup> groups, Path knownFile) {
        return groups.stream()
                .map(group -> ReplayLine.word(group.episodes().get(0).run().resolve(SNIPPET)))
                .distinct()
                .collect(Collectors.joining(" ", "cat ", " >> " + ReplayLine.word(knownFile)));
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
                for (LocatedFinding alike : own.isEmpty()
                        ? List.of(one)
                        : search.groupOf(one.finding()).distinct()) {
                    entries.append(KnownFindings.snippet(alike));
                }
                Files.writeString(
                        one.summary(), BugReport.of(one, search.starts().get(0)).markdown());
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
            List<String> lines = new ArrayList<>(List.of(one.happened()));
            Stream.of(one.details().story(), one.counterexample(), one.details().trace())
                    .forEach(lines::addAll);
            lines.add(
                    "It needs " + needs(one) + ", and was " + one.reproduction().text() + ".");
            lines.add(group.episodes().get(0).command());
            checks.add(new JUnitXml.Check(name, Conclusion.VIOLATED, title(group, search), lines));
        }
        for (String name : search.known().keySet()) {
            checks.add(new JUnitXml.Check(name, null, "Known: " + search.reason(name), List.of()));
        }
        String system =
                search.starts().isEmpty() ? "" : "-" + search.starts().get(0).system();
        return JUnitXml.ofChecks("search" + system, checks, search.millis());
    }
}
