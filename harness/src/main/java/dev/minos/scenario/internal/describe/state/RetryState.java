package dev.minos.scenario.internal.describe.state;

import dev.minos.checker.internal.model.AppendModel;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.ClientSession.Invocation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys of the workload {@code retries}: registers, and keys that only take appends. */
public final class RetryState extends RegisterState {
    /** The names of the keys that take appends begin with this. */
    public static final String PREFIX = "a";

    /** Every appended value ends with this, which needs no escaping in a URL or in JSON. */
    public static final String END = "_";

    private final LossProof appends;
    private final Map<String, List<Copy>> copies;

    private RetryState(LossProof writes, LossProof appends, Map<String, List<Copy>> copies) {
        super(
                writes,
                shuffled(Stream.concat(writes.keys().stream(), appends.keys().stream())
                        .toList()));
        this.appends = appends;
        this.copies = copies;
    }

    public static RetryState of(History history) {
        return new RetryState(
                new LossProof(history), new LossProof(history, Set.of(AppendModel.APPEND)), Copy.in(history));
    }

    public static boolean takesAppends(@Nullable Object key) {
        return String.valueOf(key).startsWith(PREFIX);
    }

    /** Returns the appended values of which a value consists. */
    public static List<String> appendsIn(@Nullable Object value) {
        return Stream.of(AppendModel.text(value).split("(?<=" + END + ")", -1))
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /** A write that a late copy may have overwritten is not lost. The checker reports that copy's second effect. */
    @Override
    public List<Operation> lacks(String key, @Nullable Object value) {
        if (takesAppends(key)) {
            return appends.acknowledged(key, append -> !appendsIn(value).contains(String.valueOf(append.value())));
        }
        List<Copy> late = copies.getOrDefault(String.valueOf(value), List.of());
        return super.lacks(key, value).stream()
                .filter(write ->
                        late.stream().noneMatch(copy -> copy.isDecided() && copy.mayFollow(write.invokedNanos())))
                .toList();
    }

    @Override
    public List<?> unwritten(Invocation operation, @Nullable Object result) {
        return takesAppends(operation.key())
                ? appends.unwritten(operation.key(), appendsIn(result).stream())
                : super.unwritten(operation, result);
    }

    @Override
    public String describe(String key, @Nullable Object value) {
        return takesAppends(key) && value != null ? "a value without it" : super.describe(key, value);
    }
}
