package dev.minos.scenario;

import dev.minos.system.Reply;
import java.util.List;

/**
 * The clients of one run. Minos calls {@link #setUp}, then {@link #client} for each client of the scenario, and {@link
 * #finish} at the end, all from one thread. An exception from any method ends the run as failed.
 */
@FunctionalInterface
public interface WorkloadClients {
    /** One client. It runs on a thread of its own. */
    @FunctionalInterface
    interface Client {
        /**
         * Performs and records one operation, which Minos has chosen at random from the mix of the client's group.
         * Minos calls this at the group's rate until the run ends.
         *
         * @return the reply; after a failure Minos waits briefly before the next call
         */
        Reply perform(OperationKind operation);

        /** Releases any resources that the client holds beside its session. */
        default void close() {}
    }

    /** Prepares the store before any client starts, for instance with initial balances. */
    default void setUp(ClientSession session) throws InterruptedException {}

    /** Creates the client that works through this session. */
    Client client(ClientSession session);

    /**
     * Makes the final reads, after all faults are healed and all clients have stopped. The checker sees the reads that
     * are recorded. A workload with a {@link WorkloadDefinition#state} needs no final reads: Minos reads that state
     * afterwards.
     *
     * @return liveness failures of the system, a phrase each, such as a read that still fails; any of them fails the
     *     run
     */
    default List<String> finish(ClientSession session) throws InterruptedException {
        return List.of();
    }
}
