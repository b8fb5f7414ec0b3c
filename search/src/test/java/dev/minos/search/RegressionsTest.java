package dev.minos.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.Plan;
import dev.minos.scenario.Scenario;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.generate.Workloads;
import dev.minos.search.strategy.PlannedEpisode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RegressionsTest {
    @Test
    void aFindingIsRetriedOnlyByItsScenarioWithAllItsFaults() {
        Scenario healthy = Workloads.registers(3, 1_000, new Choices());
        Scenario own = healthy.following("finding", Plan.parse(List.of("0s +1s kill n1")));
        SearchedSystem system = SimulatedStore.LIGHT_RAFT.with(Map.of("read", own));
        WorkloadSource clients = (nodes, failover, choices) -> healthy.withNodes(nodes);
        Scope scope = new Scope(system, new Scope.Wish(Map.of("mine", clients), Map.of(), false, Set.of()));
        Regressions regressions = new Regressions(new SearchRecord(), system, scope);

        regressions.add("known", Path.of("known.yaml"), system, scope);
        regressions.add("unreadable", Path.of("gone.yaml"), SimulatedStore.LIGHT_RAFT, scope);

        assertEquals(List.of(own), regressions.waiting);
        assertEquals(List.of("known"), regressions.retriedBy(PlannedEpisode.repeating(1, own), 1));
        assertEquals(List.of(), regressions.retriedBy(PlannedEpisode.repeating(1, own), 0));
        assertEquals(List.of(), regressions.retriedBy(PlannedEpisode.repeating(1, healthy), 1));
    }
}
