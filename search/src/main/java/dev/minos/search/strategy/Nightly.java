package dev.minos.search.strategy;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.replication.Walk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A suite whose scenarios each have a cluster of their own and the faults of a walk. */
public final class Nightly {
    public static final String NAME = "nightly";

    public static final Duration USUAL_TIME = Duration.ofHours(3);

    /** The time that one scenario takes with the start of its cluster and its verdict, on a machine with two cores. */
    private static final Duration ROUND = Duration.ofSeconds(50);

    private static final int STEPS = 10;
    /** Nothing is measured in advance, so this allows for a store that is slower than Minos' own. */
    private static final Duration FAILOVER = Duration.ofSeconds(2);

    private static final Duration MARGIN = Duration.ofSeconds(2);

    private Nightly() {}

    /** Returns about as many scenarios as fit into the time. */
    public static Suite suite(Repertoire repertoire, long seed, Duration time) {
        List<FaultTemplate> faults = repertoire.faults().stream()
                .map(FaultTemplate::withoutClosingCrash)
                .toList();
        Generator generator = new Generator(repertoire.withFaults(faults), seed);
        long rounds = Math.max(1, time.dividedBy(ROUND));
        List<Scenario> scenarios = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            String name = "swarm-" + round;
            Scenario drawn = generator
                    .episode(round, generator.cluster(round), FAILOVER, MARGIN, Walk.of(STEPS))
                    .scenario();
            scenarios.add(ScenarioBuilder.of(drawn, draft -> draft.name = name));
        }
        return new Suite(NAME, "Generated from seed " + seed + ".", scenarios);
    }
}
