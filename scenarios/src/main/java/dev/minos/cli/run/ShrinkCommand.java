package dev.minos.cli.run;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.Interruption;
import dev.minos.cli.support.MaskedOutput;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.OutOption;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.Terminal;
import dev.minos.cli.support.UsageException;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.execute.Progress;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.shrink.Replay;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.scenario.internal.shrink.Reproducer;
import dev.minos.scenario.internal.shrink.Reproduction;
import dev.minos.search.finding.BugReport;
import dev.minos.testbed.Clusters;
import dev.minos.testbed.Links;
import dev.minos.testbed.Masking;
import dev.minos.testbed.Place;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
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
        RunDirectory original = failure.run().files();
        Replay recorded = Replay.of(failure.run());
        FailureKind kind = failure.kind();
        if (kind == null) {
            throw new UsageException("The store did not fail in " + run + ", so there is nothing to shrink.");
        }
        Place place = named.place(original, compose, spec.commandLine().getErr());
        // Standard output has only the scenario, which is data.
        MaskedOutput.installForErrors(spec.commandLine(), place.store().secrets());
        PrintWriter terminal = spec.commandLine().getErr();
        if (Relaunch.isDue(
                place, recorded.packets(), Stream.of(recorded.scenario().needs()))) {
            return Relaunch.call(spec, place);
        }
        named.noteChange(failure, place, terminal);
        terminal.println("target   " + kind.description());
        if (!recorded.outcome().equals(Conclusion.VIOLATED.text())) {
            terminal.println("         this did not fail the run: its scenario expects or allows it");
        }
        RunDirectory directory = RunDirectory.create(out.path(), "shrink", Instant.now(), recorded.seed());
        Files.writeString(directory.path().resolve(RecordedFailure.COMMANDS), failure.commands());
        Reproducer.Workplace workplace =
                new Reproducer.Workplace(setup(recorded, place, terminal), directory.path(), terminal::println);
        Reproducer reproducer = Reproducer.of(original.path(), kind, true, workplace);
        try (Interruption interruption = Interruption.of(reproducer::interrupt)) {
            Reproduction result;
            try (Closeable masking = Masking.of(place.store().secrets(), directory.path(), terminal::println)) {
                result = reproducer.shrink(budget);
            }
            int code = conclude(result, directory, original, terminal);
            if (result.latest() != null) {
                Path shrunk = Objects.requireNonNullElse(failure.finding(), original.scenario());
                terminal.println("summary  "
                        + BugReport.write(
                                result,
                                kind,
                                directory.path().resolve(Reproduction.FILE),
                                shrunk,
                                place.store().secrets()));
            }
            interruption.exitCode(code);
            return code;
        }
    }

    private ScenarioRun.Setup setup(Replay recorded, Place place, PrintWriter terminal) {
        // A line for each phase of each run would bury the results.
        boolean isTerminal = Terminal.standardError(terminal).rewritable();
        return new ScenarioRun.Setup(
                recorded.seed(),
                "shrink",
                String.join(" ", spec.commandLine().getParseResult().originalArgs()),
                new Clusters(place, recorded.seed(), Links.of(recorded), null),
                new Progress.Display(isTerminal ? terminal : new PrintWriter(Writer.nullWriter()), isTerminal));
    }

    private int conclude(Reproduction result, RunDirectory directory, RunDirectory original, PrintWriter terminal)
            throws IOException {
        if (!result.isReproduced()) {
            terminal.println("The failure was not reproduced in any of these runs. Try a larger --times"
                    + (time == null ? "." : " or --time."));
            return ExitCode.UNKNOWN;
        }
        terminal.println("scenario " + ReplayLine.on(named.system(), result.write(directory.path()), original));
        terminal.println("rate     " + result.rate().text());
        if (result.rate().failed() > 0) {
            terminal.println("replay   " + new NextSteps(terminal, out.path()).command("replay", directory.path())
                    + " --times 3");
        }
        if (result.failsWithoutFaults()) {
            terminal.println("faults   not needed: it also failed without any fault");
        }
        if (!result.minimal()) {
            terminal.println("stopped before all smaller candidates were tried; the result may not be minimal.");
        }
        terminal.flush();
        spec.commandLine().getOut().print(ScenarioYaml.text(result.scenario()));
        return ExitCode.AS_EXPECTED;
    }
}
