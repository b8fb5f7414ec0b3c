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
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SuspectsTest {
    @TempDir
    private Path directory = Path.of("");

    private final Suspects suspects = new Suspects();

    private Optional<Entry.Undecided> keep(String reason, int number) throws IOException {
        Path run = Files.createDirectories(directory.resolve("episode"));
        Files.writeString(run.resolve("history.jsonl"), """
            {"process":0,"type":"invoke","f":"write","key":"k","value":"1"}
            {"process":0,"type":"fail","f":"write","key":"k","value":"1","error":"rare"}
            {"process":0,"type":"invoke","f":"write","key":"k","value":"2"}
            {"process":0,"type":"fail","f":"write","key":"k","value":"2","error":"429 busy"}
            {"process":0,"type":"invoke","f":"write","key":"k","value":"3"}
            {"process":0,"type":"info","f":"write","key":"k","value":"3","error":"429 busy"}
            """);
        return suspects.keep(reason, run, directory.resolve("episode-" + number));
    }

    @Test
    void theFirstEpisodeOfEachReasonIsKeptWithItsCommonestError() throws IOException {
        Entry.Undecided first = keep("Only 3 writes succeeded.", 1).orElseThrow();

        assertEquals(new Entry.Undecided("episode-1", "Only 3 writes succeeded.", "2 of 3 requests: 429 busy"), first);
        assertTrue(Files.exists(directory.resolve("episode-1/history.jsonl")));
        assertTrue(keep("Only 7 writes succeeded.", 2).isEmpty());
        assertFalse(Files.exists(directory.resolve("episode-2")));
        assertTrue(keep("No fault took effect.", 3).isPresent());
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
        assertEquals(List.of("warning: episode 0: process 17 died", "warning: episode 3: a file is outside"), told);
    }
}
