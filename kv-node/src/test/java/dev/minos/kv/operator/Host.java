package dev.minos.kv.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.minos.kv.fixture.DataFiles;
import dev.minos.kv.fixture.TestCluster;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A node's process with its link and its disk. Unlike a {@link Machine}, it can crash. Any thread may send requests. */
final class Host implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Small segments let a few writes be purged, and a short history keeps a snapshot as small as the data. */
    private static final List<String> OPTIONS =
            List.of("--segment-bytes=16384", "--watch-history=16", "--cache=16MiB", "--on-follower=forward");

    /** The worst that can happen to a host. */
    enum Crash {
        KILL,
        POWER_FAILURE
    }

    final String id;
    final Link link;

    /** How its command line names the cluster. */
    Machine.Flags flags = Machine.Flags.JOIN;

    /** Those in its {@code --peers}. */
    List<Host> peers = List.of();

    /** Whether it was removed and has not exited for that yet. */
    boolean mayLeave;

    private final TestCluster cluster;
    private final Crash worst;
    private @Nullable ForgetfulDisk disk;
    private boolean isStarted;
    private boolean hasLeft;

    Host(String id, TestCluster cluster, Crash worst) throws IOException {
        this.id = id;
        this.cluster = cluster;
        this.worst = worst;
        cluster.add(id).runAsProcess();
        this.link = new Link(cluster.node(id).raft);
    }

    String http() {
        return cluster.node(id).http;
    }

    void start(List<String> membership) throws IOException {
        if (worst == Crash.POWER_FAILURE && disk == null) {
            disk = new ForgetfulDisk(cluster.data(id));
            cluster.node(id).runUnder(disk.entrance());
        }
        List<String> all = new ArrayList<>(OPTIONS);
        all.add("--advertise-raft=" + link.address());
        all.addAll(membership);
        cluster.launchAlone(id, all.toArray(String[]::new));
        isStarted = true;
        hasLeft = false;
    }

    boolean isRunning() {
        return cluster.alive(id);
    }

    void kill() throws InterruptedException {
        isStarted = false;
        cluster.kill(id);
    }

    /** After {@link #kill}. Describes what was lost. */
    String losePower() throws IOException {
        return Objects.requireNonNull(disk).losePower();
    }

    void wipe() throws IOException {
        closeDisk();
        Volumes.delete(cluster.data(id));
        mayLeave = false;
    }

    /** Returns once the code of a node that has exited by itself. */
    OptionalInt takeExit() {
        if (!isStarted || isRunning()) {
            return OptionalInt.empty();
        }
        isStarted = false;
        hasLeft = true;
        return OptionalInt.of(cluster.node(id).run().exitCode());
    }

    /** Whether its last run ended with an exit that has been taken. */
    boolean hasLeft() {
        return hasLeft;
    }

    /** Of all its runs. */
    String log() {
        return cluster.output(id);
    }

    long installedSnapshots() {
        return log().lines().filter(line -> line.contains("snapshot installed")).count();
    }

    /** Whether a node with {@code --join} has stopped asking. */
    boolean hasJoined() {
        try {
            return disk == null
                    ? DataFiles.hasJoined(cluster.data(id))
                    : disk.read("node.properties").contains("joined=true");
        } catch (IOException notYetThere) {
            return false;
        }
    }

    /** Whether its HTTP port responds, which it already does while it waits to be admitted. */
    boolean listens() {
        return send("GET", "/status", null).isPresent();
    }

    boolean isHealthy() {
        return succeeds("GET", "/health", null);
    }

    boolean leads() {
        return status().path("role").asText().equals("leader");
    }

    /** The members that it lists; empty if it does not respond. */
    Set<String> members() {
        return new TreeSet<>(status().path("members").findValuesAsText("id"));
    }

    /** The phase of the join that it leads, or "". */
    String joinPhase() {
        return status().path("joins").path(0).path("phase").asText();
    }

    JsonNode status() {
        return json("/status");
    }

    /** A missing node unless the status is 200. */
    JsonNode json(String path) {
        Optional<HttpResponse<String>> reply = send("GET", path, null).filter(one -> one.statusCode() == 200);
        try {
            return reply.isPresent() ? JSON.readTree(reply.get().body()) : MissingNode.getInstance();
        } catch (IOException e) {
            throw new AssertionError(id + " responded to " + path + " with no JSON", e);
        }
    }

    boolean succeeds(String method, String path, @Nullable String body) {
        return send(method, path, body).filter(one -> one.statusCode() == 200).isPresent();
    }

    Optional<HttpResponse<String>> send(String method, String path, @Nullable String body) {
        try {
            return isRunning() ? Optional.of(cluster.send(id, method, path, body)) : Optional.empty();
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    private void closeDisk() throws IOException {
        if (disk != null) {
            disk.close();
            disk = null;
        }
    }

    /** After its process has ended. */
    @Override
    public void close() throws IOException {
        link.close();
        closeDisk();
    }

    @Override
    public String toString() {
        return id;
    }
}
