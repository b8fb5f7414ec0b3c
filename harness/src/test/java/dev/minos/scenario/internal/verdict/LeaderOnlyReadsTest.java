package dev.minos.scenario.internal.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.Recorder;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LeaderOnlyReadsTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void followersThatRejectEveryReadDoSoByDesign() throws IOException {
        assertEquals(Set.of("HTTP 421"), rejections(List.of(), "ok", "HTTP 421", "HTTP 421"));
        assertEquals(Set.of("HTTP 421"), rejections(List.of(), "ok", "HTTP 421: connect to a", "HTTP 421: no"));
    }

    @Test
    void aClientProgramRejectsReadsAsTemporarilyUnavailable() throws IOException {
        String error = "error 11 (temporarily-unavailable)";
        assertEquals(Set.of(error), rejections(List.of(), "ok", error + ": ask n0", "error 13 (crash)"));
    }

    @Test
    void aDatabaseRejectsReadsWithASqlStateThatTheFileExplains() throws IOException {
        String error = "not sent: ERROR: a replica of n0 (SQLSTATE 22012)";
        assertEquals(Set.of("SQLSTATE 22012"), rejections(List.of(), "ok", error, "refused (SQLSTATE 08001)"));
        assertEquals("SQLSTATE 22012", LeaderOnlyReads.kindOf("ERROR: a replica of n1 (SQLSTATE 22012)"));
    }

    @Test
    void anyOtherErrorCanBeARejectionWhateverLeaderItNames() throws IOException {
        for (String error : List.of("MOVED 0 127.0.0.1:700%d", "not the leader, ask n%d")) {
            assertEquals(
                    Set.of(LeaderOnlyReads.kindOf(error.formatted(2))),
                    rejections(List.of(), "ok", error.formatted(1), "connection refused"));
        }
    }

    @Test
    void aSqlStateWithoutARuleIsNoDesign() throws IOException {
        String error = "ERROR: invalid page (SQLSTATE XX001)";
        UnexplainedResponses unexplained = new UnexplainedResponses("consistent read", -1, 1, error);
        assertEquals(Set.of(), rejections(List.of(unexplained), "ok", error));
    }

    @Test
    void oneFollowerThatRejectsReadsIsBroken() throws IOException {
        assertEquals(Set.of(), rejections(List.of(), "ok", "ok", "HTTP 421"));
    }

    @Test
    void timeoutsAndResponsesWithoutARuleAreNoDesign() throws IOException {
        UnexplainedResponses unexplained = new UnexplainedResponses("consistent read", 500, 1, "");
        assertEquals(Set.of(), rejections(List.of(unexplained), "ok", "HTTP 500", "timeout"));
    }

    /** One read at each node. */
    private Set<String> rejections(List<UnexplainedResponses> unexplained, String... results) throws IOException {
        try (Recorder recorder =
                Recorder.create(directory.resolve("history.jsonl"), new AtomicLong()::incrementAndGet)) {
            for (int i = 0; i < results.length; i++) {
                int read = recorder.invoke(i, "read", "k0", null, "consistent", "n" + i);
                if (results[i].equals("ok")) {
                    recorder.ok(read, null, -1, "n" + i);
                } else {
                    recorder.fail(read, results[i], "n" + i);
                }
            }
            return LeaderOnlyReads.rejections(recorder.snapshot(), "consistent", unexplained);
        }
    }
}
