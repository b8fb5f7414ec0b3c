package dev.minos.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.fault.internal.language.Services;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.record.MaskedText;
import dev.minos.scenario.internal.record.Recovery;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.Journal;
import dev.minos.search.generate.Observation;
import dev.minos.search.generate.Observation.Failover;
import dev.minos.search.generate.Observation.Pace;
import dev.minos.search.generate.StoreProfile;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.testing.harness.RunResultBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MeasurementsTest {
    private static final StoreProfile NEW = StoreProfile.UNKNOWN;
    private static final StoreProfile QUICK = NEW.after(new StoreProfile.Start(1_000, 0));
    private static final StoreProfile SLOW = NEW.after(new StoreProfile.Start(5_000, 0));

    private static final Observation USUAL = paced(Pace.TRAFFIC_SUITED);
    private static final Observation OVERLOADED = new Observation(0, 0, 0, Failover.UNSEEN, Pace.TRAFFIC_SUITED, true);

    private static Observation paced(Pace pace) {
        return new Observation(0, 0, 0, Failover.UNSEEN, pace, false);
    }

    private static Window fault(long from, long writes) {
        return fault("isolate n1", from, from + 10, writes);
    }

    private static Window fault(String line, long from, long to, long writes) {
        return new Window(
                1,
                line,
                false,
                from,
                to,
                Map.of(Workload.WRITE, new Window.Counts(5, writes, 5 - writes, 0)),
                Window.Left.A_MAJORITY,
                new Recovery(0, Map.of()),
                Set.of());
    }

    @Test
    void aDenseEpisodeMustChangeTheLeaderAndServeDuringALaterFault() {
        List<Window> serving = List.of(fault(0, 5), fault(20, 5));
        assertNull(Measurements.gap(serving, List.of(15L), true));
        assertNull(Measurements.gap(serving, List.of(), false));

        assertEquals("The leader never changed.", Measurements.gap(serving, List.of(), true));
        assertNotNull(Measurements.gap(serving, List.of(25L), true));
        assertNotNull(Measurements.gap(List.of(fault(0, 5), fault(20, 0)), List.of(15L), true));
    }

    @Test
    void anElectionThatEndsJustAfterALaterFaultIsNotTakenToBeQuickerThanTheTimeout() {
        TimeoutTrial trial = new TimeoutTrial(1_000, 0);
        assertEquals(300, trial.tried(trial.timeout(SLOW), true, SLOW).timeout());
        assertEquals(
                300,
                trial.plausible(Measurements.election(
                        List.of(fault(0, 5), fault("pause n2", 400_000_000, 500_000_000, 5)), List.of(450_000_000L))));
    }

    @Test
    void anElectionCountsFromTheLossOfANodeThatIsStillAway() {
        long millis = 1_000_000;
        List<Window> faults = List.of(
                fault("isolate n1", 0, 900 * millis, 5),
                fault("slow all>all 5ms", 100 * millis, 3_000 * millis, 5),
                fault("transfer n3", 1_000 * millis, 1_100 * millis, 5));
        assertEquals(700, Measurements.election(faults, List.of(700 * millis, 1_010 * millis, 2_000 * millis)));
    }

    @Test
    void aStallDuringTheLossOfAServiceIsNoFailover() {
        assertEquals(Failover.of(2_000), failoverDuring("kill n1", false));
        assertEquals(Failover.UNSEEN, failoverDuring("kill " + Services.PREFIX + "etcd", true));
    }

    private static Failover failoverDuring(String fault, boolean hitsAService) {
        Scenario scenario = ScenarioFile.parse("s.yaml", """
                name: short
                description: A test.
                nodes: 3
                workload: {keys: 1, timeout: 100ms, clients: [{count: 1, mix: {write: 1, consistent-read: 1}}]}
                time: 1s
                expect: {consistent: linearizable}
                """);
        Recovery stall = new Recovery(2_000_000_000L, Map.of());
        Window window = new Window(
                1, fault, hitsAService, 0, 9_000_000_000L, Map.of(), Window.Left.A_MAJORITY, stall, Set.of());
        RunResult run = new RunResultBuilder(scenario, Path.of("run"))
                .windows(List.of(window))
                .build();
        return Measurements.failover(run, null, NEW, 120_000);
    }

    @Test
    void aFaultUnderWhichTheStoreNeverServedLengthensNoDeadline() {
        assertEquals(Failover.UNSEEN, Measurements.failover(12_000, 12_000, 3_000, 120_000));
    }

    @Test
    void aStoreThatCountsInTicksGetsWholeTicksAndAnotherOneForItsElection() {
        TimeoutTrial trial = new TimeoutTrial(1_500, 250);
        assertEquals(500, trial.timeout(SLOW));
        assertEquals(250, trial.timeout(QUICK));
        assertEquals(625, trial.tried(250, true, QUICK).election());
        assertEquals(250, trial.timeout(QUICK));
    }

    @Test
    void chainsThatWereTooFastSlowTheNextOnesDownForAWhile() {
        StoreProfile profile = NEW.after(USUAL.withElection(450));
        for (long expected : new long[] {450, 1350, 2000, 2000}) {
            profile = profile.after(paced(Pace.CHAIN_TOO_FAST));
            assertEquals(expected, profile.slack());
            assertEquals(450, profile.election());
        }
        assertEquals(0, after(Pace.CHAIN_SUITED, profile, 30).slack());
    }

    private static StoreProfile after(Pace pace, StoreProfile profile, int episodes) {
        return episodes == 0 ? profile : after(pace, profile.after(paced(pace)), episodes - 1);
    }

    @Test
    void aSlowFirstStartDoesNotDecideTheTimeoutForGood() {
        TimeoutTrial trial = new TimeoutTrial(1_000, 0);
        assertEquals(
                List.of(300L, 75L, 75L),
                Stream.of(SLOW, QUICK, SLOW).map(trial::timeout).toList());
    }

    @Test
    void aStoreIsHurriedOnlyWhileThatIsClearlyFasterThanItsOwnTimeout() {
        assertEquals(0, new TimeoutTrial(100, 0).timeout(QUICK));
        TimeoutTrial trial = new TimeoutTrial(1_000, 0);
        for (long expected : new long[] {75, 150, 300, 600, 0}) {
            assertEquals(expected, trial.timeout(QUICK));
            assertEquals(0, trial.tried(expected, false, QUICK).timeout());
            assertEquals(QUICK, trial.tried(expected, true, QUICK), "another job's trial comes too late");
        }
    }

    @Test
    void oneLongStallDoesNotLengthenTheEpisodesButTwoDo() {
        StoreProfile profile = StoreProfile.assumed(3_000, 0, 0).after(USUAL.withFailover(16_000));
        assertEquals(3_000, profile.failover());
        assertEquals(9_000, profile.after(USUAL.withFailover(9_000)).failover());
    }

    @Test
    void aStallWithoutANewLeaderIsNoFailover() {
        assertFalse(NEW.after(USUAL.withFailover(Measurements.failover(464, 1_200, 0, 120_000)))
                .knowsFailover());
        assertEquals(
                464,
                NEW.after(USUAL.withFailover(Measurements.failover(464, 1_200, 600, 120_000)))
                        .failover());
    }

    @Test
    void aFailoverLastsUntilTheNewLeaderIfTheOldOneWentOnServing() {
        StoreProfile known = StoreProfile.assumed(464, 0, 0);
        assertEquals(
                31_000,
                known.after(USUAL.withFailover(Measurements.failover(12_000, 31_100, 31_000, 120_000)))
                        .failover());
    }

    @Test
    void timeoutsGrowWhileNoWriteSucceedsAndShrinkAfterwards() {
        StoreProfile profile = NEW;
        for (int seconds : new int[] {1, 2, 4, 4}) {
            profile = profile.after(paced(Pace.TOO_FEW_WRITES));
            assertEquals(1_000L * seconds, profile.clientTimeout());
        }
        assertEquals(4_000, profile.failover());
        assertEquals(0, after(Pace.TRAFFIC_SUITED, profile, 100).clientTimeout());
    }

    @Test
    void theRateFallsAfterAnOverloadAndRecovers() {
        StoreProfile usual = NEW.after(new StoreProfile.Start(0, 3_000));
        StoreProfile overloaded = usual.after(OVERLOADED);
        assertEquals(usual.rate() / 2, overloaded.rate());
        assertEquals(usual.rate(), after(Pace.TRAFFIC_SUITED, overloaded, 50).rate(), 1);
    }

    @Test
    void theJournalKeepsTheProfileAndOpensWithoutOne(@TempDir Path directory) throws IOException {
        StoreProfile profile = SLOW.after(OVERLOADED.withFailover(700));
        List<String> none = List.of();
        Journal journal = Journal.create(directory, "a");
        journal.append(
                Entry.of(new Entry.Episode(
                        1, "", 3, none, none, "", "", 0, 0, 700, none, none, "", 0, true, true, none, none, none, null,
                        profile, null, "", none)),
                new MaskedText(Secrets.NONE));
        String line = Files.readString(journal.file());
        Files.writeString(journal.file(), line + line.replaceFirst(",\"profile\":\\{.*?}", ""));

        List<Optional<StoreProfile>> read = new ArrayList<>();
        journal.read(entry -> read.add(Optional.ofNullable(entry.episode()).map(Entry.Episode::profile)));
        assertEquals(List.of(Optional.of(profile), Optional.empty()), read);
    }
}
