package dev.minos.scenario.matrix;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Trees;
import dev.minos.scenario.Check;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Progress;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.internal.result.RunVerdict;
import dev.minos.system.Guarantee;
import dev.minos.testing.TakesLong;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whole runs of every workload on the class path, under every guarantee, against every {@link Misbehaviour}: at one node
 * and at all, for one key and for all. {@link Cell#whyLeftOut} has the reason for each cell that is not run.
 */
final class TestbedProperties {
    /** A short run can end before its clients have met the misbehaviour, or have read enough. */
    private static final int ATTEMPTS = 12;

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

    private static List<Cell> cells() {
        return Cell.all().stream()
                .filter(cell -> cell.whyLeftOut() == null)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** The runs mostly wait, so they overlap. */
    private static void verify(List<Cell> cells, long seed) throws Exception {
        assertFalse(cells.isEmpty());
        Random random = new Random(seed);
        List<Callable<String>> runs = new ArrayList<>();
        for (Cell cell : cells) {
            long own = random.nextLong();
            runs.add(() -> mistake(cell, own));
        }
        ExecutorService threads = Executors.newFixedThreadPool(6);
        try {
            List<String> wrong = new ArrayList<>();
            for (Future<String> run : threads.invokeAll(runs)) {
                wrong.add(run.get());
            }
            wrong.removeIf(String::isEmpty);
            assertTrue(
                    wrong.isEmpty(),
                    wrong.size() + " of " + cells.size() + " cells are wrong:\n" + String.join("\n", wrong));
        } finally {
            threads.shutdownNow();
        }
    }

    /** Empty if the verdict is right. Only a run that proves nothing either way is repeated. */
    private static String mistake(Cell cell, long seed) throws Exception {
        String last = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            MatrixStore store = new MatrixStore(cell, seed + attempt);
            RunResult result = run(cell, store, seed + attempt);
            last = cell + ": " + result.sentence();
            boolean isCorrect = cell.misbehaviour().isCorrect();
            if (!isCorrect
                    && store.couldBeSeen()
                    && result.conclusion() == Conclusion.UNKNOWN
                    && last.contains("machine was overloaded")) {
                // It was found, but a missed deadline is only unknown on such a machine.
                return "";
            }
            if (result.conclusion() != Conclusion.UNKNOWN && (isCorrect || store.couldBeSeen())) {
                return result.conclusion() == (isCorrect ? Conclusion.EXPECTED : Conclusion.VIOLATED)
                                && isListed(cell, result)
                        ? ""
                        : last;
            }
        }
        return "never decided: " + last;
    }

    /** A failure is in the list of checks, and a correct store has had all final checks that its level allows. */
    private static boolean isListed(Cell cell, RunResult result) {
        List<Check> checks = RunVerdict.of(result).checks();
        List<String> passed = checks.stream()
                .filter(check -> check.status() == Check.Status.PASSED)
                .map(Check::name)
                .toList();
        return cell.misbehaviour().isCorrect()
                ? passed.containsAll(List.of("final-writes", "final-reads", "convergence", "liveness"))
                        && passed.contains("durability")
                                == (!cell.is("bank") || cell.kind().isRequiredBy(cell.claim()))
                : checks.stream().anyMatch(check -> check.status() == Check.Status.FAILED);
    }

    private static RunResult run(Cell cell, MatrixStore store, long seed) throws Exception {
        Progress.Display silent = new Progress.Display(new PrintWriter(Writer.nullWriter()), false);
        ScenarioRun.Setup setup = new ScenarioRun.Setup(seed, null, "test", (scenario, home) -> store, silent);
        Path directory = Files.createTempDirectory("testbed");
        try {
            return new ScenarioRun(cell.scenario(), setup, new RunDirectory(directory)).run();
        } finally {
            Trees.remove(directory);
        }
    }
}
