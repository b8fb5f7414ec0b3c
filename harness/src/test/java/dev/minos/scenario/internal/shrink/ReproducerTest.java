package dev.minos.scenario.internal.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.testing.harness.MapStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReproducerTest {
    @Test
    void overtimeLastsUntilOneReplayHasShownTheFailure(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("short.yaml"), """
                name: short
                description: No faults.
                nodes: 1
                workload: {keys: 1, clients: [{count: 2, rate: 200, mix: {write: 1, consistent-read: 1}}]}
                warm-up: 50ms
                time: 100ms
                quiet: 50ms
                expect: {consistent: linearizable}
                """);
        Console silent = Console.silent();
        ScenarioRun.Setup setup = new ScenarioRun.Setup(
                1,
                null,
                "test",
                (scenario, run) -> new MapStore(1)
                        .declaring(Set.of())
                        .reading(List.of(new ReadMode("consistent", Guarantee.LINEARIZABLE, ReadMode.Role.STRONGEST))),
                silent);
        Reproducer reproducer = new Reproducer(
                FaultsOnly.of(ScenarioFile.read(file), 1),
                new Sought(Set.of(), false, null, run -> run.operations() > 0),
                new Reproducer.Workplace(setup, directory.resolve("runs"), line -> {}));

        Reproduction result =
                reproducer.shrink(new Reproducer.Budget(Duration.ZERO, Reproducer.Budget.NO_TIME_LIMIT, 3, 10));

        assertEquals(new Rate(1, 0, 1), result.rate());
    }

    @Test
    void aScenarioWithOtherFaultsLosesItsDescription() {
        Scenario paused = ScenarioFile.parse("paused.yaml", """
                name: paused
                description: The node is frozen.
                nodes: 1
                workload: {keys: 1, clients: [{count: 1, rate: 20, mix: {write: 1, consistent-read: 1}}]}
                plan: ['1s +1s pause n1']
                expect: {consistent: linearizable}
                """);
        Originals originals = FaultsOnly.of(paused, 1);
        Candidate all = Originals.faults(paused);

        assertEquals(paused.description(), originals.with("same", all).description());
        assertFalse(
                originals.with("none", all.keeping(step -> false)).description().contains("frozen"));
    }

    @Test
    void theOtherWorkloadsStayUntilTheFailureHasRecurredWithoutThem() {
        Scenario loaded = ScenarioFile.parse("loaded.yaml", """
                name: loaded
                description: A second workload runs too.
                nodes: 1
                workload: {keys: 1, clients: [{count: 1, rate: 20, mix: {write: 1, consistent-read: 1}}]}
                beside: [{keys: 9, clients: [{count: 2, rate: 20, mix: {write: 1}}]}]
                plan: ['1s +1s pause n1']
                expect: {consistent: linearizable}
                """);
        Originals originals = FaultsOnly.of(loaded, 1);
        Candidate alone = Originals.faults(loaded);

        Scenario unconfirmed = originals.with("all", originals.withOtherWorkloads(alone));

        assertEquals(
                loaded.beside(),
                ScenarioFile.parse("all.yaml", ScenarioYaml.text(unconfirmed)).beside());
        assertEquals(List.of(), originals.with("alone", alone).beside());
    }
}
