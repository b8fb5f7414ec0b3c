package dev.minos.bugs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EvidenceTest {
    private static final List<Trial.Finding> LOST = List.of(new Trial.Finding("lost writes", 2, 3, 2));

    @Test
    void aFindingCountsOnlyIfItsOwnClusterMadeTheMistake(@TempDir Path home) throws IOException {
        Subject.Benchmark mistake = new Subject.Benchmark("raft", "snapshot-merged", "laggard", false);
        Path run = home.resolve("episode-3");
        Path node = Files.createDirectories(run.resolve("nodes/n1"));
        Files.writeString(node.resolve("cluster.log"), "INFO starting n1, boot 123\n");
        assertFalse(mistake.explains(run, home));

        Files.writeString(home.resolve("decisions.txt"), "12\nleader-change\n");
        assertFalse(mistake.explains(run, home));
        assertTrue(mistake.control().explains(run, home), "every finding of the correct store is an alarm");

        Files.writeString(home.resolve("decisions.txt"), "12\n123\n");
        assertTrue(mistake.explains(run, home));
    }

    @Test
    void lateAndUnrelatedFindingsAreMisses() {
        String page = new EvidenceTables(
                        List.of(
                                trial(Trial.Part.BENCHMARK, "a", 30, LOST, List.of()),
                                trial(Trial.Part.BENCHMARK, "b", 190, LOST, List.of()),
                                trial(Trial.Part.BENCHMARK, "c", 20, List.of(), LOST),
                                trial(Trial.Part.NEMESIS, "a", 200, List.of(), List.of())),
                        Set.of("a"))
                .markdown();

        assertTrue(page.contains("set aside | found in 1 of 1 searches of 180 s, 1 within one minute |"), page);
        assertTrue(page.contains("found in 1 of 3 searches of 180 s, 1 within one minute; missed: b (1), c (1)"), page);
        assertTrue(page.contains("0.17: 30 s against 180 s in 1 pairs, with 0 misses against 1"), page);
        assertTrue(page.contains("not counted: lost writes"), page);
        assertFalse(page.contains("false alarms"), "that part has not run");
    }

    @Test
    void everyMistakeIsInTheStoreHasAScenarioAndIsOnThePage() throws IOException {
        assertDescribed(Path.of("raft"), "consensus", "follower", "leader", "replica", "service", "storage");
        assertDescribed(Path.of("paxos"), "node", "proposal", "storage");
    }

    private static void assertDescribed(Path benchmark, String... modules) throws IOException {
        StringBuilder store = new StringBuilder();
        for (String name : modules) {
            store.append(Files.readString(benchmark.resolve("store/" + name + ".py")));
        }
        String page = Files.readString(benchmark.resolve("README.md"));
        List<String> rows = Files.readAllLines(benchmark.resolve("mistakes.tsv")).stream()
                .skip(1)
                .toList();

        assertEquals(rows.stream().sorted().toList(), rows);
        for (int i = 0; i < rows.size(); i++) {
            String[] cells = rows.get(i).split("\t", -1);
            assertTrue(store.indexOf('"' + cells[0] + '"') >= 0, cells[0]);
            assertTrue(Files.exists(benchmark.resolve("scenarios/" + cells[1] + ".yaml")), cells[1]);
            String row = "`" + cells[0] + "`" + (i % 3 == 2 ? " (set aside)" : "") + " | " + cells[2];
            assertTrue(page.contains(row) && page.contains(cells[3]), row);
        }
    }

    private static Trial trial(
            Trial.Part part, String name, double seconds, List<Trial.Finding> found, List<Trial.Finding> unrelated) {
        return new Trial(part, name, 101, 180, seconds, found, unrelated, Trial.Episodes.NONE, 0);
    }
}
