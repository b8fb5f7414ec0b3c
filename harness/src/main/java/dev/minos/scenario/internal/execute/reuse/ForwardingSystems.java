package dev.minos.scenario.internal.execute.reuse;

import dev.minos.fault.Need;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A source of clusters that passes every call on to another one; a subclass overrides what it changes. */
public abstract class ForwardingSystems implements Systems {
    private final Systems systems;

    protected ForwardingSystems(Systems systems) {
        this.systems = systems;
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
    public Secrets secrets() {
        return systems.secrets();
    }

    @Override
    public boolean reportsLeader() {
        return systems.reportsLeader();
    }

    @Override
    public @Nullable String diskDoubt(Scenario scenario, Path directory, BooleanSupplier stopped)
            throws IOException, InterruptedException {
        return systems.diskDoubt(scenario, directory, stopped);
    }

    @Override
    public @Nullable String stallDoubt(RunDirectory run, BooleanSupplier stopped) throws IOException {
        return systems.stallDoubt(run, stopped);
    }

    @Override
    public void whenStarted(SystemUnderTest system, BooleanSupplier stopped) throws IOException {
        systems.whenStarted(system, stopped);
    }

    @Override
    public Baseline baseline(SystemUnderTest system, Scenario scenario, BooleanSupplier stopped) {
        return systems.baseline(system, scenario, stopped);
    }

    @Override
    public boolean choosesLoad(Scenario scenario) {
        return systems.choosesLoad(scenario);
    }
}
