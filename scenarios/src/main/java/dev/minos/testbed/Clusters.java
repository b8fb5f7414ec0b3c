package dev.minos.testbed;

import dev.minos.drivers.preflight.Probeable;
import dev.minos.fault.Need;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.result.RecordedRun;
import dev.minos.scenario.internal.reuse.SpreadKeys;
import dev.minos.scenario.internal.reuse.Systems;
import dev.minos.scenario.internal.run.DiskExperiment;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ForwardingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Makes the clusters of one command at a place. The jobs of a search share it, each on a thread of its own. */
public final class Clusters implements Systems {
    private final Place place;
    private final long seed;
    private final Links links;
    private final DiskExperiment experiment = new DiskExperiment(this::cluster);

    @SuppressWarnings("ThreadLocalUsage") // a command has one instance
    private final ThreadLocal<RunDirectory> home = new ThreadLocal<>();

    private volatile @Nullable Consumer<String> preflight;

    /** @param preflight gets the warnings of the preflight, which runs on the first described cluster; null for none */
    public Clusters(Place place, long seed, Links links, @Nullable Consumer<String> preflight) {
        this.place = place;
        this.seed = seed;
        this.links = links;
        this.preflight = preflight;
    }

    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory) throws IOException {
        home.set(directory);
        return cluster(scenario, directory);
    }

    private SystemUnderTest cluster(Scenario scenario, RunDirectory directory) throws IOException {
        return SpreadKeys.of(place.make(scenario, directory, scenario.seedOr(seed), links));
    }

    @Override
    public @Nullable String obstacle(Set<Need> needs) {
        return place.obstacle(needs);
    }

    @Override
    public boolean reportsLeader() {
        return !place.carriesMessages();
    }

    @Override
    public @Nullable String diskDoubt(Scenario scenario, Path directory, BooleanSupplier stopped)
            throws IOException, InterruptedException {
        if (place.isLocal()) {
            return experiment.doubt(scenario, new RunDirectory(directory.resolve("disks")), stopped);
        }
        return place.store() instanceof Store.Minos
                ? null
                : "only on this machine can Minos find out whether the store keeps data outside {data}, where disk faults"
                        + " cannot reach it; run the scenario without --hosts";
    }

    @Override
    public void whenStarted(SystemUnderTest system, BooleanSupplier stopped) throws IOException {
        Probeable described = ForwardingSystem.find(system, Probeable.class).orElse(null);
        Consumer<String> warnings = preflight;
        if (warnings == null || described == null) {
            return;
        }
        List<String> found = new ArrayList<>();
        Consumer<String> warn = text -> {
            warnings.accept("warning: " + text);
            found.add(text.replaceAll("\\s*\\R\\s*", " "));
        };
        if (described.probe(null, warn, stopped)) {
            preflight = null;
        }
        if (home.get() != null && !found.isEmpty()) {
            Files.write(home.get().path().resolve(RecordedRun.WARNINGS), found);
        }
    }
}
