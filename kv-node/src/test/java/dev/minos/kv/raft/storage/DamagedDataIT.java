package dev.minos.kv.raft.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.DataFiles;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.fixture.TestNode;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node is killed; something happens to its files; it is started again. It has every acknowledged write, or it ends with
 * a sentence. A cluster of one shows this best: nobody could send it what it lost.
 */
final class DamagedDataIT {
    private static final int KEYS = 120;
    private static final String VALUE = "v".repeat(1000);

    private static final String[] FLAGS = {"--snapshot-every", "50", "--segment-bytes", "32768"};

    /** The data that the killed process left. Every damage is done to a copy. */
    private static Path intact = Path.of("");

    @TempDir
    Path directory;

    private Consumer<TestNode> host = TestNode::runAsProcess;

    @BeforeAll
    static void writeAndKill(@TempDir Path shared) throws Exception {
        try (TestCluster cluster = TestCluster.processes(shared, 1, FLAGS)) {
            for (int i = 0; i < KEYS; i++) {
                assertEquals(
                        200, cluster.send("n1", "PUT", "/key/k" + i, VALUE + i).statusCode());
            }
            intact = cluster.data("n1");
            cluster.await("two snapshots", () -> snapshots(group(intact)) == 2);
            cluster.kill("n1");
        }
        // What is damaged is what the node then has to work with.
        assertTrue(Files.isDirectory(group(intact).resolve("live")));
        assertEquals(2, snapshots(group(intact)));
    }

    private interface Damage {
        void to(Path group) throws IOException;
    }

    private TestCluster launchAfter(Damage damage) throws IOException {
        TestCluster cluster = TestCluster.prepare(Files.createTempDirectory(directory, "copy"), 1, FLAGS);
        DataFiles.copy(intact, cluster.data("n1"));
        damage.to(group(cluster.data("n1")));
        host.accept(cluster.node("n1"));
        cluster.launch("n1");
        return cluster;
    }

    private static boolean comesUp(TestCluster cluster, String what) {
        cluster.await(
                what + ": the node to be ready or to exit",
                () -> !cluster.alive("n1") || cluster.status("n1").contains("\"ready\":true"));
        return cluster.alive("n1");
    }

    private void recovers(String what, Damage damage) throws Exception {
        try (TestCluster cluster = launchAfter(damage)) {
            assertTrue(comesUp(cluster, what), () -> what + " was refused: " + cluster.output("n1"));
            holdsEverything(cluster, what);
        }
    }

    private static void holdsEverything(TestCluster cluster, String what) throws Exception {
        for (int i = 0; i < KEYS; i++) {
            assertEquals(
                    "{\"k" + i + "\":\"" + VALUE + i + "\"}",
                    cluster.get("n1", "/key/k" + i).body(),
                    what);
        }
        assertEquals(200, cluster.send("n1", "PUT", "/key/new", "v").statusCode(), what);
    }

    /** For damage that only sometimes takes something away: what is served is whole. */
    private void recoversOrIsRefused(String what, Damage damage) throws Exception {
        try (TestCluster cluster = launchAfter(damage)) {
            if (comesUp(cluster, what)) {
                holdsEverything(cluster, what);
            } else {
                assertEquals(65, cluster.awaitExit("n1"), what + ": " + cluster.output("n1"));
            }
        }
    }

    private void isRefused(String what, String sentence, Damage damage) throws Exception {
        try (TestCluster cluster = launchAfter(damage)) {
            int code = cluster.awaitExit("n1");
            String said = cluster.output("n1");
            assertEquals(65, code, what + ": " + said);
            String last = said.lines().reduce((earlier, later) -> later).orElse("");
            assertTrue(last.contains(sentence), what + ": " + said);
            assertFalse(said.contains("\tat "), what + ": " + said);
        }
    }

    @Test
    void anInterruptedWriteIsCutOffAndNothingElse() throws Exception {
        isRefused(
                "the last write without its end", "its last part is missing", home -> shorten(openSegment(home), 300));
        host = TestNode::runEmbedded;
        recovers("half a record", home -> appendHalfARecord(home, 500));
    }

    @Test
    void aDamagedLogIsRefused() throws Exception {
        host = TestNode::runEmbedded;
        refusesEveryDamageToTheLog();
    }

    /** Only a process shows that no other thread prints a stack trace or keeps it alive. */
    @Test
    @TakesLong
    void aDamagedLogEndsTheProcess() throws Exception {
        refusesEveryDamageToTheLog();
    }

    private void refusesEveryDamageToTheLog() throws Exception {
        isRefused("a bit of a closed segment", "corrupted", home -> flip(closedSegment(home), 2000));
        isRefused("a closed segment cut short", "log_", home -> shorten(closedSegment(home), 1000));
        isRefused("the vote", "term", home -> Files.write(home.resolve("current/raft-meta"), new byte[0]));
        isRefused("the members and their copy", "list of members", home -> {
            Files.delete(home.resolve("current/raft-meta.conf"));
            Files.delete(home.resolve("current/raft-meta.tmp"));
        });
        isRefused("the log", "is missing, though", home -> DataFiles.delete(home.resolve("current")));
        isRefused("the group", "is missing", DataFiles::delete);
        isRefused("all that the group had", "is missing or empty", home -> {
            DataFiles.delete(home);
            Files.createDirectory(home);
        });
        isRefused("the snapshots", "no snapshot covers", home -> DataFiles.delete(home.resolve("sm")));
    }

    @Test
    void aFileOfPropertiesThatCannotBeParsedIsNamed() throws Exception {
        host = TestNode::runEmbedded;
        for (String name : List.of("node.properties", "identities.properties")) {
            Path fromGroup = Path.of("../..", name);
            isRefused(
                    name,
                    name + ": the text is not UTF-8",
                    home -> Files.write(home.resolve(fromGroup), new byte[] {-1, -2}));
            isRefused(
                    name,
                    name + ": the text has a malformed escape sequence",
                    home -> Files.writeString(home.resolve(fromGroup), "id=\\uZZ"));
        }
    }

    @Test
    @TakesLong
    void aFounderThatHasLostItsLogDoesNotLeadWithoutThoseThatJoined() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            cluster.join("n2", "n1");
            cluster.awaitJoined("n2");
            cluster.stop(cluster.ids());
            Path home = group(cluster.data("n1"));
            for (String name : List.of("current", "applied", "sm", "live")) {
                DataFiles.delete(home.resolve(name));
            }
            Files.createDirectory(home.resolve("current"));

            cluster.launchAlone("n1");

            assertFalse(comesUp(cluster, "the founder"), () -> cluster.status("n1"));
            assertEquals(65, cluster.awaitExit("n1"));
            assertTrue(cluster.output("n1").contains("is missing or empty"), cluster.output("n1"));
        }
    }

    @Test
    @TakesLong
    void aDamagedStoreIsMadeAnewOrRefused() throws Exception {
        recovers("a table cut short", home -> shorten(table(home.resolve("live")), 100));
        recovers("a manifest cut short", home -> shorten(file(home.resolve("live"), "MANIFEST-.*"), 20));
        recovers("the store", home -> DataFiles.delete(home.resolve("live")));
        isRefused("the store and a table of the newest snapshot", "cannot be used", home -> {
            DataFiles.delete(home.resolve("live"));
            shorten(table(newestSnapshot(home)), 100);
        });
        recoversOrIsRefused("the store and the manifest of the newest snapshot", home -> {
            DataFiles.delete(home.resolve("live"));
            shorten(file(newestSnapshot(home), "MANIFEST-.*"), 20);
        });
    }

    private static Path group(Path data) throws IOException {
        try (Stream<Path> groups = Files.list(data.resolve("raft"))) {
            return groups.findFirst().orElseThrow();
        }
    }

    private static long snapshots(Path home) throws IOException {
        try (Stream<Path> children = Files.list(home.resolve("sm"))) {
            return children.filter(child -> name(child).matches(".*_\\d+")).count();
        }
    }

    private static Path newestSnapshot(Path home) throws IOException {
        try (Stream<Path> children = Files.list(home.resolve("sm"))) {
            return children.max(Comparator.comparing(DamagedDataIT::snapshotIndex))
                    .orElseThrow();
        }
    }

    private static long snapshotIndex(Path snapshot) {
        return Long.parseLong(name(snapshot).replaceAll(".*_", ""));
    }

    private static Path openSegment(Path home) throws IOException {
        return file(home.resolve("current"), "log_inprogress_.*");
    }

    private static Path closedSegment(Path home) throws IOException {
        return file(home.resolve("current"), "log_\\d+-\\d+");
    }

    private static Path table(Path store) throws IOException {
        return file(store, ".*\\.sst");
    }

    private static Path file(Path directory, String pattern) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> name(file).matches(pattern))
                    .max(Comparator.naturalOrder())
                    .orElseThrow(() -> new AssertionError("no " + pattern + " in " + directory));
        }
    }

    private static String name(Path file) {
        return Objects.requireNonNull(file.getFileName()).toString();
    }

    /** A record as Ratis begins it: a length, and part of what it announces. */
    private static void appendHalfARecord(Path home, int bytes) throws IOException {
        int end = endOfRecords(Files.readAllBytes(openSegment(home)));
        try (RandomAccessFile file = new RandomAccessFile(openSegment(home).toFile(), "rw")) {
            file.seek(end);
            file.write(0xf0);
            if (bytes > 1) {
                file.write(0x07);
                file.write("x".repeat(bytes - 2).getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            }
        }
    }

    /** Leaves out the padding and this many bytes before it. */
    private static void shorten(Path path, long by) throws IOException {
        byte[] all = Files.readAllBytes(path);
        int end = name(path).startsWith("log_") ? endOfRecords(all) : all.length;
        unlink(path);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.write(all, 0, (int) Math.max(0, end - by));
        }
    }

    /** Follows the lengths of the records, because a checksum can end in zeros like the padding after it. */
    private static int endOfRecords(byte[] log) throws IOException {
        int end = "RaftLog1".length();
        while (end < log.length && log[end] != 0) {
            CodedInputStream record = CodedInputStream.newInstance(log, end, log.length - end);
            int length = record.readRawVarint32();
            end += record.getTotalBytesRead() + length + Integer.BYTES;
        }
        return end;
    }

    private static void flip(Path path, int at) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(at);
            int before = file.read();
            file.seek(at);
            file.write(before ^ 4);
        }
    }

    /** Snapshots share their tables with the store; the damage is to one of them. */
    private static void unlink(Path path) throws IOException {
        Files.delete(path);
    }
}
