package dev.minos.scenario.internal.describe.workload.txn;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Transaction;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What all transaction workloads have in common. */
final class Transactions {
    private Transactions() {}

    /**
     * Returns a workload whose only operation is {@code MODE-txn}. Every mode has keys of its own and is checked alone:
     * weak transactions that wrote the keys of a strong mode would cause anomalies there.
     */
    static WorkloadDefinition workload(String name, String description) {
        return new WorkloadDefinition(name, description)
                .generator(List.of("MODE-" + Transaction.F), List.of())
                .paddedValues()
                .freshKeys()
                .needs(Capability.TRANSACTIONS);
    }

    /**
     * Returns the entries of a successful reply, one for each step.
     *
     * @throws IllegalStateException if the system's client does not follow the contract of {@link Transaction}
     */
    static List<?> results(Transaction transaction, Reply reply) {
        int steps = transaction.steps().size();
        if (reply.data() instanceof List<?> results && results.size() == steps) {
            return results;
        }
        throw new IllegalStateException("the reply to a transaction must be a list with one entry for each of its "
                + steps + " steps, but is " + reply.result());
    }

    /** Tries the nodes in turn, as some stores serve at one only; returns the last error, or null after a success. */
    static @Nullable String atAnyNode(WorkloadRun run, ClientSession session, Function<ClientSession, Reply> attempt)
            throws InterruptedException {
        return run.settle(() -> {
            String error = "the cluster has no members";
            for (String node : run.system().members()) {
                Reply reply = attempt.apply(session.at(node));
                if (reply.outcome() == Outcome.OK || run.isInterrupted()) {
                    return null;
                }
                error = String.valueOf(reply.error());
            }
            return error;
        });
    }
}
