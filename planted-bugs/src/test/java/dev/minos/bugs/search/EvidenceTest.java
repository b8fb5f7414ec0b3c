package dev.minos.bugs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class EvidenceTest {
    @Test
    void aJavaCallerPassesItsArgumentsAndGetsTheExitCode(@TempDir Path directory) throws IOException {
        Path hunt =
                Files.writeString(directory.resolve("hunt"), "#!/bin/sh\nprintf '%s|' \"$@\" >\"$0.out\"; exit 7\n");
        assertTrue(hunt.toFile().setExecutable(true));
        System.setProperty("minos.benchmarks", directory.toString());
        try {
            assertEquals(7, new CommandLine(new EvidenceCommand()).execute("etcd", "--out", "a b", "--limit=5"));
        } finally {
            System.clearProperty("minos.benchmarks");
        }
        assertEquals("search|etcd|--out|a b|--limit=5|", Files.readString(directory.resolve("hunt.out")));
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
