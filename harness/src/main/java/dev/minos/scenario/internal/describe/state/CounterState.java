package dev.minos.scenario.internal.describe.state;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.StoredNumbers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counters, each the sum of its adds. */
public final class CounterState implements OrderedState {
    private final Map<String, Sum> sums = new TreeMap<>();
    private final Map<String, Integer> attempts = new HashMap<>();
    private final boolean onlyGrows;

    public CounterState(History history) {
        LossProof adds = new LossProof(history, Set.of("add"), add -> {
            attempts.merge(String.valueOf(add.key()), 1, Integer::sum);
            return Stream.of(new LossProof.Write(add, String.valueOf(add.key()), add.argument()));
        });
        adds.keys().forEach(key -> sums.put(key, Sum.of(0, adds.changes(key))));
        onlyGrows = sums.values().stream().allMatch(Sum::onlyGrows);
    }

    /** Returns what a counter's key holds: null if it is absent, and the text if it is no number. */
    public static @Nullable Object number(Reply read) {
        return read.value() == null ? null : StoredNumbers.number(read.value());
    }

    @Override
    public List<String> keys(String mode) {
        return List.copyOf(sums.keySet());
    }

    @Override
    public Read read(WorkloadRun run, String key, String mode) {
        return Read.of(new Request.Read(key, mode), CounterState::number);
    }

    @Override
    public List<Operation> lacks(String key, @Nullable Object value) {
        return value instanceof String
                ? List.of()
                : Objects.requireNonNull(sums.get(key)).lacks(count(value));
    }

    /** Returns a count that the adds cannot have produced, given that every add is of 1 or -1. */
    @Override
    public List<?> unwritten(Invocation operation, @Nullable Object result) {
        boolean isPossible =
                result instanceof Long number && Math.abs(number) <= attempts.getOrDefault(operation.key(), 0);
        return result == null || isPossible || !operation.f().equals(Operation.READ) ? List.of() : List.of(result);
    }

    @Override
    public boolean goesBack(String key, @Nullable Object earlier, @Nullable Object later) {
        return onlyGrows && count(later) < count(earlier);
    }

    @Override
    public String describe(String key, @Nullable Object value) {
        return Objects.requireNonNull(sums.get(key)).describe(count(value));
    }

    private static long count(@Nullable Object value) {
        return value instanceof Long number ? number : 0;
    }

    @Override
    public List<Request> writeAgain(WorkloadRun run, Operation write, long number) {
        return List.of(new Request.Write(String.valueOf(write.key()), String.valueOf(number)));
    }
}
