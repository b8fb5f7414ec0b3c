package dev.minos.scenario.internal.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Plan;
import dev.minos.scenario.Load;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplayTest {
    private static final String SCENARIO = """
            name: isolated-leader
            description: The scenario of the recorded run.
            nodes: 5
            workload:
              keys: 10
              clients:
                - {count: 5, mix: {write: 1, consistent-read: 1, default-read: 1}}
            warm-up: 2s
            %s
            schedule:
              - {fault: isolate leader, for: 6s}
            expect: {consistent: linearizable, default: violation}
            """;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void faultsComeAgainAtTheirTimesAndRolesStayRoles() throws IOException {
        write(
                "{'time':13000000000,'id':1,'phase':'installed','fault':'isolate n3','intent':'isolate leader'}",
                "{'time':14000000000,'id':2,'phase':'installed','fault':'kill n2','intent':'kill one'}",
                "{'time':14500000000,'id':3,'phase':'skipped','fault':'kill n9','intent':'kill n9'}",
                "{'time':15000000000,'id':2,'phase':'healed','fault':'kill n2','intent':'kill one'}",
                "{'time':17000000000,'id':1,'phase':'healed','fault':'isolate n3','intent':'isolate leader'}");
        assertTrue(Replay.isRun(directory));
        Replay replay = Replay.of(new RecordedRun(directory));
        assertEquals(
                List.of("1s +4s isolate leader", "2s +1s kill n2"),
                replay.scenario().plan().lines());
        assertEquals(List.of(), replay.scenario().schedule());
        assertEquals(Duration.ofSeconds(6), replay.scenario().timing().time());
        assertNull(replay.scenario().until());
        assertEquals(42, replay.seed());

        assertEquals(
                List.of("isolated-leader-1", "isolated-leader-2"),
                replay.times(2).scenarios().stream().map(Scenario::name).toList());
    }

    @Test
    void aFaultThatWasNeverHealedLastsAsLongAsTheLogGoes() throws IOException {
        write(
                "{'time':13000000000,'id':1,'phase':'installed','fault':'pause n1','intent':'pause n1'}",
                "{'time':15000000000,'id':2,'phase':'skipped','fault':'kill n9','intent':'kill n9'}");
        assertEquals(
                List.of("1s +2s pause n1"),
                Replay.of(new RecordedRun(directory)).scenario().plan().lines());
    }

    @Test
    void aRunWhoseFaultsNeverTookEffectIsKnown() throws IOException {
        write("{'time':13000000000,'id':1,'phase':'skipped','fault':'kill n9','intent':'kill n9'}");
        assertTrue(Replay.of(new RecordedRun(directory)).unbroken());
    }

    @Test
    void aRunWithFewerNodesThanItsFaultsNameComesAgain() throws IOException {
        write(
                "{'time':12000000000,'id':1,'phase':'installed','fault':'pause n1','intent':'pause n1'}",
                "{'time':13000000000,'id':1,'phase':'healed','fault':'pause n1','intent':'pause n1'}");
        Scenario smaller = ScenarioFile.parse(
                        "five.yaml",
                        SCENARIO.formatted("time: 30s")
                                .replace(
                                        "fault: isolate leader, for: 6s",
                                        "faults: [kill n4, kill n5, pause n1], pattern: swarm, rest: 3s, hold: 6s, for: 30s"))
                .withNodes(3);
        Files.writeString(new RunDirectory(directory).scenario(), ScenarioYaml.text(smaller));
        assertEquals(3, Replay.of(new RecordedRun(directory)).scenario().nodes());
    }

    @Test
    void whatAViolationCutShortLastsLongerTheNextTime() throws IOException {
        write(
                "{'time':12000000000,'id':1,'phase':'installed','fault':'kill n2','intent':'kill n2'}",
                "{'time':13000000000,'id':1,'phase':'healed','fault':'kill n2','intent':'kill n2'}",
                "{'time':14000000000,'id':2,'phase':'installed','fault':'isolate n1','intent':'isolate leader'}",
                "{'time':16500000000,'id':2,'phase':'healed','fault':'isolate n1','intent':'isolate leader'}");
        Files.writeString(new RunDirectory(directory).verdict(), "{\"online\":{\"stoppedAt\":16400000000}}");
        assertEquals(
                List.of("0s +1s kill n2", "2s +5s isolate leader"),
                Replay.of(new RecordedRun(directory)).scenario().plan().lines());
    }

    @Test
    void whatTookLongToBringAboutWasCutShortAllTheSame() throws IOException {
        write(
                "{'begun':12000000000,'time':13000000000,'id':1,'phase':'installed','fault':'kill n2','intent':'kill n2'}",
                "{'begun':16000000000,'time':17000000000,'id':1,'phase':'healed','fault':'kill n2','intent':'kill n2'}");
        Files.writeString(new RunDirectory(directory).verdict(), "{\"online\":{\"stoppedAt\":15990000000}}");
        assertEquals(
                List.of("0s +6s kill n2"),
                Replay.of(new RecordedRun(directory)).scenario().plan().lines());
    }

    @Test
    void itGoesOnAsLongAfterTheLastFaultAsTheRunDid() throws IOException {
        write(
                "{'time':12000000000,'id':1,'phase':'installed','fault':'kill n2','intent':'kill n2'}",
                "{'time':15000000000,'id':1,'phase':'healed','fault':'kill n2','intent':'kill n2'}");
        Files.writeString(new RunDirectory(directory).scenario(), SCENARIO.formatted("time: 12s"));
        Scenario again = Replay.of(new RecordedRun(directory)).scenario();
        assertEquals(Duration.ofSeconds(12), again.timing().time());
        assertEquals(
                Duration.ofSeconds(9),
                again.following("without", Plan.of()).timing().time());
    }

    @Test
    void itRunsAtTheLoadThatTheRunRecorded() throws IOException {
        write("{'time':13000000000,'id':1,'phase':'skipped','fault':'kill n9','intent':'kill n9'}");
        RunDirectory run = new RunDirectory(directory);
        Files.writeString(run.scenario(), SCENARIO.formatted("time: 12s\nload: 10%..100%"));
        assertEquals(
                new Load(10, 100),
                Replay.of(new RecordedRun(run.path())).scenario().load());
        Files.writeString(run.run(), "{\"loadPercent\":35}");
        assertEquals(
                new Load(35, 35),
                Replay.of(new RecordedRun(run.path()))
                        .times(1)
                        .scenarios()
                        .get(0)
                        .load());
        Files.writeString(run.scenario(), SCENARIO.formatted("time: 12s"));
        assertNull(Replay.of(new RecordedRun(run.path())).scenario().load());
    }

    @Test
    void theDirectoryOfASuiteIsNoRun() {
        assertFalse(Replay.isRun(directory));
    }

    private void write(String... faults) throws IOException {
        RunDirectory run = new RunDirectory(directory);
        Files.writeString(run.scenario(), SCENARIO.formatted("time: 60s\nuntil: default"));
        Files.writeString(run.run(), "{\"seed\":42,\"begun\":10000000000}");
        Files.writeString(run.verdict(), "{\"modes\":{\"default\":{\"verdict\":\"violated\"}}}");
        Files.writeString(run.faults(), String.join("\n", faults).replace('\'', '"') + "\n");
    }
}
