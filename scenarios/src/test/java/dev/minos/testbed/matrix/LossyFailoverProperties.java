package dev.minos.testbed.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Step;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.rule.BeyondPromise;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Guarantee;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.Promises;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;

/** A run and a search agree on which failures are beyond a store's promises, whatever the workload. */
final class LossyFailoverProperties {
    private static final String REMARK = "beyond the promise";
    private static final Promises LOSSY = new Promises(true, Promises.A_MINORITY, Set.of());

    private enum Survival {
        PROMISED,
        NOT_PROMISED,
        /** Not promised, but tested with {@code --hold-to}. */
        DEMANDED
    }

    private record Ended(RunResult result, List<FailureKind> unexcused) {}

    @Property(tries = 1, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void everyWorkloadMeetsALossyFailover(@ForAll long seed) throws Exception {
        Random random = new Random(seed);
        List<Callable<String>> runs = new ArrayList<>();
        for (WorkloadKind kind : WorkloadKinds.load().usable()) {
            for (Survival survival :
                    List.of(Survival.NOT_PROMISED, random.nextBoolean() ? Survival.PROMISED : Survival.DEMANDED)) {
                long own = random.nextLong();
                if (cell(kind).whyLeftOut() == null) {
                    runs.add(() -> mistake(kind, survival, own));
                }
            }
        }
        assertFalse(runs.isEmpty());
        TestbedProperties.verify(runs, 10);
    }

    private static String mistake(WorkloadKind kind, Survival survival, long seed) throws Exception {
        LossyStore store =
                new LossyStore(kind, survival == Survival.PROMISED ? Promises.DEFAULT : LOSSY, Math.floorMod(seed, 20));
        Ended run = run(scenario(kind, survival), store, seed);
        boolean isRight = run.result.conclusion() == Conclusion.VIOLATED
                && run.result.sentence().contains(REMARK) == (survival != Survival.PROMISED)
                && run.unexcused.isEmpty() == (survival == Survival.NOT_PROMISED);
        return isRight ? "" : kind.word() + ", " + survival + ": " + run.unexcused + " " + run.result.sentence();
    }

    @Test
    void aWatcherThatIsAheadOfTheNewPrimaryIsNoFailureToRecover() throws Exception {
        WorkloadKind kind = WorkloadKinds.load().usable().stream()
                .filter(one -> one.word().equals("watch"))
                .findFirst()
                .orElseThrow();
        Ended run = run(scenario(kind, Survival.NOT_PROMISED, 200, 1), new LossyStore(kind, LOSSY, 5), 1);

        assertEquals(Cause.ANOMALY, run.result.cause(), run.result.sentence());
        assertEquals(List.of(), run.unexcused);
    }

    @Test
    void anInventedValueIsNeverExcused() throws Exception {
        WorkloadKind kind = RegisterWorkload.KIND;
        Ended run = run(scenario(kind, Survival.NOT_PROMISED), new LossyStore(kind, LOSSY, 5).inventing(), 1);
        assertFalse(run.result.sentence().contains(REMARK), run.result.sentence());
        assertEquals(
                List.of("consistent/invented-value"),
                run.unexcused.stream().map(FailureKind::key).toList());
    }

    @Test
    void anEndlessRunCitesNoPromiseForWrongData() throws Exception {
        RunResult result =
                run(endless("10m", "10m"), new LossyStore(RegisterWorkload.KIND, LOSSY, 5).inventing(), 1).result;
        assertEquals(Cause.ANOMALY, result.cause(), result.sentence());
        assertFalse(result.sentence().contains(REMARK), result.sentence());
    }

    @Test
    void anEndlessRunSaysThatAStallIsBeyondThePromise() throws Exception {
        Promises needsAllNodes = new Promises(true, 0, Promises.DEFAULT.survives());
        Ended run = run(endless("1s", "1s"), new ShapedStore(Shape.HUB, needsAllNodes), 1);
        assertTrue(
                run.result.sentence().contains(REMARK + ": the store does not promise to serve with any majority"),
                run.result.sentence());
        assertEquals(
                List.of("stall"), run.unexcused.stream().map(FailureKind::key).toList());
    }

    private static Scenario endless(String time, String recovery) {
        return ScenarioFile.parse("endless.yaml", """
                name: endless
                description: The first node is away.
                nodes: 3
                workload: {keys: 3, clients: [{count: 3, rate: 300, mix: {write: 2, consistent-read: 1}}]}
                endless: true
                warm-up: 0s
                time: %s
                schedule: [{wait: 1ms, until: {writes: 60, within: 60s}}, {fault: pause n1, for: 500ms}]
                quiet: 0s
                recover-within: %s
                hold-to: [majority]
                expect: {consistent: linearizable}
                """.formatted(time, recovery));
    }

    private static Cell cell(WorkloadKind kind) {
        return new Cell(kind, Guarantee.STRICT_SERIALIZABLE, Misbehaviour.NONE, Cell.Extent.ALL, Cell.Extent.ALL);
    }

    /** The standby gets more writes than it has lost, so that it uses their versions and offsets again. */
    private static Scenario scenario(WorkloadKind kind, Survival survival) {
        return scenario(kind, survival, 50, 80);
    }

    private static Scenario scenario(WorkloadKind kind, Survival survival, int writesBefore, int writesAfter) {
        Duration instant = Duration.ofMillis(1);
        Duration patience = Duration.ofSeconds(60);
        return ScenarioBuilder.of(cell(kind).scenario(), draft -> {
            draft.schedule = List.of(
                    new Step(instant, List.of(), Duration.ZERO, new Step.Until(writesBefore, patience)),
                    new Step(Duration.ZERO, List.of("pause n1"), instant, new Step.Until(writesAfter, patience)));
            draft.timing =
                    new Timing(Duration.ZERO, instant.multipliedBy(2), Duration.ZERO, Duration.ofMinutes(10), false);
            draft.holdTo = survival == Survival.DEMANDED ? Set.of("failover") : Set.of();
        });
    }

    private static Ended run(Scenario scenario, SystemUnderTest store, long seed) throws Exception {
        Console silent = Console.silent();
        ScenarioRun.Setup setup = new ScenarioRun.Setup(seed, null, "test", (same, home) -> store, silent);
        Path directory = Files.createTempDirectory("lossy");
        try {
            RunResult result = new ScenarioRun(scenario, setup, new RunDirectory(directory)).run();
            RunVerdict stored = new RecordedRun(directory).verdict();
            return new Ended(
                    result,
                    FailureKind.findings(new RecordedRun(directory)).stream()
                            .filter(kind -> !BeyondPromise.excuses(stored, kind))
                            .toList());
        } finally {
            Trees.remove(directory);
        }
    }
}
