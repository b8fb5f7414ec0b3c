package dev.minos.testbed;

import dev.minos.drivers.compose.ComposeSystem;
import dev.minos.drivers.compose.ContainerFaults;
import dev.minos.drivers.compose.Engine;
import dev.minos.drivers.compose.ProjectLayout;
import dev.minos.drivers.compose.Roles;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.hosts.HostsFile;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.testbed.fit.FaultSupport;
import dev.minos.testbed.fit.Fitting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The containers of a private copy of a Compose project.
 *
 * @param arguments the options that select it, which each run records
 */
public record ComposeProject(
        Store store,
        Contents contents,
        Engine engine,
        ProjectLayout layout,
        List<String> arguments,
        Consumer<String> told)
        implements Place {
    static final String UNSUPPORTED = "--compose works with a system file or Minos' own nodes, and without --hosts.";

    /** A store in containers: how its services are recognised, what it offers there, and how it is asked. */
    public record Contents(ProjectLayout.Store known, StoreTraits traits, Maker maker) {}

    public interface Maker {
        ComposeSystem make(ComposeSystem.Site site) throws IOException;
    }

    /** Moves the store of a place into the project of these files. */
    public static ComposeProject of(Place place, ComposeChoice choice) throws IOException {
        return of(place, choice, null);
    }

    /** @param read the roles of these files, if the caller has them */
    public static ComposeProject of(Place place, ComposeChoice choice, @Nullable Roles read) throws IOException {
        List<String> nodes = choice.nodes();
        Contents contents = place.inContainers(nodes);
        Engine engine = Engine.find();
        Roles roles = read == null ? Roles.of(engine, choice.files()) : read;
        if (!choice.allowsPrivileged()) {
            roles.refusePrivileged(ComposeChoice.PRIVILEGED);
        }
        ProjectLayout layout = new ProjectLayout(roles, contents.known());
        Set<String> said = ConcurrentHashMap.newKeySet();
        Consumer<String> told =
                line -> Stream.of(line).filter(said::add).forEach(once -> System.err.println("compose  " + once));
        roles.notes().forEach(told);
        List<String> chosen = nodes;
        if (!layout.doubtful().isEmpty()) {
            chosen = new Trial(engine, roles, contents, told).nodes(layout.entries(layout.nodes()), layout.doubtful());
            layout = new ProjectLayout(roles, contents.known().withNodes(chosen));
        }
        SystemDescription description = place.store().description();
        told.accept((description == null ? Places.MINOS : description.name()) + ": " + layout);
        if (description != null) {
            contents = new Contents(contents.known(), layout.restricted(contents.traits(), told), contents.maker());
        }
        return new ComposeProject(place.store(), contents, engine, layout, choice.arguments(chosen), told);
    }

    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Links links) throws IOException {
        if (scenario.nodes() != fixedNodes()) {
            throw new IOException(scenario.name() + " needs " + scenario.nodes()
                    + " nodes, but the Compose project has " + fixedNodes() + ".");
        }
        Files.write(directory.compose(), arguments);
        SystemDescription description = store.description();
        if (description != null) {
            Files.writeString(directory.system(), description.copy());
        }
        return make(directory.nodes());
    }

    /** @param logs gets a directory for each container */
    public SystemUnderTest make(Path logs) throws IOException {
        return contents.maker().make(new ComposeSystem.Site(engine, layout, logs, told));
    }

    @Override
    public Fitting fitting() {
        SystemDescription description = store.description();
        return new Fitting(
                store.fitting().readModes(),
                description == null ? contents.traits() : FaultSupport.restricted(contents.traits(), description.log()),
                Set.of(),
                layout.nodes().size());
    }

    /** The project decides the node options, so they are not checked. */
    @Override
    public Scenario read(Path file) throws IOException {
        return ScenarioFile.read(file, fitting().readModes());
    }

    @Override
    public List<String> services() {
        return layout.others();
    }

    @Override
    public List<String> coordinators() {
        return layout.others().stream()
                .filter(id -> Set.of("coordinator", "arbiter", "sentinel").contains(layout.role(id)))
                .filter(layout::hasAddress)
                .toList();
    }

    @Override
    public boolean sharesClusters() {
        return true;
    }

    @Override
    public Scenario fitted(Scenario scenario, Consumer<String> leftOut) {
        Scenario fitted = Place.super.fitted(scenario, leftOut);
        Place.require(fitted, new ContainerFaults()::obstacle);
        return fitted;
    }

    @Override
    public Place on(HostsFile hosts) {
        throw new UnusableException("--compose runs on this machine: omit --hosts.");
    }
}
