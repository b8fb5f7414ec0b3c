package dev.minos.search.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.testing.harness.RunResultBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

    @Test
    void aWarningIsToldOnceWhateverItsNumbers() {
        Scenario scenario = ScenarioFile.parse("episode.yaml", """
                name: episode
                description: A test.
                nodes: 1
                workload: {keys: 1, clients: [{count: 1, mix: {write: 1, consistent-read: 1}}]}
                time: 2s
                expect: {consistent: linearizable}
                """);
        List<String> told = new ArrayList<>();
        List<Clause> facts = List.of(
                Clause.Kind.PROCESS_DIED.saying("process 17 died"),
                Clause.Kind.PROCESS_DIED.saying("process 204 died"),
                Clause.Kind.TOO_FEW_READS.saying("too few reads"),
                Clause.Kind.OUTSIDE_FILES.saying("a file is outside"));
        for (int number = 0; number < facts.size(); number++) {
            Notes notes = Notes.of(Note.Effect.FACT.of(facts.get(number)));
            suspects.warn(
                    number,
                    new RunResultBuilder(scenario, directory).notes(notes).build(),
                    told::add);
        }
        assertEquals(List.of("warning  episode 0: process 17 died", "warning  episode 3: a file is outside"), told);
    }
}
