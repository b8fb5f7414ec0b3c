package dev.minos.scenario.internal.describe.workload.txn;

import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Values;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.state.LossProof;
import dev.minos.scenario.internal.describe.state.Recorded;
import dev.minos.scenario.internal.describe.state.RegisterState;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The lists or registers that transactions have written. Each mode has keys of its own. */
final class IsolationState implements WorkloadState {
    private final boolean ofLists;
    private final LossProof writes;
    private final Map<String, @Nullable String> modeByKey = new HashMap<>();

    IsolationState(History history, TransactionModel model) {
        ofLists = model == TransactionModel.LIST_APPEND;
        writes = new LossProof(
                history,
                Set.of(Transaction.F),
                transaction -> Recorded.rows(transaction.argument())
                        .filter(step -> !isRead(step))
                        .map(step -> {
                            String key = String.valueOf(step.get(1));
                            modeByKey.put(key, transaction.mode());
                            return new LossProof.Write(transaction, key, step.get(2));
                        }));
    }

    private static boolean isRead(List<?> step) {
        return "r".equals(step.get(0));
    }

    @Override
    public List<String> keys(String mode) {
        return RegisterState.shuffled(writes.keys().stream()
                .filter(key -> mode.equals(modeByKey.get(key)))
                .toList());
    }

    @Override
    public Read read(WorkloadRun run, String key, String mode) {
        Transaction read =
                new Transaction(List.of(ofLists ? Transaction.Step.readList(key) : Transaction.Step.read(key)), mode);
        return new Read(
                Invocation.of(read),
                session -> session.send(read),
                reply -> IsolationClients.withReads(read, reply),
                reply -> {
                    Object value =
                            Values.canonical(Transactions.results(read, reply).get(0));
                    return List.of().equals(value) ? null : value;
                });
    }

    @Override
    public List<Operation> lacks(String key, @Nullable Object value) {
        Set<?> present = Recorded.set(value);
        return ofLists
                ? writes.acknowledged(key, append -> !present.contains(append.value()))
                : writes.lost(key, Collections.singleton(value));
    }

    @Override
    public Request write(String key, String mode) {
        return change(key, mode, 1);
    }

    private Request change(String key, String mode, long value) {
        return new Transaction(
                List.of(ofLists ? Transaction.Step.append(key, value) : Transaction.Step.write(key, value)), mode);
    }

    @Override
    public List<?> unwritten(Invocation operation, @Nullable Object result) {
        return Recorded.rows(result)
                .filter(IsolationState::isRead)
                .flatMap(step -> writes.unwritten(step.get(1), Recorded.elements(step.get(2))).stream())
                .toList();
    }

    @Override
    public String describe(String key, @Nullable Object value) {
        return (value == null ? "no value" : ofLists ? "a list without its element" : "the older value " + value)
                + " in " + key;
    }

    @Override
    public List<Request> writeAgain(WorkloadRun run, Operation write, long number) {
        return Recorded.rows(write.argument())
                .filter(step -> !isRead(step))
                .map(step -> change(String.valueOf(step.get(1)), String.valueOf(write.mode()), number))
                .toList();
    }
}
