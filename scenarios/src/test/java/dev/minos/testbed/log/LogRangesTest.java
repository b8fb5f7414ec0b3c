package dev.minos.testbed.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.replication.Walk;
import dev.minos.search.strategy.Contention;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.testing.harness.RangeEnds;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LogRangesTest {
    @ParameterizedTest
    @CsvSource({"1, true", "3, true", "3, false"})
    void theSearchDrawsBothEndsOfEveryKey(int nodes, boolean hasLeader) {
        Map<String, WorkloadSource> workloads = WorkloadSource.builtIn(Catalogue::scenario);
        workloads.keySet().retainAll(Set.of(WorkloadSource.LOG));
        Repertoire usual = Repertoire.complete(Catalogue::scenario).forCluster(nodes, hasLeader);
        Generator generator = new Generator(
                new Repertoire(
                        workloads,
                        usual.faults(),
                        usual.events(),
                        usual.sizes(),
                        usual.options(),
                        hasLeader,
                        false,
                        usual.promises()),
                1);
        StoreProfile profile = StoreProfile.assumed(1_000, 200, 100);
        List<Strategy> strategies = List.of(new Walk(), new Contention());
        Set<String> missing = RangeEnds.all(WorkloadKinds.load().require(WorkloadSource.LOG));

        for (int number = 1; number <= 2_000 && !missing.isEmpty(); number++) {
            Strategy strategy = strategies.get(number % strategies.size());
            Scenario episode = generator
                    .draw(number, generator.cluster(number), profile, strategy::draw)
                    .scenario();
            if (missing.removeAll(RangeEnds.ends(episode))) {
                Scenario parsed = ScenarioFile.parse("drawn.yaml", ScenarioYaml.text(episode));
                assertEquals(episode.workload(), parsed.workload());
            }
        }
        assertEquals(Set.of(), missing);
    }
}
