package dev.minos.scenario.internal.shrink;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Plan;
import dev.minos.testing.TakesLong;
import dev.minos.testing.Tendency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Shrinks failures that show only by chance, on a simulated clock with two minutes. */
final class ChanceTest {
    private static final int FAILURES = 41;

    /** The median of a smaller sample would often miss its target by chance. */
    private static final int SMALL_FAILURES = 301;

    /** A failure that needs some faults, and then shows with this chance in each round of them. */
    private static final class Simulation implements Trials {
        private static final Duration BUDGET = Duration.ofMinutes(2);
        /** For the final checks of a run, and for the start of a cluster. */
        private static final Duration OVERHEAD = Duration.ofMillis(1500);

        private final Random random;
        private final Set<String> needed;
        private final double chance;
        private Duration spent = Duration.ZERO;
        private boolean isWarm;
        private int runs;

        Simulation(Random random, Set<String> needed, double chance) {
            this.random = random;
            this.needed = needed;
            this.chance = chance;
        }

        double chanceOf(Candidate candidate) {
            List<String> faults = candidate.plan().steps().stream()
                    .map(step -> step.fault().line())
                    .toList();
            long rounds = needed.stream()
                    .mapToLong(fault -> faults.stream().filter(fault::equals).count())
                    .min()
                    .orElseThrow();
            return 1 - Math.pow(1 - chance, (double) rounds);
        }

        @Override
        public Outcome warm(Candidate candidate) throws Stopped {
            spent = spent.plus(candidate.time()).plus(OVERHEAD.multipliedBy(isWarm ? 1 : 2));
            if (spent.compareTo(BUDGET) > 0) {
                throw new Stopped();
            }
            runs++;
            isWarm = random.nextDouble() >= chanceOf(candidate);
            return isWarm ? Outcome.NO_FAILURE : Outcome.SAME_FAILURE;
        }

        @Override
        public Outcome fresh(Candidate candidate) throws Stopped {
            isWarm = false;
            return warm(candidate);
        }

        @Override
        public boolean isLate() {
            return spent.toMillis() > BUDGET.toMillis() * Reproducer.SHARE_OF_TRIALS;
        }
    }

    private record Shrunk(int faults, double chance, int runs) {}

    @Test
    @TakesLong
    void mostSamplesOfFailuresMeetTheTargets() throws Exception {
        Tendency.assertForMostSeeds(
                new Tendency("dense episodes", ChanceTest::aDenseEpisodeShrinksToAFewFaults),
                new Tendency("three faults", ChanceTest::oneFaultOfThreeIsEnough));
    }

    private static void aDenseEpisodeShrinksToAFewFaults(long seed) throws Exception {
        Random random = new Random(seed);
        List<Shrunk> all = new ArrayList<>();
        for (int i = 0; i < FAILURES; i++) {
            int size = 100 + random.nextInt(201);
            // In one of four, a final read has found a write missing that was acknowledged much earlier.
            int end = i % 4 == 0 ? 10 + random.nextInt(size - 10) : size;
            Set<String> needed = new HashSet<>();
            while (needed.size() <= i % 3) {
                needed.add(fault(end - 1 - random.nextInt(6)));
            }
            all.add(shrink(size, end, new Simulation(random, needed, 0.5 + random.nextDouble() / 2)));
        }
        assertTargets(all, 3);
    }

    private static void oneFaultOfThreeIsEnough(long seed) throws Exception {
        Random random = new Random(seed);
        List<Shrunk> all = new ArrayList<>();
        for (int i = 0; i < SMALL_FAILURES; i++) {
            all.add(shrink(3, 3, new Simulation(random, Set.of(fault(i % 3)), 0.6)));
        }
        assertTargets(all, 1);
    }

    private static void assertTargets(List<Shrunk> all, int faults) {
        assertTrue(median(all, Shrunk::faults) <= faults, all::toString);
        assertTrue(median(all, Shrunk::runs) <= 25, all::toString);
        assertTrue(all.stream().allMatch(one -> one.chance() >= 0.5), all::toString);
    }

    private static double median(List<Shrunk> all, ToDoubleFunction<Shrunk> figure) {
        return all.stream().mapToDouble(figure).sorted().toArray()[all.size() / 2];
    }

    private static Shrunk shrink(int size, int suspects, Simulation trials) throws Exception {
        Plan plan = Plan.parse(IntStream.range(0, size)
                .mapToObj(i ->
                        (i % 5 == 3 ? "with 0s +200ms on new-leader within 1s: " : i * 250 + "ms +200ms ") + fault(i))
                .toList());
        Candidate result = new Shrinking(trials, 3, 50)
                .shrink(List.of(new Candidate(plan, Duration.ZERO)), suspects)
                .candidate();
        return new Shrunk(result.size(), trials.chanceOf(result), trials.runs);
    }

    private static String fault(int number) {
        return "isolate n" + number;
    }
}
