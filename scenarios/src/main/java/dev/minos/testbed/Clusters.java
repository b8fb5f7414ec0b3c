package dev.minos.testbed;

import dev.minos.drivers.preflight.Probeable;
import dev.minos.fault.Need;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.execute.DiskExperiment;
import dev.minos.scenario.internal.execute.reuse.SpreadKeys;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.scenario.internal.record.baseline.BaselineMeter;
import dev.minos.scenario.internal.record.baseline.Capacity;
import dev.minos.search.generate.Workloads;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.host.PrivateDirectory;
import dev.minos.system.internal.spi.ExactWorkloads;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.system.internal.spi.Simulated;
import dev.minos.testbed.builtin.Catalogue;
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
    private final StallExperiment stalls = new StallExperiment();

    @SuppressWarnings("ThreadLocalUsage") // a command has one instance
    private final ThreadLocal<RunDirectory> home = new ThreadLocal<>();

    private volatile @Nullable Consumer<String> preflight;
    private volatile @Nullable Capacity capacity;
    private boolean keepsLoads;

    /** @param preflight gets the warnings of the preflight, which runs on the first described cluster; null for none */
    public Clusters(Place place, long seed, Links links, @Nullable Consumer<String> preflight) {
        this.place = place;
        this.seed = seed;
        this.links = links;
        this.preflight = preflight;
    }

    /** Stops fitting the load of scenarios to the store, because the user has chosen their clients. */
    public Clusters keepingLoads() {
        keepsLoads = true;
        return this;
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
    public Secrets secrets() {
        return place.store().secrets();
    }

    @Override
    public boolean reportsLeader() {
        return !place.carriesMessages();
    }

    @Override
    public @Nullable String diskDoubt(Scenario scenario, Path directory, BooleanSupplier stopped)
            throws IOException, InterruptedException {
        if (place.store() instanceof Store.Minos) {
            return null;
        }
        if (!place.isLocal()) {
            return "only on this machine can Minos find out whether the store keeps data outside {data}, where disk"
                    + " faults cannot reach it; run the scenario without --hosts";
        }
        // The experiment copies the nodes' files, and starts a second cluster on them.
        try (PrivateDirectory files = PrivateDirectory.of(directory, secrets())) {
            return experiment.doubt(scenario, new RunDirectory(files.standIn(directory.resolve("disks"))), stopped);
        }
    }

    @Override
    public @Nullable String stallDoubt(RunDirectory run, BooleanSupplier stopped) throws IOException {
        // Minos' own nodes detect a dead peer by heartbeats, which proxies do not distort.
        return place.isLocal() && !(place.store() instanceof Store.Minos) ? stalls.doubt(run, stopped) : null;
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
            found.add(secrets().masked(text).replaceAll("\\s*\\R\\s*", " "));
        };
        if (described.probe(null, note -> {}, warn, stopped)) {
            preflight = null;
        }
        if (home.get() != null && !found.isEmpty()) {
            Files.write(home.get().path().resolve(RecordedRun.WARNINGS), found);
        }
    }

    /**
     * Measures the store's baseline. Minos' own nodes get none, because the scenarios were tuned for them, and neither
     * does a Maelstrom program, which is held to the rate of its task.
     */
    @Override
    public Baseline baseline(SystemUnderTest system, Scenario scenario, BooleanSupplier stopped) {
        if (place.carriesMessages()
                || ForwardingSystem.find(system, ExactWorkloads.class).isPresent()
                || ForwardingSystem.find(system, Simulated.class).isPresent()) {
            return Baseline.NONE;
        }
        try (BaselineMeter meter = new BaselineMeter(system, scenario.workload(), stopped)) {
            Baseline baseline = meter.measure(capacity);
            capacity = baseline.capacity();
            return baseline;
        }
    }

    /**
     * Returns whether Minos has chosen the load of a scenario. A copy of a built-in scenario is the user's own once it
     * has another name or description.
     */
    @Override
    public boolean choosesLoad(Scenario scenario) {
        return !keepsLoads
                && (Workloads.mayVary(scenario)
                        || Catalogue.scenario(scenario.name())
                                .filter(builtIn -> builtIn.description().equals(scenario.description()))
                                .isPresent());
    }
}
