package dev.minos.kv.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.EmbeddedNode;
import dev.minos.kv.fixture.DataFiles;
import dev.minos.kv.fixture.FreePorts;
import dev.minos.kv.fixture.NodeHttp;
import dev.minos.kv.fixture.NodeRun;
import dev.minos.testing.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The addresses and the data directory of one embedded node. Two machines have the same id if one is a copy. */
final class Machine {
    private static final NodeHttp HTTP = new NodeHttp(null, null);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** How its command line names the cluster. */
    enum Flags {
        ALONE,
        PEERS,
        JOIN
    }

    final String id;
    final Path data;
    final String http = address();
    final String raft = address();
    private final String failpoints = address();
    Flags flags = Flags.JOIN;
    private @Nullable NodeRun run;

    Machine(String id, Path data) {
        this.id = id;
        this.data = data;
    }

    private static String address() {
        return "127.0.0.1:" + FreePorts.next();
    }

    void launch(List<String> options) {
        List<String> arguments = new ArrayList<>(List.of("--id", id, "--http", http, "--raft", raft));
        arguments.addAll(List.of("--data", data.toString(), "--failpoints", failpoints, "--on-follower", "forward"));
        arguments.addAll(options);
        run = EmbeddedNode.launch(id, arguments);
    }

    boolean isRunning() {
        return run != null && run.isAlive();
    }

    /** Begins to stop it. */
    void terminate() {
        if (run != null) {
            run.terminate();
        }
    }

    /** A node that has already exited is left to {@link #takeExit}. */
    void stop() {
        NodeRun stopping = run;
        if (stopping != null && stopping.isAlive()) {
            stopping.terminate();
            Await.until(id + " to stop", () -> !stopping.isAlive());
            run = null;
        }
    }

    /** Returns once the run of a node that has exited by itself. */
    Optional<NodeRun> takeExit() {
        NodeRun last = run;
        if (last == null || last.isAlive()) {
            return Optional.empty();
        }
        run = null;
        return Optional.of(last);
    }

    boolean isHealthy() {
        return request("GET", "/health", null).isPresent();
    }

    /** Whether its HTTP port responds, which it already does while an empty disk waits to be admitted. */
    boolean listens() {
        return send(http, "GET", "/health", null).isPresent();
    }

    /** Whether a node with {@code --join} has recorded that it is a member of every group. */
    boolean hasJoined() {
        try {
            return DataFiles.hasJoined(data);
        } catch (IOException notYetThere) {
            return false;
        }
    }

    Optional<JsonNode> status() {
        return json("/status");
    }

    Optional<String> identity() {
        return status().map(status -> status.path("cluster").textValue());
    }

    Optional<JsonNode> json(String path) {
        return request("GET", path, null).map(body -> {
            try {
                return JSON.readTree(body);
            } catch (IOException e) {
                throw new AssertionError(id + " responded to " + path + " with " + body, e);
            }
        });
    }

    /** The body of the response; empty unless its status is 200. */
    Optional<String> request(String method, String path, @Nullable String body) {
        return send(http, method, path, body)
                .filter(response -> response.statusCode() == 200)
                .map(HttpResponse::body);
    }

    /** Fails the Raft messages that arrive from these nodes. A node that is no member yet has no failpoints. */
    void refuse(List<String> senders) {
        for (String point : List.of("appends", "votes", "snapshot-chunks")) {
            String rule =
                    "{\"point\":\"%s\",\"action\":\"fail\",\"from\":%s}".formatted(point, JSON.valueToTree(senders));
            send(failpoints, "PUT", "/failpoints/" + point, rule)
                    .filter(response -> response.statusCode() != 200)
                    .ifPresent(response -> {
                        throw new AssertionError(id + " refused " + rule + ": " + response.body());
                    });
        }
    }

    void refuseNothing() {
        Optional<?> unused = send(failpoints, "DELETE", "/failpoints", null);
    }

    private Optional<HttpResponse<String>> send(String address, String method, String path, @Nullable String body) {
        try {
            return isRunning()
                    ? Optional.of(HTTP.send(URI.create("http://" + address + path), method, body))
                    : Optional.empty();
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return id;
    }
}
