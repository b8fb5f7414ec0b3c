package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SuspectsTest {
    private static final String EXCUSE = "; inconclusive, because this machine was overloaded and ran 9 times slower.";

    @TempDir
    private Path directory = Path.of("");

    private final Suspects suspects = new Suspects();

    private boolean keeps(String sentence, int number) throws IOException {
        Path run = Files.createDirectories(directory.resolve("episode"));
        Files.writeString(run.resolve("run.json"), "{\"system\": \"minos\"}");
        suspects.consider(sentence, run, directory.resolve("episode-" + number));
        return Files.exists(directory.resolve("episode-" + number));
    }

    @Test
    void theFirstClustersThatDidNotRecoverUnderLoadAreKeptWithTheirCommand() throws IOException {
        assertFalse(keeps("No write was acknowledged for 20 s" + EXCUSE, 0));
        for (int number = 1; number <= 4; number++) {
            assertEquals(number <= 3, keeps("The cluster did not recover within 30 s" + EXCUSE, number));
        }
        String command = suspects.lines().get(1);
        assertTrue(command.contains("minos run") && command.contains("episode-1/scenario.yaml"), command);
    }
}
