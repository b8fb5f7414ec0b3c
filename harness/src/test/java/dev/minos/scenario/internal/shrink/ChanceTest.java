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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        private double chanceIfDelayed;
        private Duration failure = Duration.ZERO;
        private Duration spent = Duration.ZERO;
        private boolean isWarm;
        private int runs;

        Simulation(Random random, Set<String> needed, double chance) {
            this.random = random;
            this.needed = needed;
            this.chance = chance;
            this.chanceIfDelayed = chance;
        }

        private double chanceOfARound(Candidate candidate) {
            boolean hasAll = candidate.plan().steps().stream()
                    .map(step -> step.fault().line())
                    .toList()
                    .containsAll(needed);
            return !hasAll ? 0 : candidate.widenings().contains(Widening.DELAYED_LINKS) ? chanceIfDelayed : chance;
        }

        double chanceOf(Candidate candidate) {
            return 1 - Math.pow(1 - chanceOfARound(candidate), candidate.rounds());
        }

        @Override
        public Trial warm(Candidate candidate) throws Stopped {
            int rounds = 0;
            boolean hasFailed = false;
            while (!hasFailed && rounds < candidate.rounds()) {
                rounds++;
                hasFailed = random.nextDouble() < chanceOfARound(candidate);
            }
            Duration time = candidate.time().multipliedBy(rounds);
            Duration whole = time.plus(OVERHEAD.multipliedBy(isWarm ? 1 : 2));
            spent = spent.plus(whole);
            if (spent.compareTo(BUDGET) > 0) {
                throw new Stopped();
            }
            runs++;
            isWarm = !hasFailed;
            failure = hasFailed ? whole : failure;
            return new Trial(hasFailed ? Outcome.SAME_FAILURE : Outcome.NO_FAILURE, rounds, time);
        }

        @Override
        public Trial fresh(Candidate candidate) throws Stopped {
            isWarm = false;
            return warm(candidate);
        }

        @Override
        public boolean isLate() {
            return spent.plus(failure.multipliedBy(5)).compareTo(BUDGET) > 0;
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

    @ParameterizedTest
    @CsvSource({"0.9, 0.9", "0.7, 0.7", "0.5, 0.5", "0.3, 0.3", "0.15, 0.15", "0.15, 0", "0.01, 0.3"})
    void aReproductionFailsInNineRunsOfTen(double chance, double chanceIfDelayed) throws Exception {
        Random random = new Random(1);
        double sum = 0;
        for (int i = 0; i < SMALL_FAILURES; i++) {
            Simulation trials = new Simulation(random, Set.of(fault(3), fault(5)), chance);
            trials.chanceIfDelayed = chanceIfDelayed;
            sum += shrink(8, 8, trials).chance();
        }
        assertTrue(sum / SMALL_FAILURES >= 0.9, "the mean chance is " + sum / SMALL_FAILURES);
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
                .reproduce(new Forms(
                        new Candidate(plan, Duration.ZERO),
                        suspects,
                        List.of(Set.of(), Set.of(Widening.DELAYED_LINKS)),
                        List.of()))
                .candidate();
        return new Shrunk(result.size(), trials.chanceOf(result), trials.runs);
    }

    private static String fault(int number) {
        return "isolate n" + number;
    }
}
