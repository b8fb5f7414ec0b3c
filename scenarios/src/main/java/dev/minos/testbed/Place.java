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

    /**
     * Creates a cluster without starting it, and writes to the directory what {@link Places#ofRun} needs to find this
     * place again.
     */
    SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Links links) throws IOException;

    /** Returns what the store offers at this place, which decides what a scenario must leave out. */
    default Fitting fitting() {
        return store().fitting();
    }

    default Scenario read(Path file) throws IOException {
        return store().read(file);
    }

    /** Returns the size that every cluster must have, or 0 if the scenario decides. */
    default int fixedNodes() {
        return fitting().nodes();
    }

    default int mostNodes() {
        return Integer.MAX_VALUE;
    }

    /** Returns the services beside the nodes that faults can target. */
    default List<String> services() {
        return List.of();
    }

    /** Returns the {@link #services} that take part in choosing a leader. */
    default List<String> coordinators() {
        return List.of();
    }

    /**
     * Returns whether the nodes are processes that Minos starts and wires on this machine, so that namespaces add
     * faults.
     */
    default boolean isLocal() {
        return false;
    }

    /** Returns whether two clusters can run at once without interfering, even if the user has not said so. */
    default boolean isolatesClusters() {
        return false;
    }

    /** Returns whether the nodes work only inside network namespaces. */
    default boolean needsNamespaces() {
        return false;
    }

    /** Returns whether Minos carries the messages of the nodes, which count from {@code n0} and report no leader. */
    default boolean carriesMessages() {
        return false;
    }

    /** Returns whether consecutive scenarios of a suite may share a cluster. */
    default boolean sharesClusters() {
        return false;
    }

    /**
     * Returns why this place leaves out a fault that the store's capabilities allow, as the rest of a sentence, or
     * null.
     */
    default @Nullable String obstacle(Fault fault) {
        return null;
    }

    /**
     * Returns why faults with these needs cannot be injected, with a remedy. Returns null if they can, or if only a
     * running cluster can tell.
     */
    default @Nullable String obstacle(Set<Need> needs) {
        return null;
    }

    /**
     * Adapts a scenario to this place, and reports each part that it leaves out to {@code told}.
     *
     * @throws Fitting.UnfitException if nothing worth running is left
     */
    default Scenario fitted(Scenario scenario, Consumer<String> told) {
        require(scenario, fault -> Services.problem(fault, services()));
        Fitting.Fitted fitted = fitting().of(UpgradeOptions.fitted(scenario, this), this::obstacle);
        fitted.leftOut().forEach(told);
        return fitted.scenario();
    }

    /** Returns the place that runs this store on these hosts. */
    default Place on(HostsFile hosts) {
        return new SshHosts(this, hosts);
    }

    /** Returns how this store runs in the containers of a Compose project. */
    default ComposeProject.Contents inContainers(List<String> nodes) {
        return store().inContainers(nodes);
    }

    /** @param obstacles returns why a fault cannot be injected, as the rest of a sentence about it, or null */
    static void require(Scenario scenario, Function<Fault, @Nullable String> obstacles) {
        for (Fault fault : scenario.faults()) {
            String obstacle = obstacles.apply(fault);
            if (obstacle != null) {
                throw new Fitting.UnfitException("'" + fault.line() + "' of " + scenario.name() + " " + obstacle);
            }
        }
    }
}
