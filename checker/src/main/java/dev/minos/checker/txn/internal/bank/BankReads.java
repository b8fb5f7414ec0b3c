package dev.minos.checker.txn.internal.bank;

import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The ok reads of a bank history, numbered in the order of their invocations. Immutable. */
public final class BankReads {
    private static final int MOST_ODD_ACCOUNTS = 5;
    private static final Set<String> ENDS_OF_TRANSFER = Set.of(":from", ":to", "from", "to");

    private final History history;
    private final int[] rows;

    /** The rows of the transfers that may have taken effect. */
    private final int[] transfers;

    private final List<@Nullable BigDecimal> totals = new ArrayList<>();

    /** By the text of an account, since JSON has only strings as keys: how many reads have it, and the first of them. */
    private final Map<String, int[]> accounts = new LinkedHashMap<>();

    private int withAccounts;

    public BankReads(History history, SearchBudget budget) {
        this.history = history;
        rows = IntStream.range(0, history.size())
                .filter(row ->
                        history.outcome(row) == Outcome.OK && history.f(row).equals(Operation.READ))
                .toArray();
        transfers = IntStream.range(0, history.size())
                .filter(row ->
                        history.outcome(row) != Outcome.FAIL && history.f(row).equals("transfer"))
                .toArray();
        for (int row : rows) {
            budget.step();
            Balances read = Balances.of(history, row);
            totals.add(read.total());
            withAccounts += read.byAccount().isEmpty() ? 0 : 1;
            for (Object account : read.byAccount().keySet()) {
                accounts.computeIfAbsent(name(account), first -> new int[] {0, read.index()})[0]++;
            }
        }
    }

    private static String name(@Nullable Object account) {
        String text = String.valueOf(account);
        return text.startsWith(":") ? text.substring(1) : text;
    }

    public int size() {
        return rows.length;
    }

    public Balances get(int read) {
        return Balances.of(history, rows[read]);
    }

    public boolean has(int read, @Nullable BigDecimal total) {
        return total != null && totals.get(read) != null && total.compareTo(totals.get(read)) == 0;
    }

    /**
     * The total that the bank began with, as far as the reads tell; null if none has a total. That is the total of a read
     * before all transfers, or an early one that prevailed until the most common took over, or else the most common. An early
     * total counts only if it is settled, because one read during a transfer may be the wrong one itself.
     */
    public @Nullable BigDecimal initialTotal() {
        int[] whole = IntStream.range(0, size())
                .filter(read -> totals.get(read) != null)
                .toArray();
        if (whole.length == 0) {
            return null;
        }
        if (transfers.length > 0 && history.completed(rows[whole[0]]) < history.invoked(transfers[0])) {
            return totals.get(whole[0]);
        }
        Map<@Nullable BigDecimal, Integer> counts = new LinkedHashMap<>();
        IntStream.of(whole).forEach(read -> counts.merge(totals.get(read), 1, Integer::sum));
        int most = Collections.max(counts.values());
        int common = IntStream.of(whole)
                .filter(read -> counts.getOrDefault(totals.get(read), 0) == most)
                .findFirst()
                .orElseThrow();
        for (int i = 0; whole[i] < common; i++) {
            BigDecimal early = totals.get(whole[i]);
            if (has(whole[i + 1], early) || overlapsNoTransfer(rows[whole[i]])) {
                return prevails(early, totals.get(common)) ? early : totals.get(common);
            }
        }
        return totals.get(common);
    }

    /**
     * Whether most reads have the early total rather than the common one, up to the last that has it. A stale or skewed read
     * around a lasting change does not undo that. Reads that overlap the last one may be on either side of the change.
     */
    private boolean prevails(@Nullable BigDecimal early, @Nullable BigDecimal common) {
        int[] own = IntStream.range(0, size()).filter(read -> has(read, early)).toArray();
        int last = history.invoked(rows[own[own.length - 1]]);
        return own.length
                > IntStream.range(0, size())
                        .filter(read -> has(read, common) && history.completed(rows[read]) < last)
                        .count();
    }

    /** False in a history without transfers, in which nothing could have changed the total. */
    private boolean overlapsNoTransfer(int row) {
        return transfers.length > 0
                && IntStream.of(transfers)
                        .takeWhile(transfer -> history.invoked(transfer) < history.completed(row))
                        .allMatch(transfer -> history.ended(transfer) < history.invoked(row));
    }

    /** The first read with a total; without one, an operation which shows that there are accounts. Null if none does. */
    public @Nullable Evidence firstWitness(@Nullable BigDecimal total) {
        for (int read = 0; read < size(); read++) {
            if (total == null ? !get(read).byAccount().isEmpty() : has(read, total)) {
                return get(read).fact();
            }
        }
        for (int row : transfers) {
            if (history.outcome(row) == Outcome.OK && !Responses.isDeclined(history.operation(row))) {
                return new Evidence(
                        "a transfer by process " + history.process(row) + " succeeded, so there are accounts",
                        List.of(history.index(row)));
            }
        }
        return null;
    }

    /** Refuses a function other than read that returns balances, because the check would leave them out. */
    public static void refuseOtherReads(History history) {
        for (int row = 0; row < history.size(); row++) {
            String f = history.f(row);
            if (f.equals(Operation.READ) || f.equals("transfer") || history.result(row) == history.argument(row)) {
                continue;
            }
            Object result = history.values().get(history.result(row));
            if (result instanceof Map || result instanceof List) {
                throw new IllegalArgumentException("the model bank has no operation \"" + f + "\" (index "
                        + history.index(row) + "); it has read and transfer");
            }
        }
    }

    /** Names the first transfer that may have taken effect, unless a read had completed before it began. */
    public static @Nullable String earlyTransfer(History history) {
        int firstRead = History.NEVER;
        for (int row = 0; row < history.size() && history.invoked(row) < firstRead; row++) {
            if (history.f(row).equals("transfer") && history.outcome(row) != Outcome.FAIL) {
                return "no read precedes #" + history.index(row) + " transfer, so an early loss would go unnoticed";
            } else if (history.f(row).equals(Operation.READ) && history.outcome(row) == Outcome.OK) {
                firstRead = Math.min(firstRead, history.completed(row));
            }
        }
        return null;
    }

    /** A map is no refusal: Jepsen's completions repeat the transfer, and some add fields to it. */
    private boolean mayBeRefused(int row) {
        Object result = history.result(row) == history.argument(row)
                ? null
                : history.values().get(history.result(row));
        return result != null && !(result instanceof Map) && !Responses.isAcknowledgement(result);
    }

    /** A warning about the first transfer whose result may be a refusal; null if there is none. */
    public @Nullable String ignoredResult() {
        for (int row : transfers) {
            if (mayBeRefused(row)) {
                return "the model bank ignores the results of transfers, but #" + history.index(row) + " returned "
                        + Phrases.shortened(Phrases.value(history.operation(row).result()))
                        + "; record a transfer that moved nothing as fail";
            }
        }
        return null;
    }

    /** Warnings about the first few accounts that only some reads have, or only an ok transfer. */
    public List<String> oddAccounts() {
        Map<String, String> odd = new LinkedHashMap<>();
        accounts.forEach((account, reads) -> {
            if (reads[0] < withAccounts) {
                odd.put(account, "is in only " + reads[0] + " of " + withAccounts + " reads, first in #" + reads[1]);
            }
        });
        for (int row : transfers) {
            if (withAccounts > 0
                    && history.outcome(row) == Outcome.OK
                    && history.values().get(history.argument(row)) instanceof Map<?, ?> transfer) {
                transfer.forEach((field, account) -> {
                    if (ENDS_OF_TRANSFER.contains(String.valueOf(field)) && !accounts.containsKey(name(account))) {
                        odd.putIfAbsent(
                                name(account), "is in the transfer #" + history.index(row) + ", but in no read");
                    }
                });
            }
        }
        return odd.entrySet().stream()
                .limit(MOST_ODD_ACCOUNTS)
                .map(account -> "account " + Phrases.shortened(account.getKey()) + " " + account.getValue())
                .toList();
    }
}
