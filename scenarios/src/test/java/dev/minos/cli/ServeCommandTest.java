package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.cli.support.ExitCode;
import dev.minos.scenario.internal.record.DirectoryLock;
import dev.minos.testing.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServeCommandTest {
    private static final Pattern ADDRESS = Pattern.compile("http://127\\.0\\.0\\.1:\\d+/");

    private final HttpClient client = HttpClient.newHttpClient();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory = Path.of("");

    private int minos(String... arguments) {
        return Main.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    }

    /** What a user does while the server runs. */
    private interface Visit {
        void at(URI address) throws Exception;
    }

    private void serve(Visit visit) throws Exception {
        AtomicInteger code = new AtomicInteger(-1);
        Thread command =
                new Thread(() -> code.set(minos("serve", "--port", "0", "--out", directory.toString())), "serve");
        command.start();
        try {
            visit.at(address(command));
        } finally {
            command.interrupt();
            command.join(TimeUnit.SECONDS.toMillis(30));
        }
        assertFalse(command.isAlive());
        assertEquals(ExitCode.AS_EXPECTED, code.get(), err::toString);
    }

    private String get(URI address) throws Exception {
        HttpResponse<String> answer =
                client.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
        assertEquals(200, answer.statusCode(), answer::body);
        return answer.body();
    }

    private int delete(URI address, String path) throws Exception {
        String token = get(address).replaceFirst("(?s).*name=\"token\" value=\"(\\w+)\".*", "$1");
        HttpRequest request = HttpRequest.newBuilder(address.resolve("delete"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("run=" + path + "&token=" + token))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private void run(String path) throws IOException {
        Path run = Files.createDirectories(directory.resolve(path));
        Files.writeString(run.resolve("run.json"), "{\"scenario\":\"healthy\",\"started\":\"2026-11-23T14:00:00Z\"}");
        Files.writeString(run.resolve("verdict.json"), "{\"outcome\":\"expected\"}");
    }

    private Path search(String path) throws IOException {
        Path journals = Files.createDirectories(directory.resolve(path).resolve("journals"));
        Files.writeString(journals.resolve("1-a.jsonl"), """
                {"start":{"system":"tiny","command":"","seed":1,"shard":"1/1","started":"2026-11-24T09:00:00Z"}}
                {"end":{"outcome":"violated","sentence":"The search has a finding."}}
                """);
        run(path + "/episode-1");
        return directory.resolve(path);
    }

    @ParameterizedTest
    @CsvSource({"expected, 0", "violated, 1"})
    void checkGivesADeletedScenarioItsRecordedOutcome(String outcome, int code, @TempDir Path suite) throws Exception {
        Files.writeString(suite.resolve("suite.json"), """
                {"scenarios": [{"directory": "gone", "outcome": "%s", "sentence": "It is over.", "observations": {},
                  "modes": {"default": {"verdict": "linearizable", "expected": "linearizable", "met": true}}}]}
                """.formatted(outcome));
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text, true);

        int exit = Main.execute(writer, writer, "check", "--report=" + suite.resolve("page.html"), suite.toString());

        assertEquals(code, exit, text::toString);
        assertTrue(text.toString().contains("files of this scenario are missing"), text::toString);
        assertFalse(text.toString().contains("0 operations"), text::toString);
    }

    @Test
    void servesUntilItIsStopped() throws Exception {
        run("healthy/20261123T140000-1");
        serve(address -> assertTrue(get(address).contains("<h1>1 of 1 run</h1>")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"search-tiny", "from-ci/search-tiny"})
    void aSearchHasARowAndKeepsItsPage(String path) throws Exception {
        Path page = search(path).resolve("report.html");
        serve(address -> {
            URI report = address.resolve("run/" + path + "/report.html");
            assertTrue(get(report).contains("The search has a finding."));

            Files.writeString(page, "copied");
            Files.setLastModifiedTime(page, FileTime.fromMillis(0));
            assertEquals("copied", get(report));

            String list = get(address.resolve("?q=search+tiny+violated+2026-11-24"));
            assertTrue(list.contains("<h1>1 of 2 runs</h1>") && list.contains(report.getPath()));
            assertEquals(303, delete(address, path));
            assertFalse(Files.exists(directory.resolve(path)));
        });
    }

    @Test
    void aSearchThatGoesOnIsNotDeletedNorIsItsEpisode() throws Exception {
        Path work = Files.createDirectory(search("search-tiny").resolve("work-a"));
        Path journal = work.resolveSibling("journals/1-a.jsonl");
        Files.write(journal, Files.readAllLines(journal).subList(0, 1));
        serve(address -> {
            try (DirectoryLock held = DirectoryLock.take(work)) {
                assertEquals(409, delete(address, "search-tiny"));
                assertEquals(409, delete(address, "search-tiny/episode-1"));
            }
            assertEquals(303, delete(address, "search-tiny"));
        });
    }

    @Test
    void aDamagedSearchIsListed() throws Exception {
        Files.writeString(search("search-tiny").resolve("journals/0.jsonl"), "[\n[\n");
        serve(address -> assertTrue(get(address.resolve("?q=unknown")).contains("/run/search-tiny/report.html")));
    }

    private URI address(Thread command) {
        return Await.value(() -> "the address in: " + out + err, Duration.ofSeconds(60), () -> {
            assertTrue(command.isAlive(), () -> out + "" + err);
            Matcher said = ADDRESS.matcher(out.toString());
            return said.find() ? URI.create(said.group()) : null;
        });
    }

    @Test
    void wrongUsageIsOneSentence() {
        assertEquals(
                ExitCode.USAGE,
                minos("serve", "--out", directory.resolve("none").toString()));
        assertTrue(err.toString().contains("There is no directory"), err::toString);
        assertEquals(ExitCode.USAGE, minos("serve", "--port", "70000", "--out", directory.toString()));
        assertTrue(err.toString().contains("70000 is not a valid port."), err::toString);
    }

    @Test
    void aPortThatIsTakenIsTold() throws Exception {
        try (java.net.ServerSocket taken = new java.net.ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
            String port = String.valueOf(taken.getLocalPort());
            assertEquals(ExitCode.TESTBED, minos("serve", "--port", port, "--out", directory.toString()));
            assertTrue(err.toString().startsWith("minos: cannot listen on 127.0.0.1:" + port), err::toString);
            assertEquals(1, err.toString().lines().count(), err::toString);
        }
    }
}
