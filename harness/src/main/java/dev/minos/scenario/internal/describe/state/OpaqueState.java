package dev.minos.scenario.internal.describe.state;

import dev.minos.history.Operation;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keys whose writes are not known. Nodes must still serve them, and replicas must agree on them.
 *
 * @param reads by key and mode
 */
public record OpaqueState(List<String> keys, BiFunction<String, String, Read> reads, String limitation)
        implements WorkloadState {
    public static OpaqueState ofKeys(List<String> keys, Function<Reply, @Nullable Object> result, String limitation) {
        return new OpaqueState(keys, (key, mode) -> Read.of(new Request.Read(key, mode), result), limitation);
    }

    @Override
    public List<String> keys(String mode) {
        return keys;
    }

    @Override
    public Read read(WorkloadRun run, String key, String mode) {
        return reads.apply(key, mode);
    }

    @Override
    public List<Operation> lacks(String key, @Nullable Object value) {
        return List.of();
    }

    @Override
    public List<?> unwritten(Invocation operation, @Nullable Object result) {
        return List.of();
    }

    @Override
    public boolean coversEveryKey() {
        return true;
    }
}
