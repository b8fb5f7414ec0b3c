package dev.minos.search.internal;

import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.output.JUnitXml;
import dev.minos.scenario.internal.result.ViolationText;
import dev.minos.scenario.internal.shrink.ReplayLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Findings as text: for the terminal, for a bug tracker and for CI servers. */
public final class FindingText {
    static final String SUMMARY = "summary.md";
    static final String SNIPPET = "known.yaml";

    private FindingText() {}

    /** Returns what happened, and how to see it again. */
    public static List<String> lines(Entry.Finding finding) {
        Entry.Reproduction reproduction = finding.reproduction();
        List<String> lines = new ArrayList<>(List.of("  " + finding.sentence()));
        finding.counterexample().stream()
                .filter(text -> ViolationText.quoted(text, finding.sentence()).isEmpty())
                .forEach(lines::add);
        if (!finding.cause().isEmpty()) {
            lines.add("  cause    " + finding.cause());
        }
        if (!reproduction.remark().isEmpty()) {
            lines.add("  faults   " + reproduction.remark());
        }
        reproduction.shown().forEach(step -> lines.add("  fault    " + step));
        lines.add("  needs    " + needs(finding));
        lines.add("  replay   " + reproduction.command());
        lines.add("  rate     " + reproduction.text());
        return lines;
    }

    public static String needs(Entry.Finding finding) {
        return finding.faults().isEmpty()
                ? "no fault"
                : (finding.minimal() ? "" : "at most ") + String.join(", ", finding.faults());
    }

    /** Returns the commands that lead from a finding to its fix, and its files. */
    public static List<String> nextSteps(FindingGroup group, Path knownFile) {
        Path run = group.episodes().get(0).run();
        List<String> lines = new ArrayList<>();
        lines.add("  repeat   " + ReplayLine.command("replay", run) + " --times 3");
        lines.add("  shrink   " + ReplayLine.command("shrink", run));
        lines.add("  summary  " + run.resolve(SUMMARY));
        group.episodes().stream().skip(1).forEach(other -> lines.add("  also in  " + other.run()));
        String file = ReplayLine.word(knownFile);
        lines.add("  accept   cat " + ReplayLine.word(run.resolve(SNIPPET)) + " >> " + file);
        lines.add("           then fill in its reason, and search with --known " + file);
        return lines;
    }

    /** Whatever a store or a user wrote is in a code span or an indented block, where Markdown has no markup. */
    static String markdown(Entry.Finding finding, Entry.Start start) {
        List<String> lines = new ArrayList<>(List.of(
                "  store    " + start.system(),
                "  build    " + (start.build().isEmpty() ? "not given with --store-build" : start.build()),
                "  found    " + start.started() + " by Minos " + start.version() + ", as " + finding.id(),
                "  search   " + start.command() + "   # seed " + start.seed(),
                ""));
        lines.addAll(lines(finding));
        return "# `" + Formats.visible(finding.description(), 300).replace('`', '\'') + "`\n\n"
                + lines.stream()
                        .map(line -> "    " + Formats.visible(line.replaceFirst("^  ", ""), 2000) + "\n")
                        .collect(Collectors.joining());
    }

    /** The search is one test case, and each finding is another. */
    public static String junit(SearchRecord search) {
        List<JUnitXml.Check> checks = new ArrayList<>();
        checks.add(new JUnitXml.Check("as expected", search.conclusion(), search.sentence(), search.remarks()));
        for (Entry.Finding one : search.newFindings()) {
            String name = one.id() + ": " + one.description();
            checks.add(new JUnitXml.Check(name, Conclusion.VIOLATED, one.description(), lines(one)));
        }
        for (String name : search.known().keySet()) {
            checks.add(new JUnitXml.Check(name, null, "Known: " + search.reason(name), List.of()));
        }
        String system =
                search.starts().isEmpty() ? "" : "-" + search.starts().get(0).system();
        return JUnitXml.ofChecks("search" + system, checks, search.millis());
    }
}
