package dev.minos.checker.txn;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.doubt.Doubts;
import dev.minos.checker.txn.internal.bank.Balances;
import dev.minos.checker.txn.internal.bank.BankReads;
import dev.minos.history.History;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks Jepsen's bank histories: transfers move money between accounts, so every {@code read} of all balances has the
 * same total. A read returns a map from accounts to balances, or a list of balances. The class is thread-safe.
 */
public final class Bank {
    private static final String WRONG_TOTAL = "wrong-total";
    private static final String INFERRED = "the total itself, which is inferred from the reads; state it with --total";

    /**
     * What the reads must show.
     *
     * @param total the sum of all balances; null to take it from the reads
     * @param negativeBalances whether a balance may be below zero
     */
    public record Options(@Nullable Long total, boolean negativeBalances) {
        /** Returns the default options, which allow any constant total and no negative balance. */
        public static Options defaults() {
            return new Options(null, false);
        }

        /** Returns a copy with a known total. */
        public Options withTotal(long known) {
            return new Options(known, negativeBalances);
        }
    }

    private Bank() {}

    /** Checks the history with {@link Options#defaults}. */
    public static CheckResult check(History history) {
        return check(history, Options.defaults());
    }

    /**
     * Finds the anomalies {@code nil-balance}, {@code wrong-total} and {@code negative-value}, at most one for each read.
     * A read without accounts has a wrong total. The result has the detail {@code total}, and {@code not checked} if that is inferred. It warns of an account that is not
     * in every read, and is unknown if nothing shows that there are accounts, or what the total was before the first transfer.
     *
     * @throws MalformedTransactionException if a read returned something other than balances or nil
     */
    public static CheckResult check(History history, Options options) {
        return check(history, options, CheckOptions.defaults());
    }

    /**
     * Checks the history like {@link #check(History, Options)}, with the timeout and the ignored doubts of
     * {@code limits}.
     */
    public static CheckResult check(History history, Options options, CheckOptions limits) {
        BankReads.refuseOtherReads(history);
        long start = System.nanoTime();
        CheckResult result = Doubts.applied(
                decide(history, options, limits),
                Duration.ofNanos(System.nanoTime() - start),
                history,
                limits,
                Doubts.Guarantee.BANK,
                (other, brief) -> decide(other, options, brief));
        List<String> total = result.details().get("total");
        if (result.validity() != Validity.VALID || options.total() != null || total == null) {
            return result;
        }
        String gap = result.operations() == 1
                ? "there is nothing to check: one read has no total to be compared with"
                : BankReads.earlyTransfer(history);
        var answers = List.of(
                new Doubt.Answer("--total " + total.get(0), Validity.VALID),
                new Doubt.Answer("--total with the right number", Validity.INVALID));
        String question = "was the total " + total.get(0) + " at the start?";
        return gap == null || limits.ignoredDoubts().contains(Doubt.Kind.NOTHING_OBSERVED)
                ? result
                : result.withDoubt(new Doubt(Doubt.Kind.NOTHING_OBSERVED, Validity.VALID, gap, question, answers));
    }

    private static CheckResult decide(History history, Options options, CheckOptions limits) {
        try {
            return check(history, options, SearchBudget.of(limits.timeout()));
        } catch (SearchBudget.Exceeded spent) {
            return CheckResult.unknown(spent.reason());
        }
    }

    private static CheckResult check(History history, Options options, SearchBudget budget) {
        BankReads reads = new BankReads(history, budget);
        if (reads.size() == 0) {
            return CheckResult.unknown("there is nothing to check: no read succeeded");
        }
        Long known = options.total();
        BigDecimal total = known == null ? reads.initialTotal() : BigDecimal.valueOf(known);
        // Unless the total is known, a wrong total is compared with the latest read that has the right one.
        Evidence reference = known == null ? reads.firstWitness(total) : null;
        if (known == null && reference == null) {
            return CheckResult.unknown("there is nothing to check: no read returned an account");
        }
        List<Anomaly> anomalies = new ArrayList<>();
        int right = History.NONE;
        for (int i = 0; i < reads.size(); i++) {
            if (anomalies.isEmpty()) {
                budget.step();
            }
            Anomaly anomaly = anomaly(reads.get(i), total, options);
            right = known == null && reads.has(i, total) ? i : right;
            if (anomaly != null && reference != null && anomaly.name().equals(WRONG_TOTAL)) {
                Evidence other =
                        right == History.NONE ? reference : reads.get(right).fact();
                anomalies.add(Anomaly.of(
                        WRONG_TOTAL, anomaly.description(), anomaly.evidence().get(0), other));
            } else if (anomaly != null) {
                anomalies.add(anomaly);
            }
        }
        CheckResult result = CheckResult.of(reads.size(), anomalies);
        for (String warning : reads.oddAccounts()) {
            result = result.withWarning(warning);
        }
        String ignored = reads.ignoredResult();
        if (ignored != null) {
            result = result.withWarning(ignored);
        }
        result = total == null ? result : result.withDetail("total", List.of(total.toPlainString()));
        return total == null || known != null ? result : result.withDetail("not checked", List.of(INFERRED));
    }

    private static @Nullable Anomaly anomaly(Balances read, @Nullable BigDecimal total, Options options) {
        if (read.byAccount().isEmpty()) {
            String expected = total == null ? "" : ", although the total is " + total.toPlainString();
            return named(WRONG_TOTAL, read, "no balances" + expected);
        }
        Anomaly negative = null;
        for (Map.Entry<?, ?> account : read.byAccount().entrySet()) {
            Object balance = account.getValue();
            if (balance == null) {
                return named("nil-balance", read, "no balance for account " + account.getKey());
            }
            if (!options.negativeBalances() && Balances.amount(balance).signum() < 0) {
                negative = named("negative-value", read, "a balance of " + balance + " in account " + account.getKey());
            }
        }
        BigDecimal sum = read.total();
        return sum == null || total == null || sum.compareTo(total) == 0
                ? negative
                : named(WRONG_TOTAL, read, "a total of " + sum.toPlainString() + ", not " + total.toPlainString());
    }

    private static Anomaly named(String name, Balances read, String what) {
        return Anomaly.of(name, "A read by process " + read.process() + " saw " + what + ".", read.fact());
    }
}
