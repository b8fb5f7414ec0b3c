package dev.minos.cli.internal.run;

import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.internal.result.RecordedRun;
import dev.minos.scenario.internal.reuse.ForwardingSystems;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.preflight.Probeable;
import dev.minos.system.internal.spi.ForwardingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the preflight on the first described cluster that starts. Belongs to one thread. */
public final class PreflightSystems extends ForwardingSystems {
    private final Consumer<String> warnings;
    private boolean hasPassed;
    private @Nullable RunDirectory home;

    public PreflightSystems(ScenarioRun.Systems systems, Consumer<String> warnings) {
        super(systems);
        this.warnings = warnings;
    }

    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory) throws IOException {
        home = directory;
        return super.make(scenario, directory);
    }

    @Override
    public void whenStarted(SystemUnderTest system, BooleanSupplier stopped) throws IOException {
        super.whenStarted(system, stopped);
        Probeable described = ForwardingSystem.find(system, Probeable.class).orElse(null);
        if (!hasPassed && described != null) {
            List<String> found = new ArrayList<>();
            hasPassed = described.preflight(
                    text -> {
                        warnings.accept("warning: " + text);
                        found.add(text.replaceAll("\\s*\\R\\s*", " "));
                    },
                    stopped);
            if (home != null && !found.isEmpty()) {
                Files.write(home.path().resolve(RecordedRun.WARNINGS), found);
            }
        }
    }
}
