package dev.minos.scenario.internal.workload.txn;

import dev.minos.history.Operation;
import dev.minos.scenario.WorkloadKind;
import dev.minos.system.Capability;
import dev.minos.system.Transaction;
import java.util.Set;

/**
 * A workload whose only operation is {@code MODE-txn}. Every mode has keys of its own and is checked alone: weak
 * transactions that wrote the keys of a strong mode would cause anomalies there.
 */
interface TransactionWorkload extends WorkloadKind {
    @Override
    default Set<String> operations() {
        return Set.of();
    }

    @Override
    default Set<String> modalOperations() {
        return Set.of(Transaction.F);
    }

    @Override
    default boolean writes(String operation) {
        return !operation.equals(Operation.READ);
    }

    @Override
    default Set<Capability> needs() {
        return Set.of(Capability.TRANSACTIONS);
    }

    /** A transaction cannot span Raft groups. */
    @Override
    default boolean needsOneLog() {
        return true;
    }
}
