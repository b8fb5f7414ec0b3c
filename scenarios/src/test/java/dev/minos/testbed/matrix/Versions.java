package dev.minos.testbed.matrix;

import dev.minos.system.EventStream;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.StoredNumbers;
import dev.minos.system.internal.spi.ValueSize;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A correct store of every built-in request, which keeps each version of its keys. Belongs to one thread at a time. */
final class Versions {
    final TreeMap<String, List<Version>> keys = new TreeMap<>();
    final List<EventStream.Told> events = new ArrayList<>();
    private final Map<String, Version> locks = new HashMap<>();
    private long index;

    record Version(Object value, long index, Thread author) {}

    @Nullable
    Version latest(String key) {
        List<Version> all = keys.get(key);
        return all == null ? null : all.get(all.size() - 1);
    }

    /** @param view what the node shows of a key; changes are made to the latest version */
    Reply serve(Request request, Function<String, @Nullable Version> view) {
        String key = request.key();
        if (request instanceof Transaction transaction) {
            return run(transaction, transaction.changes() ? this::latest : view);
        }
        if (request instanceof Request.Page page) {
            return scan(page, view);
        }
        if (request instanceof Logs.Poll poll) {
            List<?> log = list(value(view.apply(key)));
            return Reply.data(
                    LongStream.range(poll.offset(), log.size())
                            .mapToObj(at -> List.of(at, log.get((int) at)))
                            .toList(),
                    null);
        }
        return request instanceof Request.Read
                ? Reply.ok((String) value(view.apply(key)), -1, null)
                : change(request, key);
    }

    private Reply change(Request request, String key) {
        Object before = value(latest(key));
        if (request instanceof Logs.Send send) {
            put(key, appended(before, send.message()));
            return Reply.data((long) list(before).size(), null);
        }
        if (request instanceof Request.Cas cas) {
            return Objects.equals(before, cas.expected())
                    ? put(key, cas.value())
                    : Reply.mismatch(new Reply.Actual((String) before), -1, null);
        }
        // The value of a lock is when it expires.
        Version lock = locks.get(key);
        if (request instanceof Request.Acquire acquire && (lock == null || (Long) lock.value < System.nanoTime())) {
            locks.put(key, new Version(System.nanoTime() + acquire.ttl().toNanos(), ++index, Thread.currentThread()));
            return Reply.ok(null, index, null);
        }
        if (request instanceof Request.Release release && lock != null && lock.index == release.version()) {
            locks.remove(key);
            return Reply.ok(null, index, null);
        }
        return request instanceof Request.Write write ? put(key, write.value()) : Reply.mismatch(null, -1, null);
    }

    private Reply put(String key, Object value) {
        keys.computeIfAbsent(key, none -> new ArrayList<>()).add(new Version(value, ++index, Thread.currentThread()));
        events.add(new EventStream.Told("put", key, value.toString(), index, Long.toString(index)));
        return Reply.ok(null, index, null);
    }

    private Reply scan(Request.Page page, Function<String, @Nullable Version> view) {
        List<Reply.Item> items = new ArrayList<>();
        for (String key : keys.tailMap(Objects.requireNonNullElse(page.after(), ""), false)
                .keySet()) {
            if (items.size() == page.limit()) {
                return Reply.page(new Reply.Page(items, key.startsWith(page.key())), index, null);
            }
            Version shown = key.startsWith(page.key()) ? view.apply(key) : null;
            if (shown != null) {
                items.add(new Reply.Item(key, shown.value.toString(), shown.index));
            }
        }
        // An empty page may be of the initial state.
        return Reply.page(new Reply.Page(items, false), items.isEmpty() ? 0 : index, null);
    }

    private Reply run(Transaction transaction, Function<String, @Nullable Version> view) {
        Map<String, Object> writes = new HashMap<>();
        List<@Nullable Object> results = new ArrayList<>();
        for (Transaction.Step step : transaction.steps()) {
            Object value = writes.containsKey(step.key()) ? writes.get(step.key()) : value(view.apply(step.key()));
            results.add(step.isRead() ? value : null);
            ValueSize size = transaction.valueSize();
            Object old = value instanceof String text ? StoredNumbers.number(size.plain(text)) : value;
            long number =
                    step.value() + (step.kind() == Transaction.Kind.ADD && old instanceof Long before ? before : 0);
            if (number < 0) {
                return Reply.mismatch(null, -1, null);
            }
            if (!step.isRead()) {
                Object stored = size.pads() ? size.padded(step.key(), number) : number;
                writes.put(step.key(), step.kind() == Transaction.Kind.APPEND ? appended(value, stored) : stored);
            }
        }
        writes.forEach(this::put);
        return Reply.data(results, null);
    }

    static @Nullable Object value(@Nullable Version version) {
        return version == null ? null : version.value;
    }

    private static List<?> list(@Nullable Object value) {
        return value instanceof List<?> list ? list : List.of();
    }

    static List<?> appended(@Nullable Object list, Object element) {
        return Stream.concat(list(list).stream(), Stream.of(element)).toList();
    }
}
