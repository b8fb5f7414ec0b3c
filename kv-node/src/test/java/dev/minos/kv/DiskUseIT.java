package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Write;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.File;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@TakesLong
final class DiskUseIT {
    private static final int DATA_BYTES = 1_000_000;

    @Test
    void overwritesStayWithinTheManualsBound(@TempDir Path directory) throws Exception {
        long bound = 6L * DATA_BYTES + (1L << 30);
        try (TestCluster cluster = TestCluster.embedded(directory, 1);
                KvClient kv = KvClient.connect(cluster.node("n1").http)) {
            Random random = new Random(1);
            byte[] value = new byte[DATA_BYTES];
            long peak = 0;
            for (long written = 0; written < bound; written += value.length) {
                random.nextBytes(value);
                assertTrue(kv.write(Write.put(Bytes.of("k"), Bytes.of(value))).isDone());
                peak = Math.max(peak, size(directory.toFile()));
            }
            assertTrue(peak <= bound, peak + " bytes on disk");
        }
    }

    /** Counts each hard link, so it overestimates. A file that is deleted meanwhile counts as empty. */
    private static long size(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(DiskUseIT::size).sum();
    }
}
