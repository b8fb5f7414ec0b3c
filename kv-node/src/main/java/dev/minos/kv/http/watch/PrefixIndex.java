package dev.minos.kv.http.watch;

import dev.minos.kv.store.state.ChangedKeys;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Finds the subscribers that a change concerns, without visiting the others. The caller synchronizes. */
final class PrefixIndex<T> {
    record Filter(ByteBuffer key, boolean isPrefix) {}

    private final Map<Filter, Set<T>> subscribers = new HashMap<>();
    /** How many subscribers have a key of each length. */
    private final NavigableMap<Integer, Integer> lengths = new TreeMap<>();

    void add(Filter filter, T subscriber) {
        subscribers.computeIfAbsent(filter, none -> new HashSet<>(2)).add(subscriber);
        lengths.merge(filter.key().remaining(), 1, Integer::sum);
    }

    void remove(Filter filter, T subscriber) {
        subscribers.computeIfPresent(filter, (same, set) -> set.remove(subscriber) && set.isEmpty() ? null : set);
        lengths.computeIfPresent(filter.key().remaining(), (same, count) -> count == 1 ? null : count - 1);
    }

    boolean isEmpty() {
        return subscribers.isEmpty();
    }

    List<T> all() {
        return subscribers.values().stream().flatMap(Set::stream).toList();
    }

    List<T> with(Filter filter) {
        return List.copyOf(subscribers.getOrDefault(filter, Set.of()));
    }

    void match(ChangedKeys.Key changed, Consumer<Filter> each) {
        if (changed.isPrefix()) {
            subscribers.keySet().stream()
                    .filter(filter -> changed.overlaps(filter.key().array()))
                    .forEach(each);
            return;
        }
        visit(new Filter(ByteBuffer.wrap(changed.bytes()), false), each);
        for (int length : lengths.headMap(changed.bytes().length, true).keySet()) {
            visit(new Filter(ByteBuffer.wrap(changed.bytes(), 0, length), true), each);
        }
    }

    private void visit(Filter filter, Consumer<Filter> each) {
        if (subscribers.containsKey(filter)) {
            each.accept(filter);
        }
    }
}
