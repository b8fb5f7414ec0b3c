package dev.minos.scenario.internal.judge.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.scenario.internal.judge.rule.Limits;
import dev.minos.scenario.internal.judge.stored.EarlierReleases;
import dev.minos.scenario.internal.judge.stored.NotesJson;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoreFailuresTest {
    private static FailureKind exit(String lastLine) {
        String sentence = "node n1 crashed with exit code 1 (the end of its log: " + lastLine + ")";
        return StoreFailures.kinds(List.of(Effect.STORE_FAILED.of(EarlierReleases.failure(sentence))), Path.of("nodes"))
                .get(0);
    }

    @Test
    void exitsAreToldApartByTheReasonThatTheyLog() {
        FailureKind silent = exit("serving clients");
        FailureKind refusal = exit("745:M bad format in log.1");

        assertEquals(silent, exit("taking a snapshot"));
        assertEquals(refusal, exit("802:M bad format in log.2"));
        assertNotEquals(silent, refusal);
        assertNotEquals(refusal, exit("checksum mismatch"));
        assertEquals(
                List.of(FailureKind.Category.EXIT, FailureKind.Category.EXIT),
                List.of(silent.category(), refusal.category()));
    }

    private static String releasedKeyAfter(String log, Path nodes) throws IOException {
        Files.writeString(Files.createDirectories(nodes.resolve("n1")).resolve("node.log"), log);
        return StoreFailures.kinds(
                        List.of(Effect.STORE_FAILED.of(new Clause(Clause.Kind.EXIT, "reworded", "n1", 1, ""))), nodes)
                .get(0)
                .releasedKeys()
                .get(0);
    }

    @Test
    void aJavaNodeThatExitsIsKnownByTheRootCauseOfItsLastStackTrace(@TempDir Path nodes) throws IOException {
        String trace = """
                java.lang.RuntimeException: Unable to run
                \tat a.Peer.start(Peer.java:12)
                Caused by: java.io.IOException: No snapshot found
                \tat a.Log.restore(Log.java:291)
                \t... 4 more
                """;
        String farewell = "ERROR Exiting\n";
        String title = "exit/1: ";

        assertEquals(title + "java.io.IOException: No snapshot found", releasedKeyAfter(trace, nodes));
        assertEquals(title + "java.io.IOException: No snapshot found", releasedKeyAfter(trace + farewell, nodes));
        assertEquals(title + "ERROR Exiting", releasedKeyAfter(trace + "serving\n".repeat(5) + farewell, nodes));
    }

    /** Journals store these keys, so they must stay as release 0.3.0 made them. */
    @Test
    void theKeysOfFindings() {
        assertKey(
                "crash/# panic: index # is missing",
                Clause.Kind.CRASH_LINE,
                "the log of n1 reports a crash, line 7: 12:00:01 panic: index 17 is missing (and 2 more such lines)");
        assertKey(
                "exit/1: bad format",
                Clause.Kind.EXIT,
                "node n1 crashed with exit code 1 (the end of its log: bad format)");
        assertKey("exit/3", Clause.Kind.EXIT, "Node n0 exited with code 3 before it responded to init");
        assertKey("diverged", Clause.Kind.DIVERGED, "the replicas still differ 30 s after the last write: k0");
        assertKey("diverged", Clause.Kind.DIVERGED, "a key of an earlier episode changed: k0, even after 30 s");
        assertKey("lost-writes", Clause.Kind.CHANGED_KEY, "a key of an earlier episode was lost: k0");
        assertKey("no-recovery", Clause.Kind.NO_RECOVERY, "the cluster did not recover within 30 s: n1 is down");
        assertKey("no-recovery", Clause.Kind.NO_RECOVERY, "after all faults were healed, no write is acknowledged");
        assertKey("stall", Clause.Kind.STALL, "no default read succeeded for 17.0 s between 1.0 s and 18.0 s");
        assertEquals(
                "failure/Node # wrote a line that is not JSON",
                key(EarlierReleases.failure("Node n0 wrote a line that is not JSON: hello")));
    }

    private static void assertKey(String key, Clause.Kind kind, String sentence) {
        Clause read = EarlierReleases.failure(sentence);
        assertEquals(kind, read.kind());
        assertEquals(key, key(read));
        assertEquals(key, key(new Clause(kind, "in other words", read.node(), read.exitCode(), read.logged())));
    }

    private static ObjectNode observations(Clause failure) {
        return (ObjectNode) NotesJson.write(Notes.of(Effect.STORE_FAILED.of(failure)));
    }

    private static String key(Clause failure) {
        return StoreFailures.kinds(List.of(Effect.STORE_FAILED.of(failure)), Path.of("nodes"))
                .get(0)
                .key();
    }

    @Test
    void theStoredReasonDecidesAndTheSentenceOnlyInAnOldFile(@TempDir Path run) throws IOException {
        String sentence = "the replicas still differ 30 s after the last write";
        ObjectNode observations = observations(Clause.Kind.NO_RECOVERY.saying(sentence));
        assertEquals("no-recovery", observations.at("/reasons/0/kind").asText());
        assertEquals("no-recovery", storedKey(run, observations));

        observations.withObject("/reasons/0").put("kind", "of-a-later-release");
        assertEquals("failure/the replicas still differ # s after the last write", storedKey(run, observations));

        observations.remove("reasons");
        assertEquals("diverged", storedKey(run, observations));
    }

    @Test
    void aStaleKeyOfAnEarlierEpisodeIsKnownByItsSymptomAndInAnOldFileByItsSentence(@TempDir Path run)
            throws IOException {
        Clause stale = Clause.Kind.CHANGED_KEY.saying("a key of an earlier episode was stale in m reads: k0");
        ObjectNode observations = observations(stale);
        assertEquals("m/order/stale-read", storedKey(run, observations));

        observations.putArray("storeFailures").add("reworded");
        observations.withObject("/reasons/0").put("sentence", "reworded");
        assertEquals("lost-writes", storedKey(run, observations));

        observations.withObject("/reasons/0").put("symptom", "m/order/stale-read");
        assertEquals("m/order/stale-read", storedKey(run, observations));
    }

    @Test
    void rewordingAFailureWithASymptomKeepsItsKey() {
        Note missed = Limits.parse("msgs-per-op=30")
                .judge(Map.of("servers-msgs-per-op", 31), null)
                .all()
                .get(0);
        Note reworded = Effect.STORE_FAILED.of("too many messages").withSymptom(missed.symptom());
        assertEquals(
                "failure/limit missed",
                StoreFailures.kinds(List.of(reworded), Path.of("nodes")).get(0).key());
    }

    @Test
    void aStoredSymptomIsTheKey(@TempDir Path run) throws IOException {
        Clause crash = new Clause(Clause.Kind.EXIT, "n1 crashed", "n1", 2, "panic: nil");
        ObjectNode observations = observations(crash);
        observations
                .withObject("/reasons/0")
                .put("symptom", "crashed/nil")
                .putArray("trace")
                .add("at load");
        assertEquals("crashed/nil", storedKey(run, observations));
        assertEquals(
                List.of("at load"),
                FailureKind.findings(new RecordedRun(run)).get(0).trace());
    }

    private static String storedKey(Path run, ObjectNode observations) throws IOException {
        Files.writeString(run.resolve("run.json"), "{\"scenario\": \"s\", \"seed\": 1, \"nodes\": [\"n1\"]}");
        Files.writeString(
                run.resolve("verdict.json"),
                "{\"outcome\": \"violated\", \"cause\": \"system-failure\", \"observations\": " + observations + "}");
        return FailureKind.findings(new RecordedRun(run)).get(0).key();
    }
}
