package dev.minos.kv.interop;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.kv.fixture.FreePorts;
import dev.minos.kv.interop.Endpoint.Call;
import dev.minos.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionException;

/** One Consul server with its data in memory. It talks only to loopback. */
record RealConsul(Process process, Endpoint endpoint) implements AutoCloseable {
    private static final String SETTINGS = """
            disable_update_check = true
            connect { enabled = false }
            ports { http = %d, server = %d, serf_lan = %d, serf_wan = -1, dns = -1, grpc = -1 }
            """;

    static void assumeInstalled() {
        assumeTrue(
                Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":"))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "consul"))),
                "there is no consul on this machine");
    }

    /** The {@code consul} command, without the user's own address and token. */
    static ProcessBuilder command(List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder("consul");
        builder.command().addAll(arguments);
        builder.environment().keySet().removeIf(name -> name.startsWith("CONSUL_"));
        builder.environment().put("CHECKPOINT_DISABLE", "1");
        return builder;
    }

    static RealConsul start(Path directory) throws IOException, InterruptedException {
        int port = FreePorts.next();
        String settings = SETTINGS.formatted(port, FreePorts.next(), FreePorts.next());
        Path log = directory.resolve("consul.log");
        Process process = command(List.of(
                        "agent", "-dev", "-node=n1", "-bind=127.0.0.1", "-client=127.0.0.1", "-hcl=" + settings))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        RealConsul consul = new RealConsul(process, new Endpoint("127.0.0.1:" + port));
        try {
            Await.until("Consul to serve", consul::acceptsSessions);
            return consul;
        } catch (AssertionError e) {
            consul.close();
            throw new AssertionError(Files.readString(log), e);
        }
    }

    /** A session needs the node's health check, which is registered some time after the election. */
    private boolean acceptsSessions() throws IOException {
        if (!process.isAlive()) {
            throw new IOException("Consul exited with " + process.exitValue());
        }
        try {
            return endpoint.send(Call.get("/v1/health/node/n1")).body().contains("passing");
        } catch (CompletionException notListening) {
            return false;
        }
    }

    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
