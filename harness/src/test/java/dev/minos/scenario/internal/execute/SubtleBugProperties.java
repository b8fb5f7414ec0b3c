package dev.minos.scenario.internal.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.execute.MisbehavingStore.Misbehaviour;
import dev.minos.scenario.internal.execute.client.OtherReads;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Whole runs against a {@link MisbehavingStore}, whose bugs only some interleavings show, with random nodes and modes. */
final class SubtleBugProperties {
    /** With names on both sides of the strongest mode's in the alphabet, and two of one role. */
    private static final List<ReadMode> WEAKER = List.of(
            new ReadMode("cached", Guarantee.NONE, ReadMode.Role.OTHER),
            new ReadMode("default", Guarantee.NONE, ReadMode.Role.LEADER_LOCAL),
            new ReadMode("any-replica", Guarantee.EVENTUAL, ReadMode.Role.NODE_LOCAL),
            new ReadMode("stale", Guarantee.NONE, ReadMode.Role.NODE_LOCAL));

    private record Trial(
            Misbehaviour misbehaviour,
            String workload,
            int nodes,
            List<ReadMode> declared,
            List<String> used,
            boolean isShared,
            long seed) {
        static Trial draw(Misbehaviour misbehaviour, String workload, Random random) {
            List<ReadMode> declared = new ArrayList<>(ReadMode.STANDARD.subList(0, 1));
            WEAKER.stream().filter(mode -> random.nextBoolean()).forEach(declared::add);
            List<String> used = declared.stream()
                    .skip(1)
                    .map(ReadMode::name)
                    .filter(mode -> random.nextBoolean())
                    .toList();
            if (random.nextBoolean() || misbehaviour == Misbehaviour.MISSES_EACH_KEY_ONCE_AT_A_LINEARIZABLE_REPLICA) {
                declared.add(
                        1,
                        new ReadMode(
                                MisbehavingStore.LINEARIZABLE_REPLICA,
                                Guarantee.LINEARIZABLE,
                                ReadMode.Role.NODE_LOCAL));
            }
            int nodes = List.of(1, 2, 3, 5, 17).get(random.nextInt(5));
            return new Trial(misbehaviour, workload, nodes, declared, used, random.nextBoolean(), random.nextLong());
        }

        Scenario scenario() {
            return ScenarioFile.parse("trial.yaml", """
                    name: trial
                    description: Ends after enough writes.
                    nodes: %d
                    workload:
                      kind: %s
                      keys: 2
                      clients: [{count: 3, rate: 300, mix: {%s, consistent-read: 8%s}}]
                    warm-up: 0s
                    time: 1ms
                    schedule: [{wait: 1ms, until: {writes: %d, within: 60s}}]
                    quiet: 0s
                    recover-within: 10m
                    expect: {consistent: %s%s}
                    """.formatted(
                            nodes,
                            workload,
                            workload.equals("registers") ? "write: 5, cas: 4, delete: 1" : "add: 10",
                            each(", %s-read: 1"),
                            MisbehavingStore.WRITES,
                            workload.equals("set") ? "kept" : "linearizable",
                            each(", %s: any")));
        }

        private String each(String format) {
            return used.stream().map(format::formatted).collect(Collectors.joining());
        }
    }

    /** Each try has every misbehaviour, with registers and with another workload. The runs mostly wait, so they overlap. */
    @Property(tries = 4, shrinking = ShrinkingMode.OFF)
    void whatAClientCouldSeeIsNeverPassedAndAnHonestStoreIsNeverConvicted(@ForAll long seed) throws Exception {
        Random random = new Random(seed);
        List<Callable<Boolean>> runs = new ArrayList<>();
        for (Misbehaviour misbehaviour : Misbehaviour.values()) {
            for (String workload : List.of("registers", random.nextBoolean() ? "counter" : "set")) {
                Trial trial = Trial.draw(misbehaviour, workload, random);
                runs.add(() -> verify(trial));
            }
        }
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            int seen = 0;
            for (Future<Boolean> run : threads.invokeAll(runs)) {
                seen += run.get() ? 1 : 0;
            }
            assertTrue(seen >= runs.size() / 4, "only " + seen + " runs had anything to find");
        } finally {
            threads.shutdownNow();
        }
    }

    /** Whether there was something to see. */
    private static boolean verify(Trial trial) throws Exception {
        MisbehavingStore store = new MisbehavingStore(trial.nodes, trial.declared);
        RunResult result = run(trial, store);
        String told = trial + ": " + result.sentence();
        boolean couldBeSeen = store.couldBeSeen(trial.workload);
        if (trial.misbehaviour.isHonest()) {
            assertFalse(couldBeSeen, told);
            assertEquals(Conclusion.EXPECTED, result.conclusion(), told);
        } else if (couldBeSeen) {
            assertEquals(Conclusion.VIOLATED, result.conclusion(), told);
        }
        return couldBeSeen;
    }

    private static long reads(Path history) throws IOException {
        return Files.readAllLines(history).stream()
                .filter(line -> line.contains("\"invoke\"") && line.contains("\"read\""))
                .count();
    }

    private static RunResult run(Trial trial, MisbehavingStore store) throws Exception {
        Console silent = Console.silent();
        ScenarioRun.Setup setup = new ScenarioRun.Setup(trial.seed, null, "test", (scenario, home) -> store, silent);
        Path directory = Files.createTempDirectory("testbed");
        try (WarmCluster shared = new WarmCluster(setup, directory)) {
            if (trial.isShared) {
                RunResult honest = shared.run(trial.scenario(), directory.resolve("earlier"));
                assertEquals(Conclusion.EXPECTED, honest.conclusion(), trial + ": " + honest.sentence());
            }
            store.command(trial.misbehaviour);
            Path later = directory.resolve("later");
            RunResult result = trial.isShared
                    ? shared.run(trial.scenario(), later)
                    : new ScenarioRun(trial.scenario(), setup, new RunDirectory(Files.createDirectory(later))).run();
            if (trial.misbehaviour.isHonest()) {
                assertEquals(
                        store.reads(),
                        reads(later.resolve("history.jsonl")) + reads(later.resolve(OtherReads.FILE)),
                        trial + ": recorded reads");
            }
            return result;
        } finally {
            Trees.remove(directory);
        }
    }
}
