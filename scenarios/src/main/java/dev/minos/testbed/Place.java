package dev.minos.testbed;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.internal.language.Services;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.hosts.HostsFile;
import dev.minos.testbed.fit.Fitting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A store at a place where its nodes run. The place makes clusters, limits their size and decides which faults exist. */
public interface Place {
    Store store();

    /** A cluster that has not started. The directory gets what {@link Places#ofRun} needs to find this place again. */
    SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Links links) throws IOException;

    /** What the store offers here, and so what a scenario has to do without. */
    default Fitting fitting() {
        return store().fitting();
    }

    default Scenario read(Path file) throws IOException {
        return store().read(file);
    }

    /** The size of every cluster; 0 if the scenario decides. */
    default int fixedNodes() {
        return fitting().nodes();
    }

    default int mostNodes() {
        return Integer.MAX_VALUE;
    }

    /** The targets of faults beside the nodes. */
    default List<String> services() {
        return List.of();
    }

    /** Those of the {@link #services} that take part in choosing a leader. */
    default List<String> coordinators() {
        return List.of();
    }

    /** Whether the nodes are processes that Minos starts and wires on this machine, so that namespaces add faults. */
    default boolean isLocal() {
        return false;
    }

    /** Whether two clusters can be trusted to run at once without meeting, although the user has not said so. */
    default boolean isolatesClusters() {
        return false;
    }

    /** Whether the nodes work only inside network namespaces. */
    default boolean needsNamespaces() {
        return false;
    }

    /** Whether Minos carries the messages of the nodes, which count from {@code n0} and report no leader. */
    default boolean carriesMessages() {
        return false;
    }

    /** Whether consecutive scenarios of a suite may share a cluster. */
    default boolean sharesClusters() {
        return false;
    }

    /** Why a fault is left out here although the store's capabilities allow it, as the rest of a sentence; or null. */
    default @Nullable String obstacle(Fault fault) {
        return null;
    }

    /** Why faults with these needs cannot be injected, with a remedy; null if they can, or if only a cluster can tell. */
    default @Nullable String obstacle(Set<Need> needs) {
        return null;
    }

    /**
     * The scenario as it can run here; each part that had to be left out is told.
     *
     * @throws Fitting.UnfitException when nothing worth running is left of it
     */
    default Scenario fitted(Scenario scenario, Consumer<String> told) {
        require(scenario, fault -> Services.problem(fault, services()));
        Fitting.Fitted fitted = fitting().of(UpgradeOptions.fitted(scenario, this), this::obstacle);
        fitted.leftOut().forEach(told);
        return fitted.scenario();
    }

    /** The same store on these hosts. */
    default Place on(HostsFile hosts) {
        return new SshHosts(this, hosts);
    }

    /** How the same store runs in the containers of a Compose project. */
    default ComposeProject.Contents inContainers(List<String> nodes) {
        return store().inContainers(nodes);
    }

    /** @param obstacles the rest of a sentence about a fault that cannot be injected, or null */
    static void require(Scenario scenario, Function<Fault, @Nullable String> obstacles) {
        for (Fault fault : scenario.faults()) {
            String obstacle = obstacles.apply(fault);
            if (obstacle != null) {
                throw new Fitting.UnfitException("'" + fault.line() + "' of " + scenario.name() + " " + obstacle);
            }
        }
    }
}
