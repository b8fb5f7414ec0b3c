package dev.minos.cli.command;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UnreadableInputException;
import dev.minos.cli.support.UsageException;
import dev.minos.report.ComparisonPage;
import dev.minos.report.ReportPage;
import dev.minos.scenario.internal.judge.stored.Standing;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.FindingGroup;
import dev.minos.search.finding.FindingText;
import dev.minos.search.finding.Journal;
import dev.minos.search.finding.SearchDirectory;
import dev.minos.search.finding.SearchPage;
import dev.minos.search.finding.SearchRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos report}. */
@Command(
        name = "report",
        description = "Regenerate the report of a run from its files, compare two runs, or merge searches.")
final class ReportCommand extends Subcommand {
    @Parameters(
            index = "0",
            paramLabel = "RUN",
            defaultValue = "runs/latest",
            description = "Run directory. Default: ${DEFAULT-VALUE}.")
    private Path run = Path.of("runs", "latest");

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "AFTER",
            description = "A second run, to compare with the first; or more directories of searches.")
    private List<Path> more = new ArrayList<>();

    @Option(
            names = "--exit-code",
            description =
                    "Exit with the outcome: 1 for a violation or a new finding, 2 if too little was tested and 3 if the testbed failed.")
    private boolean exitsWithVerdict;

    @Override
    public Integer call() throws IOException {
        if (!SearchDirectory.searchesIn(run).isEmpty()) {
            try {
                return merge();
            } catch (Journal.Damaged e) {
                throw new UnreadableInputException(String.valueOf(e.getMessage()));
            }
        }

        if (more.size() > 1) {
            throw new UsageException("Only two runs can be compared, and " + run + " is not a search.");
        }
        Path after = more.isEmpty() ? null : more.get(0);
        check(run);
        if (after != null) {
            check(after);
        }
        if (after != null) {
            ComparisonPage.Result comparison =
                    ComparisonPage.compare(run, after, spec.commandLine().getErr()::println);
            spec.commandLine().getOut().println(comparison.file());
            return exitsWithVerdict ? comparison.outcome().exitCode() : ExitCode.AS_EXPECTED;
        }
        Standing standing = Standing.of(run);
        ReportPage.Written page = ReportPage.recheck(run);
        if (!standing.hasEnded()) {
            spec.commandLine().getErr().println(standing.sentence());
        }
        spec.commandLine().getOut().println(page.file());
        return exitsWithVerdict ? page.outcome().exitCode() : ExitCode.AS_EXPECTED;
    }

    private int merge() throws IOException {
        List<Path> searches = new ArrayList<>(SearchDirectory.searchesIn(run));
        for (Path directory : more) {
            List<Path> found = SearchDirectory.searchesIn(directory);
            if (found.isEmpty()) {
                throw new UsageException("There is no search in " + directory + ".");
            }
            searches.addAll(found);
        }
        SearchRecord all = exitsWithVerdict ? SearchRecord.merge(searches) : SearchRecord.read(searches);
        List<String> systems =
                all.starts().stream().map(Entry.Start::system).distinct().toList();
        if (searches.size() > 1 && systems.size() > 1) {
            throw new UsageException("Only searches of one system can be merged, and these are of "
                    + String.join(", ", systems) + ". Name the directories of one, such as " + searches.get(0) + ".");
        }
        Path page = searches.size() == 1 ? searches.get(0).resolve("report.html") : run.resolve("merged.html");
        Files.writeString(
                page.resolveSibling(searches.size() == 1 ? "junit.xml" : "merged.xml"), FindingText.junit(all));
        Stream<String> fresh =
                all.groups().stream().filter(FindingGroup::isNew).map(group -> FindingText.headline(group, all));
        // Text from a journal must not move the cursor.
        Stream.concat(
                        Stream.of(all.sentence()),
                        Stream.concat(fresh, all.remarks().stream()).map(line -> "  " + line))
                .forEach(line -> spec.commandLine().getErr().println(line.replaceAll("\\p{Cntrl}", "?")));
        spec.commandLine().getOut().println(SearchPage.write(all, page));
        return exitsWithVerdict ? all.conclusion().exitCode() : ExitCode.AS_EXPECTED;
    }

    private static void check(Path run) {
        if (!Files.isDirectory(run)) {
            throw new UsageException("There is no run " + run + ".");
        }
        if (!Files.exists(run.resolve("run.json")) && !Files.exists(run.resolve("suite.json"))) {
            throw new UsageException(run + " is not a run directory: it has neither run.json nor suite.json.");
        }
    }
}
