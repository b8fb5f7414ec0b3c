package dev.minos.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.internal.explain.Story;
import dev.minos.scenario.internal.explain.ViolationText;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportPageTest {
    private static final long LIMIT_BYTES = 5_000_000;

    @TempDir
    Path directory;

    private static String page(Path run) throws IOException {
        Path page = ReportPage.write(run);
        assertTrue(Files.size(page) < LIMIT_BYTES, () -> "the page is too large: " + page);
        return Files.readString(page);
    }

    @Test
    void theVerdictAndTheTerminalSayHowStaleReadsWereBeforeTheyListRedirects() throws IOException {
        RunFixture fixture = new RunFixture(directory, "redirected").verdict("violated", "");
        ObjectNode mode = fixture.mode("default", "violated", "linearizable", false);
        RunFixture.stale(mode, 1_255, 122, 12_340);
        mode.withArray("anomalies").addObject().put("name", "stale-read").put("description", "A read was stale.");
        mode.putObject("details").putArray("sent more than once").add("write #1 after a redirect");
        Path run = fixture.write();

        String page = Files.readString(ReportPage.write(run));
        String terminal = String.join(
                "\n", ViolationText.lines(new RecordedRun(run).stored().modes().get(0), new RecordedRun(run)));

        String expected = "122 of 1,255 reads were stale, by up to 12.3 s and 1 version.%ssent more than once";
        assertTrue(page.contains(expected.formatted(" ")));
        assertTrue(terminal.contains(expected.formatted("\n")), terminal);
    }

    @Test
    void thePageTellsTheStoryOfTheTerminal() throws IOException {
        Path run = Fixtures.forbidden(directory.resolve("failed"));
        String page = Files.readString(ReportPage.write(run));

        List<Story.Line> lines = Story.of(new RecordedRun(run)).get(0).lines();
        assertTrue(lines.size() > 2, lines::toString);
        for (Story.Line line : lines) {
            assertTrue(
                    page.contains(Markup.of("<time>{}</time> <bdi>{}</bdi>", line.time(), line.text())
                            .html()),
                    line::toString);
        }
    }

    @Test
    void theLogOfAStuckNodeIsQuotedAsText() throws IOException {
        Path run = Fixtures.ok(directory);
        Files.writeString(Files.createDirectories(run.resolve("nodes/n2")).resolve("node.log"), Fixtures.HOSTILE);
        assertFalse(page(run).contains("Nodes at the end"));
        Files.writeString(
                run.resolve("verdict.json"),
                "{\"outcome\":\"violated\",\"observations\":{\"storeFailures\":[\"the cluster did not recover\"]}}");
        String page = page(run);
        assertTrue(page.contains("<td colspan=\"4\" data-label=\"log lines that only it has\"><p><code>&lt;img src=x"));
        assertFalse(page.contains("<img src=x"));
    }

    @Test
    void aRunAsExpectedSaysSoFirst() throws IOException {
        String page = page(Fixtures.ok(directory));
        assertTrue(page.contains("<title>As expected: healthy – Minos</title>"));
        assertTrue(page.contains("healthy ended as expected."));
        assertTrue(page.contains("linearizable (12,345 operations on 24 keys)"));
        assertFalse(page.contains("<h3>Anomalies</h3>"));
    }

    @Test
    void aRoleThatIsNotKnownIsLeftOut() throws IOException {
        Path run = Fixtures.violated(directory);
        Path status = run.resolve("status.jsonl");
        Files.writeString(status, Files.readString(status).replaceAll("(\"role\": ?)\"\\w+\"", "$1\"unknown\""));
        String page = page(run);
        assertTrue(page.contains("n3 returns &quot;v41&quot; for "));
        assertFalse(page.contains(", the leader, "));
    }

    @Test
    void aViolationIsToldWithTheFaultsAndTheLeadersOfItsTime() throws IOException {
        String page = page(Fixtures.violated(directory));
        assertTrue(page.contains("although &quot;v42&quot; had been written 1.8 s before it began."));
        assertTrue(page.contains("<time>12.00 s</time> <bdi>n3 is cut off from n1, n2, n4 and n5</bdi>"));
        assertTrue(page.contains("<time>13.20 s</time> <bdi>n1 reports that it leads in term 4</bdi>"));
        assertTrue(page.contains(", although it reaches no majority</bdi>"));
        assertTrue(page.contains("<span>+12 ms</span> <b>n3</b>"), "the line of the read opens the log");
        assertEquals(
                4, Pattern.compile("<g class=\"op ").matcher(page).results().count());
        assertTrue(page.contains("v42-lost&quot;, indeterminate"));
        assertTrue(page.contains(">process 902<") && page.contains(">11.000 s</text>"));
        assertTrue(page.contains("time since the start (not to scale"));
    }

    @Test
    void lostWritesMakeOnlyTheStaleReadsThatShowThemUnexpected() throws IOException {
        Path run = Fixtures.forbidden(directory);
        Path file = run.resolve("verdict.json");
        ObjectNode verdict = (ObjectNode) new ObjectMapper().readTree(file.toFile());
        ObjectNode mode = verdict.withObject("/modes/default").put("expectation", "any");
        ArrayNode lost = verdict.withObject("/lostWrites")
                .putArray("keys")
                .addObject()
                .putArray("operations")
                .add(0);
        Files.writeString(file, verdict.toString());
        String page = page(run);
        assertTrue(page.contains("<code>default</code> reads: allowed violations"));
        assertFalse(page.contains("unexpected violation"));

        lost.add(mode.at("/counterexamples/0/operations/2"));
        Files.writeString(file, verdict.toString());
        page = page(run);
        assertTrue(page.contains("<code>default</code> reads: unexpected violations"));
        assertTrue(page.contains("<code>stale</code> reads: allowed violations"));
    }

    @Test
    void aStoreThatTellsNoTermsHasNoTwoLeadersOfTheSameOne() throws IOException {
        Path run = Fixtures.violated(directory);
        Path status = run.resolve("status.jsonl");
        Files.writeString(status, Files.readString(status).replaceAll("\"term\":\\d+", "\"term\":0"));
        String page = page(run);
        assertTrue(page.contains("<bdi>n1 reports that it leads</bdi>") && page.contains("n3, the leader, returns"));
        assertFalse(page.contains("term 0"));
    }

    @Test
    void anUnknownVerdictSaysHowFarTheJudgeGot() throws IOException {
        String page = page(Fixtures.unknown(directory));
        assertTrue(page.contains("unknown. Reason: 60 s were not enough: 11 of 24 keys are decided"));
    }

    @Test
    void aRunThatWasKilledHasAPage() throws IOException {
        String page = page(Fixtures.empty(directory));
        assertTrue(page.contains("The run did not finish: it was killed."));
        assertTrue(page.contains("there is nothing to chart"));
    }

    @Test
    void aSuiteIsOnePageWithAnAnchorForEachScenario() throws IOException {
        String page = page(Fixtures.suite(directory));
        for (String scenario : new String[] {"healthy", "isolated-leader", "paused-leader", "halves"}) {
            assertTrue(page.contains("<a href=\"#" + scenario + "\">"), scenario);
            assertTrue(page.contains("<article class=\"run\" id=\"" + scenario + "\""), scenario);
        }
        assertTrue(page.contains("2 of 4 scenarios did not end as expected."), page);
        assertTrue(page.contains("halves</a>: halves: the window of fault 1"), page);
    }

    @Test
    void hostileTextIsShownAsText() throws IOException {
        String page = page(Fixtures.hostile(directory));
        assertFalse(page.contains("<img src=x"));
        assertFalse(page.contains("<script>document.title"));
        assertTrue(page.contains("&lt;img src=x onerror=alert(1)&gt;"));
        assertFalse(page.contains("\u202e"), "a direction mark would turn the text around it");
        assertTrue(page.contains("\\u202eevil"));
        assertEquals(10, Pattern.compile("</script").matcher(page).results().count());
    }

    @Test
    void aDirectoryWithoutARunIsRefused() {
        IOException refused = assertThrows(IOException.class, () -> ReportPage.write(directory));
        assertTrue(String.valueOf(refused.getMessage()).contains("neither a run"));
    }

    @Test
    @TakesLong
    void manyOperationsStillGiveASmallPage() throws IOException {
        String page = page(Fixtures.large(directory, 100_000));
        assertTrue(page.length() > 1_000_000, () -> "there is room for many operations: " + page.length());
    }

    @Test
    void longValuesLeaveFewerOperationsOnThePageNotALargerPage() throws IOException {
        RunFixture fixture = new RunFixture(directory, "wide");
        int operations = 24_000;
        for (int i = 0; i < operations; i++) {
            String value = i + "<&>" + "\u0001".repeat(60);
            fixture.op(new RunFixture.Op(
                    1, "write", "k", value, null, "n1", 2L * i * RunFixture.MS, (2L * i + 1) * RunFixture.MS, "ok"));
        }
        String[] rows = page(fixture.write()).split(",\"write ");
        assertTrue(rows.length > 1_000 && rows.length < operations, rows.length + " rows");
        assertTrue((long) operations * rows[1_000].length() > LIMIT_BYTES, "all operations would have fitted");
    }

    @Test
    void aHistoryThatWasCutShortIsWarnedOfAtTheTop() throws IOException {
        Path run = Fixtures.violated(directory);
        Path verdict = run.resolve("verdict.json");
        Files.writeString(
                verdict,
                ((ObjectNode) new ObjectMapper().readTree(verdict.toFile()))
                        .put("operations", 500)
                        .toString());
        assertFalse(page(run).contains("is incomplete"));
        Path history = run.resolve("history.jsonl");
        Files.write(history, Files.readAllLines(history).subList(0, 100));

        String page = page(run);

        assertTrue(page.substring(0, page.indexOf("id=\"read_modes\"")).contains("history.jsonl is incomplete"));
    }
}
