package dev.minos.search.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.AdminFault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.fault.internal.support.NthFile;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.StoreFacts;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.strategy.CrashPoints;
import dev.minos.search.strategy.CrashPointsTest;
import dev.minos.system.internal.spi.Promises;
import dev.minos.testing.harness.FaultSpans;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class SweepTest {

    private static final ClusterSettings ONE = new ClusterSettings(1, Map.of(), Set.of(Need.DISK));
    private static final ClusterSettings THREE = new ClusterSettings(3, Map.of(), Set.of(Need.DISK));
    private static final Sweep.Part NAMED = new Sweep.Part(1, 1, "v1");
    private static final String LOG = "fsync log following write log in file 1";
    private static final String TABLE = "fsync N following write N in file ";
    private static final String READ = "read log following start in file 1 since restart";

    private final Generator generator = CrashPointsTest.generator(Promises.DEFAULT);
    private final List<SweepRecord.Attempt> attempts = new ArrayList<>();
    private final List<String> plans = new ArrayList<>();
    private UnaryOperator<String> struckStep =
            call -> NthFile.parse(call).orElseThrow().step();
    private Conclusion ofTrials = Conclusion.EXPECTED;
    private int omittedSteps;
    private long stepNanos = 1;
    private Map<String, Long> ofFlush = Map.of(LOG, 1L, TABLE + 1, 5L, TABLE + 2, 9L);
    private boolean flushFails;

    private Sweep sweep(Sweep.Part part) {
        CrashPoints.Rules rules =
                new CrashPoints.Rules(Promises.DEFAULT, List.of(new AdminFault("flush", Target.Role.ONE)), false, true);
        return new Sweep(
                rules,
                part,
                generator.context(ONE, StoreProfile.UNKNOWN),
                List.of(ONE, THREE),
                new Sweep.Log(tour -> {}, attempt -> {}));
    }

    /** Runs up to so many trials on a store with a log, whose flush syncs two tables. */
    private SweepRecord run(Sweep sweep, int trials) {
        for (int last = attempts.size() + trials; !sweep.isExhausted() && attempts.size() < last; ) {
            Generator.Episode drawn = generator.draw(plans.size(), sweep.cluster(), StoreProfile.UNKNOWN, sweep::draw);
            assertEquals(drawn.scenario(), ScenarioFile.parse("episode.yaml", ScenarioYaml.text(drawn.scenario())));
            plans.add(String.join("; ", drawn.scenario().plan().lines()));
            boolean isTrial = sweep.tour().isPresent();
            List<Plan.Step> steps = drawn.draft().steps();
            boolean fails = flushFails && steps.stream().anyMatch(step -> step.fault() instanceof AdminFault);
            sweep.judged(
                            drawn.draft(),
                            recordOf(steps.subList(0, steps.size() - (isTrial ? omittedSteps : 0))),
                            isTrial ? ofTrials : fails ? Conclusion.UNKNOWN : Conclusion.EXPECTED)
                    .ifPresent(attempts::add);
        }
        SweepRecord record = new SweepRecord(sweep.tour().orElseThrow());
        attempts.forEach(record::add);
        return record;
    }

    private CrashRecord recordOf(List<Plan.Step> steps) {
        List<FaultSpan> faults = new ArrayList<>();
        List<Map<String, Long>> calls = new ArrayList<>(List.of(Map.of(LOG, 1L)));
        for (Plan.Step step : steps) {
            Trigger on = step.trigger();
            String line = step.fault().line();
            Map<String, String> evidence = on != null && on.event() == Trigger.Event.FILE
                    ? Map.of(FileStep.EVIDENCE, struckStep.apply(on.argument()))
                    : Map.of();
            int id = faults.size();
            faults.add(FaultSpans.logged(
                    FaultSpans.active(id, line, id * stepNanos, id * stepNanos, List.of(), List.of("n1")),
                    FaultLog.Phase.HEALED,
                    evidence,
                    null,
                    on == null ? null : on.text()));
            calls.add(step.fault() instanceof AdminFault ? ofFlush : Map.of(LOG, 1L, READ, 50L));
        }
        return new CrashRecord(List.of(), faults, faults, calls);
    }

    @Test
    void everyCallIsFailedBeforeAnyGetsASecondFaultAndThenTheSweepEnds() {
        Sweep sweep = sweep(Sweep.Part.WHOLE);
        assertEquals(new SweepRecord.Counts(4, 4, 16, 4, 12), run(sweep, 4).counts());
        assertEquals(
                List.of(
                        "The sweep has ended: 4 of 4 calls were failed in turn, and 16 of 16 trials of an error or a crash were judged."),
                run(sweep, 99).lines());
        assertEquals(16, attempts.size());
        assertEquals(0, sweep.share(generator.context(ONE, StoreProfile.UNKNOWN)));
    }

    @Test
    void aFailedFsyncIsFollowedByAKillOrAPowerFailureButNeverByBoth() {
        run(sweep(Sweep.Part.WHOLE), 99);
        assertEquals(
                List.of("admin flush n1, unsync-drop all", "unsync-drop all", "kill all"),
                plans.stream()
                        .filter(plan -> plan.contains(TABLE + 2) && plan.contains("once"))
                        .map(plan -> plan.replaceFirst(".*once;[^:]*: ", "").replaceAll(";[^:]*:", ","))
                        .toList());
    }

    @Test
    void anErrorThatStruckElsewhereDoesNotCount() {
        UnaryOperator<String> right = struckStep;
        struckStep = call -> right.apply(call.equals(TABLE + 2) ? LOG : call);
        SweepRecord record = run(sweep(Sweep.Part.WHOLE), 99);
        assertEquals(new SweepRecord.Counts(4, 3, 16, 11, 0), record.counts());
        assertEquals(
                "Not tested: 5 trials whose call did not recur, and 0 without a verdict.",
                record.lines().get(1));
        assertEquals(13, attempts.size());
    }

    @Test
    void anErrorWithoutAVerdictDoesNotCount() {
        ofTrials = Conclusion.UNKNOWN;
        assertEquals(
                new SweepRecord.Counts(4, 0, 16, 0, 0),
                run(sweep(Sweep.Part.WHOLE), 99).counts());
    }

    @Test
    void anErrorWithoutItsCrashDoesNotCount() {
        omittedSteps = 1;
        assertEquals(0, run(sweep(Sweep.Part.WHOLE), 99).counts().testedTrials());
    }

    @Test
    void anOperationWithoutCallsIsNamed() {
        ofFlush = Map.of(LOG, 1L);
        List<String> lines = run(sweep(Sweep.Part.WHOLE), 99).lines();
        assertEquals(
                List.of("Not tested: 'admin flush', of which no disk call was seen."), lines.subList(1, lines.size()));
    }

    @Test
    void aTourThatLacksAPhaseIsRecordedAgain() {
        flushFails = true;
        Sweep second = sweep(NAMED);
        second.resume(List.of(run(sweep(NAMED), 1)));
        flushFails = false;
        assertEquals(List.of(), run(second, 1).tour().unrecorded());
    }

    @Test
    void noTourIsCompletedWhileTheValuesAreProbed() {
        Sweep sweep = sweep(Sweep.Part.WHOLE);
        generator.facts().valuesAre(StoreFacts.Values.BEING_PROBED);
        for (int i = 0; i < 5; i++) {
            var draft = sweep.draw(generator.context(ONE, StoreProfile.UNKNOWN));
            sweep.judged(draft, recordOf(draft.steps()), Conclusion.EXPECTED);
        }
        assertEquals(Optional.empty(), sweep.tour());
        generator.facts().valuesAre(StoreFacts.Values.PADDED);
        assertEquals(16, run(sweep, 99).counts().testedTrials());
    }

    @Test
    void aSweepHasTestedTooLittleUntilItsPartHasEnded() {
        List<Sweep.Part> whole = List.of(Sweep.Part.WHOLE);
        Sweep.Part half = new Sweep.Part(1, 2, "");

        assertTrue(
                run(sweep(Sweep.Part.WHOLE), 8).shortfall(whole).orElseThrow().contains("of the sweep left"));
        attempts.clear();
        SweepRecord ofHalf = run(sweep(half), 99);
        assertEquals(Optional.empty(), ofHalf.shortfall(List.of(half)));
        assertTrue(ofHalf.shortfall(whole).isPresent());
    }

    @Test
    void shardsDivideTheTrials() {
        assertTrue(run(sweep(new Sweep.Part(1, 2, "")), 99).counts().openTrials() > 0);
        assertEquals(16, run(sweep(new Sweep.Part(2, 2, "")), 99).counts().testedTrials());
        assertEquals(16, attempts.size());
    }

    @Test
    void onlyAnUnfinishedSweepOfTheSameBuildIsContinued() {
        SweepRecord begun = run(sweep(NAMED), 5);
        Sweep ofAnotherBuild = sweep(new Sweep.Part(1, 1, "v2"));
        ofAnotherBuild.resume(List.of(begun));
        run(ofAnotherBuild, 99);
        assertEquals(21, attempts.size());
        attempts.subList(5, 21).clear();

        Sweep second = sweep(NAMED);
        second.resume(List.of(begun));
        SweepRecord ended = run(second, 99);
        assertEquals(16, attempts.size());

        Sweep third = sweep(NAMED);
        third.resume(List.of(ended));
        assertEquals(1, run(third, 99).tour().round());
        assertEquals(32, attempts.size());
    }

    @Test
    void aStoreOfAnUnnamedBuildMayHaveChangedSoNoEarlierTrialCounts() {
        Sweep second = sweep(Sweep.Part.WHOLE);
        second.resume(List.of(run(sweep(Sweep.Part.WHOLE), 5)));
        attempts.clear();
        assertEquals(1, run(second, 1).tour().round());
        assertEquals("calls 1/4  trials 1/16", second.progress());
    }

    @Test
    void aShardJoinsTheSweepOfAnotherOnlyIfTheirBuildHasAName() {
        for (String build : List.of("", "v1")) {
            attempts.clear();
            Sweep second = sweep(new Sweep.Part(2, 2, build));
            second.resume(List.of(run(sweep(new Sweep.Part(1, 2, build)), 99)));
            attempts.clear();
            long own = run(second, 99).counts().testedTrials();
            assertTrue(second.progress().endsWith("trials " + (build.isEmpty() ? own : 16) + "/16"), second::progress);
        }
    }

    @Test
    void aContinuedSweepRecordsItsTourAgainAndSaysHowLongThatWas() {
        Sweep second = sweep(NAMED);
        second.resume(List.of(run(sweep(NAMED), 5)));
        ofFlush = Map.of(LOG, 1L, TABLE + 1, 5L, TABLE + 2, 9L, TABLE + 3, 12L);
        stepNanos = 500_000_000;
        SweepRecord ended = run(second, 99);
        assertEquals(new SweepRecord.Counts(5, 5, 21, 21, 0), ended.counts());
        assertEquals(21, attempts.size());
        assertTrue(
                ended.lines().get(1).startsWith("The calls were recorded in runs of up to 2"), ended.lines()::toString);
    }

    @Test
    void aShardWithFewTrialsRepeatsThemUntilItsSearchCanPass() {
        for (int shard = 1; shard <= 12; shard++) {
            attempts.clear();
            run(sweep(new Sweep.Part(shard, 12, "")), 99);
            int trials = Set.copyOf(attempts).size();
            assertEquals(trials == 0 ? 0 : Math.max(3, trials), attempts.size(), "shard " + shard);
        }
    }

    @Test
    void aTrialThatNoLongerStrikesIsNotRepeatedForever() {
        Sweep second = sweep(NAMED);
        second.resume(List.of(run(sweep(NAMED), 5)));
        struckStep = call -> "another";
        run(second, 99);
        assertTrue(second.isExhausted());
    }

    @Test
    void theOperationRunsAfterAFailedReadSoThatTheNextRecoveryCannotHideALoss() {
        run(sweep(Sweep.Part.WHOLE), 99);
        String plan = plans.stream().filter(one -> one.contains(READ)).findAny().orElseThrow();
        assertTrue(plan.substring(plan.indexOf(READ)).contains("admin flush"), plan);
    }

    @Test
    void aStoreThatDoesNotServeAloneGetsAClusterAndWhatNeverRunsIsNamed() {
        Sweep sweep = sweep(Sweep.Part.WHOLE);
        while (!sweep.isExhausted()) {
            sweep.judged(
                    sweep.draw(generator.context(sweep.cluster(), StoreProfile.UNKNOWN)),
                    CrashRecord.NONE,
                    Conclusion.UNKNOWN);
        }
        assertEquals(3, sweep.cluster().nodes());
        assertTrue(
                run(sweep, 0).lines().contains("Not tested: the calls of 'admin flush', which could not be recorded."));
    }
}
