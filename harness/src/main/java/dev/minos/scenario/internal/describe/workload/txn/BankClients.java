package dev.minos.scenario.internal.describe.workload.txn;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.system.Reply;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Step;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The clients of {@code bank}: half of their transactions are transfers. Nothing in here changes after the set-up. */
final class BankClients implements WorkloadClients {
    private static final int LARGEST_AMOUNT = 5;

    private final WorkloadRun run;
    private final int balance;
    private final Map<String, List<String>> accountsByMode = new HashMap<>();
    private int opened;

    BankClients(WorkloadRun run, int balance) {
        this.run = run;
        this.balance = balance;
    }

    @Override
    public void setUp(ClientSession session) throws InterruptedException {
        for (String mode : run.workload().readModes()) {
            String error = Transactions.atAnyNode(run, session, at -> open(at, mode));
            if (error == null) {
                error = run.settle(() -> missingAccounts(session, mode));
            }
            if (error != null && !run.isInterrupted()) {
                throw new IllegalStateException("cannot open the accounts for " + mode + " transactions: " + error);
            }
        }
    }

    /**
     * Opens the accounts of a mode. Every attempt uses new accounts: an indeterminate one could reset the balances at
     * any later time.
     */
    private Reply open(ClientSession session, String mode) {
        List<String> accounts = Stream.generate(() -> "a" + opened++)
                .limit(run.workload().keys())
                .toList();
        accountsByMode.put(mode, accounts);
        Transaction open = new Transaction(
                accounts.stream().map(account -> Step.write(account, balance)).toList(), mode);
        return session.record(
                new Invocation(BankWorkload.OPEN, null, open.argument(), mode),
                () -> session.send(open),
                reply -> null);
    }

    /**
     * Returns a clause about a node that does not return the accounts yet, or null. A snapshot from before the set-up
     * is no anomaly, so clients start only when no node returns one.
     */
    private @Nullable String missingAccounts(ClientSession session, String mode) {
        Transaction read = readOfAll(accounts(mode), mode);
        for (String node : run.system().members()) {
            Reply reply = session.at(node).send(read);
            if (reply.outcome() == Outcome.OK
                    && Transactions.results(read, reply).stream().anyMatch(Objects::isNull)) {
                return node + " does not return them";
            }
        }
        return null;
    }

    @Override
    public Client client(ClientSession session) {
        return operation -> {
            String mode = Objects.requireNonNull(operation.mode());
            return session.random().nextBoolean() ? transfer(session, mode) : read(session, mode);
        };
    }

    private Reply transfer(ClientSession session, String mode) {
        List<String> accounts = accounts(mode);
        SplittableRandom random = session.random();
        int first = random.nextInt(accounts.size());
        String from = accounts.get(first);
        String to = accounts.get((first + random.nextInt(1, accounts.size())) % accounts.size());
        long amount = 1L + random.nextInt(Math.min(balance, LARGEST_AMOUNT));
        Map<String, Object> argument = new LinkedHashMap<>();
        argument.put("from", from);
        argument.put("to", to);
        argument.put("amount", amount);
        Transaction transfer = new Transaction(List.of(Step.add(from, -amount), Step.add(to, amount)), mode);
        return session.record(
                new Invocation(BankWorkload.TRANSFER, null, argument, mode),
                () -> session.send(transfer),
                reply -> null);
    }

    private Reply read(ClientSession session, String mode) {
        WorkloadState.Read read = readOf(accounts(mode), mode);
        return session.record(read.invocation(), () -> read.send().apply(session), read.result());
    }

    static WorkloadState.Read readOf(List<String> accounts, String mode) {
        Transaction read = readOfAll(accounts, mode);
        Function<Reply, @Nullable Object> result = reply -> {
            List<?> results = Transactions.results(read, reply);
            Map<String, @Nullable Object> balances = new LinkedHashMap<>();
            for (int i = 0; i < results.size(); i++) {
                balances.put(accounts.get(i), results.get(i));
            }
            return balances;
        };
        return new WorkloadState.Read(
                new Invocation(Operation.READ, null, null, mode), session -> session.send(read), result, result);
    }

    private static Transaction readOfAll(List<String> accounts, String mode) {
        return new Transaction(accounts.stream().map(Step::read).toList(), mode);
    }

    private List<String> accounts(String mode) {
        return Objects.requireNonNull(accountsByMode.get(mode));
    }
}
