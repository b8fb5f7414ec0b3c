package dev.minos.testbed.fit;

import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Targets;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.FaultLineCheck;
import dev.minos.system.Capability;
import java.util.function.Consumer;

/** Fits a scenario to a system whose clusters have a fixed size. */
public final class ClusterSize {
    private ClusterSize() {}

    /** Returns the scenario on so many nodes, without the faults that need more. */
    public static Scenario of(Scenario scenario, int nodes, Consumer<String> leftOut) {
        if (scenario.nodes() != nodes) {
            leftOut.accept("its cluster size of " + scenario.nodes() + " (the system has 'nodes: " + nodes + "')");
        }
        return FaultOmission.of(
                scenario.withNodes(nodes),
                line -> nodes == 1 ? aimedAtTheOnlyNode(line) : line,
                fault -> FaultLineCheck.problem(fault.line(), nodes) == null && (nodes > 1 || !needsPeers(fault)),
                leftOut);
    }

    /**
     * Returns the line with the only node in place of the leader. A single node is the leader, whether it says so or
     * not.
     */
    private static String aimedAtTheOnlyNode(String line) {
        Fault fault = Fault.parse(line);
        return needsPeers(fault) || !Targets.dependOnALeader(fault)
                ? line
                : line.replaceFirst("(?<=\\s)(first-)?leader(?=\\s|$)", "n1");
    }

    private static boolean needsPeers(Fault fault) {
        return FaultKind.of(fault).impact().isOnLinks() || Capability.MEMBERSHIP.equals(FaultSupport.needed(fault));
    }
}
