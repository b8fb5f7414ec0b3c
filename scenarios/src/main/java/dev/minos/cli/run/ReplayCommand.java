package dev.minos.cli.run;

import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.OutOption;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.shrink.Rate;
import dev.minos.scenario.internal.shrink.Replay;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.testbed.Links;
import dev.minos.testbed.Place;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos replay}. */
@Command(
        name = "replay",
        description = "Replay a recorded run with the same clients and faults, or a finding with its own scenario.")
public final class ReplayCommand extends Subcommand {
    private static final int MOST_TIMES = 1000;

    @Parameters(
            paramLabel = "RUN",
            description = "Directory of a single run or of a finding, or a finding's file in it.")
    private Path run = Path.of("");

    @Option(
            names = "--times",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of replays. Default: ${DEFAULT-VALUE}.")
    private int times;

    @Option(
            names = "--before",
            paramLabel = "DIR",
            description = "Replays from before a fix, for the comparison that is offered at the end.")
    private @Nullable Path before;

    @Mixin
    private NamedRun named = new NamedRun();

    @Mixin
    private OutOption out = new OutOption();

    @Mixin
    private ComposeOptions compose = new ComposeOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        OptionValues.within("--times", times, 1, MOST_TIMES);
        RecordedFailure failure = RecordedFailure.of(run);
        Replay replay = failure.replay();
        if (replay.unbroken() && !replay.outcome().equals(Conclusion.VIOLATED.text())) {
            throw new UsageException("None of the faults of " + run
                    + " took effect, so there is nothing to replay; to try again: minos run "
                    + failure.run().files().scenario());
        }
        Place place =
                named.place(failure.run().files(), compose, spec.commandLine().getErr());
        if (Relaunch.isDue(place, replay.packets(), Stream.of(replay.scenario().needs()))) {
            return Relaunch.call(spec, place);
        }
        named.noteChange(failure, place, spec.commandLine().getErr());
        if (failure.finding() != null) {
            spec.commandLine().getOut().println("scenario " + failure.finding());
        }
        // Either may be runs/latest, which is about to move.
        Path original = pinned(run);
        if (before != null && !Files.exists(before.resolve("suite.json")) && !Replay.isRun(before)) {
            throw new UsageException("There is no run " + before + ".");
        }
        Path baseline = before == null ? null : pinned(before);
        Running.Style style = Running.Style.plain(Links.of(replay));
        List<RunResult> results = new Running(spec, place, replay.seed(), out.path(), style)
                .closingWith(begun -> conclude(replay, original, baseline, begun))
                .perform(replay.times(times));
        return Running.exitCode(results);
    }

    private static Path pinned(Path directory) throws IOException {
        Path real = directory.toRealPath();
        return real.equals(directory.toAbsolutePath()) ? directory : real;
    }

    private void conclude(Replay replay, Path original, @Nullable Path baseline, List<RunResult> begun)
            throws IOException {
        PrintWriter terminal = spec.commandLine().getOut();
        List<RunResult> results = begun.stream()
                .filter(result -> Rate.counts(result.verdict()))
                // A replay that this machine could not start says nothing about the failure.
                .filter(result -> result.conclusion() != Conclusion.UNKNOWN || Replay.isRun(result.directory()))
                .toList();
        if (results.size() < begun.size()) {
            terminal.println("Not counted: " + (begun.size() - results.size()) + " of " + begun.size()
                    + " replays did not run to the end.");
        }
        if (results.isEmpty()) {
            return;
        }
        replay.compared(results).forEach(terminal::println);
        if (before == null && !replay.outcome().equals(Conclusion.VIOLATED.text())) {
            return;
        }
        Path replays = Objects.requireNonNull(results.get(0).directory().getParent());
        List<Rate> rates = new ArrayList<>();
        for (RunResult result : results) {
            rates.add(Rate.of(new RecordedRun(result.directory())));
        }
        Rate rate = Rate.sum(rates);
        NextSteps next = new NextSteps(terminal, out.path());
        String system = named.system();
        String onSystem = system == null ? "" : " --system " + ReplayLine.word(Path.of(system));
        if (rate.failed() > 0 && rate.passesNeeded() > MOST_TIMES) {
            terminal.println(rate.advice() + " That is more than one command runs.");
        } else if (rate.failed() > 0) {
            terminal.println(rate.advice() + " After the fix, run:");
            terminal.println("confirm  " + next.command("replay", original) + " --times " + rate.passesNeeded()
                    + " --before " + ReplayLine.word(replays) + onSystem);
        } else if (baseline == null) {
            terminal.println(
                    "No replay has shown the failure, so passes cannot show a fix. On the unchanged store, raise --times.");
        } else if (results.stream().anyMatch(result -> result.conclusion() == Conclusion.EXPECTED)) {
            terminal.println("A replay can pass by luck. The comparison says whether enough have passed:");
            terminal.println("compare  " + ReplayLine.command("report", baseline) + " " + ReplayLine.word(replays));
        }
        if (baseline == null
                && rate.failed() < rate.replays()
                && replay.scenario().rounds() == 1) {
            terminal.println("This looks for a scenario that fails more often:");
            terminal.println("shrink   " + next.command("shrink", original) + onSystem);
        }
    }
}
