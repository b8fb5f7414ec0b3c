package dev.minos.scenario.internal.describe.workload.txn;

import dev.minos.checker.CheckResult;
import dev.minos.checker.txn.Bank;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.system.Guarantee;
import dev.minos.system.internal.spi.Range;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Transfers between accounts, and reads of all balances. It has no levels: a constant total does not prove one. */
public final class BankWorkload implements WorkloadProvider, Range.Declared {
    static final String OPEN = "open";
    static final String TRANSFER = "transfer";

    private static final String BALANCE = "balance";
    private static final int MOST_ACCOUNTS = 100;

    @Override
    public List<Range> ranges() {
        return List.of(new Range("keys", 2, 8, MOST_ACCOUNTS), new Range(BALANCE, 1, 20, 1_000_000));
    }

    @Override
    public WorkloadDefinition define(YamlMap settings) {
        if (settings.has("keys") && settings.number("keys", 2) > MOST_ACCOUNTS) {
            throw settings.mistake("keys", "One transaction reads all accounts: use at most " + MOST_ACCOUNTS + ".");
        }
        int balance = settings.number(BALANCE, 1, 20);
        return Transactions.workload("bank", "Transfers between accounts, whose total must stay constant.")
                .clients(run -> new BankClients(run, balance))
                .state((history, workload) -> new BankState(history, workload, balance))
                .checker(
                        "keep the total constant and no balance negative",
                        (history, context) -> check(history, context, balance))
                .vacuity((history, mode) -> vacuity(history, mode, balance))
                .requiredBy(BankWorkload::isRequiredBy)
                .setting(BALANCE, balance);
    }

    /**
     * Returns whether a claimed guarantee requires a pass, as those do that rule out both read skew and lost updates.
     */
    private static boolean isRequiredBy(Guarantee claim) {
        return switch (claim) {
            case LINEARIZABLE, STRICT_SERIALIZABLE, SERIALIZABLE, SNAPSHOT_ISOLATION, REPEATABLE_READ -> true;
            default -> false;
        };
    }

    private static CheckResult check(History history, CheckContext context, int balance) {
        History own = history.select(
                i -> context.mode().equals(history.mode(i)) && !history.f(i).equals(OPEN));
        Bank.Options options = Bank.Options.defaults();
        return Bank.check(
                context.claimed().impliesLinearizability() ? own : withoutReadsBeforeOpening(own),
                context.keys() == 0 ? options : options.withTotal((long) balance * context.keys()),
                context.options());
    }

    /**
     * Returns the history without the reads that found no account. A replica that restarts may go back to a snapshot
     * without any account, which only a real-time guarantee forbids. The last read stays, so that accounts which never
     * return are still reported.
     */
    private static History withoutReadsBeforeOpening(History history) {
        IntPredicate isRead =
                i -> history.outcome(i) == Outcome.OK && history.f(i).equals(Operation.READ);
        int last = IntStream.range(0, history.size()).filter(isRead).max().orElse(-1);
        return history.select(i -> i == last
                || !(isRead.test(i)
                        && history.values().get(history.result(i)) instanceof Map<?, ?> balances
                        && !balances.isEmpty()
                        && balances.values().stream().allMatch(Objects::isNull)));
    }

    /** Reads of the initial balances would be right whatever the store does with transfers. */
    private static @Nullable String vacuity(History history, String mode, int balance) {
        boolean committed = false;
        boolean seen = false;
        for (int i = 0; i < history.size() && !(committed && seen); i++) {
            if (history.outcome(i) == Outcome.OK && mode.equals(history.mode(i))) {
                committed |= history.f(i).equals(TRANSFER);
                seen |= history.f(i).equals(Operation.READ)
                        && history.values().get(history.result(i)) instanceof Map<?, ?> balances
                        && !balances.values().stream().filter(Objects::nonNull).allMatch(Long.valueOf(balance)::equals);
            }
        }
        if (!committed) {
            return "no " + mode + " transfer committed";
        }
        return seen ? null : "no " + mode + " read saw the effect of a transfer";
    }
}
