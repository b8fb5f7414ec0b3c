package dev.minos.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scenario {@code retries} passes the Raft store, and finds each mistake in its table of clients. */
final class TableOfClientsIT {
    @ParameterizedTest
    @TakesLong
    @ValueSource(
            strings = {
                "none",
                "table-checked-at-proposal",
                "table-only-on-leader",
                "table-not-in-snapshot",
                "table-goes-back"
            })
    void aWriteTakesEffectOnce(String mistake, @TempDir Path directory) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "the store needs /usr/bin/python3");
        RaftStore store = new RaftStore(directory);

        int exit = store.minos(
                "run", "retries", "--system", store.systemFile(mistake).toString());

        assertEquals(mistake.equals("none") ? 0 : 1, exit, store.output());
        assertEquals(exit == 1, store.output().contains("a write is applied twice"), store.output());
    }
}
