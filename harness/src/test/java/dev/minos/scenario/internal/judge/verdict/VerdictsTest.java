package dev.minos.scenario.internal.judge.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Anomaly;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.online.OnlineVerdict;
import dev.minos.fault.Plan;
import dev.minos.scenario.Cause;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Operations;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Step;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.scenario.internal.judge.rule.FinishedRuns;
import dev.minos.scenario.internal.judge.service.Traffic;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.Recovery;
import dev.minos.scenario.internal.record.RunConditions;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.testing.harness.ModeResultBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the testbed concludes, case by case. The matrix of README.md rests on it. */
final class VerdictsTest {
    private static final Window BUSY = window(12);

    @Test
    void linearizableWhereItMustBeIsAsExpected() {
        assertEquals(Conclusion.EXPECTED, of(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE, BUSY));
    }

    @Test
    void violationWhereNoneMayBeIsViolated() {
        assertEquals(Conclusion.VIOLATED, of(Expectation.LINEARIZABLE, ModeResult.Word.VIOLATED, BUSY));
    }

    @Test
    void expectedViolationThatIsNotSeenIsViolated() {
        assertEquals(Conclusion.VIOLATED, of(Expectation.VIOLATION, ModeResult.Word.LINEARIZABLE, BUSY));
        assertEquals(Conclusion.EXPECTED, of(Expectation.VIOLATION, ModeResult.Word.VIOLATED, BUSY));
    }

    @Test
    void undecidedIsNeverAPass() {
        assertEquals(Conclusion.UNKNOWN, of(Expectation.LINEARIZABLE, ModeResult.Word.UNKNOWN, BUSY));
        assertEquals(Conclusion.UNKNOWN, of(Expectation.VIOLATION, ModeResult.Word.UNKNOWN, BUSY));
        ModeResult undecided = mode(Expectation.ANY, ModeResult.Word.UNKNOWN);
        ModeResult decided = mode(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE);
        assertEquals(
                Conclusion.EXPECTED,
                Verdicts.of(List.of(undecided, decided), RunRecord.NONE).conclusion());
        assertEquals(
                Conclusion.UNKNOWN,
                Verdicts.of(List.of(undecided), RunRecord.NONE).conclusion(),
                "nothing was decided");
    }

    @Test
    void lostWritesLeadTheSentenceAndFailARunThatIsNotThereToShowThem() {
        LostWrites lost = new LostWrites(List.of(new LostWrites.Key("k1", List.of(4, 9), "It is gone.")));
        String headline = "2 acknowledged writes lost on 1 key. It is gone.";
        List<ModeResult> allowed = List.of(mode(Expectation.ANY, ModeResult.Word.VIOLATED));
        List<ModeResult> expected = List.of(mode(Expectation.VIOLATION, ModeResult.Word.VIOLATED));

        assertEquals(
                Conclusion.EXPECTED,
                Verdicts.of(allowed, recorded(LostWrites.NONE, OnlineResult.NONE))
                        .conclusion());
        assertEquals(
                List.of(Conclusion.VIOLATED, Cause.LOST_WRITES, headline),
                said(Verdicts.of(allowed, recorded(lost, OnlineResult.NONE))));
        assertEquals(
                List.of(Conclusion.EXPECTED, Cause.NONE, headline + " As expected; consistent: violated (expected)."),
                said(Verdicts.of(expected, recorded(lost, OnlineResult.NONE))));
    }

    @Test
    void aWindowWithoutTrafficMakesTheRunUnknown() {
        assertEquals(Conclusion.UNKNOWN, of(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE, window(0)));
    }

    @Test
    void aViolationIsToldEvenWhenTheRunWasStoppedOrTroubled() {
        assertEquals(
                Conclusion.VIOLATED,
                verdict(
                                scenario(Expectation.LINEARIZABLE),
                                List.of(mode(Expectation.LINEARIZABLE, ModeResult.Word.VIOLATED)),
                                traffic(),
                                trouble("n1 is gone"),
                                true)
                        .conclusion());
    }

    @Test
    void troubleOfTheTestbedAndAnEarlyStopAreNoPass() {
        List<ModeResult> good = List.of(mode(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE));
        Scenario scenario = scenario(Expectation.LINEARIZABLE);
        assertEquals(
                Conclusion.FAILED,
                verdict(scenario, good, traffic(BUSY), trouble("n1 is gone"), false)
                        .conclusion());
        assertEquals(
                Conclusion.UNKNOWN,
                verdict(scenario, good, traffic(BUSY), Notes.NONE, true).conclusion());
    }

    @Test
    void faultsThatNeverTookEffectShowNothing() {
        List<ModeResult> good = List.of(mode(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE));
        assertEquals(
                Conclusion.UNKNOWN,
                verdict(scenario(Expectation.LINEARIZABLE), good, traffic(), Notes.NONE, false)
                        .conclusion());
    }

    @Test
    void aFaultThatDidNotShowMakesTheRunUnknown() {
        Notes found = Notes.of(Effect.UNTESTED.of("'pause leader' did not apply: no"));
        List<ModeResult> good = List.of(mode(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE));
        assertEquals(
                List.of(Conclusion.UNKNOWN, Cause.INCONCLUSIVE, "'pause leader' did not apply: no."),
                said(verdict(scenario(Expectation.LINEARIZABLE), good, traffic(BUSY), found, false)));
    }

    @Test
    void nodesThatCrashOrDifferAreViolated() {
        Notes found = Notes.of(Effect.STORE_FAILED.of("node n2 crashed with exit code 70"));
        RunVerdict said = verdict(
                scenario(Expectation.LINEARIZABLE),
                List.of(mode(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE)),
                traffic(BUSY),
                found,
                false);
        assertEquals(Conclusion.VIOLATED, said.conclusion());
        assertEquals("Node n2 crashed with exit code 70.", said.sentence());
    }

    @Test
    void theWorstOfASuiteCounts() {
        assertEquals(Conclusion.VIOLATED, Conclusion.worst(List.of(Conclusion.FAILED, Conclusion.VIOLATED)));
        assertEquals(Conclusion.FAILED, Conclusion.worst(List.of(Conclusion.UNKNOWN, Conclusion.FAILED)));
        assertEquals(Conclusion.UNKNOWN, Conclusion.worst(List.of()));
    }

    @Test
    void aRunWithHardlyAnAnswerIsUnknown() {
        Window.Counts many = new Window.Counts(50, 50, 0, 0);
        Window.Counts few = new Window.Counts(50, 9, 41, 0);
        assertEquals(Conclusion.UNKNOWN, of(Map.of("consistent", few, "write", many)));
        assertEquals(Conclusion.UNKNOWN, of(Map.of("consistent", many, "write", few)));
        assertEquals(Conclusion.EXPECTED, of(Map.of("consistent", many, "write", many)));
    }

    @Test
    void windowsInWhichEverythingFailedShowNothing() {
        Window.Counts refused = new Window.Counts(50, 0, 50, 0);
        Window.Counts ownState = new Window.Counts(50, 50, 0, 0);
        Map<String, Window.Counts> nothing = Map.of("consistent", refused, "write", refused, "stale", ownState);
        long time = Duration.ofSeconds(3).toNanos();
        Window window = new Window(
                1, "slow n1", false, 0, time, nothing, Window.Left.A_MAJORITY, Recovery.NONE, Set.of("stale"));
        assertEquals(
                Conclusion.EXPECTED,
                of(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE, isolation(refused)),
                "too short for anybody to answer");
        assertEquals(Conclusion.UNKNOWN, of(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE, window));
    }

    @Test
    void writesMustSucceedInSomeWindowTooAndNotOnlyReads() {
        Window.Counts served = new Window.Counts(50, 50, 0, 0);
        Window.Counts refused = new Window.Counts(50, 0, 50, 0);
        Window readsOnly = new Window(
                1,
                "isolate n1",
                false,
                0,
                Duration.ofSeconds(3).toNanos(),
                Map.of("consistent", served, "write", refused),
                Window.Left.A_SERVING_MAJORITY,
                Recovery.NONE,
                Set.of("stale"));
        assertEquals(Conclusion.UNKNOWN, of(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE, readsOnly));
        assertEquals(
                Conclusion.EXPECTED,
                of(Expectation.VIOLATION, ModeResult.Word.VIOLATED, stoppedAt(readsOnly, readsOnly.toNanos() - 1)),
                "cut short by the violation that was sought");
        assertEquals(
                Conclusion.UNKNOWN,
                of(Expectation.VIOLATION, ModeResult.Word.VIOLATED, stoppedAt(readsOnly, readsOnly.toNanos() + 1)),
                "it had all its time");
    }

    @Test
    void nobodyIsExpectedToAnswerWhenNoMajorityIsLeft() {
        Window.Counts refused = new Window.Counts(50, 0, 50, 0);
        Window window = window("kill n1,n2,n3", Window.Left.NO_MAJORITY, refused);
        assertEquals(Conclusion.EXPECTED, of(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE, window));
        Window.Counts nothing = new Window.Counts(0, 0, 0, 0);
        Window idle = window("kill n1,n2,n3", Window.Left.NO_MAJORITY, nothing);
        assertEquals(Conclusion.UNKNOWN, of(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE, idle));
    }

    @Test
    void whereFaultsOverlapEachWindowNeedsTrafficAndAllTogetherEachKind() {
        Window.Counts none = new Window.Counts(0, 0, 0, 0);
        Window.Counts some = new Window.Counts(50, 50, 0, 0);
        Map<String, Window.Counts> writes = Map.of("consistent", none, "write", some);
        Map<String, Window.Counts> both = Map.of("consistent", some, "write", some);
        Map<String, Window.Counts> nothing = Map.of("consistent", none, "write", none);
        assertEquals(Conclusion.EXPECTED, after(window(writes), window(both)));
        assertEquals(Conclusion.UNKNOWN, after(window(writes), window(writes)));
        assertEquals(Conclusion.UNKNOWN, after(window(nothing), window(both)));
        assertEquals(
                Conclusion.UNKNOWN,
                of(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE, window(writes), window(both)),
                "one fault after the other");
    }

    @Test
    void aGeneratedFaultMayEndBeforeTheFailoverUnlessItWaitsForWrites() {
        Window.Counts refused = new Window.Counts(50, 0, 50, 0);
        Traffic traffic = traffic(window(Map.of("consistent", refused, "write", refused)));
        List<Clause> gap =
                List.of(Clause.Kind.IDLE_DURING_FAULTS.saying("only stale reads succeeded while faults were active"));

        assertEquals(List.of(), gaps(traffic, planned(true, "0s +3s pause n1")));
        assertEquals(gap, gaps(traffic, planned(true, "0s +1s until 5 writes within 3s: pause n1")));
        assertEquals(gap, gaps(traffic, planned(false, "0s +3s pause n1")));
    }

    @Test
    void onlyAGeneratedFaultOfAnInstantNeedsNoRequestOfEachKind() {
        Map<String, Window.Counts> onlyWrites =
                Map.of("consistent", new Window.Counts(0, 0, 0, 0), "write", new Window.Counts(1, 1, 0, 0));
        Window instant = new Window(
                1, "kill n1", false, 0, 1_000_000, onlyWrites, Window.Left.A_MAJORITY, Recovery.NONE, Set.of("stale"));
        List<Clause> gap = List.of(Clause.Kind.IDLE_DURING_FAULTS.saying(
                "while faults were active, no client attempted a consistent read"));

        assertEquals(List.of(), gaps(traffic(instant), planned(true, "0s +1ms kill n1")));
        assertEquals(gap, gaps(traffic(instant), planned(false, "0s +1ms kill n1")));
        assertEquals(gap, gaps(traffic(window(onlyWrites)), planned(true, "0s +3s pause n1")));
    }

    @Test
    void theDescriptionDecidesOnlyInAFileWithoutTheKey() {
        String old = ScenarioYaml.text(planned(false, "0s +3s pause n1"))
                .replace("Any words.", "Random faults, clients and settings.");
        Scenario drawn = ScenarioFile.parse("s.yaml", old);
        assertTrue(drawn.generated());
        String reworded = ScenarioYaml.text(drawn.withNodes(3)).replace("Random faults", "My faults");
        assertTrue(ScenarioFile.parse("s.yaml", reworded).generated());

        Scenario written = ScenarioFile.parse("s.yaml", old + "generated: false\n");
        assertFalse(ScenarioFile.parse("s.yaml", ScenarioYaml.text(written)).generated());
    }

    private static Scenario planned(boolean generated, String step) {
        return ScenarioFile.parse("s.yaml", """
                name: s
                description: Any words.
                generated: %s
                workload: {keys: 1, clients: [{count: 1, mix: {write: 1, consistent-read: 1}}]}
                plan: ['%s']
                expect: {consistent: linearizable}
                """.formatted(generated, step));
    }

    private static Window window(Map<String, Window.Counts> traffic) {
        long time = Duration.ofSeconds(3).toNanos();
        return new Window(
                1, "pause n1", false, 0, time, traffic, Window.Left.A_MAJORITY, Recovery.NONE, Set.of("stale"));
    }

    private static Conclusion after(Window... windows) {
        List<ModeResult> good = List.of(mode(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE));
        Scenario scenario = ScenarioBuilder.of(scenario(Expectation.LINEARIZABLE), draft -> {
            draft.schedule = List.of();
            draft.plan = Plan.parse(List.of("0s +1s pause n1"));
        });
        return verdict(scenario, good, traffic(windows), Notes.NONE, false).conclusion();
    }

    private static Conclusion of(Map<String, Window.Counts> whole) {
        List<ModeResult> good = List.of(mode(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE));
        Traffic traffic = new Traffic(whole, List.of(BUSY));
        return verdict(scenario(Expectation.LINEARIZABLE), good, traffic, Notes.NONE, false)
                .conclusion();
    }

    @Test
    void judgementsThatContradictEachOtherAreAFailureOfTheTestbed() {
        List<ModeResult> clean = List.of(mode(Expectation.LINEARIZABLE, ModeResult.Word.LINEARIZABLE));
        List<ModeResult> violated = List.of(mode(Expectation.LINEARIZABLE, ModeResult.Word.VIOLATED));
        List<ModeResult> undecided = List.of(mode(Expectation.LINEARIZABLE, ModeResult.Word.UNKNOWN));
        for (Decision decision : Decision.values()) {
            RunRecord online = recorded(
                    LostWrites.NONE,
                    new OnlineResult(Map.of("consistent", new OnlineVerdict(decision, "", null, 10, 0)), null));
            Conclusion bad = Conclusion.FAILED;
            assertEquals(
                    decision == Decision.VIOLATED ? bad : Conclusion.EXPECTED,
                    Verdicts.of(clean, online).conclusion());
            assertEquals(
                    decision == Decision.LINEARIZABLE ? bad : Conclusion.VIOLATED,
                    Verdicts.of(violated, online).conclusion());
            assertEquals(Conclusion.UNKNOWN, Verdicts.of(undecided, online).conclusion());
        }
    }

    @Test
    void aRemarkEndsTheSentence() {
        Notes stopped = Notes.remark("The run was stopped.");
        assertEquals(
                List.of(
                        Conclusion.VIOLATED,
                        Cause.ANOMALY,
                        "Linearizability violation in consistent reads: A read was stale. The run was stopped."),
                said(Verdicts.of(
                        List.of(mode(Expectation.LINEARIZABLE, ModeResult.Word.VIOLATED)),
                        RunRecord.NONE.with(stopped))));
    }

    private static RunVerdict verdict(
            Scenario scenario, List<ModeResult> modes, Traffic traffic, Notes seen, boolean interrupted) {
        return Verdicts.of(
                modes,
                RunRecord.NONE
                        .with(seen)
                        .with(new Notes(gaps(traffic, scenario).stream()
                                .map(Effect.UNTESTED::of)
                                .toList()))
                        .with(interrupted ? Notes.of(Effect.INTERRUPTED.of("")) : Notes.NONE));
    }

    private static List<Clause> gaps(Traffic traffic, Scenario scenario) {
        return FinishedRuns.of(scenario, traffic).judged().clauses(Effect.UNTESTED);
    }

    private static RunRecord recorded(LostWrites lost, OnlineResult online) {
        return new RunRecord(Notes.NONE, lost, online, 0, List.of(), List.of(), RunConditions.NONE);
    }

    private static List<Object> said(RunVerdict verdict) {
        return List.of(verdict.conclusion(), verdict.cause(), verdict.sentence());
    }

    private static Window stoppedAt(Window window, long nanos) {
        return traffic(window)
                .until(new OnlineResult.Stop("consistent", nanos))
                .windows()
                .get(0);
    }

    private static Traffic traffic(Window... windows) {
        Window.Counts many = new Window.Counts(100, 90, 10, 0);
        return new Traffic(Map.of("consistent", many, "write", many, "stale", many), List.of(windows));
    }

    private static Notes trouble(String sentence) {
        return Notes.of(Effect.TESTBED_FAILED.of(sentence));
    }

    private static Conclusion of(Expectation expectation, ModeResult.Word word, Window... windows) {
        return verdict(scenario(expectation), List.of(mode(expectation, word)), traffic(windows), Notes.NONE, false)
                .conclusion();
    }

    private static ModeResult mode(Expectation expectation, ModeResult.Word word) {
        Anomaly stale = Anomaly.of(
                "nonlinearizable", "A read was stale.", new Anomaly.Evidence("operations on k1", List.of(1, 2)));
        return new ModeResultBuilder("consistent", word, expectation)
                .anomalies(word == ModeResult.Word.VIOLATED ? List.of(stale) : List.of())
                .reason(word == ModeResult.Word.UNKNOWN ? "out of time" : null)
                .build();
    }

    private static Window window(long invocations) {
        Window.Counts counts = new Window.Counts(invocations, invocations, 0, 0);
        return isolation(counts);
    }

    private static Window isolation(Window.Counts counts) {
        return window("isolate n1", Window.Left.A_MAJORITY, counts);
    }

    private static Window window(String fault, Window.Left left, Window.Counts counts) {
        return new Window(
                1,
                fault,
                false,
                0,
                10,
                Map.of("consistent", counts, "write", counts),
                left,
                Recovery.NONE,
                Set.of("stale"));
    }

    private static Scenario scenario(Expectation expectation) {
        OperationKind read = Operations.kind("consistent-read");
        Workload workload = new Workload(
                RegisterWorkload.KIND, 1, Duration.ofSeconds(1), List.of(new ClientGroup(1, 0, Map.of(read, 1))));
        Timing timing = new Timing(Duration.ZERO, Duration.ofSeconds(1), Duration.ZERO);
        return ScenarioBuilder.of("s", "A scenario.", 3, workload, timing, draft -> {
            draft.schedule = List.of(new Step(Duration.ZERO, List.of("isolate n1"), Duration.ofSeconds(1)));
            draft.expectations = Map.of("consistent", expectation);
        });
    }

    @Test
    void anInterruptedRunNamesTheViolationsThatItToleratedAndAHealingByHand() {
        List<ModeResult> found = List.of(mode(Expectation.VIOLATION, ModeResult.Word.VIOLATED));
        FinishedRuns stopped = FinishedRuns.of(scenario(Expectation.VIOLATION), traffic(BUSY));

        RunVerdict verdict = Verdicts.of(
                found,
                RunRecord.NONE.with(stopped.stoppedAfterHealing("pause n1").judged()));

        assertEquals(Conclusion.UNKNOWN, verdict.conclusion());
        assertEquals(
                "The run was interrupted; until then, consistent: violated (expected). 'pause n1' was healed by hand, on the live page.",
                verdict.sentence());
    }
}
