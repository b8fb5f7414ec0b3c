package dev.minos.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Need;
import dev.minos.fault.PowerFault;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.Hazards;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.DiskFaults;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.Strategy;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.Promises.Hazard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public final class CrashPointsTest {
    private static final Duration QUICK = Duration.ofMillis(300);
    private static final StoreProfile SPEED = StoreProfile.assumed(300, 300, 300);
    private static final ClusterSettings DISKS = new ClusterSettings(3, Map.of(), Set.of(Need.DISK));
    private static final String APPEND = "write log following fsync log";
    private static final String RENAME = "rename a following create b";
    private static final String BULK = "write b following write b";
    private static final String REPAIR = "truncate log following start";

    private final Generator generator = generator(Promises.DEFAULT);

    public static Generator generator(Promises promises) {
        return generator(promises, true);
    }

    static Generator generator(Promises promises, boolean reportsLeader) {
        Repertoire all = Repertoire.complete(name -> Optional.empty());
        return new Generator(
                new Repertoire(
                        Map.of(
                                "registers",
                                Objects.requireNonNull(all.workloads().get("registers"))),
                        all.faults(),
                        all.events(),
                        all.sizes(),
                        all.options(),
                        reportsLeader,
                        false,
                        promises),
                1);
    }

    private int skipped;

    @TempDir
    Path run;

    @BeforeEach
    void recordARun() throws IOException {
        Files.writeString(run.resolve(RunEvents.STEPS), """
                {"create log following start": {"count": 0}, "%s": {"count": 900, "first": 1},
                 "%s": {"count": 1, "first": 11}, "%s": {"count": 2, "first": 21}}""".formatted(APPEND, RENAME, REPAIR));
        Files.writeString(run.resolve("faults.jsonl"), """
                {"time": 10, "id": 1, "phase": "installed", "fault": "isolate n1", "intent": "isolate leader"}
                {"time": 20, "id": 2, "phase": "installed", "fault": "torn-write n1", "intent": "torn-write all", \
                "nodes": ["n1"], "evidence": {"n1": "torn: log", "step": "%s", "disk": "a harsh disk"}}
                """.formatted(APPEND));
    }

    private static CrashPoints points(Promises promises) {
        return new CrashPoints(new CrashPoints.Rules(promises, List.of(), false, false));
    }

    private Scenario ran(CrashPoints points, boolean passes) throws IOException {
        Generator.Episode drawn = generator.draw(0, DISKS, SPEED, points::draw);
        Scenario scenario = drawn.scenario();
        for (String step : awaited(scenario)) {
            Files.writeString(
                    run.resolve("faults.jsonl"),
                    "{\"id\": %d, \"phase\": \"skipped\", \"fault\": \"kill it\", \"trigger\": {\"on\": \"file %s within 1s\"}}%n"
                            .formatted(--skipped, step),
                    StandardOpenOption.APPEND);
        }
        Strategy.Outcome outcome = new Strategy.Outcome(
                drawn.draft(),
                scenario,
                new RecordedRun(run).timeline().events(),
                CrashRecord.read(new RecordedRun(run)),
                QUICK,
                passes,
                passes ? Conclusion.EXPECTED : Conclusion.VIOLATED);
        points.learn(outcome);
        assertTrue(points.ended(outcome));
        return scenario;
    }

    private static List<String> awaited(Scenario scenario) {
        return scenario.triggers().stream()
                .filter(trigger -> trigger.delay().isZero())
                .map(Trigger::argument)
                .filter(step -> !step.isEmpty())
                .toList();
    }

    /** Records faults that begin at 10, 20, ... seconds and last eight, and steps with the seconds at which they came. */
    private void record(List<String> faults, Map<String, List<Integer>> steps) throws IOException {
        StringBuilder log = new StringBuilder();
        String line = "{\"time\": %d000000000, \"id\": %d, \"phase\": \"%s\", \"fault\": \"%s\"}%n";
        for (int id = 1; id <= faults.size(); id++) {
            log.append(line.formatted(10 * id, id, "installed", faults.get(id - 1)));
            log.append(line.formatted(10 * id + 8, id, "healed", faults.get(id - 1)));
        }
        Files.writeString(run.resolve("faults.jsonl"), log);
        Map<String, List<Integer>> all = new TreeMap<>(steps);
        all.put(APPEND, IntStream.range(0, 100).boxed().toList());
        List<String> entries = new ArrayList<>();
        all.forEach((step, seconds) -> {
            List<Long> times =
                    seconds.stream().map(second -> second * 1_000_000_000L).toList();
            int count = times.size() * (step.equals(BULK) ? 9_000 : step.equals(APPEND) ? 30 : 3);
            entries.add("\"%s\": {\"count\": %d, \"first\": %d, \"times\": %s}"
                    .formatted(step, count, times.get(0), times));
        });
        Files.writeString(run.resolve(RunEvents.STEPS), "{" + String.join(",", entries) + "}");
    }

    private Scenario afterTheSurvey() throws IOException {
        CrashPoints points = points(Promises.DEFAULT);
        ran(points, true);
        return generator.draw(1, DISKS, SPEED, points::draw).scenario();
    }

    @Test
    void manyWritesAtOnceDoNotMakeAStepBusy() throws IOException {
        record(List.of("kill n1"), Map.of(BULK, List.of(11)));

        Scenario scenario = afterTheSurvey();

        assertEquals("kill all", scenario.faults().get(0).line());
        assertEquals(List.of(BULK, BULK, APPEND), awaited(scenario));
    }

    @Test
    void aStepThatNeverComesIsGivenUp() throws IOException {
        CrashPoints points = points(Promises.DEFAULT);
        Set<String> early = new HashSet<>();
        for (int episode = 0; episode < 5; episode++) {
            early.addAll(awaited(ran(points, true)));
        }
        assertEquals(Set.of(APPEND, RENAME, REPAIR), early);
        assertEquals(Set.of(APPEND), Set.copyOf(awaited(ran(points, true))));
    }

    @Test
    void powerFailuresThatAlwaysFailLeaveRoomForKills() throws IOException {
        CrashPoints points = points(Promises.DEFAULT);
        List<Boolean> withPower = new ArrayList<>();
        for (int episode = 0; episode < 7; episode++) {
            withPower.add(ran(points, false).faults().stream().anyMatch(PowerFault.class::isInstance));
        }
        assertEquals(List.of(true, true, false, false, false, false, true), withPower);
    }

    private List<Scenario> untried(Promises promises) throws IOException {
        CrashPoints points = points(promises);
        Generator.Episode survey = generator.draw(0, DISKS, SPEED, points::draw);
        points.learn(new Strategy.Outcome(
                survey.draft(),
                survey.scenario(),
                new RecordedRun(run).timeline().events(),
                CrashRecord.read(new RecordedRun(run)),
                QUICK,
                true,
                Conclusion.EXPECTED));
        List<Scenario> all = new ArrayList<>();
        while (all.size() < 20 && points.hasMore(generator.context(DISKS, SPEED))) {
            Scenario scenario =
                    generator.draw(all.size(), DISKS, SPEED, points::draw).scenario();
            assertEquals(scenario, ScenarioFile.parse("episode.yaml", ScenarioYaml.text(scenario)));
            assertNull(scenario.misfit());
            assertFalse(scenario.plan().lines().toString().contains("strict"));
            assertEquals(Set.of(), new Hazards(promises, 3).of(scenario));
            all.add(scenario);
        }
        return all;
    }

    @Test
    void rareStepsComeFirstEachAfterWhatBroughtItAbout() throws IOException {

        List<Scenario> all = untried(Promises.DEFAULT);

        assertEquals(4, all.size(), "ten visits, of which four are at the busy step");
        assertEquals("kill all", all.get(0).plan().steps().get(0).fault().line());
        assertEquals(List.of(REPAIR, RENAME, APPEND), awaited(all.get(0)));
    }

    @Test
    void aPowerFailureOutsideAStepIsToldWithItsLoss() throws IOException {
        Files.writeString(run.resolve("faults.jsonl"), """
                {"time": 10, "id": 1, "phase": "installed", "fault": "unsync-drop n1", "nodes": ["n1"], \
                "evidence": {"n1": "lost log"}}
                {"time": 20, "id": 2, "phase": "installed", "fault": "kill n1", "nodes": ["n1"]}
                """);
        assertEquals(
                List.of("At 0.0 s, n1 lost power (n1: lost log)."),
                DiskFaults.sentences(CrashRecord.read(new RecordedRun(run)).faults()));
    }

    @Test
    void theVisitsOfADroppedDraftAreStillUntried() throws IOException {
        CrashPoints points = points(Promises.DEFAULT);
        ran(points, true);
        for (int draft = 0; draft < 20; draft++) {
            points.dropped(points.draw(generator.context(DISKS, SPEED)));
        }
        assertTrue(points.hasMore(generator.context(DISKS, SPEED)));
    }

    @Test
    void aTextLogComesLastAndAStepOfTheFirstStartIsNotCounted() throws IOException {
        String text = "write info following write info";
        Files.writeString(run.resolve(RunEvents.STEPS), """
                {"create id following start": {"count": 0}, "%s": {"count": 2}, "%s": {"count": 5},
                 "%s": {"count": 900}, "fsync log following write log": {"count": 900}}""".formatted(text, RENAME, APPEND));
        assertEquals(4, CrashRecord.read(new RecordedRun(run)).steps().size());
        CrashPoints points = points(Promises.DEFAULT);
        ran(points, true);
        List<String> first = awaited(ran(points, true));
        assertTrue(first.contains(RENAME) && !first.contains(text), first::toString);
    }

    @Test
    void aContinuedSearchBeginsWithTheFaultsThatHaveNotStruckThere() throws IOException {
        CrashPoints points = points(Promises.DEFAULT);
        points.postpone(RENAME, Set.of("kill", "unsync-drop strict"));
        List<String> lines = new ArrayList<>();
        for (int episode = 0; episode < 4; episode++) {
            lines.addAll(ran(points, true).plan().lines());
        }
        lines.removeIf(line -> !line.contains(RENAME));
        assertTrue(lines.get(0).endsWith("disk-error it once"), lines::toString);
    }

    @Test
    void thePromisesLimitTheTargets() throws IOException {
        assertTrue(untried(new Promises(true, 1, Set.of(Hazard.CRASH, Hazard.POWER_FAILURE)))
                        .size()
                > 1);
        assertEquals(0, points(new Promises(true, 1, Set.of())).share(generator.context(DISKS, SPEED)));
    }

    @Test
    void aFailureIsToldWithItsStepItsLossAndItsDisk() throws IOException {
        assertEquals(
                List.of("torn-write at " + APPEND),
                CrashRecord.read(new RecordedRun(run)).struck());
        assertEquals(
                List.of(
                        "At 0.0 s, n1 lost power during a write after the fsync of 'log', before a write to 'log' (n1: torn: log).",
                        "The failure may need a harsh disk."),
                DiskFaults.sentences(CrashRecord.read(new RecordedRun(run)).faults()));
    }
}
