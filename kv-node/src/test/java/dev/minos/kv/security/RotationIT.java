package dev.minos.kv.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.fixture.TestCertificates;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's procedure for replacing secrets, one node at a time. */
@TakesLong
final class RotationIT {
    private static final String OPERATOR = Tokens.random();
    private static final String OLD = Tokens.random();
    private static final String NEW = Tokens.random();

    @TempDir
    Path directory;

    @Test
    void noRequestFailsWhileSecretsAreReplaced() throws Exception {
        TestCertificates tls = TestCertificates.make(directory.resolve("tls"));
        try (TestCluster cluster = TestCluster.prepareSecured(directory, 2, tls, OPERATOR)) {
            for (String id : cluster.ids()) {
                write(id, List.of(OLD));
                List<String> flags = new ArrayList<>(tls.flags());
                flags.addAll(List.of("--tokens=" + file(id, "tokens"), "--node-token=" + file(id, "secret")));
                flags.add("--election-timeout=2s..4s");
                cluster.launch(id, flags.toArray(String[]::new));
            }
            cluster.ids().forEach(cluster::awaitReady);
            for (List<String> secrets : List.of(List.of(OLD, NEW), List.of(NEW, OLD), List.of(NEW))) {
                for (String id : cluster.ids()) {
                    String marker = write(id, secrets);
                    Await.until(id + " reloads its files", () -> status(cluster, id, "/status", marker) == 200);
                    for (String reader : cluster.ids()) {
                        // A follower needs the node token to ask its leader for the read index.
                        assertEquals(404, status(cluster, reader, "/key/a?level=consistent", "app" + secrets.get(0)));
                    }
                }
            }
            for (String id : cluster.ids()) {
                assertEquals(401, status(cluster, id, "/status", OLD));
                assertEquals(401, status(cluster, id, "/status", "app" + OLD));
            }
        }
    }

    /** Returns a token that only this version of the files has. */
    private String write(String id, List<String> secrets) throws IOException {
        String marker = Tokens.random();
        List<String> lines = new ArrayList<>(List.of(line("operator", OPERATOR), line("marker", marker)));
        secrets.forEach(secret -> lines.add(line("app", "app" + secret)));
        Files.write(file(id, "secret"), secrets);
        Files.write(file(id, "tokens"), lines);
        return marker;
    }

    private Path file(String id, String name) {
        return directory.resolve(id + "." + name);
    }

    private static String line(String name, String token) {
        return name + " " + HexFormat.of().formatHex(Tokens.hash(token)) + " read,write,admin";
    }

    private static int status(TestCluster cluster, String id, String path, String token) throws IOException {
        return cluster.send(id, "GET", path, null, "Authorization", "Bearer " + token)
                .statusCode();
    }
}
