package dev.minos.kv.interop;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.interop.Endpoint.Call;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consul's own command line, against a node that is not the leader. */
@TakesLong
final class ConsulCommandLineIT {
    private static final String ALL_BYTES =
            IntStream.range(0, 256).mapToObj(Character::toString).collect(Collectors.joining());

    @TempDir
    static Path data;

    static TestCluster cluster;
    static Endpoint node;

    @TempDir
    Path directory;

    private final List<Process> started = new ArrayList<>();

    private record Command(Process process, Path output) {
        int exitCode() throws InterruptedException {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), "consul did not exit");
            return process.exitValue();
        }

        String printed() throws IOException {
            return Files.readString(output, ISO_8859_1);
        }

        String succeeds() throws IOException, InterruptedException {
            assertEquals(0, exitCode(), printed());
            return printed();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        RealConsul.assumeInstalled();
        cluster = TestCluster.embedded(data, 2, "--listeners", "n2");
        node = new Endpoint(cluster.node("n2").http);
    }

    @AfterEach
    void endCommands() throws InterruptedException {
        for (Process process : started) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void putsGetsAndDeletesKeys() throws Exception {
        consul(node, "kv", "put", "-flags=42", "app/a", "one").succeeds();
        assertEquals("{\"app/a\":\"one\"}", cluster.read("n1", "/key/app/a").body());
        cluster.put("app/b/c", "two");
        assertEquals(
                "app/a:one\napp/b/c:two\n",
                consul(node, "kv", "get", "-recurse", "app/").succeeds());
        assertEquals(
                "app/a\napp/b/\n", consul(node, "kv", "get", "-keys", "app/").succeeds());

        String detailed = consul(node, "kv", "get", "-detailed", "app/a").succeeds();
        assertTrue(detailed.matches("(?s).*Flags +42\n.*"), detailed);
        String index = detailed.replaceFirst("(?s).*ModifyIndex +(\\d+).*", "-modify-index=$1");
        consul(node, "kv", "put", "-cas", index, "app/a", "three").succeeds();
        assertEquals(1, consul(node, "kv", "delete", "-cas", index, "app/a").exitCode());
        assertEquals("three\n", consul(node, "kv", "get", "app/a").succeeds());

        consul(node, "kv", "delete", "-recurse", "app/").succeeds();
        Command absent = consul(node, "kv", "get", "app/b/c");
        assertEquals(1, absent.exitCode());
        assertTrue(absent.printed().contains("No key exists"), absent.printed());
    }

    @Test
    void importsTheExportOfARealConsul() throws Exception {
        try (RealConsul real = RealConsul.start(directory)) {
            Endpoint from = real.endpoint();
            from.send(new Call("PUT", "/v1/kv/moved/binary?flags=18446744073709551615", ALL_BYTES));
            from.send(new Call("PUT", "/v1/kv/moved/folder/", ""));
            from.send(new Call("PUT", "/v1/kv/moved/folder/%C3%A9%20+%25%3F%23?flags=7", "odd key"));
            from.send(new Call("PUT", "/v1/kv/moved/largest", ALL_BYTES.repeat(2048)));
            Command export = consul(from, "kv", "export");
            String exported = export.succeeds();

            String imported =
                    consul(node, "kv", "import", "@" + export.output()).succeeds();

            assertEquals(4, imported.lines().count(), imported);
            assertEquals(exported, consul(node, "kv", "export", "moved/").succeeds());
        }
    }

    /** Each command holds the lock until the test removes the file that it has made. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void lockAdmitsAsManyHoldersAsItsLimit(int limit) throws Exception {
        Path holders = Files.createDirectory(directory.resolve("holders"));
        String hold = "touch holders/$$; ls holders | wc -l >>counts; while [ -e holders/$$ ]; do sleep 0.02; done";
        List<Command> contenders = new ArrayList<>();
        for (int i = 0; i < limit + 2; i++) {
            contenders.add(consul(node, "lock", "-n=" + limit, "-child-exit-code", "lock" + limit, hold));
        }
        Await.until(
                "all to contend",
                () -> node.send(Call.get("/v1/session/list")).json().size() == limit + 2);

        Path counts = directory.resolve("counts");
        for (int done = 0; done < contenders.size(); done++) {
            int admitted = Math.min(done + limit, contenders.size());
            Await.until(admitted + " to be admitted", () -> lines(counts).size() >= admitted);
            assertEquals(admitted, lines(counts).size(), "admitted after " + done + " releases");
            try (Stream<Path> files = Files.list(holders)) {
                Files.delete(files.findFirst().orElseThrow());
            }
        }

        for (Command contender : contenders) {
            contender.succeeds();
        }
        assertEquals(
                limit, lines(counts).stream().mapToInt(Integer::parseInt).max().orElseThrow());
        Await.until(
                "the sessions to end",
                () -> node.send(Call.get("/v1/session/list")).json().isEmpty());
    }

    @Test
    void lockEndsItsCommandWhenTheSessionIsDestroyed() throws Exception {
        Command holder =
                consul(node, "lock", "lost", "trap 'touch ended; exit' TERM; touch held; while :; do sleep 0.02; done");
        Await.until("the lock", () -> Files.exists(directory.resolve("held")));
        String session =
                node.send(Call.get("/v1/kv/lost/.lock")).json().at("/0/Session").asText();

        node.send(new Call("PUT", "/v1/session/destroy/" + session, ""));

        holder.succeeds();
        assertTrue(Files.exists(directory.resolve("ended")), holder.printed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-type=key -key=one/k", "-type=keyprefix -prefix=many/"})
    void watchRunsItsHandlerForPutsAndDeletes(String subject) throws Exception {
        String key = "/v1/kv/" + (subject.contains("one") ? "one/k" : "many/k");
        Path seen = directory.resolve("seen");
        consul(node, "watch", subject.split(" ")[0], subject.split(" ")[1], "cat >>seen");
        Await.until("the first result", () -> lines(seen).size() == 1);

        node.send(new Call("PUT", key, "new"));
        Await.until("the put", () -> lines(seen).size() == 2);
        node.send(new Call("DELETE", key, ""));
        Await.until("the delete", () -> lines(seen).size() == 3);

        assertTrue(
                lines(seen).get(1).contains("\"Value\":\"bmV3\""), lines(seen).toString());
        assertFalse(lines(seen).get(2).contains("Value"), lines(seen).toString());
    }

    private static List<String> lines(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private Command consul(Endpoint server, String... arguments) throws IOException {
        Path output = Files.createTempFile(directory, "consul", ".out");
        ProcessBuilder builder = RealConsul.command(List.of(arguments))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("CONSUL_HTTP_ADDR", server.address());
        builder.environment().put("SHELL", "/bin/sh");
        Process process = builder.start();
        started.add(process);
        return new Command(process, output);
    }
}
