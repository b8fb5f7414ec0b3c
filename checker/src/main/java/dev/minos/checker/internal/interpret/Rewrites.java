package dev.minos.checker.internal.interpret;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Histories as they would be had they been recorded differently. Operations keep their numbers and their order. */
final class Rewrites {
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,30})(\\.\\d{1,30})?([eE][-+]?\\d{1,2})?");

    private Rewrites() {}

    /** Returns a history in which the chosen operations have an unknown outcome. */
    static History withIndeterminate(List<Operation> operations, Predicate<Operation> which) {
        return rewrite(operations, which, value -> value);
    }

    static History withOneNumberType(List<Operation> operations) {
        return rewrite(operations, op -> false, Rewrites::oneNumberType);
    }

    /** Returns one value for 7, 7.0 and "7", also inside collections. */
    static @Nullable Object oneNumberType(@Nullable Object value) {
        if (value instanceof Collection<?> elements) {
            Collection<@Nullable Object> same = value instanceof Set ? new HashSet<>() : new ArrayList<>();
            elements.forEach(element -> same.add(oneNumberType(element)));
            return same;
        }
        if (value instanceof Map<?, ?> entries) {
            Map<@Nullable Object, @Nullable Object> same = new HashMap<>();
            entries.forEach((name, element) -> same.put(name, oneNumberType(element)));
            return same;
        }
        if (value == null
                || value instanceof Long
                || !NUMBER.matcher(value.toString()).matches()) {
            return value;
        }
        BigDecimal number = new BigDecimal(value.toString()).stripTrailingZeros();
        boolean isLong = number.scale() <= 0 && number.toBigInteger().bitLength() < Long.SIZE;
        return isLong ? (Object) number.longValueExact() : number;
    }

    /**
     * Builds the changed history. Each operation gets a process of its own, because no built-in model looks at the
     * process, and no process may go on after an info.
     */
    private static History rewrite(
            List<Operation> operations, Predicate<Operation> indeterminate, UnaryOperator<@Nullable Object> values) {
        long[] events = new long[2 * operations.size()];
        int count = 0;
        for (int i = 0; i < operations.size(); i++) {
            Operation op = operations.get(i);
            events[count++] = (long) op.invoked() << 32 | i;
            if (op.outcome() != Outcome.INFO && !indeterminate.test(op)) {
                events[count++] = (long) op.completed() << 32 | i;
            }
        }
        Arrays.sort(events, 0, count);
        HistoryBuilder to = History.builder();
        for (int at = 0; at < count; at++) {
            int process = (int) events[at];
            Operation op = operations.get(process);
            boolean ends = (int) (events[at] >>> 32) != op.invoked();
            to.at(ends ? op.completedNanos() : op.invokedNanos());
            if (ends) {
                complete(to, process, op, values);
            } else if (op.f().equals(Operation.CAS)) {
                to.invokeCas(process, op.key(), values.apply(op.expected()), values.apply(op.argument()));
            } else {
                to.invoke(process, op.f(), op.key(), values.apply(op.argument()));
            }
        }
        return to.build();
    }

    private static void complete(HistoryBuilder to, int process, Operation op, UnaryOperator<@Nullable Object> values) {
        if (op.outcome() == Outcome.OK) {
            to.version(op.version()).ok(process, values.apply(op.result()));
        } else if (op.refused() && op.actualKnown()) {
            to.refuse(process, values.apply(op.actual()));
        } else {
            to.fail(process, op.error());
        }
    }
}
