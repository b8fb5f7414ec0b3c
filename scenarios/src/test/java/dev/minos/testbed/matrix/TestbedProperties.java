package dev.minos.testbed.matrix;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.Check;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Guarantee;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.Promises;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whole runs of every workload on the class path, under every guarantee, against every {@link Misbehaviour}: at one node
 * and at all, for one key and for all. {@link Cell#whyLeftOut} has the reason for each cell that is not run.
 */
final class TestbedProperties {
    /** This is longer than a failover of a {@link ShapedStore}, and shorter than the absence of its node. */
    private static final Duration RECOVER_WITHIN = Duration.ofSeconds(2);

    /** One random cell for each pair of a workload and a misbehaviour. */
    @Property(tries = 1, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void everyWorkloadMeetsEveryMisbehaviour(@ForAll long seed) throws Exception {
        List<Cell> cells = cells();
        Collections.shuffle(cells, new Random(seed));
        Set<List<Object>> pairs = new HashSet<>();
        cells.removeIf(cell -> !pairs.add(List.of(cell.kind(), cell.misbehaviour())));
        verify(cells, seed);
    }

    @TakesLong
    @ParameterizedTest
    @EnumSource
    void everyCell(Guarantee claim) throws Exception {
        verify(cells().stream().filter(cell -> cell.claim() == claim).toList(), claim.ordinal());
    }

    /** A node is away for longer than the store may stall. A promise decides about that stall, and excuses nothing else. */
    @Test
    void everyShapeMeetsEveryPromise() throws Exception {
        Set<Promises.Hazard> all = Promises.DEFAULT.survives();
        List<Callable<String>> runs = new ArrayList<>();
        for (Shape shape : Shape.values()) {
            for (Promises promises : List.of(
                    Promises.DEFAULT,
                    new Promises(false, Promises.A_MINORITY, all),
                    new Promises(true, 0, all),
                    new Promises(true, 1, Set.of()))) {
                runs.add(() -> mistake(shape, promises));
            }
        }
        verify(runs, 16);
    }

    private static String mistake(Shape shape, Promises promises) throws Exception {
        boolean goesOn = shape.goesOn();
        Scenario scenario =
                ScenarioFile.parse("shape.yaml", """
                name: shape
                description: The first node is away.
                nodes: 3
                workload: {keys: 3, clients: [{count: 3, rate: 120, mix: {write: 2, consistent-read: 1}}]}
                warm-up: 0s
                time: 3001ms
                schedule: [{wait: 1ms, until: {writes: 60, within: 60s}}, {fault: pause n1, for: 3s, reach: failover}]
                quiet: 0s
                recover-within: %dms
                reach-within: %s
                expect: {consistent: linearizable}
                """.formatted(RECOVER_WITHIN.toMillis(), goesOn ? "60s" : "3s"));
        ShapedStore store = new ShapedStore(shape, promises);
        RunResult result = run(scenario, store, 0);
        boolean reportsStall =
                result.verdict().notes().reasons().stream().anyMatch(reason -> reason.kind() == Clause.Kind.STALL);
        // A busy machine can stall any store, but the store's own record must then show it. Half the bound is enough,
        // because the run takes its times later than the store does.
        boolean wasStarved = reportsStall && store.longestOutage().compareTo(RECOVER_WITHIN.dividedBy(2)) > 0;
        boolean stalls = wasStarved || (promises.servesWithAnyMajority(3) && !goesOn);
        String told = shape + " under " + promises + ": " + result.sentence() + " "
                + result.verdict().conditions().reached().text();
        boolean isRight = result.conclusion() == (stalls || shape.isWrong() ? Conclusion.VIOLATED : Conclusion.EXPECTED)
                && reportsStall == stalls
                && told.contains("1 failover") == shape.failsOver()
                && told.contains("no node accepts a write of k") == (shape == Shape.SHARDS_THAT_FREEZE)
                && told.contains("beyond the promise")
                        == (shape == Shape.SHARDS_WITH_EMPTY_REPLICAS
                                && promises.survives().isEmpty());
        return isRight ? "" : told;
    }

    private static List<Cell> cells() {
        return Cell.all().stream()
                .filter(cell -> cell.whyLeftOut() == null)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static void verify(List<Cell> cells, long seed) throws Exception {
        assertFalse(cells.isEmpty());
        Random random = new Random(seed);
        List<Callable<String>> runs = new ArrayList<>();
        for (Cell cell : cells) {
            long own = random.nextLong();
            runs.add(() -> mistake(cell, own));
        }
        verify(runs, 6);
    }

    /** The runs mostly wait, so they overlap. */
    static void verify(Collection<Callable<String>> runs, int atOnce) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(atOnce);
        try {
            List<String> wrong = new ArrayList<>();
            for (Future<String> run : threads.invokeAll(runs)) {
                wrong.add(run.get());
            }
            wrong.removeIf(String::isEmpty);
            assertTrue(
                    wrong.isEmpty(),
                    wrong.size() + " of " + runs.size() + " cells are wrong:\n" + String.join("\n", wrong));
        } finally {
            threads.shutdownNow();
        }
    }

    /** Empty if the verdict is right. */
    private static String mistake(Cell cell, long seed) throws Exception {
        RunResult result = run(cell.scenario(), new MatrixStore(cell, seed), seed);
        Conclusion right = cell.misbehaviour().isCorrect() ? Conclusion.EXPECTED : Conclusion.VIOLATED;
        return result.conclusion() == right && isListed(cell, result) ? "" : cell + ": " + result.sentence();
    }

    /** A failure is in the list of checks, and a correct store has had all final checks that its level allows. */
    private static boolean isListed(Cell cell, RunResult result) {
        List<Check> checks = result.verdict().checks();
        List<String> passed = checks.stream()
                .filter(check -> check.status() == Check.Status.PASSED)
                .map(Check::name)
                .toList();
        return cell.misbehaviour().isCorrect()
                ? passed.containsAll(List.of("final-writes", "final-reads", "convergence", "liveness"))
                        && passed.contains("durability")
                                == (!cell.is("bank") || cell.kind().isRequiredBy(cell.claim()))
                : checks.stream().anyMatch(check -> check.status() == Check.Status.FAILED)
                        && (cell.misbehaviour() != Misbehaviour.LOCKS_USED_KEYS
                                || result.verdict().notes().clauses(Effect.STORE_FAILED).stream()
                                        .anyMatch(reason -> reason.kind() == Clause.Kind.NO_RECOVERY));
    }

    static RunResult run(Scenario scenario, SystemUnderTest store, long seed) throws Exception {
        Path directory = Files.createTempDirectory("testbed");
        try {
            return run(scenario, store, seed, directory);
        } finally {
            Trees.remove(directory);
        }
    }

    static RunResult run(Scenario scenario, SystemUnderTest store, long seed, Path directory) throws Exception {
        Console silent = Console.silent();
        ScenarioRun.Setup setup = new ScenarioRun.Setup(seed, null, "test", (same, home) -> store, silent);
        return new ScenarioRun(scenario, setup, new RunDirectory(directory)).run();
    }
}
