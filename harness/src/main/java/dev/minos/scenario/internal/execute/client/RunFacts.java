package dev.minos.scenario.internal.execute.client;

import dev.minos.scenario.Expectation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.RunPolicy;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunOrigin;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.system.internal.spi.TraitNames;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What is certain of a run before it begins.
 *
 * @param clock ns since the run was made; everything recorded of it is dated by this clock
 */
public record RunFacts(
        Scenario scenario, RunOrigin origin, RunDirectory directory, Instant started, LongSupplier clock) {
    /**
     * Returns a copy whose scenario has the system's liveness bound and its read modes, each with clients of its own.
     */
    public RunFacts on(SystemUnderTest system) {
        StoreTraits traits = StoreTraits.of(system);
        List<ReadMode> modes =
                traits.modesFor(system.readModes(), scenario.workload().kind().needs());
        return with(ScenarioBuilder.of(scenario, draft -> {
            draft.workload = ModeClients.separate(
                    draft.workload.on(claims(modes)), system.nodes().size());
            draft.timing =
                    draft.timing.withRecoverWithin(livenessBound(TraitNames.recoverWithin(traits.capabilities())));
        }));
    }

    /** A bound that the scenario's author has stated replaces the store's. A generated scenario can only extend it. */
    private Duration livenessBound(@Nullable Duration promised) {
        Duration own = scenario.timing().recoverWithin();
        if (promised == null) {
            return own;
        }
        if (!scenario.timing().statesRecovery()) {
            return promised;
        }
        return scenario.generated() ? Collections.max(List.of(own, promised)) : own;
    }

    public RunFacts with(Scenario other) {
        return new RunFacts(other, origin, directory, started, clock);
    }

    /**
     * Returns the modes with the claims that hold in this run. A scenario that expects a linearizable mode to fail
     * breaks the store on purpose, so its staleness bounds are void.
     */
    private List<ReadMode> claims(List<ReadMode> modes) {
        boolean isBroken = modes.stream()
                .anyMatch(mode -> mode.guarantee().impliesLinearizability()
                        && scenario.expected(mode.name()) == Expectation.VIOLATION);
        return modes.stream()
                .map(mode -> isBroken ? mode.withMaxStaleness(null) : mode)
                .toList();
    }

    public RunPolicy policy() {
        return RunPolicy.of(scenario, origin.drawn());
    }
}
