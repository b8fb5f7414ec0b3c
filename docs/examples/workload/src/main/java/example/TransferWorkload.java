package example;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Capability;
import dev.minos.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Clients move money between accounts and read all balances. Every read must add up to the initial total.
 *
 * @param balance the initial balance of each account
 */
public record TransferWorkload(int balance) implements WorkloadKind {
    /** The default settings, for ServiceLoader. */
    public TransferWorkload() {
        this(100);
    }

    @Override
    public String word() {
        return "transfers";
    }

    @Override
    public String description() {
        return "Transfers between accounts, whose total must stay constant.";
    }

    /** {@code MODE-read} is available by default. */
    @Override
    public Set<String> operations() {
        return Set.of("transfer");
    }

    @Override
    public Set<Capability> needs() {
        return Set.of(Requests.TRANSFERS);
    }

    @Override
    public Map<String, String> settings() {
        return Map.of("balance", String.valueOf(balance));
    }

    @Override
    public WorkloadKind with(YamlMap workload) {
        if (workload.has("keys") && workload.number("keys", 1) < 2) {
            throw workload.mistake("keys", "A transfer needs at least two accounts.");
        }
        return new TransferWorkload(workload.number("balance", 1, balance));
    }

    @Override
    public WorkloadClients clients(WorkloadRun run) {
        return new TransferClients(run, balance);
    }

    @Override
    public String claim(String mode) {
        return "add up to the initial total";
    }

    @Override
    public CheckResult check(History history, CheckContext context) {
        long expected = (long) balance * context.keys();
        History reads = history.select(i -> context.mode().equals(history.mode(i)) && history.outcome(i) == Outcome.OK);
        List<Anomaly> anomalies = new ArrayList<>();
        for (int i = 0; i < reads.size(); i++) {
            Operation read = reads.operation(i);
            Map<?, ?> balances = (Map<?, ?>) read.result();
            long total = balances.values().stream().mapToLong(Long.class::cast).sum();
            if (total != expected) {
                anomalies.add(Anomaly.of(
                        "wrong-total",
                        "A " + context.mode() + " read saw a total of " + total + " instead of " + expected + ".",
                        Evidence.of("process " + read.process() + " read " + balances, read)));
            }
        }
        return CheckResult.of(reads.size(), anomalies);
    }

    /** Reads of the initial balances would be right whatever the store does with transfers. */
    @Override
    public String vacuity(History history, String mode) {
        History transfers = history.select(i -> history.f(i).equals("transfer") && history.outcome(i) == Outcome.OK);
        return transfers.size() == 0 ? "no transfer succeeded" : null;
    }
}
