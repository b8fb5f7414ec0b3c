package dev.minos.testbed;

import dev.minos.drivers.maelstrom.NodeProgram;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Mechanism;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Rig;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.hosts.HostsFile;
import dev.minos.testbed.fit.FaultSupport;
import dev.minos.testbed.fit.Fitting;
import dev.minos.testbed.maelstrom.MaelstromWorkload;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Maelstrom's network: Minos carries every message of the nodes, so their faults need no namespaces. */
record CarriedMessages(Store store) implements Place {
    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Links links) throws IOException {
        return store.make(scenario, directory, seed, Rig.plain());
    }

    @Override
    public boolean carriesMessages() {
        return true;
    }

    @Override
    public @Nullable String obstacle(Fault fault) {
        return FaultKind.of(fault).mechanism() == Mechanism.FILES
                ? "needs a data directory, and Maelstrom nodes have none"
                : FaultSupport.obstacle(fault, NodeProgram.CAPABILITIES);
    }

    @Override
    public @Nullable String obstacle(Set<Need> needs) {
        return Set.of(Need.PACKETS).containsAll(needs) ? null : "Maelstrom nodes have no disk or clock faults";
    }

    @Override
    public Scenario fitted(Scenario scenario, Consumer<String> told) {
        if (!scenario.workload().kind().word().equals(MaelstromWorkload.WORD)) {
            throw new Fitting.UnfitException("a Maelstrom node program needs the workload 'maelstrom', which "
                    + scenario.name() + " does not have; use 'minos maelstrom'");
        }
        Place.require(scenario, fault -> obstacle(fault, NodeProgram.names(scenario.nodes())));
        for (Trigger trigger : scenario.triggers()) {
            String obstacle = FaultSupport.obstacle(trigger, NodeProgram.CAPABILITIES);
            if (obstacle != null) {
                throw new Fitting.UnfitException("a step of " + scenario.name() + " " + obstacle);
            }
        }
        return UpgradeOptions.fitted(scenario, this);
    }

    private @Nullable String obstacle(Fault fault, List<String> nodes) {
        String obstacle = obstacle(fault);
        try {
            if (obstacle == null) {
                // Which node an alias means shows only in the run.
                fault.resolve(new Scope(
                        nodes,
                        () -> null,
                        new Random(0),
                        alias -> nodes.get(alias.equals(Alias.IT) ? 0 : nodes.size() - 1)));
            }
            return obstacle;
        } catch (CannotInjectException e) {
            return "cannot be applied: " + e.getMessage();
        }
    }

    @Override
    public Place on(HostsFile hosts) {
        throw new UnusableException("Maelstrom node programs run on this machine: omit --hosts.");
    }
}
