package dev.minos.scenario;

import dev.minos.scenario.internal.generate.Repertoire;
import dev.minos.scenario.internal.strategy.Nightly;
import dev.minos.system.ReadMode;
import java.time.Duration;

/**
 * Random scenarios from the generator of {@code minos search}, each with a cluster of its own and the faults of several
 * episodes. The same seed gives the same scenarios.
 */
public final class Swarm {
    /** The name of the randomly generated suite. */
    public static final String SUITE = Nightly.NAME;

    public static final Duration USUAL_TIME = Duration.ofHours(3);

    private Swarm() {}

    /** About as many scenarios as fit into the time. */
    public static Suite suite(long seed, Duration time) {
        return Nightly.suite(Repertoire.complete(Catalogue::scenario), seed, time);
    }

    /** Whether a scenario is a generated one, whose read modes stand for roles as those of built-in scenarios do. */
    static boolean hasDrawn(Scenario scenario) {
        return scenario.generated()
                && scenario.workload().readModes().stream()
                        .allMatch(
                                mode -> ReadMode.named(ReadMode.STANDARD, mode).isPresent());
    }
}
