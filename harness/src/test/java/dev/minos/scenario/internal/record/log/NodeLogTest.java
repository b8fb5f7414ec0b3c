package dev.minos.scenario.internal.record.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLogTest {
    private static final Instant STARTED = Instant.parse("2026-11-23T14:00:00Z");

    @TempDir
    Path directory;

    private NodeLog read(String... lines) throws IOException {
        Path file = Files.write(directory.resolve("node.log"), List.of(lines));
        return NodeLog.read(file, "n1", STARTED, new TreeMap<>(), List.of());
    }

    private static @Nullable Long nanos(String line) {
        return NodeLog.nanos(line, STARTED, Long.MIN_VALUE);
    }

    @Test
    void aLineIsDatedByTheFirstDateInIt() {
        assertEquals(1_250_000_000L, nanos("2026-11-23T14:00:01.250Z INFO x"));
        assertEquals(1_250_000_000L, nanos("2026-11-23 15:00:01,250+0100 INFO x"));
        assertEquals(2_000_000_000L, nanos("{\"level\":\"info\",\"ts\":\"2026-11-23T14:00:02Z\"}"));
        assertEquals(-1_000_000_000L, nanos("2026-11-23T13:59:59Z before the run"));
        assertNull(nanos("ready http://127.0.0.1:1"));
        assertNull(nanos("2026-99-99T14:00:01Z no such day"));
        assertNull(nanos("x".repeat(80) + "2026-11-23T14:00:01Z"), "said, not dated");
    }

    @Test
    void aLineWithoutADateBelongsToTheOneBefore() throws IOException {
        NodeLog log = read("2026-11-23T14:00:01Z ERROR it broke", "    at Foo.bar", "", "2026-11-23T14:00:03Z then");
        assertEquals(3, log.lines().size());
        assertEquals(1_000_000_000L, log.lines().get(1).nanos());
        assertEquals("ERROR it broke", log.lines().get(0).text());
        assertEquals(0, log.left());
    }

    /** @param looks pairs of a time and a size */
    private NavigableMap<Long, Long> arrivals(long... looks) throws IOException {
        List<String> lines = IntStream.range(0, looks.length / 2)
                .mapToObj(i -> "{\"time\":" + looks[2 * i] + ",\"node\":\"n1\",\"bytes\":" + looks[2 * i + 1] + "}")
                .toList();
        return NodeLog.arrivals(Files.write(directory.resolve("times"), lines)).getOrDefault("n1", new TreeMap<>());
    }

    private List<String> dated(String log, long... looks) throws IOException {
        Path file = Files.writeString(directory.resolve("node.log"), log);
        return NodeLog.read(file, "n1", STARTED, arrivals(looks), List.of()).lines().stream()
                .map(line -> line.nanos() + " " + line.text())
                .toList();
    }

    @Test
    void aLineWithoutADateIsDatedByTheArrivalOfItsEnd() throws IOException {
        assertEquals(
                List.of("10 a", "10 é", "30 ccc", "40 d"), dated("a\né\nccc\nd", 5, 0, 10, 5, 20, 7, 30, 9, 40, 9));
        assertEquals(
                List.of("7 ERROR", "7 at x", "20 later"),
                dated("2026-11-23T14:00:00.000000007Z ERROR\nat x\nlater\n", 10, 42, 20, 48));
        assertEquals(List.of("30 a", "40 b"), dated("a\nb\n", 10, 1, 20, 900, 30, 2, 40, 4), "it was started anew");
    }

    @Test
    void aTimestampInWholeSecondsIsRefinedByTheArrival() throws IOException {
        assertEquals(
                List.of("700000000 a", "999999999 b", "3000000000 c"),
                dated(
                        "2026-11-23T14:00:00Z a\n2026-11-23T14:00:00Z b\n2026-11-23T14:00:03Z c\n",
                        700_000_000,
                        23,
                        1_020_000_000,
                        69));
    }

    @Test
    void everyMomentKeepsItsLinesHoweverLongTheLog() throws IOException {
        int count = 250_000;
        Path file = Files.write(
                directory.resolve("node.log"),
                IntStream.range(0, count)
                        .mapToObj(i -> "line " + (1_000_000 + i))
                        .toList());
        // 10,000 lines a second, of 13 bytes each, seen every 5 ms.
        long[] looks = IntStream.range(0, count / 25)
                .mapToLong(i -> (i / 2 + 1) * (i % 2 == 0 ? 5_000_000L : 50 * 13))
                .toArray();
        List<Long> moments = List.of(2_001_000_000L, 24_001_000_000L);
        NodeLog some =
                NodeLog.read(file, "n1", STARTED, arrivals(looks), moments).shortened(moments, 10_000);
        List<String> texts = some.lines().stream().map(NodeLog.Line::text).toList();
        assertTrue(texts.containsAll(List.of("line 1020010", "line 1020049", "line 1240010", "line 1240049")));
        assertTrue(texts.size() < 250, () -> texts.size() + " lines");
        assertEquals(count - texts.size(), some.left());
    }

    @Test
    void whatIsSaidAgainAndAgainIsOneLine() throws IOException {
        NodeLog log = read(
                "2026-11-23T14:00:01.0Z no leader",
                "2026-11-23T14:00:01.1Z no leader",
                "2026-11-23T14:00:01.2Z no leader",
                "2026-11-23T14:00:09.0Z no leader");
        assertEquals(2, log.lines().size());
        assertEquals("no leader", log.lines().get(0).text());
        assertEquals(3, log.lines().get(0).times());
        assertEquals(0, log.left());
    }

    @Test
    void ofALongLogTheMomentsThatMatterStay() throws IOException {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            lines.add(STARTED.plusMillis(20L * i) + (i == 3_000 ? " WARN trouble " : " INFO line ") + i);
        }
        NodeLog whole = read(lines.toArray(new String[0]));
        NodeLog some = whole.shortened(List.of(50_000_000_000L), 12_000);
        assertTrue(some.lines().size() < 400, () -> some.lines().size() + " lines");
        long near = some.lines().stream()
                .filter(line -> Math.abs(line.nanos() - 50_000_000_000L) <= 1_000_000_000L)
                .count();
        assertEquals(101, near);
        assertTrue(some.lines().stream().anyMatch(line -> line.text().contains("trouble 3000")));
        assertEquals(5_000 - some.lines().size(), some.left());
    }

    @Test
    void bytesThatAreNoTextAndAMissingFileAreNoHarm() throws IOException {
        Files.write(directory.resolve("node.log"), new byte[] {(byte) 0xff, 'x', 0, '\n'});
        assertEquals(
                1,
                NodeLog.read(directory.resolve("node.log"), "n1", STARTED, new TreeMap<>(), List.of())
                        .lines()
                        .size());
        assertEquals(
                0,
                NodeLog.read(directory.resolve("none"), "n1", STARTED, new TreeMap<>(), List.of())
                        .lines()
                        .size());
    }
}
