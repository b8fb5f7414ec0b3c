package dev.minos.scenario.internal.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.Plan;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.ClusterAge;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are in seconds of the run, whose fault phase begins at 0. */
final class OnsetTest {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    private Path run = Path.of("");

    private int faults;

    @Test
    void aViolationBeforeTheFirstFaultLeavesNone() throws IOException {
        fault("pause n1", 5);
        Originals originals = read(1, 2, 2, "5s +1s pause n1");
        assertEquals(List.of(), lines(originals));
        assertEquals(List.of(), originals.nearest());
    }

    @Test
    void faultsAfterTheViolationAreCut() throws IOException {
        List.of(1, 3, 5, 7).forEach(second -> fault("pause n1", second));
        assertEquals(List.of("1s +1s pause n1", "3s +1s pause n1"), lines(read(3, 4, 2, "1s +1s pause n1")));
    }

    @Test
    void aChainLosesWhatWasSkippedAndWhatCameLater() throws IOException {
        log("skipped", ++faults, "kill n2", 1);
        fault("pause n1", 2);
        fault("kill n2", 4);
        fault("pause n1", 9);
        Originals originals =
                read(3, 6, 2, "1s +5s kill n2", "then 1s +1s pause n1", "then 1s +1s kill n2", "then 4s +1s pause n1");
        assertEquals(List.of("2s +1s pause n1", "then 1s +1s kill n2"), lines(originals));
    }

    @Test
    void anUnconfirmedOperationStaysWithTheCrashPointThatItLedTo() throws IOException {
        Files.writeString(run.resolve("faults.jsonl"), """
                {"time":1100000000,"id":2,"phase":"installed","fault":"kill n1","intent":"kill n1","evidence":{"step":"write a following start"}}
                {"time":9000000000,"begun":1000000000,"id":1,"phase":"skipped","fault":"admin compact n1","intent":"admin compact n1","nodes":["n1"]}
                {"time":1200000000,"id":2,"phase":"failed","fault":"kill n1","intent":"kill n1"}
                """);
        Originals originals = read(1, 2, 2, "1s +1s admin compact n1", "with 100ms +1s kill n1");
        assertEquals(List.of("1s +1s admin compact n1", "with 100ms +1s kill n1"), lines(originals));
        assertEquals(1, originals.nearest().size(), "the crash counts although the node never started again");
    }

    @Test
    void aLateReadPointsAtTheFaultsAroundTheWriteThatItMissed() throws IOException {
        List.of(1, 10, 20, 30).forEach(second -> fault("pause n1", second));
        Originals originals = read(10, 40, 2, "1s +1s pause n1");
        assertEquals(4, lines(originals).size());
        assertEquals(2, originals.forms().suspects());
        assertEquals(List.of("at 10.0 s: pause n1"), originals.nearest());
    }

    @Test
    void evidenceWithoutAReadDatesNothing() throws IOException {
        fault("pause n1", 5);
        assertEquals(List.of("5s +1s pause n1"), lines(read(1, 2, 0, "5s +1s pause n1")));
    }

    @Test
    void aRunThatWasNotStoppedIsReplayedToItsFinalReads() throws IOException {
        fault("pause n1", 1);
        read(3, 4, 2, "1s +1s pause n1");
        FailureKind kind = FailureKind.shownBy(new RecordedRun(run)).get(0);
        for (String line : List.of("", "stop-at-violation: true\n")) {
            Files.writeString(run.resolve("scenario.yaml"), line, StandardOpenOption.APPEND);
            Originals originals = Originals.of(new RecordedRun(run), kind, false, false);
            assertEquals(Set.of(), Sought.of(kind).only(originals.scenario()).stopAt());
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "300, 3"})
    void aFindingOfAnOldClusterHasRoundsEvenBeforeItsReplays(int writes, int rounds) throws IOException {
        fault("pause n1", 1);
        read(3, 4, 2, "1s +1s pause n1", "then 9s +1s kill n1");
        Files.writeString(run.resolve("run.json"), "{\"seed\":1,\"ended\":2000000000}");
        new ClusterAge(writes, List.of()).write(run);
        assertEquals(rounds, originals(false).untried().rounds());
    }

    /** The violation is complete after 4 s. A step that another replaces ends by itself. */
    @Test
    void noFaultOutlastsTheViolationByMuch() throws IOException {
        fault("slow all>all 20ms", 0);
        fault("pause n1", 1);
        fault("pause n2", 2);
        fault("pause n3", 9);
        assertEquals(
                List.of("0s +7s slow all>all 20ms", "1s +17s pause n1", "instead 1s +4500ms pause n2"),
                lines(read(
                        3,
                        4,
                        2,
                        "0s +40s slow all>all 20ms",
                        "1s +17s pause n1",
                        "instead 1s +17s pause n2",
                        "instead 7s +1s pause n3")));
    }

    /** The anomaly after 4 s is a stale read. The write may have been lost at any later time. */
    @Test
    void aFaultMayLoseWritesUntilTheRunEnds() throws IOException {
        fault("slow all>all 20ms", 0);
        fault("pause n1", 1);
        read(3, 4, 2, "0s +40s slow all>all 20ms", "1s +8s until 5 writes within 9s: pause n1");
        Files.writeString(run.resolve("run.json"), "{\"seed\":1,\"ended\":40000000000}");
        assertEquals(List.of("0s +7s slow all>all 20ms", "1s +8s until 5 writes within 9s: pause n1"), lines(loss()));
    }

    @Test
    void anAnomalyBeforeTheLostWriteDoesNotDateTheLoss() throws IOException {
        fault("pause n1", 1);
        fault("kill n2", 7);
        read(3, 4, 2, "1s +1s pause n1", "7s +1s kill n2");
        Files.writeString(run.resolve("history.jsonl"), """
                {"index":4,"time":6000000000,"process":0,"type":"invoke","f":"write","key":"b","value":3}
                {"index":5,"time":6000000000,"process":0,"type":"ok","f":"write","key":"b","value":3}
                """, StandardOpenOption.APPEND);
        Path verdict = run.resolve("verdict.json");
        String lost = "\"lostWrites\":{\"count\":1,\"keys\":[{\"key\":\"b\",\"operations\":[4],\"sentence\":\"\"}]},";
        Files.writeString(verdict, Files.readString(verdict).replace("\"modes\"", lost + "\"modes\""));
        assertEquals(List.of("1s +1s pause n1", "7s +1s kill n2"), lines(loss()));
    }

    private Originals loss() throws IOException {
        return Originals.of(new RecordedRun(run), FailureKind.LOST_WRITES, false, false);
    }

    @Test
    void anAddedDelayLastsAboutAsLongAsTheFaultsDid() throws IOException {
        fault("pause n1", 1);
        fault("pause n2", 2);
        read(3, 4, 2, "1s +17s pause n1", "instead 1s +1s pause n2");
        Files.writeString(run.resolve("run.json"), "{\"seed\":1,\"ended\":9000000000}");
        Originals originals = originals(true);
        Scenario delayed = originals.with("wide", originals.forms().whole().widened(Set.of(Widening.DELAYED_LINKS)));
        assertEquals("0s +5s slow all>all 20ms", delayed.plan().lines().get(0));
    }

    /** The clients write 1.5 times a second. */
    @ParameterizedTest
    @CsvSource({"2, 1, 4000", "100, 40, 5000", "665, 133, 10000", "900000, 133, 20000"})
    void oneFormRepeatsTheWritesOfEarlierEpisodesBeforeItsFaults(int writes, int rate, int warmUpMillis)
            throws IOException {
        fault("pause n1", 1);
        Originals fresh = read(3, 4, 2, "1s +1s pause n1");
        assertEquals(Set.of(Duration.ZERO), warmUps(fresh).keySet());

        new ClusterAge(writes, List.of()).write(run);
        Scenario aged = Objects.requireNonNull(warmUps(originals(false)).get(Duration.ofMillis(warmUpMillis)));
        assertEquals(rate, aged.workload().groups().get(0).rate());
        assertEquals(aged, ScenarioFile.parse("s.yaml", ScenarioYaml.text(aged)));
    }

    /** Otherwise a failure that needs only the writes would be put down to a fault. */
    @Test
    void aRunWithoutFaultsRepeatsTheEarlierWritesToo() throws IOException {
        fault("pause n1", 5);
        read(1, 2, 2, "5s +1s pause n1");
        new ClusterAge(100, List.of()).write(run);
        assertEquals(List.of(), lines(originals(true)));
        assertEquals(
                Set.of(Duration.ZERO, Duration.ofSeconds(5)),
                warmUps(originals(true)).keySet());
    }

    private static Map<Duration, Scenario> warmUps(Originals originals) {
        return originals.forms().widenings().stream()
                .map(set -> originals.with("wide", originals.forms().whole().widened(set)))
                .collect(Collectors.toMap(scenario -> scenario.timing().warmUp(), one -> one, (first, next) -> first));
    }

    @Test
    void theEarlierEpisodesComeFromTheRunsDirectory() throws IOException {
        fault("pause n1", 1);
        Scenario earlier =
                read(3, 4, 2, "1s +1s pause n1").scenario().following("earlier", Plan.parse(List.of("0s +1s kill n2")));
        assertEquals(List.of(), originals(false).forms().lastResorts());
        EarlierEpisodes.write(run, List.of(earlier));
        assertEquals(
                List.of("kill n2", "pause n1"),
                originals(false).forms().lastResorts().get(0).plan().steps().stream()
                        .map(step -> step.fault().line())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"proxy, 3, true, true", "proxy, 3, false, false", "proxy, 1, true, false", "untouched, 3, true, false"})
    void linksAreDelayedOnlyWhereThatIsPossibleAndAllowed(String network, int nodes, boolean mayDelay, boolean delays)
            throws IOException {
        fault("pause n1", 1);
        read(3, 4, 2, "1s +1s pause n1");
        Files.writeString(
                run.resolve("run.json"), "{\"seed\":1,\"network\":\"%s\",\"nodes\":%d}".formatted(network, nodes));
        assertEquals(
                delays,
                originals(mayDelay).forms().widenings().stream().anyMatch(set -> set.contains(Widening.DELAYED_LINKS)));
    }

    private Originals originals(boolean mayDelay) throws IOException {
        return Originals.of(
                new RecordedRun(run), FailureKind.shownBy(new RecordedRun(run)).get(0), false, mayDelay);
    }

    private static List<String> lines(Originals originals) {
        return originals.forms().whole().plan().lines();
    }

    private void fault(String line, int second) {
        log("installed", ++faults, line, second);
        log("healed", faults, line, second + 1);
    }

    private void log(String phase, int id, String line, int second) {
        try {
            Files.writeString(
                    run.resolve("faults.jsonl"),
                    "{\"time\":%d,\"id\":%d,\"phase\":\"%s\",\"fault\":\"%s\",\"intent\":\"%4$s\"}%n"
                            .formatted(second * SECOND, id, phase, line),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** @param cited the index of an operation that the anomaly cites beside the write, which has 0 */
    private Originals read(int written, int read, int cited, String... plan) throws IOException {
        Files.writeString(run.resolve("history.jsonl"), """
                {"index":0,"time":%d,"process":0,"type":"invoke","f":"write","key":"a","value":2}
                {"index":1,"time":%1$d,"process":0,"type":"ok","f":"write","key":"a","value":2}
                {"index":2,"time":%d,"process":0,"type":"invoke","f":"read","key":"a"}
                {"index":3,"time":%2$d,"process":0,"type":"ok","f":"read","key":"a","value":1}
                """.formatted(written * SECOND, read * SECOND));
        Files.writeString(run.resolve("verdict.json"), """
                {"outcome":"violated","cause":"anomaly","modes":{"consistent":{"verdict":"violated","expectation":"kept",
                 "anomalies":[{"name":"lost","description":"Lost.","evidence":[{"text":"these","operations":[0,%d]}]}]}}}
                """.formatted(cited));
        Files.writeString(run.resolve("run.json"), "{\"seed\":1}");
        Files.writeString(run.resolve("scenario.yaml"), """
                name: episode
                description: Has failed.
                nodes: 3
                workload:
                  keys: 1
                  clients:
                    - {count: 3, rate: 1, mix: {write: 1, consistent-read: 1}}
                warm-up: 0s
                plan: [%s]
                expect: {consistent: linearizable}
                """.formatted(
                        Stream.of(plan).collect(Collectors.joining("', '", "'", "'"))));
        return originals(false);
    }
}
