package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.Observations;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Progress;
import dev.minos.scenario.RunConditions;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.internal.failure.FailureKind;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.StoreProfile;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.TrafficProfile;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FindingsTest {
    private static final FailureKind KIND =
            new FailureKind(FailureKind.Category.ANOMALY, "consistent/order", "a violation", "consistent");

    @Test
    void aFindingWhoseFilesCannotBeReadIsKeptAndTheSearchGoesOn(@TempDir Path out) throws Exception {
        List<String> told = new ArrayList<>();
        try (SearchDirectory directory = new SearchDirectory(out, new Entry.Start("store", "minos search", 1, "1/1"))) {
            Findings findings = new Findings(directory, withoutClusters(), told::add);
            RunResult episode = violated(Files.createDirectory(directory.work().resolve("episode")));

            Entry.Finding finding = findings.keep(episode, 7, KIND, List.of(KIND), Duration.ZERO);
            directory.add(Entry.of(
                    findings.reproduce(finding, KIND, List.of(), new ReplayTime(Duration.ofSeconds(1), false), 1)));

            SearchRecord journal = SearchRecord.read(List.of(directory.path()));
            assertEquals(Conclusion.VIOLATED, journal.conclusion());
            assertEquals(finding, journal.findings().iterator().next().finding());
            assertEquals(List.of("0s +1s kill n1"), finding.reproduction().plan());
            assertTrue(Files.isDirectory(directory.kept(7)));
            assertNull(findings.unexplained(List.of(KIND)));
        }
        assertEquals(
                List.of("report   incomplete for episode 7", "replay   impossible"),
                told.stream().map(line -> line.substring(0, line.indexOf(':'))).toList());
    }

    @Test
    void aNewFailureSpeaksForAnEpisodeBeforeAKnownOneAndAnyFailureBeforeAPass(@TempDir Path out) throws Exception {
        RunResult unknown = result(out.resolve("u"), Conclusion.UNKNOWN, Cause.INCONCLUSIVE);
        RunResult passed = result(out.resolve("p"), Conclusion.EXPECTED, Cause.NONE);
        RunResult known = violatedIn("known", out);
        RunResult fresh = violatedIn("fresh", out);

        assertEquals(fresh, judged(passed, known, fresh).result());
        assertEquals(fresh, judged(fresh, known, unknown).result());
        assertEquals(known, judged(unknown, passed, known).result());
        Entry.Episode entry = judged(unknown, passed)
                .entry(
                        StoreProfile.UNKNOWN,
                        new RunEvents(List.of(), List.of(), Set.of()),
                        new CrashRecord(List.of(), List.of()),
                        null,
                        "",
                        null);
        assertEquals(List.of("p"), entry.tested());
    }

    @Test
    void ofWorkloadsThatFailAlikeTheOneWithTheLargestValuesIsReplayed(@TempDir Path out) throws Exception {
        RunResult small = violatedIn("small", out);
        RunResult large = result(violatedIn("large", out).directory(), Conclusion.VIOLATED, Cause.ANOMALY, "64KiB");

        assertEquals(large, judged(small, large).result());
        assertEquals(large, judged(large, small).result());
    }

    @Test
    void aSecondFailureOfAnEpisodeIsKept(@TempDir Path out) throws Exception {
        try (SearchDirectory directory = new SearchDirectory(out, new Entry.Start("store", "minos search", 1, "1/1"))) {
            List<String> told = new ArrayList<>();
            EpisodeResult judged = judged(violatedIn("first", out), violatedIn("second", out));
            new Findings(directory, withoutClusters(), told::add).keepBeside(judged.otherFailures(), 7);

            Path kept = Path.of(directory.kept(7) + "-2");
            assertEquals(List.of("also     linearizability violation in second reads: " + kept), told);
            assertTrue(Files.exists(kept.resolve("verdict.json")));
        }
    }

    /** Each workload is named after its directory. */
    private static EpisodeResult judged(RunResult... results) throws IOException {
        List<RunResult> all = List.of(results);
        List<Generator.Part> parts = all.stream()
                .map(one -> new Generator.Part(one.directory().getFileName().toString(), one.scenario(), 0))
                .toList();
        Generator.Episode drawn =
                new Generator.Episode(1, new Strategy.Draft(TrafficProfile.USUAL, List.of()), parts, List.of());
        PlannedEpisode next = new PlannedEpisode(
                null, drawn, all.stream().map(RunResult::scenario).toList(), List.of(), Duration.ZERO);
        return EpisodeResult.of(next, all, symptoms -> !symptoms.get(0).key().startsWith("known"));
    }

    private static RunResult violatedIn(String mode, Path out) throws IOException {
        Path run = Files.createDirectory(out.resolve(mode));
        Files.writeString(run.resolve("run.json"), "{}");
        Files.writeString(run.resolve("verdict.json"), """
                {"outcome":"violated","modes":{"%s":{"verdict":"violated","expectation":"linearizable","met":false}}}
                """.formatted(mode));
        return violated(run);
    }

    private static ScenarioRun.Setup withoutClusters() {
        ScenarioRun.Systems systems = (scenario, run) -> {
            throw new IOException("no cluster");
        };
        Progress.Display nowhere = new Progress.Display(new PrintWriter(Writer.nullWriter()), false);
        return new ScenarioRun.Setup(1, "search", "minos search", systems, nowhere);
    }

    private static RunResult violated(Path run) {
        return result(run, Conclusion.VIOLATED, Cause.ANOMALY);
    }

    private static RunResult result(Path run, Conclusion conclusion, Cause cause) {
        return result(run, conclusion, cause, "32");
    }

    private static RunResult result(Path run, Conclusion conclusion, Cause cause, String valueSize) {
        Scenario scenario = ScenarioFile.parse("episode.yaml", """
                name: episode
                description: A test.
                nodes: 1
                workload: {keys: 1, value-size: %s, clients: [{count: 1, mix: {write: 1, consistent-read: 1}}]}
                time: 2s
                plan: [0s +1s kill n1]
                expect: {consistent: linearizable}
                """.formatted(valueSize));
        return new RunResult(
                scenario,
                run,
                conclusion,
                "A read was stale.",
                1,
                List.of(),
                List.of(),
                OnlineResult.NONE,
                Duration.ZERO,
                LostWrites.NONE,
                List.of(),
                RunConditions.NONE,
                cause,
                Observations.NONE);
    }
}
