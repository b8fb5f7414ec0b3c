package dev.minos.kv.raft.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.DataFiles;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One bit of a value flips in a table file. Whatever meets it, the node stops and stays stopped. */
@TakesLong
final class DamagedTableIT {
    private TestCluster cluster;
    private Path table;

    @BeforeEach
    void flipABit(@TempDir Path directory) throws Exception {
        byte[] random = new byte[20_000];
        new Random(1).nextBytes(random);
        String value = HexFormat.of().formatHex(random);
        cluster = TestCluster.embedded(directory, 1);
        cluster.put("a", "sound");
        cluster.put("cold", value);
        cluster.change("/snapshot", "");
        try (Stream<Path> files = Files.walk(cluster.data("n1"))) {
            List<Path> tables = files.filter(file -> file.toString().matches(".*/live/.*sst"))
                    .toList();
            assertEquals(1, tables.size(), tables.toString());
            table = tables.get(0);
        }
        // Once as the key's value, and once in the watch history.
        String content = Files.readString(table, ISO_8859_1);
        String middle = value.substring(20_000, 20_012);
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
            for (int at : List.of(content.indexOf(middle), content.lastIndexOf(middle))) {
                file.seek(at);
                file.write(content.charAt(at) ^ 1);
            }
        }
    }

    @AfterEach
    void close() throws InterruptedException {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/key/cold", "/key?prefix=", "/v1/kv/?recurse", "/backup"})
    void aReadFails(String path) throws IOException {
        try {
            int status = cluster.get("n1", path).statusCode();
            assertNotEquals(200, status);
            assertNotEquals(404, status);
        } catch (IOException stoppedFirst) {
            // As a process does.
        }
        assertQuarantined();
    }

    @Test
    void damageThatNobodyReadsIsFound() throws IOException {
        assertQuarantined();
    }

    @Test
    void aLostStoreIsNotRebuiltFromADamagedSnapshot() throws IOException {
        cluster.stop("n1");
        DataFiles.delete(table.resolveSibling(""));
        cluster.launch("n1");
        assertQuarantined();
    }

    private void assertQuarantined() throws IOException {
        assertEquals(65, cluster.awaitExit("n1"), cluster.output("n1"));
        String reason = Files.readString(cluster.data("n1").resolve("quarantine"));
        assertTrue(reason.contains(String.valueOf(table.getFileName())), reason);
        assertTrue(reason.contains(LogCheck.ADVICE), reason);
    }
}
