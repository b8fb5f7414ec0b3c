package dev.minos.scenario.internal.workload.txn;

import dev.minos.checker.txn.TransactionModel;
import dev.minos.scenario.WorkloadKind;
import dev.minos.yaml.YamlMap;

/** Transactions that write unique values. Each reads a key before it first writes it, which shows the order of writes. */
public record RwRegisterWorkload(TransactionSize size) implements IsolationWorkload {
    public RwRegisterWorkload() {
        this(TransactionSize.DEFAULT);
    }

    @Override
    public TransactionModel model() {
        return TransactionModel.RW_REGISTER;
    }

    @Override
    public String description() {
        return "Transactions that read and write registers, checked against an isolation level.";
    }

    @Override
    public WorkloadKind with(YamlMap workload) {
        return new RwRegisterWorkload(TransactionSize.of(workload));
    }
}
