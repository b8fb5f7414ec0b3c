package dev.minos.scenario.internal.shrink;

import dev.minos.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The originals of a failed run of which only the scenario is known. */
final class FaultsOnly {
    private FaultsOnly() {}

    static Forms forms(Candidate whole) {
        return new Forms(whole, whole.size(), List.of(Set.of()), List.of());
    }

    static Originals of(Scenario scenario, long seed) {
        Candidate all = Originals.faults(scenario).readable();
        return new Originals(
                scenario,
                seed,
                forms(all),
                all,
                List.of(),
                scenario.timing().settleWithin(),
                new Widening.Recorded(0, Duration.ZERO, scenario.beside()));
    }
}
