package dev.minos.cli;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.search.finding.KnownFindings;
import dev.minos.system.internal.host.Ports;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleDescriptor;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build opens the files that each release stored; {@code compat/record.py} recorded them. */
final class StoredFilesIT {
    static final Path RECORDS = Path.of("..", "compat");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    Path directory;

    private String address = "";
    private @Nullable CommandProcess started;

    /** Waits for the exit, so that the node does not write while its directory is deleted. */
    @AfterEach
    void stopNode() throws InterruptedException {
        if (started != null) {
            started.close();
            started.exitCode();
        }
    }

    static List<String> releases() throws IOException {
        try (Stream<Path> entries = Files.list(RECORDS)) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .filter(name -> name.matches("\\d+\\.\\d+\\.\\d+(-\\w+)?"))
                    .sorted(Comparator.comparing(ModuleDescriptor.Version::parse))
                    .toList();
        }
    }

    static List<String> lastOfEachFormat() throws IOException {
        Map<String, String> last = new TreeMap<>();
        for (String release : releases()) {
            try (ZipFile zip = open(release)) {
                Properties node = new Properties();
                node.load(zip.getInputStream(zip.getEntry("data/node.properties")));
                last.put(requireNonNull(node.getProperty("format"), release), release);
            }
        }
        return List.copyOf(last.values());
    }

    static List<String> otherReleases() throws IOException {
        List<String> others = new ArrayList<>(releases());
        others.removeAll(lastOfEachFormat());
        return others;
    }

    static List<String> lastBackupOfEachFormat() throws IOException {
        return withBackups(lastOfEachFormat());
    }

    static List<String> otherBackups() throws IOException {
        return withBackups(otherReleases());
    }

    private static List<String> withBackups(List<String> releases) throws IOException {
        List<String> found = new ArrayList<>(releases);
        found.retainAll(releasesWith("backup"));
        return found;
    }

    static List<String> releasesWithSearches() throws IOException {
        return releasesWith("search.json");
    }

    static List<String> releasesWithKnownFindings() throws IOException {
        return releasesWith("runs/search/[^/]+/known.yaml");
    }

    private static List<String> releasesWith(String pattern) throws IOException {
        List<String> found = new ArrayList<>();
        for (String release : releases()) {
            try (ZipFile zip = open(release)) {
                if (zip.stream().anyMatch(entry -> entry.getName().matches(pattern))) {
                    found.add(release);
                }
            }
        }
        return found;
    }

    private static ZipFile open(String release) throws IOException {
        return new ZipFile(RECORDS.resolve(release).resolve("stored.zip").toFile());
    }

    @ParameterizedTest
    @MethodSource("otherReleases")
    @TakesLong
    void theDataDirectoryOfEveryOtherReleaseOpens(String release) throws Exception {
        aDataDirectoryKeepsItsKeysAndAcceptsWrites(release);
    }

    @ParameterizedTest
    @MethodSource("otherBackups")
    @TakesLong
    void theBackupOfEveryOtherReleaseIsRestored(String release) throws Exception {
        aBackupIsRestoredAndAnExportImported(release);
    }

    @ParameterizedTest
    @MethodSource("lastOfEachFormat")
    void aDataDirectoryKeepsItsKeysAndAcceptsWrites(String release) throws Exception {
        unpack(release);
        startNode("data");
        assertRetries();
        assertKeys(true);
        assertLocks();
        minos(0, "kv", "put", "new", "1", "--endpoint", address);
    }

    @ParameterizedTest
    @MethodSource("lastBackupOfEachFormat")
    void aBackupIsRestoredAndAnExportImported(String release) throws Exception {
        unpack(release);
        minos(0, "kv", "restore", file("backup"), "--id", "n1", "--data", file("restored"));
        startNode("restored");
        assertRetries();
        assertKeys(true);
        assertLocks();

        assertEquals(200, send("DELETE", "/key?all=true").statusCode());
        assertEquals(404, send("GET", "/key/log/a?level=consistent").statusCode());
        minos(0, "kv", "import", file("export.jsonl"), "--endpoint", address);
        assertKeys(false);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aRunKeepsItsExitCodeAndGetsAReport(String release) throws Exception {
        unpack(release);
        for (int code : List.of(0, 1)) {
            String run = file("runs/exit-" + code);
            minos(code, "check", run);
            minos(0, "report", run);
            String page = Files.readString(Path.of(run, "report.html"));
            assertTrue(page.contains(code == 0 ? "Counters count every add once" : "which this scenario forbids"), run);
        }
    }

    @ParameterizedTest
    @MethodSource("releasesWithSearches")
    void aSearchKeepsItsExitCodeAndItsFinding(String release) throws Exception {
        unpack(release);
        JsonNode finding = new ObjectMapper()
                .readTree(directory.resolve("search.json").toFile())
                .requiredAt("/findings/0");
        minos(1, "report", "--exit-code", file("runs/search"));
        String page = Files.readString(directory.resolve("runs/search/report.html"));
        assertTrue(page.contains(finding.required("description").asText()), finding::toString);
        minos(1, "check", file("runs/search/" + finding.required("run").asText()));
        assertSweep();
    }

    @ParameterizedTest
    @MethodSource("releasesWithKnownFindings")
    void theEntryOfAFindingIsReadOnceItHasAReason(String release) throws Exception {
        unpack(release);
        JsonNode finding = new ObjectMapper()
                .readTree(directory.resolve("search.json").toFile())
                .requiredAt("/findings/0");
        Path file = directory.resolve("runs/search/" + finding.required("run").asText() + "/known.yaml");
        String entry = Files.readString(file).replace("reason: \"\"", "reason: accepted");
        KnownFindings.Known known =
                KnownFindings.read(Files.writeString(file, entry)).entries().get(0);
        assertEquals(finding.required("id").asText(), known.name());
        JsonNode identity = new ObjectMapper().valueToTree(known.identity());
        assertEquals(finding.required("key"), identity.requiredAt("/symptoms/0"));
        assertEquals(entry.contains("reproduction:"), known.reproduction() != null);
    }

    /** The journals of a sweep give the counts that it printed. Records up to 0.5.0 have none. */
    private void assertSweep() throws IOException {
        Path printed = directory.resolve("sweep.json");
        if (Files.exists(printed)) {
            JsonNode document = new ObjectMapper().readTree(printed.toFile());
            JsonNode counts = document.required("sweep");
            minos(
                    document.required("outcome").asText().equals("expected") ? 0 : 2,
                    "report",
                    "--exit-code",
                    file("runs/sweep"));
            String page = Files.readString(directory.resolve("runs/sweep/report.html"));
            String sentence = "%s of %s calls were failed in turn, and %s of %s trials"
                    .formatted(
                            counts.required("failedCalls"),
                            counts.required("calls"),
                            counts.required("testedTrials"),
                            counts.required("trials"));
            assertTrue(page.contains(sentence), sentence);
        }
    }

    /** A write that is sent again with its Idempotency-Key gets the recorded response. Records up to 0.4.0 have none. */
    private void assertRetries() throws Exception {
        Path writes = directory.resolve("retries.json");
        if (Files.exists(writes)) {
            ObjectMapper json = new ObjectMapper();
            for (JsonNode write : json.readTree(writes.toFile())) {
                HttpRequest retry = request("PUT", write.path("path").asText())
                        .header("Idempotency-Key", write.path("Idempotency-Key").asText())
                        .build();
                String response =
                        http.send(retry, HttpResponse.BodyHandlers.ofString()).body();
                assertEquals(write.path("response"), json.readTree(response));
            }
        }
    }

    private void assertKeys(boolean withVersions) throws Exception {
        JsonNode keys =
                new ObjectMapper().readTree(directory.resolve("keys.json").toFile());
        assertFalse(keys.isEmpty());
        for (Map.Entry<String, JsonNode> entry : keys.properties()) {
            String key = entry.getKey();
            JsonNode stored = entry.getValue();
            HttpResponse<byte[]> response = send("GET", "/key/" + key + "?level=consistent");
            assertEquals(stored.isNull() ? 404 : 200, response.statusCode(), key);
            if (!stored.isNull()) {
                assertEquals(stored.path("base64").asText(), Base64.getEncoder().encodeToString(response.body()), key);
                if (withVersions) {
                    assertEquals(
                            List.of(stored.path("etag").asText()),
                            response.headers().allValues("ETag"),
                            key);
                }
            }
        }
    }

    /** Releases with Consul's API also recorded its responses about locked keys and their sessions. */
    private void assertLocks() throws Exception {
        Path responses = directory.resolve("consul.json");
        if (Files.exists(responses)) {
            ObjectMapper json = new ObjectMapper();
            for (Map.Entry<String, JsonNode> stored :
                    json.readTree(responses.toFile()).properties()) {
                assertEquals(
                        stored.getValue(),
                        json.readTree(send("GET", stored.getKey()).body()));
            }
        }
    }

    private void startNode(String data) throws IOException {
        List<InetSocketAddress> ports = Ports.free(2);
        address = "127.0.0.1:" + ports.get(0).getPort();
        String raft = "127.0.0.1:" + ports.get(1).getPort();
        CommandProcess node = CommandProcess.start(
                directory, "node", "--id", "n1", "--http", address, "--raft", raft, "--data", file(data));
        started = node;
        Await.until(() -> "the node:\n" + node.output(), CommandProcess.PATIENCE, () -> isHealthy(node));
    }

    private boolean isHealthy(CommandProcess node) throws InterruptedException {
        assertTrue(node.process().isAlive(), node::output);
        try {
            return send("GET", "/health").statusCode() == 200;
        } catch (IOException notListening) {
            return false;
        }
    }

    private HttpResponse<byte[]> send(String method, String path) throws IOException, InterruptedException {
        HttpRequest request = request(method, path)
                .header("Accept", path.startsWith("/key/") ? "application/octet-stream" : "*/*")
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofByteArray());
    }

    private HttpRequest.Builder request(String method, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + address + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(Duration.ofSeconds(30));
    }

    private static void minos(int code, String... words) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        assertEquals(code, Main.execute(writer, writer, words), () -> String.join(" ", words) + "\n" + output);
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    private void unpack(String release) throws IOException {
        Path archive = RECORDS.resolve(release).resolve("stored.zip");
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = directory.resolve(entry.getName());
                Files.createDirectories(entry.isDirectory() ? target : target.resolveSibling(""));
                if (!entry.isDirectory()) {
                    Files.copy(zip, target);
                }
            }
        }
    }
}
