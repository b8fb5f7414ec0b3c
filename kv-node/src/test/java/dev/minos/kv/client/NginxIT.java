package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.kv.fixture.FreePorts;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The client behind a real nginx with its default buffering. */
@TakesLong
@Timeout(120)
final class NginxIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String CONFIGURATION = """
            # Some builds default to a group that Debian lacks. Without root, this line is ignored.
            user root;
            daemon off; master_process off; pid pid; error_log stderr;
            events {}
            http {
              access_log off;
              client_body_temp_path temp; proxy_temp_path temp;
              fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
              server { listen %s; location / { proxy_pass http://%s; } }
            }
            """;

    @Test
    void watchesAndLocksWorkThroughAFollower(@TempDir Path directory) throws Exception {
        Optional<Path> program = Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":"))
                .map(entry -> Path.of(entry, "nginx"))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(program.isPresent(), "nginx is not installed");
        try (TestCluster cluster = TestCluster.embedded(directory, 2, "--on-follower=forward")) {
            String address = "127.0.0.1:" + FreePorts.next();
            Files.writeString(
                    directory.resolve("nginx.conf"),
                    CONFIGURATION.formatted(address, cluster.node(cluster.follower()).http));
            Process nginx = new ProcessBuilder(
                            program.orElseThrow().toString(), "-p", directory.toString(), "-c", "nginx.conf")
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try (KvClient kv = KvClient.builder(address).deadline(PATIENCE).build();
                    Watch watch = kv.watch("jobs/")) {
                Lease first = kv.lock("jobs/lock", "first", PATIENCE, PATIENCE).orElseThrow();
                assertEquals(
                        "first",
                        String.valueOf(watch.next(PATIENCE).orElseThrow().value()));
                assertEquals(Optional.empty(), kv.lock("jobs/lock", "second", PATIENCE, Duration.ZERO));
                first.close();
                assertTrue(kv.lock("jobs/lock", "second", PATIENCE, PATIENCE)
                                .orElseThrow()
                                .token()
                        > first.token());
            } finally {
                nginx.destroyForcibly().waitFor();
            }
        }
    }
}
