package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.Endpoints;
import dev.minos.kv.client.internal.call.Exchange;
import dev.minos.kv.client.internal.call.ExpectedCluster;
import dev.minos.kv.client.internal.call.Head;
import dev.minos.kv.client.internal.call.Request;
import dev.minos.kv.client.internal.call.Settings;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The cluster behind a {@link KvClient}: its members, the status of its nodes, and backups. Nothing here changes the
 * cluster; a call that fails throws {@link UnavailableException} or {@link RequestRefusedException}. Any thread.
 */
public final class Cluster {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ClientContext client;

    Cluster(ClientContext client) {
        this.client = client;
    }

    /** The members, as in {@link #status()}. */
    public List<ClusterStatus.Member> members() {
        return status().members();
    }

    /** The leader's status if the leader responds, otherwise that of the first node that does. */
    public ClusterStatus status() {
        ClusterStatus first = atAnyNode("the status", "", this::statusAt);
        return first.members().stream()
                .filter(member ->
                        member.id().equals(first.leader()) && !member.id().equals(first.id()))
                .findFirst()
                .flatMap(leader -> status(leader).join())
                .orElse(first);
    }

    /** Queries one member once; the result is empty when it does not respond. */
    public CompletableFuture<Optional<ClusterStatus>> status(ClusterStatus.Member member) {
        client.requireOpen();
        String scheme = client.endpoints.nearest().getScheme();
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return Optional.of(statusAt(Endpoints.origin(scheme + "://" + member.http())))
                                .filter(status -> status.id().equals(member.id()));
                    } catch (IOException | KvException | IllegalArgumentException e) {
                        return Optional.empty();
                    }
                },
                client.threads);
    }

    private ClusterStatus statusAt(URI origin) throws IOException {
        Answer answer;
        try (Opened opened = get(origin, "/status")) {
            answer = opened.answer(attempt());
        }
        Map<String, @Nullable Object> json = answer.json();
        if (answer.status() != 200 || json == null || !json.containsKey("members")) {
            throw failure(answer);
        }
        return ClusterStatus.of(json);
    }

    /**
     * Saves a backup that holds every write acknowledged before this call. The file is readable by its owner alone, and
     * appears only when it is complete, verified and on disk. It replaces only an empty file or a backup of the same
     * cluster. The token, if any, must be allowed to read every key.
     *
     * @throws IOException when the file cannot be written or must not be replaced
     */
    public Backup backup(Path file) throws IOException {
        return backup(file, Level.CONSISTENT);
    }

    /**
     * As {@link #backup(Path)}, except that {@link Level#STALE} needs no quorum. It saves the data of the first endpoint
     * that has any, which may lack acknowledged writes, and the file is marked accordingly.
     *
     * @throws IOException when the file cannot be written
     */
    public Backup backup(Path file, Level level) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException("it is not a regular file");
        }
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path directory = target.resolveSibling(".");
        Path partial = Files.createTempFile(directory, ".minos-backup-", ".partial");
        partial.toFile().deleteOnExit();
        try {
            Backup backup;
            try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                backup = backup(Channels.newOutputStream(channel), level);
                channel.force(true);
            }
            BackupFiles.requireReplaceable(target, partial);
            Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
            return backup;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /**
     * Streams a backup to an output, which stays open. The client's deadline limits the wait for a node and each silence,
     * not the whole transfer. After a failure the output lacks the checksum, so that it cannot be restored.
     *
     * @throws IOException when the output fails
     */
    public Backup backup(OutputStream out) throws IOException {
        return backup(out, Level.CONSISTENT);
    }

    /**
     * As {@link #backup(OutputStream)}, at a level as in {@link #backup(Path, Level)}.
     *
     * @throws IOException when the output fails
     */
    public Backup backup(OutputStream out, Level level) throws IOException {
        if (level == Level.STALE) {
            Backup copied = copy(atAnyNode("a backup", "", origin -> openBackup(origin, "/backup?level=stale")), out);
            return new Backup(copied.node(), copied.bytes(), copied.sha256(), true);
        }
        String advice = ". If a majority is lost for good, a survivor gives a backup at the level stale"
                + " (minos kv backup FILE --level stale)";
        return copy(atAnyNode("a backup", advice, origin -> openBackup(origin, "/backup")), out);
    }

    private Backup copy(Opened backup, OutputStream out) throws IOException {
        try (backup) {
            Duration silence = client.settings.deadline();
            return new BackupDownload(
                            backup.head().header("Minos-Node").orElseThrow(),
                            (buffer, offset, length) -> backup.exchange().read(buffer, offset, length, silence))
                    .copyTo(out);
        }
    }

    private Opened openBackup(URI origin, String path) throws IOException {
        Opened opened = get(origin, path);
        if (opened.head().status() == 200 && opened.head().header("Minos-Node").isPresent()) {
            return opened;
        }
        try (opened) {
            Answer answer = opened.answer(attempt());
            if (answer.error().equals("no_such_path")) {
                throw new IOException("it runs an older build without backups");
            }
            if (answer.error().equals("bad_request") && path.contains("?")) {
                throw new IOException("it runs an older build without stale backups; restart it with this one");
            }
            throw failure(answer);
        }
    }

    /** A response whose body is still to be read. */
    private record Opened(Exchange exchange, Head head) implements AutoCloseable {
        Answer answer(Duration limit) throws IOException {
            try {
                return Answer.of(head, exchange.readAll(limit));
            } catch (IOException e) {
                throw new IOException(exchange.trouble(e), e);
            }
        }

        @Override
        public void close() {
            exchange.close();
        }
    }

    /** Returns the failure of a node when another one may do better; throws a refusal that is final. */
    private static IOException failure(Answer answer) {
        if (answer.status() == 401 || answer.status() == 403) {
            throw new RequestRefusedException(answer.status(), answer.error(), answer.message());
        }
        return new IOException(answer.message());
    }

    private Opened get(URI origin, String path) throws IOException {
        ExpectedCluster expected = client.expected;
        expected.surveyed(attempt()).join();
        String cluster = expected.current();
        if (expected.excludes(origin, cluster)) {
            throw new IOException("skipped");
        }
        Request request = expected.restrict(client.settings.authorize(Request.of("GET", path)), cluster);
        Exchange exchange = client.http.exchange(origin, request);
        try {
            Head head = exchange.send(attempt());
            expected.heard(origin, head);
            return new Opened(exchange, head);
        } catch (IOException e) {
            try (exchange) {
                throw new IOException(exchange.trouble(e), e);
            }
        }
    }

    private Duration attempt() {
        Settings settings = client.settings;
        return settings.attempt().compareTo(settings.deadline()) < 0 ? settings.attempt() : settings.deadline();
    }

    private interface Attempt<T> {
        T at(URI origin) throws IOException;
    }

    private <T> T atAnyNode(String what, String advice, Attempt<T> attempt) {
        long deadline = System.nanoTime() + client.settings.deadline().toNanos();
        client.expected.surveyed(attempt()).join();
        URI origin = client.endpoints.nearest();
        // The error of a node that responds must not be hidden by those of dead ones.
        Map<URI, String> errors = new LinkedHashMap<>();
        while (true) {
            client.requireOpen();
            try {
                return attempt.at(origin);
            } catch (IOException e) {
                errors.put(origin, origin + ": " + e.getMessage());
                if (System.nanoTime() - deadline >= 0) {
                    throw new UnavailableException("no node sent " + what + " in time; last error: "
                            + String.join("; ", errors.values())
                            + client.expected.conflict(client.expected.current())
                            + advice);
                }
            }
            origin = client.endpoints.behind(origin);
            try {
                Thread.sleep(PAUSE.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new UnavailableException("the caller was interrupted");
            }
        }
    }
}
