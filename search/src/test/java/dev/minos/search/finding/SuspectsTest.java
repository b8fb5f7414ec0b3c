package dev.minos.search.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.internal.record.Clause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SuspectsTest {
    @TempDir
    private Path directory = Path.of("");

    private final Suspects suspects = new Suspects();

    private boolean keeps(Clause.Kind kind, int number) throws IOException {
        Path run = Files.createDirectories(directory.resolve("episode"));
        Files.writeString(run.resolve("run.json"), "{\"system\": \"minos\"}");
        suspects.consider(List.of(kind.saying("excused")), run, directory.resolve("episode-" + number));
        return Files.exists(directory.resolve("episode-" + number));
    }

    @Test
    void theFirstEpisodesOfEachUnjudgedFailureAreKeptWithTheirCommand() throws IOException {
        assertFalse(keeps(Clause.Kind.TOO_FEW_READS, 0));
        for (int number = 1; number <= 4; number++) {
            assertEquals(number <= 3, keeps(Clause.Kind.NO_RECOVERY, number));
        }
        assertTrue(keeps(Clause.Kind.DIVERGED, 5));
        assertTrue(keeps(Clause.Kind.STALL, 6));
        assertEquals(
                "  episode-5 has no verdict, and is kept: excused.",
                suspects.lines().get(6));
        assertTrue(
                suspects.lines().get(10).startsWith("  Of 4 episodes without a verdict for the reason 'no-recovery'"));
        String command = suspects.lines().get(1);
        assertTrue(command.contains("minos run") && command.contains("episode-1/scenario.yaml"), command);
    }
}
