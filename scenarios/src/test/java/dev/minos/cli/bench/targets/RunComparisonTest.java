package dev.minos.cli.bench.targets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.cli.support.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The builds are shell commands that copy a prepared run to where {@code --out} says. */
final class RunComparisonTest {
    /** Writes of 4 and 8 ms, a lost one, and n2 serving a stale read 0.5 s and a consistent one 1.5 s after 1 s. */
    private static final String HISTORY = """
            {"time":0,"process":0,"type":"invoke","f":"write","key":"k","value":"a"}
            {"time":4000000,"process":0,"type":"ok","f":"write","key":"k","value":"a","node":"n1"}
            {"time":5000000,"process":0,"type":"invoke","f":"write","key":"k","value":"b"}
            {"time":13000000,"process":0,"type":"ok","f":"write","key":"k","value":"b","node":"n1"}
            {"time":14000000,"process":0,"type":"invoke","f":"write","key":"k","value":"c"}
            {"time":15000000,"process":0,"type":"info","f":"write","key":"k","value":"c"}
            {"time":20000000,"process":1,"type":"invoke","f":"read","key":"k","mode":"consistent"}
            {"time":22000000,"process":1,"type":"ok","f":"read","key":"k","value":"b","mode":"consistent","node":"n2"}
            {"time":1400000000,"process":1,"type":"invoke","f":"read","key":"k","mode":"stale"}
            {"time":1500000000,"process":1,"type":"ok","f":"read","key":"k","value":"b","mode":"stale","node":"n2"}
            {"time":2400000000,"process":1,"type":"invoke","f":"read","key":"k","mode":"consistent"}
            {"time":2500000000,"process":1,"type":"ok","f":"read","key":"k","value":"b","mode":"consistent","node":"n2"}
            """;

    @TempDir
    Path directory;

    private Path prepare(String killed) throws IOException {
        Path run = Files.createTempDirectory(directory, "run");
        Files.writeString(run.resolve("history.jsonl"), HISTORY);
        Files.writeString(run.resolve("faults.jsonl"), """
                {"time":30000000,"begun":25000000,"phase":"installed","fault":"kill NODE","nodes":["NODE"]}
                {"time":40000000,"begun":35000000,"phase":"healed","fault":"pause n2","nodes":["n2"]}
                {"time":1100000000,"begun":1000000000,"phase":"healed","fault":"kill NODE","nodes":["NODE"]}
                """.replace("NODE", killed));
        return run;
    }

    private static Launcher build(Path run, int exitCode) {
        String script = "[ $1 = run ] || exit 0; cp -r \"$0\" \"$6\"; echo last words; exit " + exitCode;
        return new Launcher(List.of("sh", "-c", script, run.toString()));
    }

    @Test
    void onlyAcknowledgedWritesCountAndOnlyAConsistentReadEndsARestart() throws IOException {
        assertEquals(
                new RunFigures(List.of(4.0, 8.0), List.of(2.0, 100.0), List.of(1.5)), RunFigures.below(prepare("n2")));
    }

    @Test
    void eachRatioIsHeldAgainstItsTarget() throws Exception {
        RunComparison comparison = new RunComparison(build(prepare("n2"), 0), directory, step -> {});
        comparison.quick(build(prepare("n2"), 1));
        comparison.restart(List.of(0.9, 0.6, 0.75), 1);
        List<String> lines = comparison.lines();
        assertEquals(
                List.of(
                        "| quick: acknowledged writes | 2 | other build: 2 | 1.00 |  |",
                        "| kill-leader: slowest restart | 1.50 s | start of a single node: 0.75 s (0.60 s to 0.90 s) | 2.00 | at most 2.0: met |",
                        "'quick' with the other build did not end as expected (exit code 1)."),
                lines.subList(3, lines.size()));
    }

    @Test
    void severalRoundsGiveAMedianAndARange() throws Exception {
        List<String> steps = new ArrayList<>();
        RunComparison comparison = new RunComparison(build(prepare("n2"), 0), directory, steps::add);
        comparison.restart(List.of(1.0, 0.25), 2);
        assertEquals(2, steps.size());
        assertEquals(
                "| kill-leader: slowest restart | 1.50 s (1.50 s to 1.50 s) | start of a single node: 0.63 s (0.25 s to 1.00 s) | 2.40 | at most 2.0: missed |",
                comparison.lines().get(2));
    }

    @Test
    void whatWasNotMeasuredOrNeverHappenedMeetsNoTarget() throws Exception {
        RunComparison comparison = new RunComparison(build(prepare("n3"), 0), directory, step -> {});
        comparison.quick(null);
        comparison.restart(List.of(1.0), 1);
        assertEquals(
                List.of(
                        "| quick: acknowledged writes | 2 | other build: not measured |  |  |",
                        "| kill-leader: slowest restart | not within the run | start of a single node: 1.00 s |  | at most 2.0: missed |"),
                comparison.lines().subList(3, 5));
    }

    @Test
    void aRunWithoutAVerdictAndADirectoryWithoutABuildAreErrors() throws IOException {
        RunComparison comparison = new RunComparison(build(prepare("n2"), 3), directory, step -> {});
        String message =
                assertThrows(IOException.class, () -> comparison.quick(null)).getMessage();
        assertTrue(String.valueOf(message).endsWith("exited with code 3:\nlast words"), message);
        assertThrows(UsageException.class, () -> Launcher.in(directory));
    }
}
