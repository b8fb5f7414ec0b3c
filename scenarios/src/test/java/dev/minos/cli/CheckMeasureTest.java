package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.minos.checker.measure.internal.metric.Sessions;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckMeasureTest {
    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();

    /** A write of v2 complete at 20 ms, and a default read of v1 begun at 50 ms by its very writer. */
    private String file() throws IOException {
        History history = History.builder()
                .at(1_000_000)
                .invoke(1, "write", "x", "v1")
                .at(10_000_000)
                .ok(1)
                .at(15_000_000)
                .invoke(1, "write", "x", "v2")
                .at(20_000_000)
                .ok(1)
                .at(50_000_000)
                .in("default")
                .invoke(1, "read", "x")
                .at(51_000_000)
                .in("default")
                .ok(1, "v1")
                .at(60_000_000)
                .in("consistent")
                .invoke(2, "read", "x")
                .at(61_000_000)
                .in("consistent")
                .ok(2, "v2")
                .build();
        Path file = directory.resolve("history.jsonl");
        Histories.writeJsonl(history, file);
        return file.toString();
    }

    private int check(String... arguments) {
        return Main.execute(new PrintWriter(out, true), new PrintWriter(out, true), arguments);
    }

    @Test
    void aStalenessBoundIsCheckedInPlaceOfLinearizability() throws IOException {
        assertEquals(0, check("check", "--max-staleness=30ms", "--measure", file()), out::toString);
        assertTrue(out.toString().contains("default     fresh within 30ms"), out::toString);
        assertEquals(1, check("check", "--max-staleness=29ms", file()));
        assertTrue(out.toString().contains("VIOLATED: not fresh within 29ms"), out::toString);
        assertTrue(out.toString().contains("30 ms before it began"), out::toString);
    }

    @Test
    void aStalenessBoundThatCannotBeCheckedDoesNotPass() throws IOException {
        Path untimed = directory.resolve("untimed.jsonl");
        Histories.writeJsonl(
                History.builder()
                        .invoke(1, "write", "x", "a")
                        .ok(1)
                        .invoke(1, "read", "x")
                        .ok(1, "a")
                        .build(),
                untimed);
        assertEquals(2, check("check", "--max-staleness=1s", untimed.toString()), out::toString);
        assertTrue(out.toString().contains("needs timestamps"), out::toString);
        assertEquals(64, check("check", "--max-staleness=1s", "--model=kv-append", file()), out::toString);
        assertEquals(64, check("check", "--max-staleness=1s", "--model=list-append", file()), out::toString);
        assertEquals(64, check("check", "--max-staleness=soon", file()), out::toString);
    }

    @Test
    void measuresAreSaidInWords() throws IOException {
        assertEquals(1, check("check", "--measure", file()));
        String text = out.toString();
        assertTrue(text.contains("1 of 1 (p50 30 ms, p99 30 ms, max 30 ms), 1 versions missed at most"), text);
        assertTrue(text.contains("0 of 1 (p50 0 ms, p99 0 ms, max 0 ms)"), text);
        assertTrue(text.contains("read your writes     violated by 1 operation in 1 session"), text);
        assertTrue(text.contains("writes never seen    1"), text);
    }

    /** The only consistent read is by a process that does nothing else. */
    @Test
    void aSessionGuaranteeThatNoProcessCouldViolateIsNotTested() throws IOException {
        Path report = directory.resolve("report.html");
        assertEquals(0, check("check", "--measure", "--mode=consistent", "--report=" + report, file()));
        assertTrue(out.toString().contains("read your writes     not tested"), out::toString);
        assertFalse(out.toString().contains("no violation seen"), out::toString);
        assertTrue(Files.readString(report).contains("<td class=\"n\">not tested</td>"));
    }

    @Test
    void aSessionGuaranteeIsTestedOnlyWithinOneKey() throws IOException {
        Path file = directory.resolve("own.jsonl");
        for (String key : List.of("y", "x")) {
            HistoryBuilder history =
                    History.builder().invoke(1, "write", "x", "a").ok(1);
            history.invoke(2, "write", "y", "a").ok(2).invoke(1, "read", key).ok(1, "a");
            Histories.writeJsonl(history.invoke(1, "read", key).ok(1, "a").build(), file);
            out.getBuffer().setLength(0);

            assertEquals(0, check("check", "--measure", file.toString()));

            String text = out.toString();
            assertEquals(key.equals("x"), text.contains("read your writes     no violation seen"), text);
            assertTrue(text.contains("monotonic reads      no violation seen"), text);
            assertTrue(text.contains("monotonic writes     not tested"), text);
            assertTrue(text.contains("writes follow reads  not tested"), text);
        }
    }

    /** Each operation is a process, w or r, and a value; the guarantees are named by their initials. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1wa 2ra             | ''
            1wa 1ra             | ryw
            2r- 2r- 1wa         | ''
            1wa 2ra 2ra         | mr
            1wa 2ra 2ra 1wb     | mr
            1wa 1wb 2rb 2rb     | mr mw
            1wa 3ra 3ra 3wb     | mr
            1wa 3ra 3wb 2rb 2rb | mr wfr
            """)
    void aSessionGuaranteeIsTestedIfAReadCouldHaveViolatedIt(String operations, String tested) throws IOException {
        String file = write(operations);
        check("check", "--measure", "--json", file);
        JsonNode sessions = new ObjectMapper().readTree(out.toString()).at("/measures/sessions");
        check("check", "--measure", file);
        for (Sessions.Guarantee guarantee : Sessions.Guarantee.values()) {
            boolean isTested =
                    List.of(tested.split(" ", -1)).contains(guarantee.words().replaceAll("(\\w)\\w* ?", "$1"));
            String line = "%-20s %s".formatted(guarantee.words(), isTested ? "no violation seen" : "not tested");
            assertTrue(out.toString().contains(line), out::toString);
            assertEquals(
                    BooleanNode.valueOf(isTested),
                    sessions.path(guarantee.words().replace(' ', '-')).get("tested"));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, not tested", "2, violated"})
    void aReadThatIsConcurrentWithItsOwnWriteTestsNothing(int start, String result) throws IOException {
        String rows = "process,f,value,start,end\n1,write,a,1,2\n1,read,," + start + ",4\n";
        check(
                "check",
                "--measure",
                Files.writeString(directory.resolve("rows.csv"), rows).toString());
        assertTrue(out.toString().contains("%-20s %s".formatted("read your writes", result)), out::toString);
    }

    @ParameterizedTest
    @CsvSource({"1wa 1wb 2ra 1wc 2rc, 0", "1wa 1wb 2ra 1wc 2ra, 2"})
    void aWriteThatALaggingReaderSkippedIsNotLost(String operations, int lost) throws IOException {
        assertEquals(1, check("check", "--measure", "--json", write(operations)));
        assertEquals(
                lost,
                new ObjectMapper()
                        .readTree(out.toString())
                        .at("/measures/losses/lost/count")
                        .asInt(-1));
    }

    private String write(String operations) throws IOException {
        HistoryBuilder history = History.builder();
        for (String op : operations.split(" ", -1)) {
            int process = op.charAt(0) - '0';
            String value = op.endsWith("-") ? null : op.substring(2);
            if (op.charAt(1) == 'w') {
                history.invoke(process, "write", "x", value).ok(process);
            } else {
                history.invoke(process, "read", "x").ok(process, value);
            }
        }
        Path file = directory.resolve("sessions.jsonl");
        Histories.writeJsonl(history.build(), file);
        return file.toString();
    }

    @Test
    void measuresAreInTheJsonOfTheirMode() throws IOException {
        assertEquals(1, check("check", "--measure", "--json", file()));
        JsonNode measures = new ObjectMapper().readTree(out.toString()).at("/modes/default/measures");
        assertEquals(30, measures.at("/delta/atLeastMillis").asDouble(), out::toString);
        assertEquals(30, measures.at("/staleness/maxMillis").asDouble());
        assertEquals(2, measures.at("/versions/atLeast").asInt());
        assertEquals("no", measures.at("/sequential/answer").asText());
        assertEquals(1, measures.at("/sessions/read-your-writes/violations").asInt());
        assertEquals(1, measures.at("/losses/lost/count").asInt());
        JsonNode perfect = new ObjectMapper().readTree(out.toString()).at("/modes/consistent/measures");
        assertEquals(0, perfect.at("/delta/atMostMillis").asDouble());
        assertEquals("yes", perfect.at("/sequential/answer").asText());
    }
}
