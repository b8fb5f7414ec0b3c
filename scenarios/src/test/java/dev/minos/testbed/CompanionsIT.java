package dev.minos.testbed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.report.ReportPage;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.WarmCluster;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.timeline.StatusSample;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CompanionsIT {
    @TakesLong
    @Test
    void severalWorkloadsSurviveOneKillOfAllNodes(@TempDir Path directory) throws Exception {
        Place place = Places.of(Places.MINOS);
        Scenario episode = scenario(place, "registers", "write", "strongest-read", "strongest: linearizable");
        List<Scenario> companions = List.of(
                scenario(place, "list-append", "strongest-txn", "strongest-txn", "strongest: strict-serializable"),
                scenario(place, "pages", "write", "strongest-read", "strongest: kept, page: kept"),
                scenario(place, "watch", "write", "watch", "watch: kept"));
        ScenarioRun.Setup setup = new ScenarioRun.Setup(
                1, null, "test", new Clusters(place, 1, Links.AS_NEEDED, line -> {}), Console.silent());
        try (WarmCluster cluster = new WarmCluster(setup, directory)) {
            for (String name : List.of("fresh", "warm")) {
                for (RunResult result : cluster.run(episode, companions, directory.resolve(name))) {
                    assertEquals(
                            Conclusion.EXPECTED, result.conclusion(), result.directory() + ": " + result.sentence());
                    RecordedRun recorded = new RecordedRun(result.directory());
                    assertEquals(
                            Conclusion.EXPECTED,
                            recorded.recheck(recorded.history()).conclusion());
                    assertTrue(Files.readString(result.directory().resolve("faults.jsonl"))
                            .contains("kill"));
                    assertTrue(Files.size(result.directory().resolve("nodes/n1/node.log")) > 0);
                    ReportPage.write(result.directory());
                }
            }
            assertEquals(1, cluster.clustersStarted());

            Scenario recorded = ScenarioFile.read(directory.resolve("warm/scenario.yaml"));
            assertEquals(3, recorded.beside().size());
            RunResult replay = cluster.run(recorded, List.of(), directory.resolve("replay"))
                    .get(0);
            assertEquals(Conclusion.EXPECTED, replay.conclusion(), replay.sentence());
            LongSummaryStatistics commits = new RecordedRun(replay.directory())
                    .timeline().statuses().stream()
                            .mapToLong(StatusSample::commit)
                            .filter(commit -> commit > 0)
                            .summaryStatistics();
            History history = new RecordedRun(replay.directory()).history();
            long own = IntStream.range(0, history.size())
                    .filter(op -> history.f(op).equals(Operation.WRITE) && history.outcome(op) == Outcome.OK)
                    .count();
            assertTrue(
                    commits.getMax() - commits.getMin() > 2 * own,
                    "the other workloads write too: " + commits + " beside " + own + " own writes");
        }
    }

    private static Scenario scenario(Place place, String kind, String write, String read, String expected)
            throws Exception {
        Scenario scenario = ScenarioFile.parse("kill.yaml", """
                name: kill
                description: Kills all nodes.
                nodes: 3
                workload:
                  kind: %s
                  keys: 4
                  clients: [{count: 3, rate: 10, mix: {%s: 1}}, {count: 3, rate: 10, mix: {%s: 1}}]
                warm-up: 1s
                time: 3s
                schedule:
                  - {wait: 1s, until: {writes: 30, within: 20s}}
                  - {fault: kill all, for: 1s, reach: restart}
                  - {wait: 1s, until: {writes: 30, within: 30s}}
                quiet: 1s
                expect: {%s}
                """.formatted(kind, write, read, expected));
        Suite suite = new Suite(scenario.name(), scenario.description(), List.of(scenario));
        return Testbed.fitted(suite, List.of(), place, line -> {}).scenarios().get(0);
    }
}
