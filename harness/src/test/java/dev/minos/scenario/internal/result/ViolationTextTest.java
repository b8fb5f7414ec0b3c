package dev.minos.scenario.internal.result;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.Anomaly;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ViolationTextTest {
    @Test
    void evidenceIsPrintedWithoutAHistoryButNotForAModeThatAllowsAnything(@TempDir Path directory) {
        assertEquals(
                List.of(
                        "",
                        "  unexpected violation in scan:",
                        "  read-skew: The total was 97.",
                        "    - it saw 47 (#4)",
                        "  refuted: serializable",
                        ""),
                ViolationText.lines(
                        List.of(violated("cached", Expectation.ANY), violated("scan", Expectation.KEPT)), directory));
    }

    @Test
    void theRolesOfTheNodesFollowTheOperations(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("history.jsonl"), """
                {"index":4,"time":22,"process":0,"type":"invoke","f":"read","key":"a","node":"n2"}
                {"index":5,"time":23,"process":0,"type":"ok","f":"read","key":"a","value":47,"node":"n2"}
                """);
        Files.writeString(directory.resolve("status.jsonl"), """
                {"time":20,"node":"n2","role":"follower","term":7}
                {"time":30,"node":"n2","role":"leader","term":8}
                """);
        List<String> lines = ViolationText.of(violated("scan", Expectation.KEPT), directory);
        assertEquals(
                "#4: Around that time, n2 was a follower in term 7, then the leader in term 8.",
                lines.get(lines.size() - 2));
    }

    private static ModeResult violated(String mode, Expectation expectation) {
        Anomaly anomaly = Anomaly.of("read-skew", "The total was 97.", new Anomaly.Evidence("it saw 47", List.of(4)));
        return new ModeResult(
                mode,
                ModeResult.Word.VIOLATED,
                expectation,
                new ModeResult.Size(1, 0, 0, 0, ""),
                null,
                List.of(),
                null,
                null,
                List.of(anomaly),
                Map.of("refuted", List.of("serializable")));
    }
}
