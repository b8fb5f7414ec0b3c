package dev.minos.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Observation;
import dev.minos.search.generate.Observation.Failover;
import dev.minos.search.generate.Observation.Pace;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.SearchParameters;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.When;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.generate.Workloads;
import dev.minos.search.replication.Walk;
import dev.minos.system.internal.spi.Promises;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

final class StrategiesTest {
    private static final Repertoire COMPLETE = Repertoire.complete(name -> Optional.empty());
    private static final Repertoire ALL = new Repertoire(
            Map.of(WorkloadSource.REGISTERS, Workloads::registers),
            COMPLETE.faults(),
            COMPLETE.events(),
            Repertoire.SIZES,
            Repertoire.SETTINGS,
            true,
            false,
            Promises.DEFAULT);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final StoreProfile LIGHT = StoreProfile.assumed(400, 400, 1_000);
    private static final StoreProfile HEAVY = StoreProfile.assumed(1_000, 1_200, 1_000);
    private static final StoreProfile COSTLY_CHECK =
            LIGHT.after(new Observation(0, 8_000, 0, Failover.UNSEEN, Pace.CHAIN_SUITED, false));
    private static final ClusterSettings DISKS =
            new ClusterSettings(3, Map.of("snapshot-every", "20"), Set.of(Need.DISK));
    private static final List<Map<String, String>> SHORTENED =
            List.of(Map.of("election-timeout", "150ms..300ms"), Map.of("election-timeout-ms", "150"));
    private static final RunEvents.Event TAKEN = new RunEvents.Event("snapshot", "n2", "taking a snapshot", 0, 1);

    private final Generator generator = new Generator(ALL, 1);

    private static RunEvents.Event receipt(String node) {
        return new RunEvents.Event("snapshot", node, "received: installing a snapshot", 0, 1);
    }

    private static Strategy.Outcome outcome(Scenario scenario, RunEvents.Event... events) {
        List<RunEvents.Strike> strikes = List.of(new RunEvents.Strike(1, "isolate n2", Set.of(), false));
        return new Strategy.Outcome(
                new Strategy.Draft(TrafficProfile.USUAL, scenario.plan().steps()),
                scenario,
                new RunEvents(List.of(events), strikes, Set.of()),
                new CrashRecord(List.of(), List.of(), List.of(), List.of()),
                SECOND,
                true,
                Conclusion.EXPECTED);
    }

    /** Runs what is untried, as if n2 were isolated and these events occurred each time. */
    private List<Scenario> untried(
            Strategy strategy, ClusterSettings cluster, StoreProfile profile, RunEvents.Event... events) {
        DrawContext context = generator.context(cluster, profile);
        List<Scenario> all = new ArrayList<>();
        double raised = strategy.share(context);
        while (all.size() < 100 && raised > 0 && strategy.share(context) == raised) {
            Scenario scenario =
                    generator.draw(all.size(), cluster, profile, strategy::draw).scenario();
            assertEquals(scenario, ScenarioFile.parse("episode.yaml", ScenarioYaml.text(scenario)));
            assertNull(scenario.misfit());
            all.add(scenario);
            strategy.ended(outcome(scenario, events));
        }
        return all;
    }

    private static List<Integer> lags(List<Scenario> all) {
        return all.stream()
                .map(one -> Objects.requireNonNull(one.plan().steps().get(0).until())
                        .writes())
                .toList();
    }

    private static List<String> faults(Scenario scenario) {
        return scenario.plan().steps().stream().map(step -> step.fault().line()).toList();
    }

    /** Returns for each episode with padded values whether it has a fault of links. */
    private static Set<Boolean> paddedOnLinks(long seed, Map<String, String> options) {
        Generator seeded = new Generator(ALL, seed);
        ClusterSettings cluster = new ClusterSettings(5, options, Set.of(Need.DISK));
        Set<Boolean> onLinks = new HashSet<>();
        for (Strategy strategy : List.of(new Outages(), new Walk(), new Chains())) {
            for (int number = 0; number < 40; number++) {
                Generator.Episode drawn = seeded.draw(number, cluster, LIGHT, strategy::draw);
                if (drawn.parts().get(0).valueBytes() > 0) {
                    onLinks.add(drawn.scenario().faults().stream()
                            .anyMatch(fault -> FaultKind.of(fault).impact().isOnLinks()));
                }
            }
        }
        return onLinks;
    }

    @Property(tries = 5)
    void paddedValuesMeetFaultsOfLinksOnlyWithTheStoresOwnElectionTimeout(@ForAll long seed) {
        assertTrue(paddedOnLinks(seed, Map.of()).contains(true));
        SHORTENED.forEach(options -> assertFalse(paddedOnLinks(seed, options).contains(true), options::toString));
    }

    /** Most episodes have a fault of links, so some seeds pad the values of no other. */
    @Test
    void paddedValuesMeetOtherFaultsWithEveryElectionTimeout() {
        Stream.concat(Stream.of(Map.<String, String>of()), SHORTENED.stream())
                .forEach(options -> assertTrue(
                        IntStream.rangeClosed(1, 10)
                                .anyMatch(seed -> paddedOnLinks(seed, options).contains(false)),
                        options::toString));
    }

    @Test
    void theLagGrowsToALimitWhileSnapshotsAreLoggedAndTheFollowerReceivesNone() {
        assertEquals(List.of(300, 7500), lags(untried(new Lag(), DISKS, LIGHT, TAKEN)));
        Lag heavy = new Lag();
        assertEquals(List.of(1200, 7500), lags(untried(heavy, DISKS, HEAVY, receipt("n3"))));
        assertEquals(List.of(), untried(heavy, DISKS, HEAVY));
        assertEquals(List.of(300), lags(untried(new Lag(), DISKS, LIGHT)));
    }

    @Test
    void aLongerLagGoesFirstUntilASnapshotHasBeenReceived() {
        Lag lag = new Lag();
        DrawContext context = generator.context(DISKS, LIGHT);
        assertFalse(lag.isUrgent(context, 1));
        lag.ended(outcome(generator.draw(1, DISKS, LIGHT, lag::draw).scenario(), TAKEN));
        assertTrue(lag.isUrgent(context, 1));
        lag.ended(outcome(generator.draw(2, DISKS, LIGHT, lag::draw).scenario(), receipt("n2")));
        assertFalse(lag.isUrgent(context, 1));
    }

    @Test
    void aFollowerThatHasLaggedCatchesUpOverASlowLink() {
        assertEquals(
                List.of("isolate follower-1", "throttle all>follower-1 60000B/s"),
                faults(untried(new Lag(), DISKS, LIGHT).get(0)));
    }

    @Test
    void theFirstLagGoesBeforeChainsOnlyIfRestartsAreSlow() {
        StoreProfile slow = HEAVY.after(new StoreProfile.Start(5_000, 5_000));
        assertTrue(new Lag().share(generator.context(DISKS, slow)) > SearchParameters.Share.CHAINS);
        assertTrue(new Lag().share(generator.context(DISKS, LIGHT)) < SearchParameters.Share.CHAINS);
    }

    @Test
    void aLagKeepsPaddedValuesUnderAShortenedTimeout() {
        ClusterSettings hurried = new ClusterSettings(3, Map.of("election-timeout", "75ms..150ms"), Set.of());
        int most = 0;
        for (int number = 0; number < 20; number++) {
            most = Math.max(
                    most,
                    generator
                            .draw(number, hurried, LIGHT, new Lag()::draw)
                            .parts()
                            .get(0)
                            .valueBytes());
        }
        assertEquals(9 << 10, most);
    }

    @Test
    void aNodeThatFallsBehindUnderAShortenedTimeoutMissesNoLargeValues() {
        ClusterSettings hurried = new ClusterSettings(3, Map.of("election-timeout", "75ms..150ms"), Set.of());
        Map.of("kill all", true, "kill first-leader", false, "pause it", false).forEach((line, areLarge) -> {
            Strategy.Draft draft = new Strategy.Draft(
                    TrafficProfile.USUAL, List.of(When.then(0).inject(Fault.parse(line), 100)));
            assertEquals(
                    areLarge,
                    IntStream.range(0, 20)
                            .mapToObj(number -> generator.draw(number, hurried, LIGHT, any -> draft))
                            .anyMatch(episode -> episode.parts().get(0).valueBytes() > 9 << 10),
                    line);
        });
    }

    @Test
    void watchersAndCrashesTakeTurnsOnceALagIsLongEnough() {
        Repertoire watchable = new Repertoire(
                Map.of(WorkloadSource.REGISTERS, Workloads::registers, WorkloadSource.WATCH, Workloads::registers),
                ALL.faults(),
                ALL.events(),
                ALL.sizes(),
                ALL.options(),
                true,
                false,
                ALL.promises());
        DrawContext context = new Generator(watchable, 1).context(DISKS, LIGHT);
        Lag lag = new Lag();
        lag.ended(outcome(generator.draw(1, DISKS, LIGHT, lag::draw).scenario(), receipt("n2")));

        List<String> later = Stream.generate(() -> lag.draw(context))
                .limit(4)
                .map(draft -> draft.steps().get(1).fault().line().split(" ", -1)[0] + " " + draft.workloads())
                .toList();

        assertEquals(List.of("slow-fsync []", "throttle [watch]", "slow-fsync []", "throttle [watch]"), later);
    }

    @Test
    void aLagThatCanStillGrowIsNoMiss() {
        Lag lag = new Lag();
        for (boolean canGrow : List.of(true, false)) {
            assertEquals(
                    canGrow,
                    lag.ended(outcome(generator.draw(1, DISKS, LIGHT, lag::draw).scenario(), TAKEN)));
        }
    }

    @Test
    void aLagWaitsForTheOneBeforeItAndAfterAReceiptTheReceiverCrashesThreeTimes() {
        Lag lag = new Lag();
        DrawContext context = generator.context(DISKS, LIGHT);
        lag.dropped(generator.draw(1, DISKS, LIGHT, lag::draw).draft());
        assertTrue(lag.share(context) > 0);
        Scenario first = generator.draw(1, DISKS, LIGHT, lag::draw).scenario();
        assertEquals(0, lag.share(context));
        assertTrue(lag.ended(outcome(first, receipt("n2"))));

        List<Scenario> later = untried(lag, DISKS, LIGHT);

        assertEquals(List.of(300, 300, 300), lags(later));
        assertEquals(List.of("isolate follower-1", "slow-fsync follower-1 100ms", "kill it"), faults(later.get(1)));
        assertEquals("unsync-drop it", faults(later.get(0)).get(2));
        assertEquals("received", later.get(0).triggers().get(0).argument());
    }

    @Property(tries = 10)
    void successiveCrashesOfAReceiverFallIntoSuccessiveSlowFsyncs(@ForAll long seed) {
        for (StoreProfile profile : List.of(LIGHT, HEAVY)) {
            Generator seeded = new Generator(ALL, seed);
            Lag lag = new Lag();
            lag.ended(outcome(seeded.draw(0, DISKS, profile, lag::draw).scenario(), receipt("n2")));
            List<Long> fsyncs = new ArrayList<>();
            for (int number = 1; number <= 5; number++) {
                Scenario crash = seeded.draw(number, DISKS, profile, lag::draw).scenario();
                fsyncs.add(crash.triggers().get(0).delay().toMillis() / 100);
            }
            assertEquals(List.of(0L, 1L, 2L, 3L, 0L), fsyncs);
        }
    }

    @Test
    void aReceiverLosesPowerAndIsKilledAtEachOfTheFsyncs() {
        Lag lag = new Lag();
        lag.ended(outcome(generator.draw(0, DISKS, LIGHT, lag::draw).scenario(), receipt("n2")));
        Set<String> pairs = new HashSet<>();
        for (int number = 1; number <= 8; number++) {
            Scenario crash = generator.draw(number, DISKS, LIGHT, lag::draw).scenario();
            pairs.add(faults(crash).get(2) + crash.triggers().get(0).delay().toMillis() / 100);
        }
        assertEquals(8, pairs.size(), pairs::toString);
    }

    @Test
    void outagesBeginWithAllNodesAndThenPairEveryCrashWithEveryChoiceOfVictims() {
        Outages outages = new Outages();
        List<String> first = untried(outages, DISKS, HEAVY).stream()
                .flatMap(one -> faults(one).stream())
                .toList();
        assertTrue(first.get(0).startsWith("slow-fsync all"), first::toString);
        assertTrue(first.containsAll(List.of("unsync-drop all", "kill all")), first::toString);
        List<String> later = untried(outages, DISKS, LIGHT).stream()
                .flatMap(one -> faults(one).stream())
                .toList();
        for (String crash : List.of("unsync-drop", "kill", "stop")) {
            assertTrue(later.containsAll(List.of(crash + " all", crash + " it")), crash);
            assertEquals("isolate it", later.get(later.indexOf(crash + " others") + 1));
        }
    }

    @Test
    void aWriteIsTornOnlyWhileItIsHeld() {
        Set<String> triggers = untried(new SingleFaults(), DISKS, LIGHT).stream()
                .flatMap(scenario -> scenario.plan().steps().stream())
                .filter(step -> FaultKind.of(step.fault()) == FaultKind.TORN_WRITE)
                .map(step -> Objects.requireNonNull(step.trigger()).text())
                .collect(Collectors.toSet());

        assertEquals(Set.of("file fsync within 1200ms"), triggers);
    }

    @Test
    void aFaultThatNeverTakesEffectIsTriedAtTheLeaderAndThenAloneAtAFollower() {
        List<List<String>> attempts = untried(new SingleFaults(), DISKS, LIGHT).stream()
                .map(StrategiesTest::faults)
                .filter(faults -> faults.toString().contains("disk-full"))
                .toList();

        assertEquals(2, attempts.size());
        assertTrue(
                attempts.get(0).contains(Fault.parse("disk-full first-leader").line()));
        assertEquals(Fault.parse("disk-full follower-1").line(), attempts.get(1).get(0));
        assertEquals(2, attempts.get(1).size(), "only the restart follows it");
    }

    @Test
    void theClosingRestartWaitsForALatentFaultThatOutlastsTheLastStep() {
        Plan.Step stop = When.then(0).inject(Fault.parse("stop n1"), 2_000);
        Fault pause = Fault.parse("pause n2");
        DrawContext context = generator.context(DISKS, LIGHT);
        Map.of(When.with(100), 1_600L + LIGHT.restart(), When.instead(100), 0L, When.then(100), 0L)
                .forEach((when, expected) -> assertEquals(
                        expected,
                        context.overhang(
                                List.of(stop, when.inject(pause, 300)),
                                kind -> kind.risk().isLatent())));
    }

    @Test
    void everyEpisodeOfChainsWaitsForTheStoreToServeUnderAFault() {
        for (int number = 0; number < 30; number++) {
            ClusterSettings cluster = new ClusterSettings(number % 2 == 0 ? 3 : 5, Map.of(), Set.of());
            Plan plan = generator
                    .draw(number, cluster, HEAVY, new Chains()::draw)
                    .scenario()
                    .plan();
            assertTrue(plan.steps().stream().anyMatch(step -> step.until() != null), plan.lines()::toString);
        }
    }

    @Test
    void aCostlyFinalCheckIsSharedByMoreFaults() {

        ClusterSettings plain = ClusterSettings.plain(ALL);
        for (Strategy strategy : List.of(new Chains())) {
            int few = 0;
            int many = 0;
            for (int draw = 0; draw < 30; draw++) {
                few += strategy.draw(generator.context(plain, LIGHT)).steps().size();
                many += strategy.draw(generator.context(plain, COSTLY_CHECK))
                        .steps()
                        .size();
            }
            assertTrue(many > 2 * few, strategy + ": " + many + " and " + few);
        }
    }

    @Test
    void noRoundIsAddedAfterHarmThatOnlyTheFinalCheckShows() {
        DrawContext context = generator.context(DISKS, COSTLY_CHECK);
        for (String fault : List.of("isolate n1", "disk-full n1", "stop n1", "wipe n1", "flip-bit n1")) {
            assertEquals(
                    fault.startsWith("isolate"),
                    context.hasRoomAfter(List.of(When.then(0).inject(Fault.parse(fault), 100))),
                    fault);
        }
    }
}
