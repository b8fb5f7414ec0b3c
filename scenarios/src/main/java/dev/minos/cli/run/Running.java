package dev.minos.cli.run;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Engine;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Verdict;
import dev.minos.cli.support.Interruption;
import dev.minos.cli.support.MaskedOutput;
import dev.minos.cli.support.Terminal;
import dev.minos.cli.support.UsageException;
import dev.minos.drivers.maelstrom.NodeProgram;
import dev.minos.history.History;
import dev.minos.report.LiveServer;
import dev.minos.report.ReportPage;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.execute.Progress;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.SuiteRun;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.explain.ResultsJson;
import dev.minos.scenario.internal.explain.ViolationText;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.search.strategy.Nightly;
import dev.minos.system.internal.spi.UnexplainedResponses;
import dev.minos.testbed.Clusters;
import dev.minos.testbed.Links;
import dev.minos.testbed.Masking;
import dev.minos.testbed.Place;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Runs scenarios for a command: says what goes on, and at the end what it means. An instance belongs to one thread. */
final class Running {
    private static final long LONGEST_HISTORY = 100 << 20;
    private static final int MAX_UNEXPLAINED = 5;

    private final CommandSpec spec;
    private final Place place;
    private final long seed;
    private final Path out;
    private final Style style;
    private final Terminal people;
    private final PrintWriter terminal;
    private @Nullable Closing closing;
    private Engine engine = Engine.AUTO;

    /**
     * How to tell of the runs.
     *
     * @param json whether machines read the output: then it is one JSON document, and people are told on standard error
     * @param livePort where to serve the page that follows the runs, 0 for any free port; -1 for nowhere
     * @param reusesClusters whether consecutive scenarios may share a cluster
     */
    record Style(boolean json, int livePort, Links links, boolean reusesClusters) {
        static Style plain(Links links) {
            return new Style(false, -1, links, false);
        }
    }

    /** Prints the last lines, given the runs that began. */
    interface Closing {
        void accept(List<RunResult> begun) throws IOException;
    }

    Running(CommandSpec spec, Place place, long seed, Path out, Style style) {
        this.spec = spec;
        this.place = place;
        this.seed = seed;
        this.out = out;
        this.style = style;
        MaskedOutput.install(spec.commandLine(), place.store().secrets(), style.json());
        this.people = style.json()
                ? Terminal.standardError(spec.commandLine().getErr())
                : Terminal.standardOutput(spec.commandLine().getOut());
        this.terminal = people.out();
    }

    /** Replaces the next steps at the end of the output. After Ctrl-C, the process ends before {@link #perform} returns. */
    Running closingWith(Closing lastLines) {
        closing = lastLines;
        return this;
    }

    /** Tries Knossos on one write first, so that a broken installation costs no run. */
    void askKnossos() {
        History write = History.builder().invoke(0, "write", "x", "a").ok(0).build();
        if (Linearizability.check(
                        write, CheckOptions.defaults().ignoringDoubts().withEngine(Engine.KNOSSOS))
                instanceof Verdict.Unknown unknown) {
            throw new UsageException(unknown.reason() + ".");
        }
        engine = Engine.BOTH;
    }

    /** Runs a suite, writes the matrix and the page, and returns the result of each scenario. */
    List<RunResult> perform(Suite suite) throws IOException, InterruptedException {
        return perform(suite, clusters(null));
    }

    /**
     * Runs a suite like {@link #perform(Suite)}, but checks a system file against the first cluster before any client
     * starts.
     */
    List<RunResult> performAfterPreflight(Suite suite) throws IOException, InterruptedException {
        return perform(suite, clusters(this::warn));
    }

    private Clusters clusters(@Nullable Consumer<String> preflight) {
        Clusters clusters = new Clusters(place, seed, style.links(), preflight);
        return spec.commandLine().getParseResult().hasMatchedOption("--clients") ? clusters.keepingLoads() : clusters;
    }

    private void warn(String text) {
        // Replaces the progress line, if there is one.
        terminal.println((people.rewritable() ? "\r\033[K" : "") + text);
        terminal.flush();
    }

    private List<RunResult> perform(Suite suite, Systems systems) throws IOException, InterruptedException {
        boolean drawsByOne = isOne(suite) || suite.scenarios().stream().allMatch(one -> one.seed() == null);
        terminal.println("seed " + seed
                + (!spec.optionsMap().containsKey("--seed")
                        ? ""
                        : drawsByOne
                                ? "  (to repeat: --seed " + seed + ")"
                                : "  (for scenarios without a seed of their own)"));
        RunDirectory directory = RunDirectory.create(out, suite.name(), Instant.now(), seed);
        ScenarioRun.Setup setup = new ScenarioRun.Setup(
                seed,
                isOne(suite) ? null : suite.name(),
                String.join(" ", spec.commandLine().getParseResult().originalArgs()),
                systems,
                new Progress.Display(terminal, people.rewritable()));
        if (suite.name().equals(Nightly.NAME)) {
            setup = setup.withDrawnFaults();
        }
        return perform(suite, setup, directory);
    }

    /** Runs a suite in a directory. A live page that follows the runs changes neither them nor their results. */
    private List<RunResult> perform(Suite suite, ScenarioRun.Setup setup, RunDirectory directory)
            throws IOException, InterruptedException {
        boolean isWatched = style.livePort() >= 0;
        LiveRuns live =
                new LiveRuns(suite, seed, directory.path(), place.store().secrets());
        SuiteRun fresh = new SuiteRun(suite, isWatched ? setup.watchedBy(live::began) : setup, directory, result -> {
            live.ended(result);
            if (wasRun(result, suite, directory)) {
                tell(result, suite);
            }
        });
        SuiteRun run = style.reusesClusters() ? fresh.reusingClusters() : fresh;
        run.checkWith(engine);
        live.stopsBy(run::interrupt);
        try (Interruption interruption = Interruption.of(live::stop);
                LiveServer server = isWatched ? LiveServer.start(live, style.livePort()) : null) {
            if (server != null) {
                terminal.println("live     " + server.address());
                terminal.flush();
            }
            List<RunResult> results;
            try (Closeable masking = Masking.of(place.store().secrets(), directory.path(), this::warn)) {
                results = run.run();
            }
            live.over();
            interruption.exitCode(exitCode(results));
            Path page = conclude(suite, results, directory);
            if (server != null && page != null) {
                server.finish(page);
            }
            return results;
        }
    }

    static int exitCode(List<RunResult> results) {
        return Conclusion.worst(results.stream().map(RunResult::conclusion).toList())
                .exitCode();
    }

    /**
     * Writes the report and returns its path. If there is no report, it prints why and returns null, since the verdict
     * stands without it.
     */
    private @Nullable Path page(Suite suite, RunDirectory directory) throws IOException {
        boolean tooLong =
                suite.scenarios().stream().anyMatch(one -> one.timing().endless())
                        && Files.exists(directory.history())
                        && Files.size(directory.history()) > LONGEST_HISTORY;
        if (tooLong) {
            terminal.println("report   none: the history is too long");
            return null;
        }
        try {
            Path page = ReportPage.write(directory.path());
            terminal.println("report   " + page);
            return page;
        } catch (IOException e) {
            terminal.println("report   none: " + Reason.of(e));
            return null;
        }
    }

    /** Prints the summary of the runs and returns their page, or null if there is none. */
    private @Nullable Path conclude(Suite suite, List<RunResult> results, RunDirectory directory) throws IOException {
        terminal.println();
        List<RunResult> begun = results.stream()
                .filter(result -> wasRun(result, suite, directory))
                .toList();
        terminal.print(new Matrix(people.colours()).of(begun, suite.skipped()));
        if (begun.size() < results.size()) {
            terminal.println("Not run: " + (results.size() - begun.size()) + " of " + results.size()
                    + " scenarios, because the suite was interrupted.");
        }
        terminal.println();
        ModeTable comparison = new ModeTable(begun);
        List<String> rows = comparison.rows();
        if (!rows.isEmpty()) {
            rows.forEach(terminal::println);
            comparison.notes().forEach(note -> terminal.println("  " + note));
            terminal.println();
        }
        Path page = page(suite, directory);
        terminal.println("recheck  " + ReplayLine.command("check", directory.path()));
        if (closing != null) {
            closing.accept(begun);
        } else {
            NextSteps next = new NextSteps(terminal, out);
            for (Path run :
                    NextSteps.failed(results).stream().limit(NextSteps.MAX_RUNS).toList()) {
                next.afterFailure(run);
            }
        }
        terminal.flush();
        if (style.json()) {
            PrintWriter machine = spec.commandLine().getOut();
            machine.print(ResultsJson.of(suite, seed, directory.path(), page, results));
            machine.flush();
        }
        return page;
    }

    /**
     * Returns whether a scenario was started. The scenarios that an interrupted suite leaves out get no directory of
     * their own.
     */
    private static boolean wasRun(RunResult result, Suite suite, RunDirectory directory) {
        return isOne(suite) || !result.directory().equals(directory.path());
    }

    private void tell(RunResult result, Suite suite) {
        String format = result.conclusion() == Conclusion.EXPECTED ? "%-16s %s%n" : "%n%s: %s%n";
        terminal.printf(format, result.scenario().name(), result.sentence());
        String basis = result.verdict().conditions().reached().text();
        if (result.conclusion() == Conclusion.EXPECTED && !basis.isEmpty()) {
            terminal.printf("%-16s the test covered %s%n", "", basis);
        }
        String recovery = RecoveryText.of(result.windows(), RunInfo.of(result).endedNanos());
        if (!recovery.isEmpty()) {
            terminal.printf("%-16s %s%n", "", recovery);
        }
        ConditionsText.notChecked(result).forEach(line -> terminal.printf("%-16s %s%n", "", line));
        ConditionsText.of(result).forEach(line -> terminal.printf("%-16s %s%n", "", line));
        if (engine == Engine.BOTH) {
            for (ModeResult mode : result.modes()) {
                List<String> counts = mode.details().getOrDefault(Judge.KNOSSOS, List.of("was not asked"));
                terminal.printf("%-16s %s: Knossos %s%n", "", mode.mode(), String.join(", ", counts));
            }
        }
        tellNodeFailure(result);
        tellUnexplained(result);
        ViolationText.below(result).forEach(terminal::println);
        if (suite.scenarios().size() > 1 && result.conclusion() != Conclusion.EXPECTED) {
            new ModeTable(List.of(result)).rows().forEach(row -> terminal.println("  " + row));
        }
        terminal.flush();
    }

    /**
     * Prints the failure of a node program, also beside an anomaly, without what the verdict says already. A signal
     * ends the nodes too, and is no failure.
     */
    private void tellNodeFailure(RunResult result) {
        Path file = new RunDirectory(result.directory()).nodes().resolve(NodeProgram.FAILURE_FILE);
        try {
            if (result.cause() != Cause.INTERRUPTED && Files.exists(file)) {
                String text = Files.readString(file);
                String first = text.substring(0, text.indexOf(". ") + 1);
                String news =
                        result.verdict().notes().has(Note.Effect.STORE_FAILED) ? text.substring(first.length()) : text;
                news.stripLeading().lines().forEach(line -> terminal.println("  " + line));
            }
        } catch (IOException e) {
            terminal.println("  " + Reason.of(e));
        }
    }

    /**
     * Prints the responses that nothing explains. The errors of a store that has failed are its symptoms, so no rule is
     * suggested for them.
     */
    private void tellUnexplained(RunResult result) {
        List<UnexplainedResponses> unexplained = result.verdict().recorded().unexplained();
        long count = unexplained.stream().mapToLong(UnexplainedResponses::count).sum();
        if (count > 0) {
            terminal.printf(
                    "%-16s %d %s that %s (a write then counts as indeterminate, a read as failed):%n",
                    "",
                    count,
                    count == 1 ? "response" : "responses",
                    place.carriesMessages() ? "the protocol does not allow" : "no rule matches");
            unexplained.stream().limit(MAX_UNEXPLAINED).forEach(one -> terminal.printf("%-16s   %s%n", "", one.text()));
            unexplained.stream()
                    .filter(one -> result.conclusion() != Conclusion.VIOLATED)
                    .flatMap(one -> one.advice().stream())
                    .findFirst()
                    .ifPresent(advice -> terminal.printf("%-16s %s%n", "", advice));
        }
    }

    /** Returns whether one scenario was asked for, and not a suite that happens to have one. */
    private static boolean isOne(Suite suite) {
        return suite.scenarios().size() == 1
                && suite.skipped().isEmpty()
                && suite.name().equals(suite.scenarios().get(0).name());
    }
}
