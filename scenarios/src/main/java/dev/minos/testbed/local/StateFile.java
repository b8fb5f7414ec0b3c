package dev.minos.testbed.local;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.minos.fault.internal.support.Proc;
import dev.minos.fault.ssh.SshConnection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The file in which the user's cluster announces itself and its address to other terminals:
 * {@code ~/.minos/cluster.json}. Only the user can read it, because it holds the secret that authorizes faults. Any
 * thread may use an instance.
 */
public final class StateFile {
    /** The directory in place of {@code ~/.minos}. */
    public static final String HOME = "MINOS_HOME";

    private static final String OPTIONS = "options.txt";
    private static final Duration CLAIM_PATIENCE = Duration.ofSeconds(1);

    private final Path directory;

    StateFile(Path directory) {
        this.directory = directory;
    }

    /**
     * A cluster that runs.
     *
     * @param pid of the process that runs it
     * @param started the start time of that process, which distinguishes it from a later one with the same pid; not
     *     wall-clock time, which may be set meanwhile
     * @param control where that process listens, {@code http://127.0.0.1:PORT}
     * @param http by node, where clients reach it
     * @param directory of the nodes' data and logs
     * @param lifetime whether the data outlives the cluster
     */
    public record State(
            long pid,
            String started,
            String control,
            String secret,
            Map<String, String> http,
            Path directory,
            Lifetime lifetime) {
        public State {
            http = Collections.unmodifiableMap(new LinkedHashMap<>(http));
        }

        boolean isAlive() {
            return ProcessHandle.of(pid)
                    .filter(process -> Proc.isRunning(process) && started.equals(startOf(pid)))
                    .isPresent();
        }

        static String startOf(long pid) {
            return Objects.requireNonNullElse(Proc.startTime(pid), "unknown");
        }

        @Override
        public String toString() {
            return "cluster of process " + pid;
        }
    }

    /** How long the data is kept. */
    public enum Lifetime {
        KEPT,
        TEMPORARY
    }

    /** Returns the state file of a cluster that only its starter should find. */
    public static StateFile in(Path directory) {
        return new StateFile(directory);
    }

    /** Returns the state file of the user who runs this process. */
    public static StateFile ofUser() {
        String home = System.getenv(HOME);
        return new StateFile(
                home != null && !home.isBlank() ? Path.of(home) : userHome().resolve(".minos"));
    }

    /**
     * Returns the user's home directory. Java's {@code user.home} comes from the password file, so it ignores
     * {@code HOME} and is "?" in many containers.
     */
    private static Path userHome() {
        String variable = System.getenv("HOME");
        return Path.of(variable == null || variable.isBlank() ? System.getProperty("user.home") : variable);
    }

    private Path file() {
        return directory.resolve("cluster.json");
    }

    /** Returns where a cluster in the background writes its terminal output. */
    public Path log() {
        return directory.resolve("cluster.log");
    }

    /** Makes a directory for nodes that were given none. It is not among the temporary files, since it may be kept. */
    Path newData() throws IOException {
        return Files.createTempDirectory(Files.createDirectories(clusters()).toRealPath(), "");
    }

    private Path clusters() {
        return directory.resolve("clusters");
    }

    /** Returns what has become of the data of a cluster that has stopped. The user's own directory gets no commands. */
    public List<String> describeData(Path data, int nodes) throws IOException {
        if (!Files.exists(data)) {
            return List.of("Its temporary data was deleted.");
        }
        String kept = "Its data is kept in " + data + ".";
        String word = word(data.toString());
        Path options = data.resolve(OPTIONS);
        String more = Files.exists(options) ? Files.readString(options) : "";
        return isNewData(data)
                ? List.of(
                        kept,
                        "To start it again: minos cluster up --background --nodes " + nodes + " --data " + word + more,
                        "To delete it: rm -r " + word)
                : List.of(kept);
    }

    /** Keeps the further options of {@code minos cluster up} with its data, for the command that starts it again. */
    public void keepOptions(Path data, List<String> words) throws IOException {
        if (isNewData(data)) {
            Files.writeString(
                    data.resolve(OPTIONS),
                    words.stream().map(one -> " " + word(one)).collect(Collectors.joining()));
        }
    }

    private static String word(String text) {
        return text.matches("[\\w./=-]+") ? text : SshConnection.quote(text);
    }

    private boolean isNewData(Path data) throws IOException {
        return Files.exists(data)
                && Files.exists(clusters())
                && clusters().toRealPath().equals(data.getParent());
    }

    /** Returns lines on where the data of a killed cluster is, if the user may not know that; otherwise none. */
    public List<String> describeAbandoned() throws IOException {
        State left = parsed();
        if (left == null || left.isAlive() || !isNewData(left.directory())) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of("The last cluster was killed."));
        lines.addAll(describeData(left.directory(), left.http().size()));
        return lines;
    }

    /** Returns the cluster that runs, if one does. */
    public Optional<State> read() throws IOException {
        return Optional.ofNullable(parsed()).filter(State::isAlive);
    }

    /** Returns the state left behind by a cluster that exited without cleaning up. */
    Optional<State> left() throws IOException {
        return Optional.ofNullable(parsed());
    }

    private @Nullable State parsed() throws IOException {
        try (InputStream in = Files.newInputStream(file());
                JsonParser parser = new JsonFactory().createParser(in)) {
            parser.nextToken();
            JsonNode json = tree(parser);
            Map<String, String> http = new LinkedHashMap<>();
            json.path("http")
                    .properties()
                    .forEach(node -> http.put(node.getKey(), node.getValue().asText()));
            return new State(
                    json.path("pid").asLong(),
                    json.path("started").asText(),
                    json.path("control").asText(),
                    json.path("secret").asText(),
                    http,
                    Path.of(json.path("directory").asText()),
                    json.path("kept").asBoolean() ? Lifetime.KEPT : Lifetime.TEMPORARY);
        } catch (JsonProcessingException e) {
            throw new IOException(file() + " is damaged; remove it when no cluster is running.", e);
        } catch (IOException e) {
            if (Files.exists(file())) {
                throw new IOException(file() + " cannot be read: " + e.getMessage(), e);
            }
            return null;
        }
    }

    /**
     * Parses objects, with their scalars as text. An {@code ObjectMapper} would double the time of
     * {@code minos kv get}.
     */
    private static JsonNode tree(JsonParser parser) throws IOException {
        if (!parser.isExpectedStartObjectToken()) {
            return new TextNode(parser.skipChildren().getValueAsString(""));
        }
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            object.set(name, tree(parser));
        }
        return object;
    }

    private Path lockFile() {
        return directory.resolve("cluster.lock");
    }

    /**
     * Makes this process the owner of the user's cluster.
     *
     * @return to be closed when the cluster has stopped
     * @throws IOException in one sentence, when another process already owns it
     */
    FileChannel claim() throws IOException {
        FileChannel claim = tryClaim();
        if (claim == null) {
            throw new IOException("A cluster is already running; 'minos cluster status' shows it, 'minos cluster"
                    + " down' stops it.");
        }
        return claim;
    }

    private @Nullable FileChannel tryClaim() throws IOException {
        Files.createDirectories(directory);
        FileChannel channel = FileChannel.open(lockFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        // One that has just ended may hold it for another moment.
        long deadline = System.nanoTime() + CLAIM_PATIENCE.toNanos();
        do {
            try {
                if (channel.tryLock() != null) {
                    return channel;
                }
            } catch (OverlappingFileLockException sameProcess) {
                // A lock that this process holds counts like that of another process.
            }
            LockSupport.parkNanos(20_000_000);
        } while (System.nanoTime() < deadline);
        channel.close();
        return null;
    }

    /** Returns whether some process owns the cluster, even if its address is not, or no longer, published. */
    public boolean isClaimed() throws IOException {
        if (!Files.exists(lockFile())) {
            return false;
        }
        try (FileChannel claim = tryClaim()) {
            return claim == null;
        }
    }

    void write(State state) throws IOException {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("pid", state.pid())
                .put("started", state.started())
                .put("control", state.control())
                .put("secret", state.secret())
                .put("directory", state.directory().toString())
                .put("kept", state.lifetime() == Lifetime.KEPT);
        ObjectNode http = json.putObject("http");
        state.http().forEach(http::put);
        Path unfinished = Files.createTempFile(
                directory,
                "cluster",
                ".unfinished",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(unfinished, json.toPrettyString());
        Files.move(unfinished, file(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    void delete() throws IOException {
        Files.deleteIfExists(file());
    }
}
