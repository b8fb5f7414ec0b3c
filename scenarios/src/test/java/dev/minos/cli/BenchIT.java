package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.cli.check.SampleHistories;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code minos bench}: that every figure is measured, not how large it is. */
@TakesLong
final class BenchIT {
    @TempDir
    Path directory;

    private JsonNode kv(String... more) throws IOException {
        List<String> words = new ArrayList<>(List.of("kv", "--json"));
        words.addAll(List.of(more));
        return new ObjectMapper().readTree(bench(words));
    }

    private String bench(List<String> more) throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        List<String> words = new ArrayList<>(List.of("bench"));
        words.addAll(more);
        words.addAll(List.of("--below", directory.toString()));
        int code = Main.execute(new PrintWriter(out), new PrintWriter(err), words.toArray(String[]::new));
        assertEquals(0, code, err::toString);
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
        return out.toString();
    }

    private static void assertMeasured(JsonNode store, int cells) {
        assertEquals(cells, store.path("load").size(), store::toString);
        for (JsonNode cell : store.path("load")) {
            assertTrue(cell.path("perSecond").asDouble() > 0, cell::toString);
            assertTrue(
                    cell.path("p99Millis").asDouble() >= cell.path("p50Millis").asDouble(), cell::toString);
            assertEquals(0, cell.path("refused").asInt(), cell::toString);
        }
    }

    @Test
    void ourNodesAreLoadedAndTheirLeaderKilled() throws IOException {
        JsonNode minos = kv(
                        "--parts",
                        "load,failover",
                        "--clients",
                        "1,2",
                        "--time",
                        "1s",
                        "--warm-up",
                        "500ms",
                        "--trials",
                        "1")
                .path("minos");
        assertMeasured(minos, 8);
        assertEquals(1, minos.path("failoverMillis").size());
        assertTrue(minos.path("nodeStartMillis").path(0).asDouble() > 0, minos::toString);
    }

    /** Stands in for the script, which belongs to no module, and for Porcupine. */
    private static Path program(Path file, String text) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        assertTrue(file.toFile().setExecutable(true));
        return file;
    }

    @Test
    void commandsAreTimedBesideTheirPeersUnlessTheyFail(@TempDir Path home) throws IOException {
        program(
                home.resolve("minos"),
                "exec '" + Path.of(System.getProperty("java.home"), "bin", "java") + "' -XX:TieredStopAtLevel=1 -cp '"
                        + System.getProperty("java.class.path") + "' dev.minos.cli.Main \"$@\"");
        SampleHistories.writeTo(home.resolve("test_data/jepsen"));
        Path peer = program(home.resolve("peer"), "test -d test_data");
        Path history = Files.writeString(
                home.resolve("9.log"), "f,expected,value,start,end\nwrite,,1,1,2\ncas,1,2,3,4\nread,,2,5,6\n");
        Path other = program(home.resolve("other"), "grep -q cas \"$1\"");
        List<String> words =
                List.of("commands", "--rounds=1", "--porcupine=" + peer, "--history=" + history, "--peer=" + other);
        System.setProperty("minos.installation", home.toString());
        try {
            String table = bench(words);
            Pattern row = Pattern.compile("\\| [\\d,]+ ms \\| [\\w ]+: [\\d,]+ ms \\| [\\d.]+ \\| at most");
            assertEquals(4, row.matcher(table).results().count(), table);

            Pattern ofHistory =
                    Pattern.compile("\\| check: 9.log \\| [\\d,]+ ms \\| other: [\\d,]+ ms \\| [\\d.]+ \\|");
            assertTrue(ofHistory.matcher(table).find(), table);

            program(peer, "echo broken; exit 1");
            String failure = String.valueOf(
                    assertThrows(AssertionError.class, () -> bench(words)).getMessage());
            assertTrue(failure.contains("'peer -test.run TestEtcdJepsen' exited with code 1"), failure);
        } finally {
            System.clearProperty("minos.installation");
        }
    }

    @Test
    void eachRoundMeasuresAFreshClusterAtEachAge() throws IOException {
        JsonNode young = kv(
                        "--parts=young", "--nodes=1", "--clients=2", "--ages=1s,200ms", "--rounds=2", "--warm-up=200ms")
                .path("minos")
                .path("young");
        assertEquals(List.of("200", "1000"), young.findValuesAsText("ageMillis"));
        for (JsonNode cell : young) {
            assertEquals(2, cell.path("perSecond").size(), cell::toString);
            cell.path("perSecond").forEach(round -> assertTrue(round.asDouble() > 0, cell::toString));
        }
    }

    @Test
    void theTestbedIsMeasuredBesideABareLoadAndItsJudgementBesideTheRun() throws IOException {
        String said = bench(List.of("testbed", "--clients", "2", "--time", "1s", "--warm-up", "500ms"));
        Matcher figures = Pattern.compile(
                        "(?s) *2 clients: (\\d+) op/s recorded, (\\d+) op/s by the bare generator \\(\\d+ %\\)\\n"
                                + " *checking (\\d+) operations took .* \\(.*consistent linearizable.*\\)\\n")
                .matcher(said);
        assertTrue(figures.matches(), said);
        for (int i = 1; i <= figures.groupCount(); i++) {
            assertTrue(Integer.parseInt(figures.group(i)) > 0, said);
        }
    }

    @Test
    void aRestartUnderLoadIsComparedWithTheStartOfALoneNode() throws IOException {
        String said = bench(List.of("testbed", "--parts", "restart", "--rounds", "1"));
        String row =
                "\\| kill-leader: slowest restart \\| [\\d.]+ s \\| start of a single node: [\\d.]+ s \\(.* to .*\\) \\| [\\d.]+ \\|.*";
        assertTrue(said.lines().anyMatch(line -> line.matches(row)), said);
    }

    @Test
    void etcdIsMeasuredInBothItsLanguages() throws IOException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":")).anyMatch(bin -> Files.isExecutable(Path.of(bin, "etcd"))),
                "there is no etcd on the PATH");
        JsonNode etcd = kv(
                        "--vs",
                        "etcd",
                        "--nodes",
                        "1",
                        "--parts",
                        "load",
                        "--clients",
                        "2",
                        "--time",
                        "1s",
                        "--warm-up",
                        "500ms")
                .path("etcd");
        assertMeasured(etcd, 6);
    }
}
