package dev.minos.cli.run;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Engine;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Verdict;
import dev.minos.cli.support.Interruption;
import dev.minos.cli.support.Narration;
import dev.minos.cli.support.UsageException;
import dev.minos.history.History;
import dev.minos.report.LiveServer;
import dev.minos.report.ReportPage;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.SuiteRun;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.explain.ResultsJson;
import dev.minos.scenario.internal.record.MaskedText;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.search.strategy.Nightly;
import dev.minos.testbed.Clusters;
import dev.minos.testbed.Links;
import dev.minos.testbed.Place;
import java.io.IOException;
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

    private final CommandSpec spec;
    private final Place place;
    private final long seed;
    private final Path out;
    private final Style style;
    private final Narration narration;
    private @Nullable Replaying replaying;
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

    /** Prints the next step and the result of replays, given those that began. */
    interface Replaying {
        void conclude(List<RunResult> begun, Conclusion outcome, Narration narration) throws IOException;
    }

    Running(CommandSpec spec, Place place, long seed, Path out, Style style) {
        this.spec = spec;
        this.place = place;
        this.seed = seed;
        this.out = out;
        this.style = style;
        this.narration = new Narration(spec.commandLine(), place.store().secrets(), style.json());
    }

    /** Makes the scenarios replays of one run. After Ctrl-C, the process ends before {@link #perform} returns. */
    Running asReplays(Replaying ending) {
        replaying = ending;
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

    /** Runs a suite, writes its page, and returns the exit code. */
    int perform(Suite suite) throws InterruptedException {
        return narration.around(() -> perform(suite, clusters(null)));
    }

    /** Runs a suite like {@link #perform(Suite)}, but checks a system file against the first cluster before any client starts. */
    int performAfterPreflight(Suite suite) throws InterruptedException {
        return narration.around(() -> perform(suite, clusters(narration.console()::say)));
    }

    private Clusters clusters(@Nullable Consumer<String> preflight) {
        Clusters clusters = new Clusters(place, seed, style.links(), preflight);
        return spec.commandLine().getParseResult().hasMatchedOption("--clients") ? clusters.keepingLoads() : clusters;
    }

    private int perform(Suite suite, Systems systems) throws IOException, InterruptedException {
        boolean drawsByOne = isOne(suite) || suite.scenarios().stream().allMatch(one -> one.seed() == null);
        narration.console().line("seed " + seed + (drawsByOne ? "" : "  (for scenarios without a seed of their own)"));
        RunDirectory directory = RunDirectory.create(out, suite.name(), Instant.now(), seed);
        ScenarioRun.Setup setup = new ScenarioRun.Setup(
                seed,
                isOne(suite) ? null : suite.name(),
                String.join(" ", spec.commandLine().getParseResult().originalArgs()),
                systems,
                narration.console());
        if (suite.name().equals(Nightly.NAME)) {
            setup = setup.withDrawnFaults();
        }
        return perform(suite, setup, directory);
    }

    /** Runs a suite in a directory. A live page that follows the runs changes neither them nor their results. */
    private int perform(Suite suite, ScenarioRun.Setup setup, RunDirectory directory)
            throws IOException, InterruptedException {
        boolean isWatched = style.livePort() >= 0;
        SuiteText text = new SuiteText(narration, suite, scenario -> label(scenario, suite));
        LiveRuns live =
                new LiveRuns(suite, seed, directory.path(), place.store().secrets());
        SuiteRun fresh = new SuiteRun(suite, isWatched ? setup.watchedBy(live::began) : setup, directory, result -> {
            live.ended(result);
            if (wasRun(result, suite, directory)) {
                text.row(result);
            }
        });
        SuiteRun run = style.reusesClusters() ? fresh.reusingClusters() : fresh;
        run.checkWith(engine);
        live.stopsBy(run::interrupt);
        try (Interruption interruption = Interruption.of(live::stop);
                LiveServer server = isWatched ? LiveServer.start(live, style.livePort()) : null) {
            if (server != null) {
                narration.labelled("live", server.address());
            }
            List<RunResult> results = run.run();
            live.over();
            Conclusion outcome =
                    Conclusion.worst(results.stream().map(RunResult::conclusion).toList());
            interruption.exitCode(outcome.exitCode());
            Path page = conclude(text, suite, results, directory);
            if (server != null && page != null) {
                server.finish(page);
            }
            return outcome.exitCode();
        }
    }

    private String label(Scenario scenario, Suite suite) {
        List<String> names = suite.scenarios().stream().map(Scenario::name).toList();
        return replaying == null
                ? scenario.name()
                : "replay " + (names.indexOf(scenario.name()) + 1) + " of " + names.size();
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
            narration.labelled("report", "none: the history is too long");
            return null;
        }
        try {
            Path page = ReportPage.write(directory.path());
            narration.labelled("report", directory.path().resolve(ReportPage.FILE));
            return page;
        } catch (IOException e) {
            narration.labelled("report", "none: " + Reason.of(e));
            return null;
        }
    }

    /** Prints the end of the output, and returns the page of the runs, or null if there is none. */
    private @Nullable Path conclude(SuiteText text, Suite suite, List<RunResult> results, RunDirectory directory)
            throws IOException {
        narration.console().show("writing the report");
        List<RunResult> begun = results.stream()
                .filter(result -> wasRun(result, suite, directory))
                .toList();
        Conclusion outcome =
                Conclusion.worst(results.stream().map(RunResult::conclusion).toList());
        text.conclude(
                begun,
                outcome == Conclusion.EXPECTED && replaying == null,
                place.carriesMessages() ? "the protocol does not allow" : "no rule of the system file matches");
        Path page = page(suite, directory);
        if (replaying == null) {
            text.end(results, begun, out);
        } else {
            replaying.conclude(begun, outcome, narration);
        }
        // The document comes last, for a program that reads both streams as one.
        if (style.json()) {
            String document = ResultsJson.of(suite, seed, directory.path(), page, results);
            spec.commandLine().getOut().print(new MaskedText(place.store().secrets()).json(document));
            spec.commandLine().getOut().flush();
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

    /** Returns whether one scenario was asked for, and not a suite that happens to have one. */
    private static boolean isOne(Suite suite) {
        return suite.scenarios().size() == 1
                && suite.skipped().isEmpty()
                && suite.name().equals(suite.scenarios().get(0).name());
    }
}
