package dev.minos.scenario.internal.describe.workload.txn;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.state.LossProof;
import dev.minos.scenario.internal.describe.state.Recorded;
import dev.minos.scenario.internal.describe.state.Sum;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The accounts that the bank workload has stored. One transaction reads all accounts of a mode, so they count as one
 * key of this state.
 */
final class BankState implements WorkloadState {
    private final Workload workload;
    private final int balance;
    private final LossProof transfers;
    /** The transaction that opened the accounts of each key. */
    private final Map<String, Operation> openings = new LinkedHashMap<>();

    BankState(History history, Workload workload, int balance) {
        this.workload = workload;
        this.balance = balance;
        this.transfers = new LossProof(history, Set.of(BankWorkload.TRANSFER), BankState::changes);
        for (int i = 0; i < history.size(); i++) {
            if (history.f(i).equals(BankWorkload.OPEN) && history.outcome(i) == Outcome.OK) {
                openings.put(keyOf(history.mode(i)), history.operation(i));
            }
        }
    }

    private static Stream<LossProof.Write> changes(Operation transfer) {
        return transfer.argument() instanceof Map<?, ?> parts && parts.get("amount") instanceof Long amount
                ? Stream.of(
                        new LossProof.Write(transfer, String.valueOf(parts.get("from")), -amount),
                        new LossProof.Write(transfer, String.valueOf(parts.get("to")), amount))
                : Stream.empty();
    }

    private static String keyOf(@Nullable String mode) {
        return "the " + mode + " accounts";
    }

    private Operation opening(String key) {
        return Objects.requireNonNull(openings.get(key));
    }

    private List<String> accounts(String key) {
        return Recorded.rows(opening(key).argument())
                .map(step -> String.valueOf(step.get(1)))
                .toList();
    }

    @Override
    public List<String> keys(String mode) {
        return Stream.of(keyOf(mode)).filter(openings::containsKey).toList();
    }

    @Override
    public Read read(WorkloadRun run, String key, String mode) {
        return BankClients.readOf(accounts(key), mode);
    }

    @Override
    public List<Operation> lacks(String key, @Nullable Object value) {
        String account = wrongAccount(key, value);
        if (account == null) {
            return List.of();
        }
        List<Operation> lacking =
                held(value, account) instanceof Long number ? sum(account).lacks(number) : List.of();
        return !lacking.isEmpty()
                ? lacking
                : Stream.concat(Stream.of(opening(key)), transfers.acknowledged(account, any -> true).stream())
                        .toList();
    }

    /** Returns an account that is absent or whose balance its transfers do not explain, or null if there is none. */
    private @Nullable String wrongAccount(String key, @Nullable Object value) {
        return accounts(key).stream()
                .filter(account -> held(value, account) == null
                        || (!mayLoseUpdates(opening(key))
                                && held(value, account) instanceof Long number
                                && !sum(account).allows(number)))
                .findFirst()
                .orElse(null);
    }

    private boolean mayLoseUpdates(Operation opening) {
        return !workload.kind().isRequiredBy(workload.guarantee(String.valueOf(opening.mode())));
    }

    private Sum sum(String account) {
        return Sum.of(balance, transfers.changes(account));
    }

    private static @Nullable Object held(@Nullable Object value, String account) {
        return value instanceof Map<?, ?> balances ? Values.canonical(balances.get(account)) : null;
    }

    @Override
    public Request write(String key, String mode) {
        return new Transaction(List.of(Transaction.Step.write(key, 1)), mode);
    }

    @Override
    public List<?> unwritten(Invocation operation, @Nullable Object result) {
        return operation.f().equals(Operation.READ) && result instanceof Map<?, ?> balances
                ? balances.values().stream().filter(String.class::isInstance).toList()
                : List.of();
    }

    @Override
    public String describe(String key, @Nullable Object value) {
        String account = String.valueOf(wrongAccount(key, value));
        return held(value, account) instanceof Long number
                ? account + " at " + sum(account).describe(number)
                : "no account " + account;
    }

    @Override
    public @Nullable String limitation() {
        return openings.values().stream()
                .filter(this::mayLoseUpdates)
                .map(opening -> opening.mode()
                        + " transactions may lose updates, so their balances cannot show a lost transfer")
                .findFirst()
                .orElse(null);
    }

    /** Returns a deposit to each account of the transfer, because a deposit cannot fail for a low balance. */
    @Override
    public List<Request> writeAgain(WorkloadRun run, Operation write, long number) {
        return changes(write)
                .<Request>map(change -> new Transaction(
                        List.of(Transaction.Step.add(change.key(), number)), String.valueOf(write.mode())))
                .toList();
    }
}
