package dev.minos.kv.operator;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.kv.operator.Host.Crash;
import dev.minos.testing.PropertySettings;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Joins, removals and catching up complete and lose nothing, in spite of crashes, absent members, narrow links and late
 * messages. Each seed is an {@link Episode}. It decides the steps, but not the nodes' timing or who leads.
 *
 * <p>It runs alone, because it holds the nodes to their promised times. A failed episode keeps its logs and data.
 */
@Isolated
final class InterruptedChangesIT {
    private static final int EPISODES = 12;

    private final Map<String, Integer> counts = new TreeMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    @TakesLong
    void changesSurviveKills(TestInfo test) {
        episodes(Crash.KILL, test);
    }

    @Test
    @TakesLong
    void changesSurvivePowerFailures(TestInfo test) throws Exception {
        Optional<String> obstacle = ForgetfulDisk.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle::get);
        episodes(Crash.POWER_FAILURE, test);
    }

    private void episodes(Crash crash, TestInfo test) {
        PropertySettings settings = PropertySettings.fromSystemProperties();
        long first = Long.parseLong(settings.seed(new SplittableRandom()::nextLong));
        String name = getClass().getSimpleName() + "#"
                + test.getTestMethod().orElseThrow().getName();
        System.out.println("seed = " + first);

        assertAll(LongStream.range(0, settings.trials(EPISODES)).mapToObj(i -> () -> episode(crash, first + i, name)));

        System.out.println("reached: " + counts);
    }

    private void episode(Crash crash, long seed, String test) throws IOException, InterruptedException {
        // The first numbers of a Random are alike for consecutive seeds.
        Random random = new Random(new SplittableRandom(2 * seed + crash.ordinal()).nextLong());
        int founders = Math.min(3, 1 + Math.floorMod(seed - 1, 4));
        Journal journal = new Journal(counts);
        Path own = Files.createDirectory(directory.resolve("seed" + seed));
        try (Fleet fleet = new Fleet(own, crash, journal);
                Writes writes = new Writes(fleet)) {
            new Episode(fleet, writes, journal, crash).play(founders, random);
        } catch (AssertionError | IOException | RuntimeException e) {
            journal.note("failed");
            String repeat = "Reproduce with .ci/test '%s' -Dminos.long=true -D%s=%d -D%s=1"
                    .formatted(test, PropertySettings.SEED, seed, PropertySettings.TRIALS);
            String told = String.join("\n", e.getMessage(), repeat, "The logs are in " + own, journal + "\n");
            System.out.println("seed " + seed + " failed: " + told);
            throw new AssertionError(told, e);
        }
        System.out.println("seed " + seed + " passed");
        Volumes.delete(own);
    }
}
