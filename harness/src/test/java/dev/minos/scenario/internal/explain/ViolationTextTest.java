package dev.minos.scenario.internal.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Anomaly;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.testing.harness.ModeResultBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ViolationTextTest {
    @Test
    void evidenceIsPrintedWithoutAHistory(@TempDir Path directory) throws IOException {
        assertEquals(
                List.of(
                        "unexpected violation in scan:",
                        "read-skew: The total was 97.",
                        "  - it saw 47 (#4)",
                        "refuted: serializable"),
                ViolationText.lines(violated("scan", Expectation.KEPT), new RecordedRun(directory)));
    }

    @Test
    void aNodeThatMayNotHaveLedYetIsNotCalledTheLeader(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("history.jsonl"), """
                {"index":4,"time":22,"process":0,"type":"invoke","f":"read","key":"a","node":"n2"}
                {"index":5,"time":23,"process":0,"type":"ok","f":"read","key":"a","value":47,"node":"n2"}
                """);
        Files.writeString(directory.resolve("status.jsonl"), """
                {"time":20,"node":"n2","role":"follower","term":7}
                {"time":30,"node":"n2","role":"leader","term":8}
                """);
        RecordedRun run = new RecordedRun(directory);

        String line = OperationLines.of(run).of(run.history().operation(0), "").text();

        assertEquals("n2 returns 47 for a", line);
    }

    @Test
    void aStuckNodeHasItsStatusItsLastingErrorAndItsOwnLogLines(@TempDir Path run) throws IOException {
        Files.writeString(run.resolve("run.json"), "{\"nodes\":[\"n1\",\"n2\"]}");
        Files.writeString(
                run.resolve("verdict.json"),
                "{\"outcome\":\"violated\",\"observations\":{\"storeFailures\":[\"the cluster did not recover\"]}}");
        Files.writeString(run.resolve("status.jsonl"), """
                {"time":0,"node":"n1","error":"refused"}
                {"time":1000000000,"node":"n1","role":"leader","term":13,"leader":"n1"}
                {"time":2000000000,"node":"n2","role":"follower","term":13,"ready":false}
                {"time":3000000000,"node":"n2","role":"follower","term":14,"ready":false}
                """);
        StringBuilder history = new StringBuilder();
        for (int i = 0; i < 8; i++) {
            String start = "{\"time\":" + i * 1_000_000_000L
                    + ",\"process\":0,\"f\":\"write\",\"value\":1,\"node\":\"n2\",\"type\":";
            String end = i == 4 ? "\"ok\"" : "\"fail\",\"error\":\"" + (i < 4 ? "refused" : "no slot " + i) + "\"";
            history.append(start + "\"invoke\"}\n" + start + end + "}\n");
        }
        Files.writeString(run.resolve("history.jsonl"), history);
        Files.writeString(Files.createDirectories(run.resolve("nodes/n1")).resolve("node.log"), "started n1\n");
        Files.writeString(
                Files.createDirectories(run.resolve("nodes/n2")).resolve("node.log"),
                "started n2\nerror 1\007\nerror 2\007\n" + "x".repeat(5000));
        List<String> lines = ViolationText.ofCluster(run);
        assertEquals(
                List.of(
                        "n1  leader, term 13",
                        "n2  follower, no leader, term 14",
                        "fails  not ready since 2.0 s; 0 of 3 writes ok since 5.0 s",
                        "error  3 x no slot 7 (last at 7.0 s)",
                        "log    2 x error 2?",
                        "log    " + "x".repeat(300) + "..."),
                lines.subList(lines.size() - 6, lines.size()).stream()
                        .map(String::strip)
                        .toList());
        assertEquals(
                "a node no longer serves writes without any fault",
                Story.of(new RecordedRun(run)).get(0).title());
    }

    @Test
    void aFollowerWhoseRedirectsSucceedIsNotFailingAndACrashShowsItsLog(@TempDir Path run) throws IOException {
        Files.writeString(run.resolve("run.json"), "{\"nodes\":[\"n1\",\"n2\"]}");
        Files.writeString(run.resolve("verdict.json"), """
                {"outcome":"violated","observations":{"storeFailures":["crash"],
                "reasons":[{"kind":"exit","sentence":"crash","node":"n1","trace":["at loadIndex"]}]}}
                """);
        String request = """
                {"time":%1$d,"process":0,"node":"n2","f":"write","value":1,"type":"invoke"}
                {"time":%1$d,"process":0,"node":"%2$s","f":"write","value":1,"type":%3$s}
                """;
        Files.writeString(
                run.resolve("history.jsonl"),
                request.formatted(1, "n2", "\"fail\",\"error\":\"no leader\"").repeat(3)
                        + request.formatted(2, "n1", "\"ok\""));
        List<String> lines = ViolationText.ofCluster(run);
        assertTrue(
                Collections.indexOfSubList(lines, List.of("the log of n1 at its crash:", "  | at loadIndex")) >= 0,
                lines::toString);
        assertEquals(
                List.of(), lines.stream().filter(line -> line.contains("fails")).toList());
    }

    @Test
    void requestsThatChangeNothingDoNotHideFailingWrites(@TempDir Path run) throws IOException {
        Files.writeString(run.resolve("run.json"), "{\"nodes\":[\"n1\"]}");
        Files.writeString(
                run.resolve("verdict.json"),
                "{\"outcome\":\"violated\",\"observations\":{\"storeFailures\":[\"the cluster did not recover\"]}}");
        String request = """
                {"time":0,"process":0,"node":"n1","f":"%1$s","value":%2$s,"type":"invoke"}
                {"time":0,"process":0,"node":"n1","f":"%1$s","value":%2$s,"type":%3$s}
                """;
        String failed = "\"fail\",\"error\":\"read-only\"";
        String round = request.formatted("txn", "[[\"r\",1,null],[\"w\",1,2]]", failed)
                + request.formatted("send", "1", failed)
                + request.formatted("txn", "[[\"r\",1,null]]", "\"ok\"")
                + request.formatted("poll", "1", "\"ok\"");
        Files.writeString(run.resolve("history.jsonl"), round.repeat(3));
        assertEquals(
                List.of("fails  0 of 3 send requests ok since 0.0 s; 0 of 3 writes ok since 0.0 s"),
                ViolationText.ofCluster(run).stream()
                        .map(String::strip)
                        .filter(line -> line.startsWith("fails"))
                        .toList());
    }

    @Test
    void missingKeysAfterARestartChangeTheTitleButNotTheKind(@TempDir Path run) throws IOException {
        String verdict = """
                {"outcome":"violated","windows":[{"fault":"FAULT n1","stallMillis":0}],"modes":{"strong":{"counterexamples":[{"key":"k"}],
                "verdict":"violated","expectation":"linearizable","anomalies":[{"name":"missed-write","description":"x"}]}}}
                """;
        Files.writeString(run.resolve("verdict.json"), verdict.replace("FAULT", "isolate"));
        FailureKind stale = FailureKind.findings(new RecordedRun(run)).get(0);
        Files.writeString(run.resolve("verdict.json"), verdict.replace("FAULT", "kill"));
        FailureKind missing = FailureKind.findings(new RecordedRun(run)).get(0);
        assertEquals("linearizability violation in strong reads", stale.description());
        assertEquals("acknowledged writes are missing from strong reads", missing.description());
        assertEquals("strong/order/other", missing.key());
        assertEquals(List.of("strong/order"), missing.releasedKeys());
        assertEquals(stale, missing);
    }

    private static ModeResult violated(String mode, Expectation expectation) {
        Anomaly anomaly = Anomaly.of("read-skew", "The total was 97.", new Anomaly.Evidence("it saw 47", List.of(4)));
        return new ModeResultBuilder(mode, ModeResult.Word.VIOLATED, expectation)
                .anomalies(List.of(anomaly))
                .details(Map.of("refuted", List.of("serializable")))
                .build();
    }
}
