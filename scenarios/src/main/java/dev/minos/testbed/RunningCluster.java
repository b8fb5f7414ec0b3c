package dev.minos.testbed;

import dev.minos.drivers.DrivenSystem;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.hosts.HostsFile;
import dev.minos.system.internal.host.Means;
import dev.minos.testbed.fit.Fitting;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A cluster that is already running. Its only faults are the commands of its system file. */
record RunningCluster(SystemDescription description) implements Place {
    @Override
    public Store store() {
        return new Store.Described(description);
    }

    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Links links) throws IOException {
        Store.keep(directory, description.obstacle(), description.copy());
        return new DrivenSystem(description);
    }

    @Override
    public int fixedNodes() {
        return description.endpoints().size();
    }

    @Override
    public @Nullable String obstacle(Fault fault) {
        return description.faultObstacle(fault);
    }

    @Override
    public @Nullable String obstacle(Set<Need> needs) {
        return Means.obstacle(needs);
    }

    @Override
    public Scenario fitted(Scenario scenario, Consumer<String> told) {
        if (scenario.breaks() && !description.hasFaultCommands()) {
            throw new Fitting.UnfitException(description.name() + " is an external cluster, and '" + scenario.name()
                    + "' injects faults; run a scenario without faults, such as 'healthy', or give commands"
                    + " under 'faults'");
        }
        Scenario fitted = Place.super.fitted(scenario, told);
        return scenario.breaks()
                ? fitted
                : fitted.withNodes(fixedNodes()).withClients(scenario.workload().clients());
    }

    @Override
    public Place on(HostsFile hosts) {
        throw new UnusableException("--hosts starts nodes, but this system is an external cluster.");
    }
}
