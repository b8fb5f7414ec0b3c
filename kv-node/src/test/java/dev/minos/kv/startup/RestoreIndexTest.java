package dev.minos.kv.startup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.http.PeerHttp.Identity;
import dev.minos.kv.store.Position;
import dev.minos.kv.store.StoreDump;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RestoreIndexTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    @Test
    void threeFoundersAlwaysSettleOnOneIndexWhateverResponsesAreLost() {
        for (int seed = 0; seed < 1000; seed++) {
            Random random = new Random(seed);
            long[] shown = new long[3];
            Set<Integer> settled = new HashSet<>();
            Set<Long> indexes = new HashSet<>();
            for (int step = 0; step < 500 && settled.size() < 3; step++) {
                int self = random.nextInt(3);
                Map<String, Identity> answers = new HashMap<>();
                for (int other = 0; other < 3; other++) {
                    if (other != self && random.nextBoolean()) {
                        answers.put(
                                "n" + other,
                                new Identity(
                                        true, 1, Map.of(), Map.of(), null, true, "b", shown[other], true, Map.of()));
                    }
                }
                if (shown[self] == RestoreIndex.NONE) {
                    shown[self] = RestoreIndex.vote("n" + self, answers, 3, NOW.plusSeconds(step));
                }
                long chosen = RestoreIndex.chosen(shown[self], answers.values(), 3);
                if (chosen != RestoreIndex.NONE) {
                    shown[self] = chosen;
                    settled.add(self);
                    indexes.add(chosen);
                }
            }
            assertEquals(3, settled.size(), "seed " + seed);
            assertEquals(1, indexes.size(), "seed " + seed);
        }
    }

    @Test
    void aBackupOfARestoredClusterBeginsLaterEachTime() {
        long backup = RestoreIndex.at(NOW) + 500;
        Position laidOut = new Position(1, backup + 1_000_000_000);

        long first =
                StoreDump.moved(laidOut, RestoreIndex.at(NOW.plusSeconds(1))).index();
        long second =
                StoreDump.moved(laidOut, RestoreIndex.at(NOW.plusSeconds(2))).index();

        assertTrue(first > backup);
        assertEquals(100_000, second - first);
        assertEquals(laidOut, StoreDump.moved(laidOut, RestoreIndex.at(Instant.EPOCH)), "with a clock that is behind");
    }
}
