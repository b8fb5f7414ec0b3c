package dev.minos.cli.search;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Scenario;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.replication.Walk;
import dev.minos.system.internal.spi.Promises;
import dev.minos.testbed.builtin.Catalogue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The faults of an episode wait for the first writes only if it is marked as generated. */
final class GeneratedEpisodesTest {
    private static Scenario episode(WorkloadSource clients) {
        Repertoire repertoire = new Repertoire(
                Map.of("clients", clients),
                FaultFamily.PARTITION.templates(),
                Set.of(),
                List.of(3),
                Set.of(),
                false,
                true,
                Promises.DEFAULT);
        return new Generator(repertoire, 1)
                .episode(1, ClusterSettings.plain(repertoire), Duration.ofSeconds(1), Duration.ZERO, Walk.of(3))
                .scenario();
    }

    @Test
    void theEpisodesOfEveryBuiltInWorkloadAreMarked() {
        WorkloadSource.builtIn(Catalogue::scenario)
                .forEach((name, clients) -> assertTrue(episode(clients).generated(), name));
    }

    @Test
    void ofMaelstromsWorkloadsOnlyThoseOfAStoreAreMarked() {
        assertTrue(episode(new MaelstromSearch(List.of("--workload=lin-kv")).clients())
                .generated());
        assertFalse(episode(new MaelstromSearch(List.of("--workload=broadcast")).clients())
                .generated());
    }
}
