package dev.minos.checker.benchmark;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Transactions of one to four steps, on registers or on lists. A full list is replaced by one with a new key. */
final class Transactions implements SimulatedObject {
    private static final int APPENDS_PER_KEY = 32;

    private final String update;
    private final long values;
    private final long[] updates;
    private final Map<Object, Object> store = new HashMap<>();

    private Transactions(String update, int keys, long values) {
        this.update = update;
        this.values = values;
        this.updates = new long[keys];
    }

    /** @param values how many different values a register takes */
    static Transactions ofRegisters(int keys, long values) {
        return new Transactions("w", keys, values);
    }

    static Transactions ofLists() {
        return new Transactions("append", 10, Long.MAX_VALUE);
    }

    @Override
    public Call request(int client, SplittableRandom random) {
        List<List<?>> steps = new ArrayList<>();
        for (int left = random.nextInt(1, 5); left > 0; left--) {
            int slot = random.nextInt(updates.length);
            long key = slot + (update.equals("w") ? 0 : updates[slot] / APPENDS_PER_KEY * updates.length);
            steps.add(random.nextBoolean() ? step("r", key, null) : step(update, key, 1 + updates[slot]++ % values));
        }
        return new Call("txn", steps);
    }

    private static List<?> step(String f, Object key, @Nullable Object value) {
        return Arrays.asList(new Keyword(f), key, value);
    }

    @Override
    public Object apply(Call call) {
        List<List<?>> results = new ArrayList<>();
        for (Object one : (List<?>) Objects.requireNonNull(call.argument)) {
            List<?> step = (List<?>) one;
            Object key = step.get(1);
            Object value = step.get(2);
            if (value != null) {
                store.put(key, update.equals("w") ? value : appended(store.get(key), value));
            }
            results.add(value == null ? step("r", key, store.get(key)) : step);
        }
        return results;
    }

    private static List<Object> appended(@Nullable Object list, Object element) {
        List<Object> longer = new ArrayList<>(list == null ? List.of() : (List<?>) list);
        longer.add(element);
        return longer;
    }

    @Override
    public List<Call> violation() {
        Call first = applied(step(update, 0L, 1_000_000_001L));
        Call stale = applied(step("r", 0L, null));
        return List.of(first, applied(step(update, 0L, 1_000_000_002L)), stale);
    }

    private Call applied(List<?> step) {
        Call call = new Call("txn", List.of(step));
        return call.returning(apply(call));
    }
}
