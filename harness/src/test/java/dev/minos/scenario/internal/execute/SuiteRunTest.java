package dev.minos.scenario.internal.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.judge.stored.RunJson;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A suite in which something goes wrong never ends as if all had gone well. */
final class SuiteRunTest {
    private static final Suite QUICK =
            suite("pause leader", "kill leader", "partition halves", "isolate leader", "kill all");

    @TempDir
    private Path root = Path.of("");

    @Test
    void aBrokenTestbedIsToldForEachScenario() throws IOException, InterruptedException {
        List<RunResult> told = new ArrayList<>();
        SuiteRun run = run(
                (scenario, directory) -> {
                    throw new IllegalStateException("no such thing");
                },
                told);
        List<RunResult> results = run.run();
        assertEquals(QUICK.scenarios().size(), results.size());
        assertEquals(told, results);
        for (RunResult result : results) {
            assertEquals(Conclusion.FAILED, result.conclusion());
            assertTrue(result.sentence().contains("no such thing"), result.sentence());
        }
        assertTrue(Files.readString(root.resolve("latest/suite.json")).contains("\"exit\" : 3"));
    }

    @Test
    void theFilesOfASuiteThatHasNotEndedSaySo() throws IOException, InterruptedException {
        List<String> seen = new ArrayList<>();
        run(
                        (scenario, directory) -> {
                            if (scenario.name().equals(QUICK.scenarios().get(1).name())) {
                                seen.add(Files.readString(root.resolve("latest/suite.json")));
                                seen.add(Files.readString(root.resolve("latest/junit.xml")));
                            }
                            throw new IOException("not to be started");
                        },
                        new ArrayList<>())
                .run();

        assertTrue(seen.get(0).contains("\"finished\" : false"), seen::toString);
        assertTrue(seen.get(1).contains("errors=\"5\""), seen::toString);
        assertTrue(Files.readString(root.resolve("latest/suite.json")).contains("\"finished\" : true"));
        String nothingWrong = RunJson.suite(QUICK, new RunJson.SuiteFacts(1, "", 0, ""), List.of());
        assertTrue(nothingWrong.contains("\"exit\" : 2"), nothingWrong);
    }

    @Test
    void scenariosThatWereNotRunAreUnknown() throws IOException, InterruptedException {
        SuiteRun run = run(
                (scenario, directory) -> {
                    throw new IOException("not to be started");
                },
                new ArrayList<>());
        run.interrupt();
        List<RunResult> results = run.run();
        assertEquals(QUICK.scenarios().size(), results.size());
        assertTrue(results.stream().allMatch(result -> result.conclusion() == Conclusion.UNKNOWN));
        String suite = Files.readString(root.resolve("latest/suite.json"));
        assertTrue(suite.contains("\"exit\" : 2"), suite);
        assertTrue(Files.readString(root.resolve("latest/junit.xml")).contains("errors=\"5\""));
    }

    /** This test runs outside of the testbed's namespaces, where there are neither such disks nor such packets. */
    @Test
    void whatCannotBeInjectedHereIsSkippedAndUnknown() throws IOException, InterruptedException {
        Suite wanting = suite(
                "unsync-drop leader",
                "unsync-drop all",
                "slow-fsync all 200ms",
                "torn-write leader raft/**",
                "disk-full leader",
                "disk-error leader fsync",
                "lose all 5%");
        SuiteRun run = run(
                wanting,
                (scenario, directory) -> {
                    throw new IOException("not to be started");
                },
                new ArrayList<>());
        List<RunResult> results = run.run();
        assertEquals(wanting.scenarios().size(), results.size());
        for (RunResult result : results) {
            assertEquals(Conclusion.UNKNOWN, result.conclusion());
            assertTrue(result.sentence().startsWith("Skipped"), result.sentence());
        }
    }

    /** One scenario for each fault. */
    private static Suite suite(String... faults) {
        List<Scenario> scenarios = new ArrayList<>();
        for (String fault : faults) {
            scenarios.add(ScenarioFile.parse("fault.yaml", """
                    name: fault-%d
                    description: One fault.
                    nodes: 3
                    workload: {keys: 1, clients: [{count: 3, mix: {write: 1, consistent-read: 1}}]}
                    time: 2s
                    schedule: [{fault: '%s', for: 1s}]
                    expect: {consistent: linearizable}
                    """.formatted(scenarios.size(), fault)));
        }
        return new Suite("quick", "Some faults.", scenarios);
    }

    private SuiteRun run(Systems systems, List<RunResult> told) throws IOException {
        return run(QUICK, systems, told);
    }

    private SuiteRun run(Suite suite, Systems systems, List<RunResult> told) throws IOException {
        RunDirectory directory = RunDirectory.create(root, "quick", Instant.EPOCH, 1);
        Console display = Console.silent();
        ScenarioRun.Setup setup = new ScenarioRun.Setup(1, "quick", "run", systems, display);
        return new SuiteRun(suite, setup, directory, told::add);
    }
}
