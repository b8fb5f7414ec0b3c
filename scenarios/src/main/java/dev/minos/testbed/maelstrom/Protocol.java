package dev.minos.testbed.maelstrom;

import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadDefinition;
import java.util.Map;

/** A workload of Maelstrom with messages of its own, which its clients send as {@code Rpc}s. Named in {@link Task}. */
interface Protocol {
    /**
     * The operations of every client, with their weights. Those in {@link MaelstromWorkload#MODE} are judged by the
     * definition's checker; a workload without any needs a guarantee.
     */
    Map<OperationKind, Integer> mix();

    /** Adds the generator, the clients, wrapped in {@link PacedClients}, and the checks. */
    WorkloadDefinition define(WorkloadDefinition workload, Settings settings);
}
