package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The terminal and the page draw the same counterexample, with values that can be told apart. */
final class CheckPicturesTest {
    private final HistoryBuilder history = History.builder();
    private final StringWriter out = new StringWriter();
    private long nanos;

    @TempDir
    private Path directory = Path.of("");

    private void write(String key, Object value) {
        history.at(++nanos).invoke(1, "write", key, value).at(nanos += 10_000).ok(1);
    }

    private void read(String key, Object value, long afterMillis) {
        nanos += afterMillis * 1_000_000;
        history.at(nanos).invoke(2, "read", key).at(nanos += 10_000).ok(2, value);
    }

    private void staleRead(String key, Object old, Object young, long ageMillis) {
        write(key, old);
        write(key, young);
        read(key, old, ageMillis);
    }

    /** The labels of the first picture on the page. */
    private List<String> check(String... options) throws IOException {
        Path file = directory.resolve("history.jsonl");
        Path report = directory.resolve("report.html");
        Histories.writeJsonl(history.build(), file);
        PrintWriter writer = new PrintWriter(out, true);
        String[] command = Stream.concat(Stream.of("check", "--report=" + report, file.toString()), Stream.of(options))
                .toArray(String[]::new);
        assertEquals(1, Main.execute(writer, writer, command), out::toString);
        String page = Files.readString(report);
        int start = page.indexOf("<svg class=\"violation\"");
        return all("class=\"op-label\"[^>]*>(.*?)<", page.substring(start, page.indexOf("</svg>", start)));
    }

    private List<String> bars() {
        return all("\\|-+\\| +(.*?)(  |\n)", out.toString());
    }

    private static List<String> all(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void theStalestReadIsDrawn() throws IOException {
        staleRead("a", 10, 11, 34);
        staleRead("b", 20, 21, 4_300);
        staleRead("c", 30, 31, 900);

        assertEquals(List.of("write 20", "write 21", "read → 20"), check());
        assertEquals(List.of("write 20", "write 21", "read -> 20"), bars());
    }

    @Test
    void keysAndValuesThatLookAlikeAreToldApart() throws IOException {
        staleRead("a", "caf\u00e9", "cafe\u0301", 9_000);
        staleRead("1", 1, 2, 2_000);
        staleRead("k\u202eabc", 1, 2, 1_000);

        assertEquals("write &quot;cafe\\u0301&quot;", check().get(1));
        assertTrue(out.toString().contains("more keys: \"1\", k?abc"), out::toString);
    }

    @Test
    void rightToLeftValuesAndNodesAreIsolatedWhole() throws IOException {
        Files.writeString(directory.resolve("rtl.jsonl"), """
                {"process": 0, "type": "invoke", "f": "read", "node": "צומת 1"}
                {"process": 0, "type": "ok", "f": "read", "node": "צומת 1", "value": "שלום 12 (א)"}
                """);
        Path report = directory.resolve("report.html");
        PrintWriter writer = new PrintWriter(out, true);
        Main.execute(writer, writer, "check", "--report=" + report, directory + "/rtl.jsonl");

        String page = Files.readString(report);
        assertTrue(page.contains("· \u2067צומת 1\u2069"), out::toString);
        assertTrue(page.contains("returned &quot;\u2067שלום 12 (א)\u2069&quot;"), out::toString);
    }

    @Test
    void theStalestReadOfOneKeyIsDrawn() throws IOException {
        staleRead("a", 10, 11, 7_000);
        staleRead("a", 20, 21, 30_000);
        staleRead("a", 30, 31, 900);

        assertEquals(List.of("write 20", "write 21", "read → 20"), check());
        assertEquals(List.of("write 20", "write 21", "read -> 20"), bars());
    }

    @ParameterizedTest
    @CsvSource({"870000, 0.87 ms", "5660000, 5.7 ms", "34700000, 35 ms", "999700000, 1.0 s", "12340000000, 12.3 s"})
    void theTerminalAndThePageRoundAlike(long ageNanos, String text) throws IOException {
        write("a", 10);
        write("a", 11);
        nanos += ageNanos;
        read("a", 10, 0);

        check("--measure");

        assertTrue(out.toString().contains(text + " before it began"), out::toString);
        assertTrue(out.toString().contains("max " + text + ")"), out::toString);
        assertTrue(Files.readString(directory.resolve("report.html")).contains(text + "</td>"));
    }

    @Test
    void aValueThatNoWriteExplainsComesBeforeAStaleRead() throws IOException {
        staleRead("a", 10, 11, 4_300);
        read("b", 99, 1);

        assertEquals(List.of("read → 99"), check());
        assertEquals(List.of("read -> 99"), bars());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void longValuesShowWhereTheyDiffer(boolean isStructure) throws IOException {
        staleRead("a", document(4711, isStructure), document(4712, isStructure), 5);

        for (List<String> labels : List.of(check(), bars())) {
            assertEquals(3, labels.size(), labels::toString);
            assertTrue(labels.get(0).matches("write .*revision.*4711.*"), labels::toString);
            assertTrue(labels.get(1).matches("write .*revision.*4712.*"), labels::toString);
            assertTrue(labels.get(2).matches("read .*revision.*4711.*"), labels::toString);
        }
        assertTrue(
                out.toString().lines().anyMatch(line -> line.matches(".* writes .*revision.*4711.*")), out::toString);
    }

    private static Object document(int revision, boolean isStructure) {
        String filler = "lorem ipsum ".repeat(20);
        return isStructure
                ? new TreeMap<>(Map.of("about", filler, "revision", revision, "text", filler))
                : "{\"about\":\"%s\",\"revision\":%d,\"text\":\"%s\"}".formatted(filler, revision, filler);
    }
}
