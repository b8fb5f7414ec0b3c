package dev.minos.search.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Conclusion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplicationCoverageTest {
    private static final List<String> NONE = List.of();
    private final SearchRecord search = new SearchRecord();

    private void add(String conclusion, String... reached) {
        List<String> kill = List.of("kill");
        Entry.Episode episode = new Entry.Episode(
                1,
                "registers",
                3,
                kill,
                NONE,
                conclusion,
                "",
                0,
                1,
                0,
                kill,
                NONE,
                "",
                1,
                false,
                true,
                NONE,
                NONE,
                NONE,
                null,
                null,
                null,
                "chains",
                List.of(reached));
        search.add(Entry.of(episode), Path.of(""));
    }

    @Test
    void aSearchMustReachAQuarterOfItsSituationsInEpisodesWithAVerdict() {
        List<String> aims = List.of("a", "b", "c", "d", "e");
        search.add(Entry.of(new Entry.Scope(NONE, NONE, NONE, NONE, true, false, false, aims)), Path.of(""));
        add("expected", "a");
        add("expected", "a", "not aimed at");
        add("expected");
        add("unknown", "b");
        assertEquals(
                "Too little was tested: episodes with a verdict reached 1 of the 5 situations of replication, and must reach 2; give it a longer --time.",
                search.sentence());

        add("expected", "c");

        assertEquals(Conclusion.EXPECTED, search.conclusion());
        assertEquals(
                Map.of("a", 2L, "b", 0L, "c", 1L, "d", 0L, "e", 0L),
                search.replication().counts());
        assertEquals(
                List.of("Episodes with a verdict reached 2 of the 5 situations of replication. Not reached: b, d, e."),
                search.replication().lines());
    }

    @Test
    void theResultSaysWhenNoFaultOfTheDisksHasRun() {
        List<String> listed = List.of("kill", "slow-fsync", "unsync-drop", "disk-error");
        assertEquals(
                List.of(
                        "These faults never ran to a verdict: unsync-drop, disk-error.",
                        "The search has not got to the disk faults; run it again to continue it, or run it with --crash-points."),
                FaultText.neverRan(listed, List.of("kill during election", "slow-fsync"), false));
        assertEquals(
                List.of("These faults never ran to a verdict: disk-error."),
                FaultText.neverRan(listed, List.of("kill", "slow-fsync", "unsync-drop"), false));
        assertEquals(NONE, FaultText.neverRan(List.of("kill"), List.of("kill"), false));
        assertEquals(
                List.of("These faults never ran to a verdict: disk-error."),
                FaultText.neverRan(List.of("disk-error"), NONE, true));
    }

    @Test
    void aJournalOfAnEarlierReleaseOwesNoSituation(@TempDir Path directory) throws IOException {
        Files.writeString(Journal.create(directory, "a").file(), """
                {"scope":{"workloads":[],"faults":[],"events":[],"omitted":[],"needsFailover":true}}
                {"end":{"outcome":"expected","sentence":"Nothing was found."}}
                """);
        SearchRecord old = SearchRecord.read(List.of(directory));
        assertEquals(1, old.scopes.size());
        assertEquals(Optional.empty(), old.replication().shortfall());
        assertEquals(NONE, old.replication().lines());
    }
}
