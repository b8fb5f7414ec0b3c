package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.cli.support.ExitCode;
import dev.minos.testing.TakesLong;
import dev.minos.testing.harness.MockStore;
import dev.minos.testing.harness.MockStore.Quirk;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

/** What {@code minos run} and {@code minos probe} report about a described store and about mistakes in its file. */
final class DescribedRunIT {
    private static final String SCENARIO = """
            name: brief
            description: A few writes without faults.
            workload:
              keys: 2
              clients: [{count: 2, rate: 100, mix: {%s}}]
            warm-up: 0s
            time: 400ms
            schedule: [{wait: 400ms, until: {writes: 20, within: 3s}}]
            quiet: 0s
            expect: {consistent: %s}
            """;
    private static final String USUAL = SCENARIO.formatted("write: 1, consistent-read: 1", "linearizable");

    @TempDir
    private Path directory = Path.of("");

    private String output = "";

    @Test
    void aCorrectStorePassesAndThePreflightIsNotInItsHistory() throws IOException {
        assertEquals(ExitCode.AS_EXPECTED, run(Quirk.NONE, text -> text, USUAL), output);
        assertEquals("linearizable", verdict().at("/modes/consistent/verdict").asText());
        assertEquals(0, verdict().at("/lostWrites/count").asInt(-1));
        assertFalse(read("history.jsonl").contains("preflight"));
    }

    @Test
    void aStoreWhoseFollowersRejectReadsByARulePasses() throws IOException {
        UnaryOperator<String> rule = text -> text + "errors: [{status: 421, means: fail}]\n";
        assertEquals(ExitCode.AS_EXPECTED, run(Quirk.B_REJECTS_QUORUM_READS, rule, USUAL), output);
        assertEquals("linearizable", verdict().at("/modes/consistent/verdict").asText());
    }

    @Test
    void aRefusalOfTheHealthyClusterConvictsNoStoreWithoutARuleOrAPreflight() throws IOException {
        // Half of the reads are refused, and a verdict needs enough of the others on a busy machine too.
        int code = run(Quirk.B_REJECTS_QUORUM_READS, text -> text, USUAL, "--no-preflight", "--time", "2s");

        assertEquals(ExitCode.AS_EXPECTED, code, output);
        assertTrue(output.contains("errors: [{status: 421, contains: 'ask a', means: fail"), output);
        JsonNode reads = new ObjectMapper().readTree(read("baseline.json")).at("/requests/consistent read");
        assertEquals("{\"servers\":[\"a\"],\"refusals\":[\"HTTP 421: ask #\"]}", reads.toString());
    }

    @Test
    void aMismatchEndsTheSuiteBeforeAnyClientStarts() throws Exception {
        UnaryOperator<String> typo = text -> text.replace("put: '/data/{key}'", "put: '/api/{key}'");
        assertEquals(ExitCode.UNREADABLE_INPUT, run(Quirk.NONE, typo, USUAL, "healthy"), output);
        assertTrue(output.contains("mock.yaml:15: ") && output.contains("HTTP 404 unknown route"), output);
        assertTrue(junit("error").getTextContent().contains("HTTP 404 unknown route"));
        try (Stream<Path> files = Files.list(latest(""))) {
            assertEquals(1, files.filter(Files::isDirectory).count());
        }
    }

    @Test
    void withoutThePreflightTheScenarioRuns() throws IOException {
        UnaryOperator<String> misspelled = text -> text.replace("mode=quorum", "mode=qourum");
        assertEquals(ExitCode.UNREADABLE_INPUT, run(Quirk.NONE, misspelled, USUAL), output);
        assertEquals(ExitCode.AS_EXPECTED, run(Quirk.NONE, misspelled, USUAL, "--no-preflight"), output);
    }

    @Test
    void aModeAtThePrimaryNeedsNoRuleForFollowers() throws IOException {
        UnaryOperator<String> routed = text -> text.replace("consistent:\n", "consistent:\n      at: primary\n");
        assertEquals(ExitCode.AS_EXPECTED, run(Quirk.B_REJECTS_QUORUM_READS, routed, USUAL), output);
        assertFalse(output.contains("HTTP 421"), output);
    }

    @Test
    void aWrongStatusPointerIsShownWithTheResponse() throws IOException {
        assertEquals(ExitCode.UNREADABLE_INPUT, run(Quirk.NONE, text -> text.replace("/primary", "/primay"), USUAL));
        assertTrue(output.contains("mock.yaml:4: The 'leader' pointer /primay finds nothing"), output);
        assertTrue(output.contains("/health") && output.contains("\"primary\":\"a\""), output);
    }

    @Test
    void aRunWithoutAnAcknowledgedWriteIsUnknownAndShowsTheResponses() throws IOException {
        assertEquals(ExitCode.UNKNOWN, run(Quirk.REJECTS_WORKLOAD_WRITES, text -> text, USUAL), output);
        assertEquals("unknown", verdict().at("/modes/consistent/verdict").asText());
        assertTrue(output.contains("no write was acknowledged"), output);
        JsonNode unexplained = verdict().at("/unexplainedResponses/0");
        assertEquals(507, unexplained.path("status").asInt());
        assertTrue(output.contains(unexplained.path("count") + " x HTTP 507 to write: <b>disk full</b>"), output);
        assertTrue(read("report.html").contains("&lt;b&gt;disk full"));
        assertEquals(ExitCode.UNKNOWN, minos(List.of("check", latest("").toString())), output);
    }

    @Test
    @TakesLong
    void lostWritesAreTheHeadlineEvenWhereStaleReadsAreAllowed() throws Exception {
        String anything = SCENARIO.formatted("write: 1, consistent-read: 1", "any");
        assertEquals(ExitCode.VIOLATED, run(Quirk.FORGETS_WORKLOAD_OVERWRITES, text -> text, anything), output);
        String headline = verdict().at("/lostWrites/count").asLong() + " acknowledged writes lost";
        assertTrue(verdict().path("sentence").asText().startsWith(headline), output);
        assertTrue(
                output.contains("  " + headline) && output.contains("Failed: an acknowledged write is lost"), output);
        assertTrue(junit("failure").getTextContent().startsWith(headline));
        assertEquals(junit("failure").getAttribute("message"), junit("failure").getTextContent());
        assertTrue(read("report.html").contains("<h1 id=\"verdict-heading\">" + headline));
    }

    @Test
    @TakesLong
    void writesThatEveryNodeShowsLateAreNotLost() throws IOException {
        assertEquals(
                ExitCode.VIOLATED, run(Quirk.SHOWS_WRITES_AFTER_THREE_SECONDS, text -> text, USUAL, "--no-preflight"));
        assertEquals(0, verdict().at("/lostWrites/count").asInt(-1), output);
    }

    @Test
    void aScenarioWithoutAWriterIsRefused() throws IOException {
        String onlyDeletes = SCENARIO.formatted("delete: 1, consistent-read: 1", "linearizable");
        assertEquals(ExitCode.UNREADABLE_INPUT, run(Quirk.NONE, text -> text, onlyDeletes), output);
        assertTrue(output.contains("brief.yaml:5: No client writes"), output);
        String onlyCas = SCENARIO.formatted("cas: 1, consistent-read: 1", "linearizable");
        assertEquals(ExitCode.USAGE, run(Quirk.NONE, text -> text.substring(0, text.indexOf("  cas:")), onlyCas));
        assertTrue(output.contains("no client of brief writes without cas"), output);
    }

    @Test
    void theProbeRecordsEachExchangeAndLeavesNothingElseBehind() throws IOException {
        try (MockStore store = new MockStore(Quirk.NONE, System::nanoTime)) {
            Path file = Files.writeString(directory.resolve("mock.yaml"), store.description());
            Path out = Files.createDirectory(directory.resolve("out"));
            assertEquals(0, minos(List.of("probe", "--system", file.toString(), "--out", out.toString())), output);
            for (String shown : List.of("write at a", "stale read at b", "delete at a", "mismatch, current value")) {
                assertTrue(Files.readString(out.resolve("probe.txt")).contains(shown), shown);
            }
            assertEquals(List.of(), store.keys());
            try (Stream<Path> left = Files.list(out)) {
                assertEquals(List.of(out.resolve("probe.txt")), left.toList());
            }
        }
    }

    private int run(Quirk quirk, UnaryOperator<String> edit, String scenario, String... more) throws IOException {
        try (MockStore store = new MockStore(quirk, System::nanoTime)) {
            Path system = Files.writeString(directory.resolve("mock.yaml"), edit.apply(store.description()));
            Path file = Files.writeString(directory.resolve("brief.yaml"), scenario);
            List<String> words = new ArrayList<>(List.of("run", "--seed", "3", "--system", system.toString()));
            words.addAll(List.of("--out", directory.resolve("runs").toString(), file.toString()));
            words.addAll(List.of(more));
            return minos(words);
        }
    }

    private int minos(List<String> words) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text);
        int code = Main.execute(writer, writer, words.toArray(String[]::new));
        output = text.toString();
        return code;
    }

    private Path latest(String file) {
        return directory.resolve("runs/latest").resolve(file);
    }

    private String read(String file) throws IOException {
        return Files.readString(latest(file));
    }

    private JsonNode verdict() throws IOException {
        return new ObjectMapper().readTree(read("verdict.json"));
    }

    private Element junit(String element) throws Exception {
        return (Element) DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(latest("junit.xml").toFile())
                .getElementsByTagName(element)
                .item(0);
    }
}
