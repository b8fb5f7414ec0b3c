package dev.minos.scenario.internal.workload.txn;

import dev.minos.checker.CheckResult;
import dev.minos.checker.txn.Bank;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Guarantee;
import dev.minos.yaml.YamlMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Transfers between accounts, and reads of all balances. It has no levels: a constant total does not prove one.
 *
 * @param balance the initial balance of each account
 */
public record BankWorkload(int balance) implements TransactionWorkload {
    static final String OPEN = "open";
    static final String TRANSFER = "transfer";

    private static final String BALANCE = "balance";
    private static final int MOST_ACCOUNTS = 100;

    public BankWorkload() {
        this(20);
    }

    @Override
    public String word() {
        return "bank";
    }

    @Override
    public String description() {
        return "Transfers between accounts, whose total must stay constant.";
    }

    @Override
    public Map<String, String> settings() {
        return Map.of(BALANCE, String.valueOf(balance));
    }

    @Override
    public WorkloadKind with(YamlMap workload) {
        if (workload.has("keys") && workload.number("keys", 2) > MOST_ACCOUNTS) {
            throw workload.mistake("keys", "One transaction reads all accounts: use at most " + MOST_ACCOUNTS + ".");
        }
        return new BankWorkload(workload.number(BALANCE, 1, balance));
    }

    /** These rule out both read skew and lost updates. */
    @Override
    public boolean isRequiredBy(Guarantee claim) {
        return switch (claim) {
            case LINEARIZABLE, STRICT_SERIALIZABLE, SERIALIZABLE, SNAPSHOT_ISOLATION, REPEATABLE_READ -> true;
            default -> false;
        };
    }

    @Override
    public String claim(String mode) {
        return "keep the total constant and no balance negative";
    }

    @Override
    public WorkloadClients clients(WorkloadRun run) {
        return new BankClients(run, balance);
    }

    @Override
    public CheckResult check(History history, CheckContext context) {
        History own = history.select(
                i -> context.mode().equals(history.mode(i)) && !history.f(i).equals(OPEN));
        Bank.Options options = Bank.Options.defaults();
        return Bank.check(own, context.keys() == 0 ? options : options.withTotal((long) balance * context.keys()));
    }

    /** Reads of the initial balances would be right whatever the store does with transfers. */
    @Override
    public @Nullable String vacuity(History history, String mode) {
        boolean committed = false;
        boolean seen = false;
        for (int i = 0; i < history.size() && !(committed && seen); i++) {
            if (history.outcome(i) == Outcome.OK && mode.equals(history.mode(i))) {
                committed |= history.f(i).equals(TRANSFER);
                seen |= history.f(i).equals(Operation.READ)
                        && history.values().get(history.result(i)) instanceof Map<?, ?> balances
                        && !balances.values().stream().allMatch(Long.valueOf(balance)::equals);
            }
        }
        if (!committed) {
            return "no " + mode + " transfer committed";
        }
        return seen ? null : "no " + mode + " read saw the effect of a transfer";
    }
}
