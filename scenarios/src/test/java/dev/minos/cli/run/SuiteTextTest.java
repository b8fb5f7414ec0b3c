package dev.minos.cli.run;

import dev.minos.cli.Transcript;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.shrink.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prints recorded runs as {@code run} and {@code replay} do. */
final class SuiteTextTest {
    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "run-passes, exit-0/counter exit-0/list-append exit-0/passed",
        "run-fails, exit-0/passed exit-1",
        "run-of-one-fails, exit-1"
    })
    void aSuite(String name, String runs) throws IOException {
        Transcript transcript = new Transcript(directory);
        List<RunResult> results = new ArrayList<>();
        for (String run : runs.split(" ", -1)) {
            results.add(result(transcript.runs().resolve(run)));
        }
        Suite suite = new Suite(
                "recorded", "", results.stream().map(RunResult::scenario).toList());
        SuiteText text = new SuiteText(transcript.narration(), suite, Scenario::name);

        results.forEach(text::row);
        text.conclude(results, name.endsWith("passes"), "");
        text.end(results, results, transcript.runs());

        transcript.assertIs(name);
    }

    @Test
    void replaysThatFail() throws IOException {
        Transcript transcript = new Transcript(directory);
        Path run = transcript.runs().resolve("exit-1");
        ReplayResult replays = new ReplayResult(Replay.of(new RecordedRun(run)), run, null, transcript.runs(), null);

        replays.conclude(Collections.nCopies(3, result(run)), Conclusion.VIOLATED, transcript.narration());

        transcript.assertIs("replay-fails");
    }

    private static RunResult result(Path run) throws IOException {
        RecordedRun recorded = new RecordedRun(run);
        return new RunResult(
                Replay.of(recorded).scenario(), run, Duration.ZERO, recorded.verdict(), recorded.availability());
    }
}
