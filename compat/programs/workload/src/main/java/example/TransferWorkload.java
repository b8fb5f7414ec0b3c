package example;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Clients move money between accounts and read all balances. Every read must add up to the initial total. */
public final class TransferWorkload implements WorkloadProvider {
    @Override
    public WorkloadDefinition define(YamlMap settings) {
        if (settings.has("keys") && settings.number("keys", 1) < 2) {
            throw settings.mistake("keys", "A transfer needs at least two accounts.");
        }
        int balance = settings.number("balance", 1, 100);
        return new WorkloadDefinition("transfers", "Transfers between accounts, whose total must stay constant.")
                .generator(List.of("transfer"), List.of("MODE-read"))
                .clients(run -> new TransferClients(run, balance))
                .checker("add up to the initial total", (history, context) -> check(history, context, balance))
                .vacuity(TransferWorkload::vacuity)
                .needs(Requests.TRANSFERS)
                .setting("balance", balance);
    }

    private static CheckResult check(History history, CheckContext context, int balance) {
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
    private static String vacuity(History history, String mode) {
        History transfers = history.select(i -> history.f(i).equals("transfer") && history.outcome(i) == Outcome.OK);
        return transfers.size() == 0 ? "no transfer succeeded" : null;
    }
}
