package dev.minos.search.internal.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Clause;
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
    void theFirstClustersThatDidNotRecoverUnderLoadAreKeptWithTheirCommand() throws IOException {
        assertFalse(keeps(Clause.Kind.STALL, 0));
        for (int number = 1; number <= 4; number++) {
            assertEquals(number <= 3, keeps(Clause.Kind.NO_RECOVERY, number));
        }
        String command = suspects.lines().get(1);
        assertTrue(command.contains("minos run") && command.contains("episode-1/scenario.yaml"), command);
    }
}
