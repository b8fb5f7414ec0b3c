package dev.minos.scenario.internal.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Plan;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.failure.StoreFailures;
import dev.minos.scenario.internal.judge.stored.EarlierReleases;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.RunDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShrinkingTest {
    /** Three nodes, of which each new cluster elects one at random. */
    private static final class Clusters implements Trials {
        private final Random random;
        private final BiPredicate<Candidate, Integer> fails;
        private int leader;
        /** The real time of each round; null if that is the candidate's own. */
        private @Nullable Duration round;

        Clusters(long seed, BiPredicate<Candidate, Integer> fails) {
            this.random = new Random(seed);
            this.fails = fails;
        }

        @Override
        public Trial warm(Candidate candidate) {
            boolean hasFailed = fails.test(candidate, leader);
            leader = hasFailed ? random.nextInt(3) : leader;
            Trial trial = trial(candidate, hasFailed);
            return round == null
                    ? trial
                    : new Trial(trial.outcome(), trial.rounds(), round.multipliedBy(trial.rounds()));
        }

        @Override
        public Trial fresh(Candidate candidate) {
            leader = random.nextInt(3);
            return warm(candidate);
        }

        @Override
        public boolean isLate() {
            return false;
        }
    }

    private static Trials.Trial trial(Candidate candidate, boolean fails) {
        int rounds = fails ? 1 : candidate.rounds();
        return new Trials.Trial(
                fails ? Trials.Outcome.SAME_FAILURE : Trials.Outcome.NO_FAILURE,
                rounds,
                candidate.time().multipliedBy(rounds));
    }

    /** The table says of every subset whether it fails, and need not be monotone. */
    @Property(tries = 300)
    void theResultFailsAndNoFaultOfItCanBeDropped(@ForAll @IntRange(min = 1, max = 8) int size, @ForAll long seed)
            throws Exception {
        Random random = new Random(seed);
        boolean[] table = new boolean[1 << size];
        for (int subset = 0; subset < table.length; subset++) {
            table[subset] = subset == table.length - 1 || random.nextInt(4) == 0;
        }
        int left = subset(shrink(size, new Clusters(1, (candidate, leader) -> table[subset(candidate)]))
                .candidate());
        assertTrue(table[left]);
        for (int bit = 1; bit <= left; bit *= 2) {
            assertFalse((left & bit) != 0 && table[left & ~bit]);
        }
    }

    @Test
    void faultsThatCoverEveryPossibleLeaderAreUsuallyKept() throws Exception {
        int reliable = 0;
        for (int seed = 0; seed < 200; seed++) {
            Clusters clusters = new Clusters(seed, (candidate, leader) -> (subset(candidate) >> leader & 1) == 1);
            reliable += Integer.bitCount(subset(shrink(5, clusters).candidate()) & 7) >= 2 ? 1 : 0;
        }
        assertTrue(reliable >= 180, reliable + " of 200");
    }

    @Test
    void aFailureWithoutFaultsIsTriedFirstAndReported() throws Exception {
        List<Integer> sizes = new ArrayList<>();
        Clusters always = new Clusters(1, (candidate, leader) -> sizes.add(candidate.size()));
        Shrinking confirming = new Shrinking(always, 3, 0);
        assertEquals(
                Candidate.NO_FAULT,
                confirming.reproduce(FaultsOnly.forms(isolations(3))).candidate());
        assertTrue(confirming.failsWithoutFaults());
        assertEquals(Candidate.NO_FAULT, shrink(3, always).candidate());
        assertEquals(Set.of(0), Set.copyOf(sizes));

        Shrinking needingOne = new Shrinking(new Clusters(1, (candidate, leader) -> candidate.size() > 0), 3, 0);
        assertEquals(
                isolations(3),
                needingOne.reproduce(FaultsOnly.forms(isolations(3))).candidate());
        assertFalse(needingOne.failsWithoutFaults());
    }

    @Test
    void aChainIsTriedWholeOverItsBackground() throws Exception {
        List<String> lines = new ArrayList<>(List.of("0s +5s slow all>all 10ms"));
        for (String node : List.of("n0", "n1", "n2")) {
            lines.add((lines.size() == 1 ? "100ms" : "then 100ms") + " +1s on leader within 1s: isolate it");
            lines.add("instead 0s +1s on new-leader within 1s: pause " + node);
        }
        List<List<String>> tried = new ArrayList<>();
        Candidate start = new Candidate(Plan.parse(lines), Duration.ZERO);
        Reduction reduction = new Reduction(start, start.time(), candidate -> {
            List<String> faults = candidate.plan().steps().stream()
                    .map(step -> step.fault().line())
                    .toList();

            tried.add(faults);
            return faults.contains("pause n1");
        });

        assertTrue(reduction.guess(lines.size()));
        assertEquals(List.of("slow all>all 10ms", "isolate it", "pause n1"), tried.get(tried.size() - 1));
    }

    @Test
    void whatFailsOnlyOnAWarmClusterIsNotTheResult() throws Exception {
        Shrinking.Result result = shrink(7, new Trials() {
            @Override
            public Trial warm(Candidate candidate) {
                return trial(candidate, candidate.size() >= 4);
            }

            @Override
            public Trial fresh(Candidate candidate) {
                return trial(candidate, candidate.size() >= 7);
            }

            @Override
            public boolean isLate() {
                return false;
            }
        });
        assertEquals(7, result.candidate().size());
    }

    @Test
    void aRoundThatWaitsLongIsNotRepeatedAsIfItWereShort() throws Exception {
        List<Integer> rounds = new ArrayList<>();
        shrink(3, new Trials() {
            @Override
            public Trial warm(Candidate candidate) {
                rounds.add(candidate.rounds());
                return new Trial(
                        Outcome.OTHER_FAILURE, candidate.rounds(), Duration.ofSeconds(30L * candidate.rounds()));
            }

            @Override
            public Trial fresh(Candidate candidate) {
                return warm(candidate);
            }

            @Override
            public boolean isLate() {
                return false;
            }
        });
        assertEquals(Set.of(1), Set.copyOf(rounds));
    }

    @Test
    void damageIsNeverRepeatedInRounds() throws Exception {
        Random random = new Random(1);
        for (String fault : List.of("lose-file leader", "wipe leader")) {
            Set<Integer> rounds = new HashSet<>();
            Clusters rare = new Clusters(1, (candidate, leader) -> {
                rounds.add(candidate.size() == 0 ? 1 : candidate.rounds());
                return candidate.size() > 0 && random.nextInt(3) == 0;
            });
            Candidate damage = new Candidate(Plan.parse(List.of("0s +100ms " + fault)), Duration.ZERO);
            rounds.add(new Shrinking(rare, 3, 10)
                    .reproduce(FaultsOnly.forms(damage))
                    .candidate()
                    .rounds());
            assertEquals(Set.of(1), rounds);
        }
    }

    @Test
    void aLossThatWasProvenByLuckGetsManyKeys() throws Exception {
        int[] luck = {2};
        Clusters overwriting = new Clusters(
                1,
                (candidate, leader) ->
                        candidate.size() == 3 && (candidate.widenings().contains(Widening.MANY_KEYS) || luck[0]-- > 0));
        Shrinking.Result result = new Shrinking(overwriting, 3, 0)
                .reproduce(new Forms(
                        isolations(3),
                        3,
                        Widening.sets(true, true, new Widening.Recorded(0, Duration.ZERO, List.of())),
                        List.of()));
        assertEquals(Set.of(Widening.MANY_KEYS), result.candidate().widenings());
        assertEquals(new Rate(4, 0, 4), result.rate());
    }

    /** A round takes 2 s, because the second step replaces the first. */
    @Test
    void theRoundsFollowFromTheirRealLength() throws Exception {
        List<Integer> rounds = new ArrayList<>();
        Trials trials = new Trials() {
            @Override
            public Trial fresh(Candidate candidate) {
                rounds.add(candidate.rounds());
                return new Trial(Outcome.NO_FAILURE, candidate.rounds(), Duration.ofSeconds(2L * candidate.rounds()));
            }

            @Override
            public Trial warm(Candidate candidate) {
                return fresh(candidate);
            }

            @Override
            public boolean isLate() {
                return false;
            }
        };
        Plan plan = Plan.parse(List.of("0s +17s on write: isolate it", "instead 0s +1s on new-leader: isolate it"));
        new Shrinking(trials, 3, 0).reproduce(FaultsOnly.forms(new Candidate(plan, Duration.ZERO)));
        assertEquals(List.of(1, 8), rounds.stream().distinct().toList());
    }

    /** A round takes 2 s, and the first step's 17 s are only its limit. */
    @Test
    void aStepThatLosesItsReplacementDoesNotOutlastARound() throws Exception {
        Plan plan = Plan.parse(List.of("0s +17s on write: isolate it", "instead 0s +1s on new-leader: pause it"));
        List<Duration> alone = new ArrayList<>();
        Clusters needingBoth = new Clusters(1, (candidate, leader) -> {
            if (candidate.size() == 1) {
                alone.add(candidate.plan().length());
            }
            return candidate.size() == 2;
        });
        needingBoth.round = Duration.ofSeconds(2);

        Candidate result = new Shrinking(needingBoth, 3, 10)
                .reproduce(FaultsOnly.forms(new Candidate(plan, Duration.ZERO)))
                .candidate();

        assertEquals(4, Collections.max(alone).toSeconds());
        assertEquals(2, result.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWarmUpStaysOnlyIfTheFailureNeedsIt(boolean isNeeded) throws Exception {
        boolean[] hasFailed = {false};
        Clusters firstAfterWarmUp = new Clusters(1, (candidate, leader) -> {
            boolean isAged = candidate.widenings().contains(Widening.EARLIER_WRITES);
            hasFailed[0] |= isAged;
            return (subset(candidate) & 2) != 0 && (isAged || (hasFailed[0] && !isNeeded));
        });
        firstAfterWarmUp.round = Duration.ofSeconds(4);
        Set<Widening> keys = Set.of(Widening.MANY_KEYS);
        Set<Widening> aged = Set.of(Widening.MANY_KEYS, Widening.EARLIER_WRITES);

        Candidate result = new Shrinking(firstAfterWarmUp, 3, 10)
                .reproduce(new Forms(isolations(3), 3, List.of(keys, aged), List.of()))
                .candidate();

        assertEquals(isNeeded ? aged : keys, result.widenings());
        assertEquals(2, subset(result));
    }

    @Test
    void theSmallestPlanGetsBackAWarmUpThatAWarmClusterHadReplaced() throws Exception {
        Trials ageing = new Trials() {
            @Override
            public Trial warm(Candidate candidate) {
                return trial(candidate, (subset(candidate) & 2) != 0);
            }

            @Override
            public Trial fresh(Candidate candidate) {
                boolean isAged = candidate.widenings().contains(Widening.EARLIER_WRITES);
                return trial(candidate, isAged && (subset(candidate) & 2) != 0);
            }

            @Override
            public boolean isLate() {
                return false;
            }
        };
        Set<Widening> aged = Set.of(Widening.EARLIER_WRITES);

        Candidate result = new Shrinking(ageing, 3, 10)
                .reproduce(new Forms(isolations(3), 3, List.of(Set.of(), aged), List.of()))
                .candidate();

        assertEquals(aged, result.widenings());
        assertEquals(2, subset(result));
    }

    @Test
    void whatNeverFailsAgainIsTheOriginal() throws Exception {
        Shrinking.Result result = shrink(3, new Clusters(1, (candidate, leader) -> false));
        assertEquals(
                new Shrinking.Result(
                        isolations(3).inRounds(4), new Rate(0, 0, result.rate().replays()), false, false),
                result);
    }

    @Test
    void aCrashIsKnownByItsMaskedLineAndOnlyAnExitHidesAnOutage() {
        String outage = "the cluster did not recover within 30 s after all faults were healed: n1 is down";
        String exit = "node n1 crashed with exit code 1 (the end of its log: bad format)";
        assertEquals(kinds(exit), kinds(outage, exit));
        assertEquals(
                2,
                kinds(outage, "the log of n1 reports a crash, line 7: panic: no")
                        .size());
        List<FailureKind> kinds = kinds(
                "the log of n1 reports a crash, line 7: 12:00:01 panic: index 17 is missing (and 2 more such lines)");
        assertEquals(kinds("the log of n3 reports a crash, line 90: 13:14:15 panic: index 4 is missing"), kinds);
        assertNotEquals(kinds("the log of n1 reports a crash, line 7: 12:00:01 panic: bad checksum"), kinds);
    }

    @Test
    void aWrongRereadIsOfTheKindThatOneLongRunWouldShow() {
        String lost = "a key of an earlier episode was lost: k0 had \"1\" at the end of a, but a read returns no value";
        assertEquals(List.of(FailureKind.LOST_WRITES), kinds(lost));
        assertEquals(kinds("the replicas still differ 30 s after the last write"), kinds(lost + ", even after 30 s"));
    }

    @Test
    void theCommandQuotesWhatTheShellWouldInterpret(@TempDir Path directory) throws Exception {
        RunDirectory run = new RunDirectory(directory);
        Files.writeString(run.systemClass(), "a.B$C\n");
        assertEquals(
                "MINOS_CLASSPATH='lib/*' minos run 'my runs/a.yaml' --system 'a.B$C'",
                ReplayLine.of(Path.of("my runs/a.yaml"), run, null, "lib/*"));
        assertTrue(ReplayLine.on("my fix.yaml", Path.of("a.yaml"), run).contains(" --system 'my fix.yaml'"));
    }

    @Test
    void theCommandForAComposeProjectNamesMinosOwnNodes(@TempDir Path directory) throws Exception {
        RunDirectory run = new RunDirectory(directory);
        Files.writeString(run.compose(), "--compose=/c.yaml\n");
        assertEquals(
                "minos run a.yaml --system minos '--compose=/c.yaml'",
                ReplayLine.of(Path.of("a.yaml"), run, null, null));
    }

    private static List<FailureKind> kinds(String... sentences) {
        return StoreFailures.kinds(
                Stream.of(sentences)
                        .map(EarlierReleases::failure)
                        .map(Effect.STORE_FAILED::of)
                        .toList(),
                Path.of("nodes"));
    }

    private static Shrinking.Result shrink(int size, Trials trials) throws Exception {
        return new Shrinking(trials, 3, 1000).reproduce(FaultsOnly.forms(isolations(size)));
    }

    private static Candidate isolations(int size) {
        List<String> lines = IntStream.range(0, size)
                .mapToObj(node -> (node + 1) + "s +500ms isolate n" + node)
                .toList();
        return new Candidate(Plan.parse(lines), Duration.ofSeconds(1));
    }

    private static int subset(Candidate candidate) {
        return candidate.plan().steps().stream()
                .mapToInt(step -> 1 << Integer.parseInt(step.fault().line().replace("isolate n", "")))
                .sum();
    }
}
