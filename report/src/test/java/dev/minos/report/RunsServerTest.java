package dev.minos.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.scenario.Cause;
import dev.minos.scenario.internal.record.DirectoryLock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunsServerTest {
    @TempDir
    Path root;

    private RunsServer server;
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeEach
    void start() throws IOException {
        Fixtures.ok(root.resolve("healthy/20261123T140000-1"));
        ReportPage.write(Fixtures.ok(root.resolve("healthy/20261123T150000-2")));
        Fixtures.unknown(root.resolve("halves/20261123T140000-3"));
        Files.createSymbolicLink(root.resolve("latest"), Path.of("halves/20261123T140000-3"));
        server = RunsServer.start(root, 0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create(server.address() + path)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> delete(String run, String token, String... headers)
            throws IOException, InterruptedException {
        String form = "run=" + URLEncoder.encode(run, StandardCharsets.UTF_8) + "&token=" + token;
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server.address() + "delete"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private String token() throws IOException, InterruptedException {
        Matcher token = Pattern.compile("name=\"token\" value=\"([0-9a-f]+)\"").matcher(get("").body());
        assertTrue(token.find());
        return token.group(1);
    }

    @Test
    void listsFiltersAndSearches() throws Exception {
        assertTrue(get("").body().contains("<h1>3 of 3 runs</h1>"));
        assertTrue(get("?scenario=healthy").body().contains("<h1>2 of 3 runs</h1>"));
        assertTrue(get("?verdict=unknown&q=HALVES").body().contains("<h1>1 of 3 runs</h1>"));
        assertTrue(get("?q=nothing-like-it").body().contains("<h1>0 of 3 runs</h1>"));
    }

    @Test
    void findsWhatTheRowsShow() throws Exception {
        assertTrue(get("?q=as+expected").body().contains("<h1>2 of 3 runs</h1>"));
        assertTrue(get("?q=2026-11-23+14:00:00+UTC").body().contains("<h1>3 of 3 runs</h1>"));
        assertTrue(get("?q=+unknown++halves").body().contains("<h1>1 of 3 runs</h1>"));
        assertTrue(get("?q=healthy+linearizable").body().contains("<h1>2 of 3 runs</h1>"));
        assertTrue(get("?q=healthy+unknown").body().contains("<h1>0 of 3 runs</h1>"));
        assertTrue(get("?q=nowrap").body().contains("<h1>0 of 3 runs</h1>"));
    }

    /** A suite of the scenario healthy, which passed, and of one with this outcome. */
    private Path suite(String outcome) throws IOException {
        Path suite = root.resolve("quick/1");
        Fixtures.leased(suite.resolve("healthy"), "healthy", 6_000, 0, 0);
        Fixtures.leased(suite.resolve("second"), "second", 6_000, 0, 0);
        Files.writeString(suite.resolve("suite.json"), """
                {"suite": "quick", "outcome": "%1$s", "scenarios": [
                  {"scenario": "healthy", "directory": "healthy", "outcome": "expected", "sentence": ""},
                  {"scenario": "second", "directory": "second", "outcome": "%1$s", "sentence": "It is over."}]}
                """.formatted(outcome));
        return suite;
    }

    @ParameterizedTest
    @CsvSource({"expected, As expected", "violated, Violated", "unknown, Unknown"})
    void aSuiteKeepsItsOutcomeWhenAScenarioIsDeleted(String outcome, String heading) throws Exception {
        Path suite = suite(outcome);
        assertEquals(303, delete("quick/1/healthy", token()).statusCode());
        assertEquals(303, delete("quick/1/second", token()).statusCode());

        String page = Files.readString(ReportPage.recheckAndWrite(suite));

        assertTrue(page.contains("<title>" + heading + ": quick"), page.substring(0, 600));
        assertTrue(page.contains("The files of this scenario are missing"));
    }

    @Test
    void aSuiteCanBeOpenedAndDeletedAfterOneOfItsScenarios() throws Exception {
        Path suite = suite("expected");
        String page = Files.readString(ReportPage.write(suite));
        assertEquals(303, delete("quick/1/second", token()).statusCode());
        assertEquals(page, get("run/quick/1/report.html").body());
        assertTrue(Files.readString(ReportPage.recheckAndWrite(suite)).contains("compared across 1 scenario"));
        assertEquals(303, delete("quick/1", token()).statusCode());
        assertEquals(0, root.resolve("quick").toFile().list().length);
    }

    @Test
    void nothingIsMadeUpAboutADeletedScenario() throws Exception {
        Path suite = suite("violated");
        Path kept = suite.resolve("healthy/run.json");
        Files.writeString(kept, Files.readString(kept).replaceFirst("\\{", "{\"workload\": \"counter\","));
        assertEquals(303, delete("quick/1/second", token()).statusCode());

        String page = Files.readString(ReportPage.write(suite));

        String section = page.substring(page.indexOf("<article class=\"run\" id=\"second\""), page.indexOf("</main>"));
        assertFalse(section.contains("No faults") || section.contains("no operations"), section);
        assertFalse(page.contains("<small>not checked</small>"));
        assertTrue(page.contains("compared across 1 scenario<"));
    }

    @Test
    void aRunDirectlyBelowTheRootIsListedAndDeleted() throws Exception {
        Fixtures.leased(root.resolve("unpacked"), "copied", 6_000, 0, 0);
        assertTrue(get("").body().contains("run/unpacked/report.html"));
        assertEquals(303, delete("unpacked", token()).statusCode());
        assertFalse(Files.exists(root.resolve("unpacked")));
    }

    @Test
    void aSuiteDirectlyBelowTheRootIsListedAndDeletedUnderAnyName() throws Exception {
        String name = "中文 a+b#c";
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")));
        Files.move(suite("expected"), root.resolve(name));
        assertTrue(get("").body().contains("suite quick"));
        assertEquals(303, delete(name + "/second", token()).statusCode());
        assertEquals(303, delete(name, token()).statusCode());
    }

    @Test
    void aMissedViolationIsListedInTheWordsOfTheTerminal() throws Exception {
        Path run = new RunFixture(root.resolve("missed/1"), "missed").write();
        Files.writeString(run.resolve("verdict.json"), """
                {"outcome": "violated", "cause": "%s"}""".formatted(Cause.VIOLATION_NOT_SHOWN.text()));
        assertTrue(get("?q=expected+violation+not+found").body().contains("<h1>1 of 4 runs</h1>"));
        assertTrue(get("?verdict=expected+violation+not+found").body().contains("<h1>1 of 4 runs</h1>"));
    }

    @Test
    void aCopiedReportIsNotReplaced() throws Exception {
        Path run = root.resolve("healthy/20261123T150000-2");
        String page = Files.readString(run.resolve("report.html"));
        Files.delete(run.resolve("history.jsonl"));
        Files.setLastModifiedTime(run.resolve("report.html"), FileTime.fromMillis(0));
        assertTrue(page.equals(get("run/healthy/20261123T150000-2/report.html").body()));
        assertTrue(page.equals(Files.readString(run.resolve("report.html"))));
    }

    @Test
    void thePageOfARunThatGoesOnIsNotKept() throws Exception {
        Path run = Fixtures.empty(root.resolve("killed/4"));
        try (DirectoryLock running = DirectoryLock.take(run)) {
            assertTrue(get("run/killed/4/report.html").body().contains("<title>Running: killed"));
        }
        assertFalse(Files.exists(run.resolve("report.html")));
    }

    @Test
    void aPageThatIsMissingIsMade() throws Exception {
        HttpResponse<String> page = get("run/halves/20261123T140000-3/report.html");
        assertEquals(200, page.statusCode());
        assertTrue(page.body().contains("unknown. Reason: 60 s were not enough"));
        assertTrue(Files.exists(root.resolve("halves/20261123T140000-3/report.html")));
    }

    @Test
    void filesCanBeFetchedButNothingOutsideOfTheRuns() throws Exception {
        assertTrue(get("run/halves/20261123T140000-3/").body().contains("history.jsonl"));
        HttpResponse<String> history = get("run/halves/20261123T140000-3/history.jsonl");
        assertTrue(history.body().startsWith("{\"index\":0"));
        assertEquals(
                "text/plain; charset=utf-8",
                history.headers().firstValue("Content-Type").orElse(""));
        Path secret = Files.writeString(root.resolveSibling(root.getFileName() + "-secret.txt"), "secret");
        Files.createSymbolicLink(root.resolve("halves/20261123T140000-3/link.txt"), secret);
        for (String path : new String[] {
            "run/../" + secret.getFileName(),
            "run/%2e%2e/" + secret.getFileName(),
            "run/halves/20261123T140000-3/link.txt",
            "run//etc/passwd",
            "run/halves/%00"
        }) {
            HttpResponse<String> answer = get(path);
            assertTrue(answer.statusCode() >= 400, path + " gave " + answer.statusCode());
            assertFalse(answer.body().contains("secret"), path);
        }
        Files.delete(secret);
    }

    @Test
    void aRunCanBeTakenAlongAsOneFileWithoutWhatItsLinksLeadTo() throws Exception {
        assertTrue(get("run/halves/20261123T140000-3/").body().contains(".zip\" download>"));
        Path secret = Files.writeString(root.resolveSibling(root.getFileName() + "-other.txt"), "secret");
        Files.createSymbolicLink(root.resolve("halves/20261123T140000-3/link.txt"), secret);
        HttpResponse<byte[]> zip = client.send(
                HttpRequest.newBuilder(URI.create(server.address() + "run/halves/20261123T140000-3.zip"))
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
        assertEquals(200, zip.statusCode());
        Set<String> names = new TreeSet<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip.body()))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                names.add(entry.getName());
            }
        }
        assertTrue(names.contains("20261123T140000-3/history.jsonl"), names::toString);
        assertFalse(names.contains("20261123T140000-3/link.txt"), names::toString);
        assertEquals(404, get("run/halves/none.zip").statusCode());
        assertEquals(404, get("run/../x.zip").statusCode());
        Files.delete(secret);
    }

    @Test
    void deletingNeedsTheTokenOfThePage() throws Exception {
        assertEquals(403, delete("halves/20261123T140000-3", "").statusCode());
        assertEquals(
                403,
                delete("halves/20261123T140000-3", token(), "Origin", "http://evil.example")
                        .statusCode());
        assertEquals(404, delete("halves", token()).statusCode());
        assertEquals(404, delete("../x", token()).statusCode());
        assertTrue(Files.exists(root.resolve("halves/20261123T140000-3")));
        assertEquals(303, delete("halves/20261123T140000-3", token()).statusCode());
        assertFalse(Files.exists(root.resolve("halves/20261123T140000-3")));
        assertFalse(Files.isSymbolicLink(root.resolve("latest")), "a link to nothing is left");
    }

    @Test
    void aRunThatGoesOnIsNotDeleted() throws Exception {
        Path run = Fixtures.empty(root.resolve("killed/20261123T160000-4"));
        try (DirectoryLock running = DirectoryLock.take(run)) {
            assertEquals(409, delete("killed/20261123T160000-4", token()).statusCode());
        }
        assertEquals(303, delete("killed/20261123T160000-4", token()).statusCode());
    }

    /** Its directory may hold the cluster that the next scenario uses. */
    @Test
    void aFinishedScenarioOfASuiteThatGoesOnIsNotDeleted() throws Exception {
        Path suite = Files.createDirectories(root.resolve("quick/20261123T180000-6"));
        Files.writeString(suite.resolve("suite.json"), "{\"suite\":\"quick\",\"finished\":false}");
        Files.writeString(Files.createDirectory(suite.resolve("first")).resolve("verdict.json"), "{}");
        try (DirectoryLock running = DirectoryLock.take(suite)) {
            assertEquals(409, delete("quick/20261123T180000-6/first", token()).statusCode());
        }

        assertEquals(303, delete("quick/20261123T180000-6/first", token()).statusCode());
    }

    @Test
    void aForeignNameOfThisMachineIsRefused() throws Exception {
        URI address = URI.create(server.address());
        try (Socket socket = new Socket("127.0.0.1", address.getPort())) {
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: evil.example\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(answer.startsWith("HTTP/1.1 403"), answer);
        }
    }

    @Test
    void hostileNamesAreText() throws Exception {
        Path run = Fixtures.hostile(root.resolve("bad/20261123T170000-5"));
        assertTrue(Files.exists(run));
        String page = get("").body();
        assertFalse(page.contains("<img src"));
        assertTrue(page.contains("bad &lt;img src=x"));
    }

    @Test
    void deletingKeepsTheFilterAndIsConfirmedAlsoAfterADoubleClick() throws Exception {
        String list = get("?scenario=halves&q=a%26b+c").body()
                + get("?scenario=halves").body();
        Matcher action = Pattern.compile("action=\"/(delete[^\"]*)\"").matcher(list);
        assertTrue(action.find());
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server.address() + action.group(1).replace("&amp;", "&")))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("run=halves/20261123T140000-3&token=" + token()))
                .build();

        for (int click = 0; click < 2; click++) {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            assertEquals(303, response.statusCode());
            String page = get(response.headers()
                            .firstValue("Location")
                            .orElseThrow()
                            .substring(1))
                    .body();
            assertTrue(page.contains("<option value=\"halves\" selected>"), page);
            assertTrue(page.contains("halves/20261123T140000-3</bdi> was deleted."), page);
        }
        assertFalse(get("?deleted=anything").body().contains("was deleted"));
    }
}
