package dev.minos.scenario.internal.workload.txn;

import dev.minos.checker.txn.TransactionModel;
import dev.minos.scenario.WorkloadKind;
import dev.minos.yaml.YamlMap;

/** Transactions that append unique elements to lists. A read of a list shows the order of all its appends. */
public record ListAppendWorkload(TransactionSize size) implements IsolationWorkload {
    public ListAppendWorkload() {
        this(TransactionSize.DEFAULT);
    }

    @Override
    public TransactionModel model() {
        return TransactionModel.LIST_APPEND;
    }

    @Override
    public String description() {
        return "Transactions that read and append to lists, checked against an isolation level.";
    }

    @Override
    public WorkloadKind with(YamlMap workload) {
        return new ListAppendWorkload(TransactionSize.of(workload));
    }
}
