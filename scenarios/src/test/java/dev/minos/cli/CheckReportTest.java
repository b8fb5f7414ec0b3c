package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.cli.support.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code minos check --report}. */
class CheckReportTest {
    private static final Pattern DURATION = Pattern.compile("\\d (µs|ms|s|min)\\b");
    private static final String STALE = """
            process,f,key,value,start%s,end%<s,node
            1,write,x,a,100,110,n1
            1,write,x,b,120,130,n1
            2,read,x,a,140,155,n2
            """;

    @TempDir
    Path directory;

    private String out = "";
    private String err = "";

    @Test
    void aViolationIsDrawnWithTheTimesOfTheFile() throws IOException {
        String page = page(1, file("h.csv", STALE.formatted("_ms")));
        assertTrue(page.contains("<b class=\"anomaly\">stale-read</b>"), page);
        assertTrue(page.contains("<g class=\"op read culprit\" data-op=\"4\">"), page);
        assertTrue(page.contains("<td class=\"n\">15 ms</td>"), page);
        assertFalse(
                Pattern.compile("(?i)fault|seed|scenario|answered by")
                        .matcher(page)
                        .find(),
                page);
        assertTrue(out.contains("anomaly: stale-read") && out.contains("report   " + target()), out);
    }

    @Test
    void withoutTimesThePageHasNoDuration() throws IOException {
        for (String content : List.of(
                STALE.formatted(""), STALE.formatted("_ns"), STALE.formatted("").replace("a,140", "b,140"))) {
            page(content.contains("b,140") ? 0 : 1, file("h.csv", content), "--measure");
            // The checker's own sentence takes the unit of a column at its word.
            String page = body().replaceAll("<p class=\"sentence\">.*?</p>", "");
            assertTrue(page.contains("order of events only"), page);
            assertFalse(DURATION.matcher(page).find(), page);
            assertFalse(page.contains("latency") || page.contains("invoked at"), page);
        }
    }

    @Test
    void wallClockTimesCountFromTheFirstOperation() throws IOException {
        StringBuilder events = new StringBuilder();
        for (long i = 0; i < 400; i++) {
            events.append("{\"process\":0,\"type\":\"%s\",\"f\":\"%s\",\"value\":1,\"time\":%d}\n"
                    .formatted(
                            i % 2 == 0 ? "invoke" : "ok",
                            i < 2 ? "write" : "read",
                            1_700_000_000_000_000_000L + i * 5_000_000));
        }
        String page = page(0, file("h.jsonl", events.toString()));
        assertTrue(page.contains("{\"history-1\":{\"start\":0.0,\"end\":1.995,\"kinds\":[\"read\",\"write\"]"), page);
        assertTrue(page.contains("<div class=\"charts\" data-run=\"history-1\">"), page);
    }

    @Test
    void theCounterexampleOfEveryKindOfModelIsDrawn() throws IOException {
        assertDrawn("queue", "dequeue → 2", ok("enqueue", "1", "1") + ok("dequeue", "nil", "2"));
        assertDrawn("mutex", ">acquire<", ok("acquire", "nil", "nil") + ok("acquire", "nil", "nil"));
        assertDrawn("counter-bounds", "read → 5", ok("add", "1", "1") + ok("read", "nil", "5"));
        assertDrawn("set-final", "read → #{}", ok("add", "1", "1") + ok("read", "nil", "#{}"));
        assertDrawn(
                "multi-register",
                "txn [[:r :x 2] [:r :y nil]]",
                ok("txn", "[[:r :x nil] [:r :y nil]]", "[[:r :x 2] [:r :y nil]]"));
    }

    private void assertDrawn(String model, String label, String history) throws IOException {
        String page = page(1, file("h.edn", history), "--model", model);
        assertTrue(page.contains(label) && page.contains(" culprit\""), page);
        assertEquals(
                !model.contains("-") || model.equals("multi-register"), page.contains("is not linearizable"), page);
        assertFalse(page.contains(">key<") || page.contains(">node<") || page.contains("the register<"), page);
    }

    @Test
    void severalFilesShareOnePageWithTheWorstFirst() throws IOException {
        String page = page(
                1,
                file("good.edn", ok("write", "1", "1") + ok("read", "nil", "1")),
                file("empty.jsonl", ""),
                file("broken.jsonl", "{\"process\":1,\"type\":\"<b>\",\"f\":\"read\"}\n"),
                file("<i>bad.edn", ok("read", "nil", "\"</script><img src=x>\"")));
        for (String count : List.of("Violated: 1", "Unknown: 1", "Not checked: 1", "Linearizable: 1")) {
            assertTrue(page.contains("<li>" + count + "</li>"), page);
        }
        assertTrue(page.indexOf("bad.edn") < page.indexOf("good.edn"), page);
        assertTrue(page.contains("broken.jsonl:1") && page.contains("the file holds no operation"), page);
        assertFalse(page.contains("<img") || page.contains("<i>") || page.contains("<b>"), page);
    }

    @Test
    void theTimelineHasAnOrderOnlyForALinearizableHistory() throws IOException {
        page(0, file("q.edn", ok("enqueue", "1", "1") + ok("dequeue", "nil", "1")), "--model", "queue");
        assertEquals("[[0,2]]", orders());
        String stale = file("h.csv", STALE.formatted("_ms"));
        page(1, stale);
        assertEquals("[]", orders());
        page(0, stale, "--max-staleness", "15ms");
        assertEquals("[]", orders());
    }

    private String orders() throws IOException {
        String packed = Files.readString(target()).replaceAll("(?s).*data-packed=\"([^\"]*)\".*", "$1");
        JsonNode data = new ObjectMapper()
                .readTree(new InflaterInputStream(
                        new ByteArrayInputStream(Base64.getDecoder().decode(packed))));
        return data.requiredAt("/modes/0/orders").valueStream().toList().toString();
    }

    @Test
    void aVacuousHistoryIsNotShownAsAPass() throws IOException {
        assertTrue(
                page(2, file("h.edn", ok("write", "1", "1"))).contains("unknown verdict: there is nothing to check"));
    }

    @Test
    void withJsonTheOutputStaysJson() throws IOException {
        page(1, file("h.csv", STALE.formatted("")), "--json");
        assertEquals(1, out.lines().count(), out);
        JsonNode json = new ObjectMapper().readTree(out);
        assertEquals("stale-read", json.at("/anomalies/0/name").asText());
        assertEquals(1, json.path("anomalyCount").asInt());
    }

    @Test
    void aBadTargetIsRefusedBeforeAnythingIsCheckedOrChanged() throws IOException {
        String content = STALE.formatted("");
        String history = file("h.html", content);
        String other = file("other.csv", content);
        Path link = Files.createSymbolicLink(directory.resolve("link.html"), Path.of(history));
        Path hardLink = Files.createLink(directory.resolve("hard.html"), Path.of(history));
        assertRefused(directory, history, "it is a directory");
        assertRefused(Path.of(history), history, "it is a history to be checked");
        assertRefused(link, history, "it is a history to be checked");
        assertRefused(hardLink, history, "it is a history to be checked");
        assertRefused(Path.of(other), history, "it exists and is not an HTML file");
        assertRefused(directory.resolve("none/r.html"), history, "there is no directory");
        assertEquals(content, Files.readString(Path.of(history)));
        assertEquals(content, Files.readString(Path.of(other)));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(4, files.count());
        }
    }

    @Test
    void anUnwritableDirectoryIsRefused() throws IOException {
        Path locked = Files.createDirectory(
                directory.resolve("locked"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("r-x------")));
        assumeFalse(Files.isWritable(locked), "root may write anywhere");
        assertRefused(locked.resolve("r.html"), file("h.csv", STALE.formatted("")), "permission denied");
    }

    @Test
    void anEarlierPageIsReplacedOnlyByAVerdict() throws IOException {
        Files.writeString(target(), "earlier");
        assertEquals(65, check(file("h.jsonl", "no history"), "--report", target().toString()));
        assertEquals("earlier", Files.readString(target()));
        assertTrue(out.contains("report   none"), out);
        assertTrue(page(1, file("h.csv", STALE.formatted(""))).contains("Violated"));
    }

    private void assertRefused(Path target, String history, String reason) {
        assertEquals(ExitCode.USAGE, check(history, "--report", target.toString()), err);
        assertEquals("", out);
        assertEquals(1, err.lines().count(), err);
        assertTrue(err.contains("Cannot write the report to " + target + ": " + reason), err);
    }

    private static String ok(String f, String argument, String result) {
        return "{:process 0 :type :invoke :f :%s :value %s}\n{:process 0 :type :ok :f :%s :value %s}\n"
                .formatted(f, argument, f, result);
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    private Path target() {
        return directory.resolve("report.html");
    }

    private String page(int exitCode, String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--report", target().toString()));
        assertEquals(exitCode, check(all.toArray(String[]::new)), out + err);
        return body();
    }

    private String body() throws IOException {
        String page = Files.readString(target());
        // The code of the scripts and the packed data are not text of the page.
        return page.substring(page.indexOf("<body>")).replaceAll("(?s)<script>.*?</script>|data-packed=\"[^\"]*\"", "");
    }

    private int check(String... arguments) {
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();
        String[] all = Stream.concat(Stream.of("check"), Stream.of(arguments)).toArray(String[]::new);
        int code = Main.execute(new PrintWriter(output), new PrintWriter(errors), all);
        out = output.toString();
        err = errors.toString();
        return code;
    }
}
