package dev.minos.kv.http.consul;

import dev.minos.kv.http.response.ReadQueue;
import dev.minos.kv.http.response.Responses.Response;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.store.state.View;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A read that a client may wait on.
 *
 * @param key the key or prefix whose changes concern it; null for the sessions
 * @param listing begins a pass over the keys; null unless the key is a prefix
 * @param queue where it would wait now, by a quick look
 * @param measure looks at the state without loading values; its argument is the index of the last deletion that may concern it
 * @param respond makes the response from the same state
 * @param seen the index that the client waits beyond; {@link Long#MAX_VALUE} if it does not wait
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Query(
        KvGroup group,
        byte @Nullable [] key,
        @Nullable Supplier<Listing> listing,
        Supplier<ReadQueue> queue,
        BiFunction<View, Long, Measure> measure,
        Function<View, Response> respond,
        long seen) {
    /** Of a response that is not streamed. The list of sessions is sorted in memory. */
    static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 10;

    private static final int MANY_KEYS = 1000;

    /**
     * @param index Consul's index of the result: it grows when the result changes, and never decreases
     * @param bytes of the response, roughly
     * @param largestBytes of the largest piece that must be in memory at once
     */
    record Measure(long index, long bytes, long largestBytes) {
        Measure {
            index = Math.max(1, index);
        }

        Measure(long index, long bytes) {
            this(index, bytes, bytes);
        }
    }

    Query(
            KvGroup group,
            byte @Nullable [] key,
            @Nullable Supplier<Listing> listing,
            Supplier<ReadQueue> queue,
            BiFunction<View, Long, Measure> measure,
            Function<View, Response> respond) {
        this(group, key, listing, queue, measure, respond, Long.MAX_VALUE);
    }

    /** Returns this query for a client that waits beyond an index, which is unsigned. */
    Query after(long index) {
        return new Query(group, key, listing, queue, measure, respond, index < 0 ? Long.MAX_VALUE : index);
    }

    boolean isPrefix() {
        return listing != null;
    }

    boolean hasManyKeys() {
        byte[] prefix = key;
        int[] keys = {0};
        if (prefix != null && isPrefix()) {
            group.read(store -> store.view(view -> {
                view.heads(prefix, (each, head) -> ++keys[0] < MANY_KEYS);
                return keys;
            }));
        }
        return keys[0] == MANY_KEYS;
    }

    <T> T read(BiFunction<View, Measure, T> reader) {
        byte[] watched = key;
        BiFunction<View, Long, T> measured = (view, deleted) -> reader.apply(view, measure.apply(view, deleted));
        return Objects.requireNonNull(group.read(store -> watched == null
                ? store.view(view -> measured.apply(view, 0L))
                : store.view(watched, isPrefix(), seen, measured)));
    }
}
