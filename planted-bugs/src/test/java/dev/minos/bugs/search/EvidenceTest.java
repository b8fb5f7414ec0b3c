package dev.minos.bugs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EvidenceTest {
    private static final List<Trial.Finding> LOST = List.of(new Trial.Finding("lost writes", 30, 3, 2));

    @Test
    void aFindingCountsOnlyIfItsOwnClusterMadeTheMistake(@TempDir Path home) throws IOException {
        Subject.Benchmark mistake = new Subject.Benchmark("raft", "snapshot-merged", "laggard", List.of());
        Path run = home.resolve("episode-3");
        Path node = Files.createDirectories(run.resolve("nodes/n1"));
        Files.writeString(node.resolve("cluster.log"), "INFO starting n1, boot 123\n");
        assertFalse(mistake.explains(run, home));

        Files.writeString(home.resolve("decisions.txt"), "12\n");
        assertFalse(mistake.explains(run, home));
        assertTrue(mistake.control().explains(run, home), "every finding of the correct store is an alarm");

        Files.writeString(home.resolve("decisions.txt"), "12\n123\n");
        assertTrue(mistake.explains(run, home));
    }

    @Test
    void aRecordedTrialIsNotRunAgain(@TempDir Path home) throws IOException, InterruptedException {
        Subject subject = new Subject.Benchmark("raft", "snapshot-merged", "laggard", List.of("raft"));
        Trial earlier = new Trial(
                Trial.Part.BENCHMARK,
                subject.name(),
                subject.tags(),
                101,
                180,
                40,
                LOST,
                List.of(),
                Trial.Episodes.NONE,
                9,
                7,
                0);
        String line = new ObjectMapper().writeValueAsString(earlier) + "\n";
        Path results = Files.writeString(home.resolve("results.jsonl"), line);

        assertEquals(earlier, new Trials(home, results, 0).run(Trial.Part.BENCHMARK, subject, 101, 180));
        assertEquals(line, Files.readString(results));
    }

    @Test
    void everyMistakeIsInTheStoreHasAScenarioAndIsOnThePage() throws IOException {
        assertDescribed(Path.of("raft"), "consensus", "follower", "leader", "replica", "service", "storage");
        assertDescribed(Path.of("paxos"), "node", "proposal", "storage");
        assertDescribed(Path.of("txn"), "coordinator", "participant", "storage");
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
}
