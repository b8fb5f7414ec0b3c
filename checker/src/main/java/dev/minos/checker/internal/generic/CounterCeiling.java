package dev.minos.checker.internal.generic;

import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.CounterModel;
import dev.minos.history.Operation;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Prunes the search of a counter whose adds all have one sign, here taken as positive. A read that has not taken effect
 * must see at least the present value plus the outstanding adds that precede the read. Without this test the search notices an
 * excess only at that read, and first tries every subset of the indeterminate adds.
 */
public final class CounterCeiling {
    private final ModelHistory h;
    private final long sign;
    /** The amount of each add, and 0 for a read. */
    private final long[] amount;
    /** The result of each read that returned a number, and {@link Long#MAX_VALUE} for any other operation. */
    private final long[] seen;
    /** For each moment, the highest value that later reads allow if no add that completes from then on has taken effect. */
    private final long[] ceiling;

    private CounterCeiling(ConfiguredModel<?> model, ModelHistory h, long[] amount, long sign) {
        this.h = h;
        this.amount = amount;
        this.sign = sign;
        this.seen = new long[h.size()];
        this.ceiling = new long[h.events.length + 1];
        ceiling[h.events.length] = Long.MAX_VALUE;
        for (int at = h.events.length - 1; at >= 0; at--) {
            int event = h.events[at];
            if (event >= 0) {
                Operation op = h.operations.get(event);
                seen[event] = model.observes(op) && op.result() instanceof Long value ? sign * value : Long.MAX_VALUE;
            }
            ceiling[at] = event < 0 ? ceiling[at + 1] - sign * amount[~event] : Math.min(ceiling[at + 1], seen[event]);
        }
    }

    /** Returns null unless the counter moves one way and cannot overflow. */
    public static @Nullable CounterCeiling of(ConfiguredModel<?> model, long initial, ModelHistory h) {
        CounterModel counter = new CounterModel();
        long[] amount = h.operations.stream()
                .mapToLong(op -> counter.observes(op) ? 0 : Objects.requireNonNull(counter.step(0L, op)))
                .toArray();
        long sign = Arrays.stream(amount).anyMatch(each -> each < 0) ? -1 : 1;
        double reach = Math.abs((double) initial)
                + sign * Arrays.stream(amount).asDoubleStream().sum();
        return reach < 0x1p61 && Arrays.stream(amount).allMatch(each -> Long.signum(each) != -sign)
                ? new CounterCeiling(model, h, amount, sign)
                : null;
    }

    /** Whether no linearization continues from this value; {@code open} has the open operations, and -1 in free slots. */
    boolean isExceeded(long value, int moment, int[] open, IntPredicate done) {
        long settled = sign * value;
        int horizon = moment;
        for (int op : open) {
            if (op >= 0 && done.test(op)) {
                horizon = amount[op] == 0 ? horizon : Math.max(horizon, h.completed[op]);
            } else if (op >= 0 && settled > seen[op]) {
                return true;
            }
        }
        for (int at = moment; at <= horizon; at++) {
            int event = h.events[at];
            if (event >= 0 && settled > seen[event]) {
                return true;
            }
            settled += event < 0 && (h.begun[~event] > moment || !done.test(~event)) ? sign * amount[~event] : 0;
        }
        return settled > ceiling[horizon + 1];
    }
}
