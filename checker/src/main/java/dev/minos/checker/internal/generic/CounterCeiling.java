package dev.minos.checker.internal.generic;

import dev.minos.checker.Model;
import dev.minos.checker.internal.model.CounterModel;
import dev.minos.history.Operation;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Prunes the search of a counter whose adds all have one sign, here taken as positive. An operation that reports the value and
 * has not taken effect must find at least the present value plus the outstanding adds that precede it. Without this test the
 * search notices an excess only at that operation, and first tries every subset of the indeterminate adds.
 */
public final class CounterCeiling {
    private final ModelHistory h;
    private final long sign;
    /** The amount of each add, and 0 for a read. */
    private final long[] amount;
    /** The value that each operation reports to have found, and {@link Long#MAX_VALUE} for any other operation. */
    private final long[] seen;
    /** For each moment, the highest value that later reads allow if no add that completes from then on has taken effect. */
    private final long[] ceiling;

    private CounterCeiling(Function<Operation, @Nullable Long> found, ModelHistory h, long[] amount, long sign) {
        this.h = h;
        this.amount = amount;
        this.sign = sign;
        this.seen = new long[h.size()];
        this.ceiling = new long[h.events.length + 1];
        ceiling[h.events.length] = Long.MAX_VALUE;
        for (int at = h.events.length - 1; at >= 0; at--) {
            int event = h.events[at];
            if (event >= 0) {
                Long value = h.required(event) ? found.apply(h.operations.get(event)) : null;
                seen[event] = value == null ? Long.MAX_VALUE : sign * value;
            }
            ceiling[at] = event < 0 ? ceiling[at + 1] - sign * amount[~event] : Math.min(ceiling[at + 1], seen[event]);
        }
    }

    /**
     * Returns null unless the counter moves one way and cannot overflow.
     *
     * @param found returns the value just before an operation that succeeded, or null if its result does not say
     */
    public static @Nullable CounterCeiling of(
            Model<?> model, long initial, ModelHistory h, Function<Operation, @Nullable Long> found) {
        long[] amount = h.operations.stream()
                .mapToLong(op -> CounterModel.amount(model, op))
                .toArray();
        long sign = Arrays.stream(amount).anyMatch(each -> each < 0) ? -1 : 1;
        double reach = Math.abs((double) initial)
                + sign * Arrays.stream(amount).asDoubleStream().sum();
        return reach < 0x1p61 && Arrays.stream(amount).allMatch(each -> Long.signum(each) != -sign)
                ? new CounterCeiling(found, h, amount, sign)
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
