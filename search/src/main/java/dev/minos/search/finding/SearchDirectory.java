package dev.minos.search.finding;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.record.DirectoryLock;
import dev.minos.scenario.internal.record.MaskedText;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * One invocation's use of the directory of a search. Several may use it at once: each has a journal and a work directory
 * of its own. It belongs to one thread.
 */
public final class SearchDirectory implements AutoCloseable {
    private static final String PREFIX = "search-";
    private static final String WORK = "work-";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss").withZone(ZoneOffset.UTC);

    private final Path path;
    private final String tag;
    private final SearchRecord earlier;
    private final SearchRecord own = new SearchRecord();
    private final MaskedText masked;
    private final Journal journal;
    private final DirectoryLock lock;

    /** Opens {@code out/search-SYSTEM}, to which {@code out/latest} points from now on. */
    public SearchDirectory(Path out, Entry.Start start, Secrets secrets) throws IOException {
        masked = new MaskedText(secrets);
        path = out.resolve(PREFIX + start.system().replaceAll("[^\\w.-]", "_"));
        // The result of createDirectories is not used: it may be absolute, and a replay command must also work where
        // the directory is copied to.
        Files.createDirectories(path);
        tag = Integer.toHexString(ThreadLocalRandom.current().nextInt(0x100000, 0x1000000));
        earlier = SearchRecord.read(List.of(path));
        own.coverage().startWith(earlier.coverage());
        List<String> running = removeAbandonedWork();
        List<String> continued = earlier.shards().latest().stream()
                .filter(old -> old.isContinuedBy(start.shard()))
                .map(Shards.Invocation::journal)
                .filter(name -> running.stream().noneMatch(other -> name.contains("-" + other)))
                .toList();
        lock = DirectoryLock.take(Files.createDirectory(work()));
        journal = Journal.create(path, TIME.format(Instant.now()) + "-" + tag);
        add(Entry.of(start.continuing(continued)));
        Path link = Files.createSymbolicLink(out.resolve(".latest-" + tag), path.getFileName());
        Files.move(link, out.resolve("latest"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the directory itself if it is that of a search, or else the searches in it. */
    public static List<Path> searchesIn(Path directory) throws IOException {
        if (Journal.isSearch(directory)) {
            return List.of(directory);
        }
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(child -> !Files.isSymbolicLink(child) && Journal.isSearch(child))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Removes the work directory of each search that was killed, and so holds its lock no longer. Returns the tags of
     * the searches that run.
     */
    private List<String> removeAbandonedWork() throws IOException {
        List<String> running = new ArrayList<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(path, WORK + "*")) {
            for (Path child : children) {
                if (DirectoryLock.isAbandoned(child)) {
                    RunDirectory.delete(child);
                } else if (DirectoryLock.isHeld(child)) {
                    running.add(child.getFileName().toString().substring(WORK.length()));
                }
            }
        }
        return running;
    }

    /** Returns the work directory of a journal's invocation, which holds its lock while it runs. */
    static Path workOf(Journal journal) {
        String tag = journal.name().replaceFirst(".*-(\\w+)\\.jsonl", "$1");
        return journal.file().resolveSibling("").resolveSibling(WORK + tag);
    }

    Path path() {
        return path;
    }

    /** Returns the directory for clusters and running episodes, which is deleted at the end. */
    public Path work() {
        return path.resolve(WORK + tag);
    }

    public MaskedText masked() {
        return masked;
    }

    /** Returns where an episode is kept. */
    public Path kept(long episode) {
        return path.resolve("episode-" + episode + "-" + tag);
    }

    /** Returns what earlier invocations recorded. */
    public SearchRecord earlier() {
        return earlier;
    }

    /** Returns what this invocation has recorded. Only its coverage includes the earlier ones. */
    public SearchRecord own() {
        return own;
    }

    public SearchRecord all() throws IOException {
        return SearchRecord.read(List.of(path));
    }

    public void add(Entry entry) throws IOException {
        journal.append(entry, masked);
        own.add(entry, path);
    }

    /** Stores the outcome that the episodes of this invocation give it. */
    public void end() throws IOException {
        add(Entry.of(own.verdict().judged()));
    }

    /** Stores that this invocation could not go on. */
    public void fail(Exception cause) throws IOException {
        String reason = Reason.of(cause).lines().findFirst().orElse("");
        add(Entry.of(own.verdict().cutShort(Conclusion.FAILED, "The testbed failed: " + reason)));
    }

    /** Writes the page and {@code junit.xml} of all invocations, and returns the page. */
    public Path writePage() throws IOException {
        SearchRecord all = all();
        Path junit = Files.writeString(path.resolve(".junit-" + tag), FindingText.junit(all));
        Files.move(junit, path.resolve("junit.xml"), StandardCopyOption.ATOMIC_MOVE);
        Path draft = SearchPage.write(all, path.resolve(".report-" + tag));
        return Files.move(draft, path.resolve("report.html"), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            RunDirectory.delete(work());
        }
    }
}
