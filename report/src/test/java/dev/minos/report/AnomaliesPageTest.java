package dev.minos.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.report.RunFixture.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pages of workloads and read modes that the report does not know. */
class AnomaliesPageTest {
    @TempDir
    Path directory;

    private static String page(Path run) throws IOException {
        String page = Files.readString(ReportPage.write(run));
        return page.substring(page.indexOf("<body>"), page.indexOf("</main>"));
    }

    private static List<String> all(String regex, String page) {
        return Pattern.compile(regex)
                .matcher(page)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void anOutsideWorkloadIsShownByItsAnomaliesAndEvidence() throws IOException {
        String page = page(Fixtures.bank(directory));
        assertEquals(
                List.of("read-skew", "overdraft", "read-skew", "read-skew"),
                all("<p class=\"sentence\"><b class=\"anomaly\">(.*?)</b>", page));
        assertTrue(page.contains("2 more violations"), page);
        assertTrue(page.contains("the read saw the debit</bdi> <small>#320 –wr→ #321"), page);
        assertTrue(page.contains("read → [[&quot;a&quot;, 47], [&quot;b&quot;, 50]]"), page);
        assertTrue(page.contains("Anomalies: read-skew, overdraft. refuted: serializable."), page);
        assertFalse(
                Pattern.compile("linearizable|stale|culprit|>writes<|<img")
                        .matcher(page)
                        .find(),
                page);
    }

    @Test
    void readModesKeepTheirDeclaredOrderAndNameTheirClaim() throws IOException {
        String page = page(Fixtures.bank(directory));
        assertEquals(
                List.of("serializable", "read-committed", "m3", "m4", "m5", "m6", "m7", "any-replica"),
                all("<th scope=\"row\"><code>(.*?)</code>", page));
        assertTrue(
                page.contains("<dd>The strongest mode that the system offers. Claimed guarantee: serializable.</dd>"),
                page);
        assertTrue(page.contains("any-replica</code></dt><dd>Guarantee checked: the total is constant.</dd>"), page);
    }

    @Test
    void isolationLevelsAreNamedAsSuch() throws IOException {
        RunFixture fixture = new RunFixture(directory, "levels").verdict("expected", "");
        fixture.op(new Op(1, "txn", null, List.of(), "rr", "n1", 0, 1, "ok"));
        ObjectNode mode = fixture.mode("rr", "kept", "kept", true).put("level", "snapshot-isolation");
        mode.put("operations", 1).putObject("details").putArray("not").add("repeatable-read");
        String page = page(fixture.write());
        assertTrue(page.contains("<h2>Isolation levels compared</h2>"), page);
        assertTrue(page.contains("snapshot-isolation (1 operation)."), page);
        assertTrue(page.contains("Weakest levels refuted: repeatable-read."), page);
        assertTrue(page(Fixtures.ok(directory.resolve("ok"))).contains("<h2>Read modes compared</h2>"));
    }

    @Test
    void figuresHaveASectionAndStayOutOfTheVerdict() throws IOException {
        RunFixture fixture = new RunFixture(directory, "broadcast").verdict("expected", "");
        fixture.op(new Op(1, "txn", null, List.of(), "client", "n1", 0, 1, "ok"));
        fixture.mode("client", "kept", "kept", true)
                .putObject("figures")
                .put("stable-latency-p50-ms", 310)
                .put("stable-latency-max-ms", 520);
        fixture.figures().put("all-msgs-per-op", 24.5).put("servers-msgs-per-op", 22.25);
        String page = page(fixture.write());
        assertTrue(page.contains("<dt>messages per operation</dt><dd>all 24.5, servers 22.25</dd>"), page);
        assertTrue(page.contains("<dt>stable-latency</dt><dd>p50 310 ms, max 520 ms</dd>"), page);
        assertFalse(page.contains("stable-latency-p50-ms 310"), page);
    }

    @Test
    void aLongVerdictContinuesBelowItsHeadline() throws IOException {
        String rest = "Another mode is violated too. ".repeat(20).strip();
        String page = page(new RunFixture(directory, "long")
                .verdict("violated", "Guarantee violated. " + rest)
                .op(new Op(1, "read", "k", "a", "m", "n1", 0, 1, "ok"))
                .write());
        assertTrue(page.contains(">Guarantee violated.</h1><p>" + rest + "</p>"), page);
    }

    @Test
    void onlyTheLatenciesOfASaturatedMachineHaveAWarning() throws IOException {
        Path run = Fixtures.bank(directory);
        String warning = "(CPU 97 % busy, scheduling delay 12 ms). These latencies partly measure the machine.";
        assertTrue(page(run).contains(warning));
        assertTrue(Files.readString(ComparisonPage.write(run, run)).contains("the run after " + warning));
        Path verdict = run.resolve("verdict.json");
        Files.writeString(verdict, Files.readString(verdict).replace("\"saturated\":true", "\"saturated\":false"));
        assertFalse(page(run).contains("saturated"));
    }

    @Test
    void theCulpritIsFoundByItsTypedRoleOrByTheFixedPhraseOfAnOldRun() throws IOException {
        RunFixture fixture = new RunFixture(directory, "roles").verdict("violated", "");
        fixture.op(new Op(1, "read", "k", "a", "m", "n1", 0, 1, "ok"))
                .op(new Op(1, "read", "k", "b", "m", "n1", 2, 3, "ok"))
                .op(new Op(1, "read", "k", "stale", "m", "n1", 4, 5, "ok"));
        ObjectNode mode = fixture.mode("m", "violated", "linearizable", false);
        RunFixture.violation(mode, "k", "Wrong.", Map.of(0L, "reworded", 2L, "stale read", 4L, "saw \"stale\""));
        String culprit = "culprit\" data-op=\"(\\d+)\"";
        assertEquals(List.of("2"), all(culprit, page(fixture.write())));

        mode.withObject("/counterexamples/0/roleTypes").put("0", "stale-observation");
        mode.set("anomalies", new ObjectMapper().readTree("""
                [{"name": "stale-read", "description": "Wrong.", "evidence": [{"text": "t", "operations": [4, 2, 0]}]}]
                """));
        String page = page(fixture.write());
        assertEquals(List.of("0"), all(culprit, page));
        assertEquals(List.of("stale-read"), all("<b class=\"anomaly\">(.*?)</b>", page));
    }
}
