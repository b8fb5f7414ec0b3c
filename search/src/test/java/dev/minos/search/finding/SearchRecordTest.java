package dev.minos.search.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Conclusion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SearchRecordTest {
    private static SearchRecord withoutVerdicts(String... reasons) {
        SearchRecord search = new SearchRecord();
        for (String reason : reasons) {
            Entry.Episode episode = new Entry.Episode(
                    1,
                    "registers",
                    3,
                    List.of(),
                    List.of(),
                    "unknown",
                    reason,
                    0,
                    0,
                    0,
                    List.of(),
                    List.of(),
                    "",
                    0,
                    false,
                    false,
                    List.of(),
                    List.of(),
                    List.of(),
                    null,
                    null,
                    null,
                    "",
                    List.of());
            search.add(Entry.of(episode), Path.of(""));
        }
        return search;
    }

    private static void add(SearchRecord search, int times, Conclusion conclusion, String... plan) {
        add(search, times, conclusion, false, plan);
    }

    private static void add(SearchRecord search, int times, Conclusion conclusion, boolean measuring, String... plan) {
        List<String> situations = plan.length == 0 ? List.of() : List.of("kill");
        Entry.Episode episode = new Entry.Episode(
                1,
                "registers",
                3,
                List.of(plan),
                List.of(),
                conclusion.text(),
                "",
                0,
                0,
                0,
                situations,
                List.of(),
                "",
                0,
                measuring,
                List.of(plan).contains("0s +1s kill leader"),
                List.of(),
                List.of(),
                List.of(),
                null,
                null,
                null,
                "",
                List.of());
        for (int i = 0; i < times; i++) {
            search.add(Entry.of(episode), Path.of(""));
        }
    }

    @Test
    void theRateCountsOnlyTheFaultsOfEpisodesWithAVerdict() {
        SearchRecord search = new SearchRecord();
        List<String> none = List.of();
        for (String conclusion : List.of("expected", "unknown")) {
            Entry.Time time = new Entry.Time(5, Map.of(), (search.episodes() + 1) * 60_000);
            search.add(
                    Entry.of(new Entry.Episode(
                            1,
                            "",
                            3,
                            Collections.nCopies(6, "0s +1s kill n1"),
                            none,
                            conclusion,
                            "",
                            0,
                            0,
                            0,
                            none,
                            none,
                            "",
                            0,
                            false,
                            false,
                            none,
                            none,
                            none,
                            time,
                            null,
                            null,
                            "",
                            List.of())),
                    Path.of(""));
        }
        assertTrue(search.coverageLine().startsWith("5 of 12 planned faults (2.5 a minute)"), search::coverageLine);
        assertTrue(search.coverageLine().endsWith("; 1 episode had no verdict"), search::coverageLine);
    }

    @Test
    void anEpisodeCountsOnlyForThePartOfItsPlanThatRan() {
        List<String> none = List.of();
        List<String> plan = Collections.nCopies(15, "0s +1s kill n1");
        Map.of(3, Conclusion.UNKNOWN, 12, Conclusion.EXPECTED).forEach((faults, expected) -> {
            SearchRecord search = new SearchRecord();
            Entry.Time time = new Entry.Time(faults, Map.of(), 0);
            for (int number = 1; number <= 3; number++) {
                search.add(
                        Entry.of(new Entry.Episode(
                                number,
                                "",
                                5,
                                plan,
                                none,
                                "expected",
                                "",
                                0,
                                0,
                                0,
                                List.of("kill"),
                                none,
                                "",
                                0,
                                false,
                                false,
                                none,
                                none,
                                none,
                                time,
                                null,
                                null,
                                "",
                                none)),
                        Path.of(""));
            }
            assertEquals(expected, search.conclusion(), search::sentence);
        });
    }

    @Test
    void burstsDoNotMakeUpForEpisodesWithFaultsThatHadNoVerdict() {
        SearchRecord search = new SearchRecord();
        add(search, 9, Conclusion.EXPECTED);
        add(search, 1, Conclusion.EXPECTED, "0s +1s kill n1");
        add(search, 2, Conclusion.UNKNOWN, "0s +1s kill n1");
        assertEquals(Conclusion.EXPECTED, search.conclusion());
        add(search, 1, Conclusion.UNKNOWN, "0s +1s kill n1");
        assertEquals(Conclusion.UNKNOWN, search.conclusion());
        assertEquals(
                "Too little was tested: 1 of 4 episodes with faults passed, and none failed; a third of them must pass.",
                search.sentence());
    }

    @Test
    void aSearchWhoseClustersStoppedStartingHasFailedWhateverPassedBefore() {
        SearchRecord search = new SearchRecord();
        add(search, 9, Conclusion.EXPECTED, "0s +1s kill n1");
        add(search, 2, Conclusion.FAILED);
        assertEquals(Conclusion.EXPECTED, search.conclusion());
        add(search, 1, Conclusion.FAILED);
        assertEquals(Conclusion.FAILED, search.conclusion());
    }

    @Test
    void aShardThatNeverStartedFailsAMergeInAnyOrder(@TempDir Path out) throws IOException {
        Path good = shard(out, "good", Conclusion.EXPECTED.text(), 9);
        Path broken = shard(out, "broken", Conclusion.FAILED.text(), 1);

        assertEquals(Conclusion.EXPECTED, SearchRecord.read(List.of(good, good)).conclusion());
        for (List<Path> shards : List.of(List.of(good, broken), List.of(broken, good))) {
            SearchRecord merged = SearchRecord.read(shards);
            assertEquals(Conclusion.FAILED, merged.conclusion());
            assertTrue(merged.remarks().contains("Shard 1/1 in " + broken + ": The testbed failed in 1 episode."));
        }
    }

    /** Its lines have only the fields that release 0.3.0 wrote. */
    private static Path shard(Path out, String name, String conclusion, int episodes) throws IOException {
        String scope = """
                {"scope":{"workloads":["registers"],"faults":["kill"],"events":[],"omitted":[]}}
                """;
        String episode = """
                {"episode":{"number":1,"workload":"registers","nodes":3,"plan":["0s +1s kill n1"],"choices":[],\
                "conclusion":"%s","reason":"","operations":0,"millis":0,"failover":0,"situations":["kill"],\
                "events":[],"finding":""}}
                """.formatted(conclusion);
        Files.writeString(Journal.create(out.resolve(name), name).file(), scope + episode.repeat(episodes));
        return out.resolve(name);
    }

    @Test
    void measurementsAndBurstsAloneAreTooLittle() {
        SearchRecord search = new SearchRecord();
        add(search, 2, Conclusion.EXPECTED, true, "0s +1s isolate first-leader");
        add(search, 3, Conclusion.EXPECTED);
        assertEquals(
                "Too little was tested: the time was over before the first episode with random faults; give it a longer"
                        + " --time.",
                search.sentence());
        add(search, 1, Conclusion.EXPECTED, "0s +1s kill n1");
        assertEquals(Conclusion.EXPECTED, search.conclusion());
    }

    @Test
    void aSearchOfCrashPointsMustStrikeOne() {
        SearchRecord search = new SearchRecord();
        search.add(
                Entry.of(new Entry.Scope(List.of(), List.of(), List.of(), List.of(), false, true, false, List.of())),
                Path.of(""));
        add(search, 9, Conclusion.EXPECTED, "0s +1s kill n1");
        assertEquals(Conclusion.UNKNOWN, search.conclusion());
        assertTrue(search.sentence().contains("no fault struck at a step"), search.sentence());
    }

    @Test
    void aStoreWithALeaderPassesOnlyAfterAFailover() {
        SearchRecord search = new SearchRecord();
        search.add(
                Entry.of(new Entry.Scope(List.of(), List.of(), List.of(), List.of(), true, false, false, List.of())),
                Path.of(""));
        add(search, 9, Conclusion.EXPECTED, "0s +1s kill n1");
        add(search, 1, Conclusion.UNKNOWN, "0s +1s kill leader");
        assertEquals(Conclusion.UNKNOWN, search.conclusion());
        assertTrue(search.sentence().contains("no other node took over from a leader"), search.sentence());
        add(search, 1, Conclusion.EXPECTED, "0s +1s kill leader");
        assertEquals(Conclusion.EXPECTED, search.conclusion());
    }

    @Test
    void reasonsOfOneKindAreCountedTogetherAndKeepTheirNumbers() {
        String healing = "'kill n2' failed: healing could not be verified. Writes by mode: w1: 0 of 27 lost.";
        String few = "Only 3 writes succeeded in the whole run.";
        SearchRecord search = withoutVerdicts(
                healing, few, "Only 0 writes succeeded in the whole run; no write succeeded while faults were active.");
        assertEquals(List.of(Map.entry(few, 2L), Map.entry(healing, 1L)), search.reasons());
    }
}
