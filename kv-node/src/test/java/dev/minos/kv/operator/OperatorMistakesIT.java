package dev.minos.kv.operator;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.operator.Machine.Flags;
import dev.minos.testing.PropertySettings;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * No mistake with a disk loses a write or splits the cluster. An episode founds a cluster, plays the story that is its seed's
 * turn and then random actions, and repairs the cluster after each. The seed decides the actions, but not the nodes' timing.
 *
 * <p>It runs alone, because Ratis reports a fatal error to whichever embedded node looks first.
 */
@Isolated
final class OperatorMistakesIT {
    private static final List<Story> STORIES = List.of(Story.values());

    private enum Groups {
        ONE_GROUP,
        SEVERAL_GROUPS
    }

    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    @TakesLong
    void noMistakeLosesAWriteOrSplitsTheCluster(@TempDir Path directory) {
        PropertySettings settings = PropertySettings.fromSystemProperties();
        long first = Long.parseLong(settings.seed(new SplittableRandom()::nextLong));
        int episodes = settings.trials(STORIES.size());
        System.out.println("seed = " + first);

        assertAll(LongStream.range(0, episodes).mapToObj(i -> () -> episode(directory, first + i)));

        System.out.println("reached: " + counts);
        // Other seeds need not draw everything.
        if (first == 1 && episodes >= STORIES.size()) {
            assertEquals(List.of(), neverReached());
        }
    }

    private List<String> neverReached() {
        return Stream.<Enum<?>[]>of(Situation.values(), Operator.Action.values(), Groups.values())
                .flatMap(Stream::of)
                .map(Enum::name)
                .filter(name -> !counts.containsKey(name))
                .toList();
    }

    private void episode(Path directory, long seed) throws IOException {
        // The first numbers of a Random are alike for consecutive seeds.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Story story = STORIES.get(Math.floorMod(seed - 1, STORIES.size()));
        int groups = story == Story.ONLY_NODE_LOSES_FILES ? 2 : Story.pick(List.of(1, 1, 2, 3), random);
        int snapshotEvery = Story.pick(List.of(20, 50_000), random);
        Journal journal = new Journal(counts);
        journal.count(
                groups == 1 ? Groups.ONE_GROUP : Groups.SEVERAL_GROUPS, groups + ", snapshot every " + snapshotEvery);
        Path own = Files.createDirectory(directory.resolve("seed" + seed));
        try (Site site = new Site(own, groups, snapshotEvery)) {
            play(story, new Operator(site, journal), random, journal);
        } catch (AssertionError | IOException | RuntimeException e) {
            String repeat = "Reproduce with .ci/test %s -Dminos.long=true -D%s=%d -D%s=1"
                    .formatted(getClass().getSimpleName(), PropertySettings.SEED, seed, PropertySettings.TRIALS);
            throw new AssertionError(e.getMessage() + "\n" + repeat + "\n" + journal + "\n", e);
        }
        Volumes.delete(own);
    }

    private static void play(Story first, Operator operator, Random random, Journal journal) throws IOException {
        List<Flags> foundings = List.of(Flags.ALONE, Flags.PEERS);
        operator.found(first.needsSoleFounder() ? Flags.ALONE : Story.pick(foundings, random));
        operator.save("n1");
        operator.repair(Flags.ALONE);
        for (Story story : List.of(first, Story.ANYTHING)) {
            operator.backUp();
            journal.note("story " + story);
            story.play(operator, random);
            operator.repair(Story.pick(foundings, random));
        }
    }
}
