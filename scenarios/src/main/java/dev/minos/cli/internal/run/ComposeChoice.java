package dev.minos.cli.internal.run;

import dev.minos.cli.UsageException;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.scenario.Fitting;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.system.Rig;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.described.ComposedSystem;
import dev.minos.system.internal.compose.ComposeFile;
import dev.minos.system.internal.compose.ComposeSystem;
import dev.minos.system.internal.compose.ContainerFaults;
import dev.minos.system.internal.compose.Engine;
import dev.minos.system.internal.compose.Layout;
import dev.minos.system.internal.minos.ComposedMinos;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store in the containers of a Compose project.
 *
 * @param arguments the options that select it, which each run records
 */
record ComposeChoice(SystemChoice store, Engine engine, Layout layout, List<String> arguments, Consumer<String> told)
        implements SystemChoice {
    static ComposeChoice of(SystemChoice store, List<Path> files, List<String> nodes, List<String> arguments)
            throws IOException {
        Layout.Store known;
        if (store instanceof SystemChoice.Described described) {
            known = ComposedSystem.store(described.description(), nodes);
        } else if (store instanceof SystemChoice.Minos) {
            known = new Layout.Store(MINOS, Map.of("http", 8080), nodes);
        } else {
            throw new UsageException("--compose works with a system file or Minos' own nodes, and without --hosts.");
        }
        Engine engine = Engine.find();
        Layout layout = new Layout(ComposeFile.resolve(engine, files), known);
        Set<String> said = ConcurrentHashMap.newKeySet();
        Consumer<String> told =
                line -> Stream.of(line).filter(said::add).forEach(once -> System.err.println("compose  " + once));
        told.accept(layout.toString());
        return new ComposeChoice(store, engine, layout, arguments, told);
    }

    @Override
    public boolean isElsewhere() {
        return true;
    }

    @Override
    public Fitting fitting() {
        Fitting own = store.fitting();
        return new Fitting(
                own.readModes(),
                store instanceof SystemChoice.Minos ? ComposedMinos.CAPABILITIES : own.capabilities(),
                Set.of(),
                layout.nodes().size());
    }

    @Override
    public Scenario fitted(Scenario scenario, Consumer<String> leftOut) {
        Scenario fitted = SystemChoice.super.fitted(scenario, leftOut);
        require(fitted, new ContainerFaults()::obstacle);
        return fitted;
    }

    /** @param obstacles the rest of a sentence about a fault that cannot be injected, or null */
    static void require(Scenario scenario, Function<Fault, @Nullable String> obstacles) {
        List<Fault> all = Stream.concat(
                        scenario.schedule().stream()
                                .flatMap(step -> step.faults().stream())
                                .map(Fault::parse),
                        scenario.plan().steps().stream().map(Plan.Step::fault))
                .toList();
        for (Fault fault : all) {
            String obstacle = obstacles.apply(fault);
            if (obstacle != null) {
                throw new Fitting.UnfitException("'" + fault.line() + "' of " + scenario.name() + " " + obstacle);
            }
        }
    }

    @Override
    public List<String> services() {
        return layout.others();
    }

    @Override
    public ScenarioRun.Systems systems(long seed, Links links) {
        return new ScenarioRun.Systems() {
            @Override
            public SystemUnderTest make(Scenario scenario, RunDirectory directory) throws IOException {
                return ComposeChoice.this.make(scenario, directory, seed, Rig.plain());
            }

            /** Containers have a packet network; other needs were refused when the scenario was fitted. */
            @Override
            public @Nullable String obstacle(Set<Need> needs) {
                return null;
            }
        };
    }

    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException {
        if (scenario.nodes() != layout.nodes().size()) {
            throw new IOException(scenario.name() + " needs " + scenario.nodes()
                    + " nodes, but the Compose project has " + layout.nodes().size() + ".");
        }
        Files.write(directory.compose(), arguments);
        if (store instanceof SystemChoice.Described described) {
            Files.writeString(directory.system(), described.description().text());
        }
        return make(directory.nodes());
    }

    /** @param logs gets a directory for each container */
    ComposeSystem make(Path logs) throws IOException {
        ComposeSystem.Site site = new ComposeSystem.Site(engine, layout, logs, told);
        return store instanceof SystemChoice.Described described
                ? new ComposedSystem(described.description(), site)
                : new ComposedMinos(site);
    }
}
