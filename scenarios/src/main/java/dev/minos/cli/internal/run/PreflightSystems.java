package dev.minos.cli.internal.run;

import dev.minos.fault.Need;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.preflight.Probeable;
import java.io.IOException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the preflight on the first described cluster that starts. Belongs to one thread. */
public final class PreflightSystems implements ScenarioRun.Systems {
    private final ScenarioRun.Systems systems;
    private final Consumer<String> warnings;
    private boolean hasPassed;

    public PreflightSystems(ScenarioRun.Systems systems, Consumer<String> warnings) {
        this.systems = systems;
        this.warnings = warnings;
    }

    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory) throws IOException {
        return systems.make(scenario, directory);
    }

    @Override
    public @Nullable String obstacle(Set<Need> needs) {
        return systems.obstacle(needs);
    }

    @Override
    public void whenStarted(SystemUnderTest system, BooleanSupplier stopped) throws IOException {
        if (!hasPassed && system instanceof Probeable described) {
            hasPassed = described.preflight(text -> warnings.accept("warning: " + text), stopped);
        }
    }
}
