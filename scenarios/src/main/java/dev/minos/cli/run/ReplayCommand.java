package dev.minos.cli.run;

import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.OutOption;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.shrink.Replay;
import dev.minos.testbed.Links;
import dev.minos.testbed.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    static final int MOST_TIMES = 1000;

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
            description = "Replays from before a fix. The result then says whether the bug is fixed.")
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

        // Either may be runs/latest, which is about to move.
        Path original = pinned(run);
        if (before != null && !Files.exists(before.resolve("suite.json")) && !Replay.isRun(before)) {
            throw new UsageException("There is no run " + before + ".");
        }
        Path baseline = before == null ? null : pinned(before);
        Running.Style style = Running.Style.plain(Links.of(replay));
        return new Running(spec, place, replay.seed(), out.path(), style)
                .asReplays(new ReplayResult(replay, original, baseline, out.path(), named.system()))
                .perform(replay.times(times));
    }

    private static Path pinned(Path directory) throws IOException {
        Path real = directory.toRealPath();
        return real.equals(directory.toAbsolutePath()) ? directory : real;
    }
}
