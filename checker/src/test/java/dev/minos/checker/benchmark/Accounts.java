package dev.minos.checker.benchmark;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A bank. The violation is a read in the middle of a transfer. */
final class Accounts implements SimulatedObject {
    private static final Keyword FROM = new Keyword("from");
    private static final Keyword TO = new Keyword("to");
    private static final Keyword AMOUNT = new Keyword("amount");
    private static final int ACCOUNTS = 8;
    private static final long BALANCE = 100_000;
    static final long TOTAL = ACCOUNTS * BALANCE;

    private final Map<Object, Long> balances = new LinkedHashMap<>();

    Accounts() {
        for (long account = 0; account < ACCOUNTS; account++) {
            balances.put(account, BALANCE);
        }
    }

    @Override
    public Call request(int client, SplittableRandom random) {
        if (random.nextBoolean()) {
            return new Call("read", null);
        }
        Map<Keyword, Long> transfer = new LinkedHashMap<>();
        long from = random.nextLong(ACCOUNTS);
        transfer.put(FROM, from);
        transfer.put(TO, (from + random.nextLong(1, ACCOUNTS)) % ACCOUNTS);
        transfer.put(AMOUNT, random.nextLong(1, 6));
        return new Call("transfer", transfer);
    }

    @Override
    public @Nullable Object apply(Call call) {
        if (call.argument instanceof Map<?, ?> transfer && transfer.get(AMOUNT) instanceof Long amount) {
            balances.merge(transfer.get(FROM), -amount, Long::sum);
            balances.merge(transfer.get(TO), amount, Long::sum);
            return null;
        }
        return new LinkedHashMap<>(balances);
    }

    @Override
    public List<Call> violation() {
        Map<Object, Long> skewed = new LinkedHashMap<>(balances);
        skewed.merge(0L, -1L, Long::sum);
        return List.of(new Call("read", null).returning(skewed));
    }
}
