package example;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The clients of one run of {@link TransferWorkload}. */
final class TransferClients implements WorkloadClients {
    private final WorkloadRun run;
    private final int balance;
    private final List<String> accounts;

    TransferClients(WorkloadRun run, int balance) {
        this.run = run;
        this.balance = balance;
        this.accounts =
                IntStream.range(0, run.workload().keys()).mapToObj(i -> "a" + i).toList();
    }

    @Override
    public void setUp(ClientSession session) {
        for (String account : accounts) {
            Reply reply = session.execute(new Request.Write(account, String.valueOf(balance)));
            if (reply.outcome() != Outcome.OK) {
                throw new IllegalStateException("cannot open the account " + account + ": " + reply.error());
            }
        }
    }

    @Override
    public Client client(ClientSession session) {
        return operation -> session.execute(
                operation.name().equals("transfer")
                        ? transfer(session.random())
                        : new Requests.ReadAll(accounts, operation.mode()));
    }

    private Request transfer(SplittableRandom random) {
        int from = random.nextInt(accounts.size());
        int to = (from + random.nextInt(1, accounts.size())) % accounts.size();
        return new Requests.Transfer(accounts.get(from), accounts.get(to), random.nextInt(1, 10));
    }

    /** A last read in each mode shows the checker what the final transfers left behind. */
    @Override
    public List<String> finish(ClientSession session) throws InterruptedException {
        List<String> failures = new ArrayList<>();
        for (String mode : run.workload().readModes()) {
            String failure = run.settle(() -> {
                Reply reply = session.execute(new Requests.ReadAll(accounts, mode));
                return reply.outcome() == Outcome.OK ? null : "the final " + mode + " read fails: " + reply.error();
            });
            if (failure != null) {
                failures.add(failure);
            }
        }
        return failures;
    }
}
