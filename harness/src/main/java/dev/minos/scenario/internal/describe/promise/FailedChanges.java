package dev.minos.scenario.internal.describe.promise;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Explains a value that no successful operation wrote. */
public final class FailedChanges {
    private FailedChanges() {}

    /**
     * Returns the first change of the read's key that has failed, although the read may have seen it, or null if there
     * is none.
     */
    public static @Nullable Operation first(History history, Operation read, Predicate<Operation> isSeen) {
        return IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) == Outcome.FAIL && history.invoked(i) < read.completed())
                .mapToObj(history::operation)
                .filter(op -> Objects.equals(op.key(), read.key()) && isSeen.test(op))
                .findFirst()
                .orElse(null);
    }
}
