package dev.minos.scenario.internal.execute.reuse;

import dev.minos.fault.Need;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.host.Means;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Makes the cluster that a scenario needs, not yet started. */
public interface Systems {
    SystemUnderTest make(Scenario scenario, RunDirectory directory) throws IOException;

    /**
     * Returns why faults with these needs could not be injected into the clusters, with a remedy, or null if they can.
     */
    default @Nullable String obstacle(Set<Need> needs) {
        return Means.obstacle(needs);
    }

    /** Returns the secrets of the clusters, which no file of a run may have. */
    default Secrets secrets() {
        return Secrets.NONE;
    }

    /** Returns whether a fault can target the leader; if not, shrinking tries no such fault. */
    default boolean reportsLeader() {
        return true;
    }

    /**
     * Returns why disk faults may miss the store's data, or null if they reach it, or the nodes are no processes of
     * this machine. The first call may start a cluster, so the caller must have none running.
     *
     * @param directory gets a directory for that cluster
     * @param stopped whether the user has stopped the run
     */
    default @Nullable String diskDoubt(Scenario scenario, Path directory, BooleanSupplier stopped)
            throws IOException, InterruptedException {
        return null;
    }

    /**
     * Returns why a stall behind Minos' proxies need not be the store's, as a clause; null if it is. The call may run the
     * scenario again.
     *
     * @param run the directory of the run that stalled
     */
    default @Nullable String stallDoubt(RunDirectory run, BooleanSupplier stopped) throws IOException {
        return null;
    }

    /**
     * Is called when a cluster is ready, before any client starts. An exception ends the run.
     *
     * @param stopped whether the user has stopped the run
     */
    default void whenStarted(SystemUnderTest system, BooleanSupplier stopped) throws IOException {}

    /** Returns how the cluster behaved when it was new. Called after {@link #whenStarted}, before any client starts. */
    default Baseline baseline(SystemUnderTest system, Scenario scenario, BooleanSupplier stopped) {
        return Baseline.NONE;
    }

    /** Returns whether Minos has chosen the load of this scenario, and may therefore fit it to the store. */
    default boolean choosesLoad(Scenario scenario) {
        return false;
    }
}
