package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Session;
import dev.minos.kv.store.StoreLimits;
import dev.minos.testing.TakesLong;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A retry that arrives after more clients than the replicated table holds. */
final class ManyClientsIT {
    private static final int CLIENTS_PER_ENTRY = 1000;

    @Test
    @TakesLong
    void aRetryIsRecognisedAfterManyOtherClientsAndARestart(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            HttpResponse<String> first = cluster.acknowledged("PUT", "/key/k", "old", "Idempotency-Key", "early:1");
            cluster.put("k", "new");
            KvGroup group = ((EmbeddedNode) cluster.node("n1").run()).firstGroup();
            for (int from = 0; from <= StoreLimits.DEFAULT.sessions(); from += CLIENTS_PER_ENTRY) {
                group.write(new Command.Together(IntStream.range(from, from + CLIENTS_PER_ENTRY)
                                .mapToObj(ManyClientsIT::writeOf)
                                .toList()))
                        .join();
            }
            cluster.stop("n1");
            cluster.start();

            HttpResponse<String> retry = cluster.acknowledged("PUT", "/key/k", "old", "Idempotency-Key", "early:1");

            assertEquals("{\"k\":\"new\"}", cluster.read("n1", "/key/k").body());
            assertEquals(Optional.of("true"), retry.headers().firstValue("Minos-Repeated"));
            assertEquals(first.body(), retry.body());
            HttpResponse<String> reused = cluster.send("n1", "PUT", "/key/k", "other", "Idempotency-Key", "early:1");
            assertTrue(reused.body().contains("idempotency_key_reused"), reused.body());
        }
    }

    private static Command.Write writeOf(int client) {
        byte[] key = {'x', (byte) (client % CLIENTS_PER_ENTRY >> 8), (byte) (client % CLIENTS_PER_ENTRY)};
        return new Command.Write(List.of(new Change(key, key, Change.NEVER)), List.of(), new Session("c" + client, 1));
    }
}
