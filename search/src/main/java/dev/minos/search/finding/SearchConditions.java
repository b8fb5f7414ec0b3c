package dev.minos.search.finding;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The ways in which an episode differs from ordinary use of the store, and which can make a correct store fail. A
 * finding's title names each of them until a replay without it has failed too.
 */
final class SearchConditions {
    static final String OTHER_JOBS = "while other clusters shared the machine";
    static final String SHORT_TIMEOUT = "with a shortened election timeout";

    private static final Set<String> TIMEOUTS = Set.of("election-timeout", "election-timeout-ms", "heartbeat-ms");

    private SearchConditions() {}

    /** @param jobs how many clusters ran at once */
    static List<String> of(Scenario episode, int jobs) {
        List<String> conditions = new ArrayList<>();
        // A single node holds no lease against another.
        if (episode.nodes() > 1 && !Collections.disjoint(episode.nodeOptions().keySet(), TIMEOUTS)) {
            conditions.add(SHORT_TIMEOUT);
        }
        if (jobs > 1) {
            conditions.add(OTHER_JOBS);
        }
        return conditions;
    }

    static Scenario withOwnTimeout(Scenario scenario) {
        Map<String, String> options = new TreeMap<>(scenario.nodeOptions());
        options.keySet().removeAll(TIMEOUTS);
        return ScenarioBuilder.of(scenario, draft -> draft.nodeOptions = options);
    }
}
