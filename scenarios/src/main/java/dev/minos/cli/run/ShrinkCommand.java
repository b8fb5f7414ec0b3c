package dev.minos.cli.run;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.Interruption;
import dev.minos.cli.support.Narration;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.OutOption;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.explain.Story;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.shrink.Replay;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.scenario.internal.shrink.Reproducer;
import dev.minos.scenario.internal.shrink.Reproduction;
import dev.minos.search.finding.BugReport;
import dev.minos.testbed.Clusters;
import dev.minos.testbed.Links;
import dev.minos.testbed.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos shrink}. */
@Command(
        name = "shrink",
        description = "Find a small scenario that reproduces a failed run nearly every time, and print it.")
public final class ShrinkCommand extends Subcommand {
    private static final int MOST = 1000;
    private static final Duration USUAL_TIME = Duration.ofMinutes(3);

    @Parameters(
            paramLabel = "RUN",
            description = "Directory of a single failed run or of a finding, or a finding's file in it.")
    private Path run = Path.of("");

    @Option(
            names = "--times",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of replays on fresh clusters that confirm a result. Default: ${DEFAULT-VALUE}.")
    private int times;

    @Option(
            names = "--trials",
            paramLabel = "N",
            defaultValue = "50",
            description = "Maximum number of candidates to try. Default: ${DEFAULT-VALUE}.")
    private int trials;

    @Option(
            names = "--time",
            paramLabel = "5m",
            description =
                    "Time limit, after which the best result so far is printed. Default: 3m, or longer if nothing has failed by then.")
    private @Nullable String time;

    @Mixin
    private NamedRun named = new NamedRun();

    @Mixin
    private OutOption out = new OutOption();

    @Mixin
    private ComposeOptions compose = new ComposeOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        OptionValues.within("--times", times, 1, MOST);
        OptionValues.within("--trials", trials, 1, MOST);
        Duration longest = Reproducer.Budget.NO_TIME_LIMIT;
        Reproducer.Budget budget = time == null
                ? new Reproducer.Budget(USUAL_TIME, longest, times, trials)
                : new Reproducer.Budget(OptionValues.duration("--time", time, longest), times, trials);
        RecordedFailure failure = RecordedFailure.of(run);

        Replay recorded = Replay.of(failure.run());
        FailureKind kind = failure.kind();
        if (kind == null) {
            throw new UsageException("The store did not fail in " + run + ", so there is nothing to shrink.");
        }
        Place place =
                named.place(failure.run().files(), compose, spec.commandLine().getErr());

        if (Relaunch.isDue(
                place, recorded.packets(), Stream.of(recorded.scenario().needs()))) {
            return Relaunch.call(spec, place);
        }
        // Standard output has only the scenario, which is data.
        Narration narration = new Narration(spec.commandLine(), place.store().secrets(), true);
        named.noteChange(failure, place, spec.commandLine().getErr());
        boolean isTolerated = !recorded.outcome().equals(Conclusion.VIOLATED.text());
        narration
                .console()
                .say(
                        "target   ",
                        Story.of(failure.run(), kind).title()
                                + (isTolerated ? ", which its scenario expects or allows" : ""));
        return narration.around(() -> shrink(failure, kind, place, budget, narration));
    }

    private int shrink(
            RecordedFailure failure, FailureKind kind, Place place, Reproducer.Budget budget, Narration narration)
            throws IOException, InterruptedException {
        Replay recorded = Replay.of(failure.run());
        Console console = narration.console();
        RunDirectory directory = RunDirectory.create(out.path(), "shrink", Instant.now(), recorded.seed());
        Files.writeString(directory.path().resolve(RecordedFailure.COMMANDS), failure.commands());
        AtomicInteger runs = new AtomicInteger();
        console.show("run 1");
        Consumer<String> progress = line -> {
            Console.Status status = new Console.Status(line, "run " + (runs.incrementAndGet() + 1));
            console.show(() -> status);
        };
        Reproducer.Workplace workplace = new Reproducer.Workplace(setup(recorded, place), directory.path(), progress);
        Reproducer reproducer = Reproducer.of(failure.run().files().path(), kind, true, workplace);
        try (Interruption interruption = Interruption.of(reproducer::interrupt)) {
            Reproduction result = reproducer.shrink(budget);
            console.close();
            if (!result.isReproduced()) {
                narration.result(
                        Conclusion.UNKNOWN,
                        "the failure did not recur in " + Plural.count(runs.get(), "run") + ". Try a larger --times"
                                + (time == null ? "." : " or --time."));
                return ExitCode.UNKNOWN;
            }
            Path file = result.write(directory.path());
            spec.commandLine().getOut().print(ScenarioYaml.text(result.scenario()));
            spec.commandLine().getOut().flush();
            narration.labelled(
                    "scenario",
                    ReplayLine.on(named.system(), file, failure.run().files()));
            if (result.latest() != null) {
                narration.labelled(
                        "summary",
                        BugReport.write(result, kind, file, place.store().secrets()));
            }
            narration.labelled("next", ReplayLine.command("replay", directory.path(), out.path()) + " --times 3");
            narration.result(Conclusion.EXPECTED, summary(result));
            interruption.exitCode(ExitCode.AS_EXPECTED);
            return ExitCode.AS_EXPECTED;
        }
    }

    private ScenarioRun.Setup setup(Replay recorded, Place place) {
        return new ScenarioRun.Setup(
                recorded.seed(),
                "shrink",
                String.join(" ", spec.commandLine().getParseResult().originalArgs()),
                new Clusters(place, recorded.seed(), Links.of(recorded), null),
                Console.silent());
    }

    private static String summary(Reproduction result) {
        String faults = result.failsWithoutFaults()
                ? "no fault is needed"
                : "shrunk to " + Plural.count(result.scenario().plan().steps().size(), "fault");
        return faults + (result.minimal() ? "" : " so far") + ", "
                + result.rate().text() + ".";
    }
}
