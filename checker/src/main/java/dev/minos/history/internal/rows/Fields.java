package dev.minos.history.internal.rows;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one record, in their order. Records with the same names share these and their {@link Header}, so that a record
 * is little more than an array. Its views are copies. One thread at a time, but related records may be on other threads.
 */
public final class Fields extends AbstractMap<String, @Nullable Object> {
    private static final int SPARE = 2;
    private static final int FEW = 12;

    /** A list of names, which remembers the lists that have one name more or less. Thread-safe. */
    private static final class Shape {
        final String[] names;
        final Map<List<String>, Shape> related;
        private final Map<String, Integer> positions = new HashMap<>();
        private final Map<String, Shape> toggled = new ConcurrentHashMap<>(2);

        // Both are caches of objects with final fields, so a race costs only time.
        @Nullable
        Shape latestLonger;

        @Nullable
        Header header;

        Shape(List<String> names, Map<List<String>, Shape> related) {
            this.names = names.stream().map(String::intern).toArray(String[]::new);
            this.related = related;
            for (String name : this.names) {
                positions.put(name, positions.size());
            }
        }

        /** The names are interned, as are most that are asked for. */
        @SuppressWarnings("ReferenceEquality")
        int position(@Nullable Object name) {
            for (int at = 0; at < names.length && at < FEW; at++) {
                if (names[at] == name) {
                    return at;
                }
            }
            Integer position = positions.get(name);
            return position == null ? -1 : position;
        }

        Shape of(List<String> others) {
            return related.computeIfAbsent(others, unused -> new Shape(others, related));
        }

        /** Without the name if this has it, and otherwise with it at the end. */
        Shape toggle(String name) {
            Shape other = toggled.get(name);
            if (other == null) {
                List<String> changed = new ArrayList<>(Arrays.asList(names));
                if (!changed.remove(name)) {
                    changed.add(name);
                }
                other = of(changed);
                toggled.put(name, other);
            }
            return other;
        }
    }

    private Shape shape;
    private @Nullable Object[] contents;

    /** An empty record that is related to no other. */
    public Fields() {
        this(new Shape(List.of(), new ConcurrentHashMap<>()), new Object[8]);
    }

    private Fields(Shape shape, @Nullable Object[] contents) {
        this.shape = shape;
        this.contents = contents;
    }

    /** The record itself if it is of this class, and otherwise a copy that is related to this one. */
    public Fields adopt(Map<String, @Nullable Object> record) {
        return record instanceof Fields fields
                ? fields
                : new Fields(
                        shape.of(List.copyOf(record.keySet())), record.values().toArray());
    }

    public Fields copy() {
        @Nullable Object[] copy = new Object[contents.length];
        for (int at = 0; at < shape.names.length; at++) {
            copy[at] = contents[at]; // Before the optimizing compiler has run, clone is a slow call into the JVM.
        }
        return new Fields(shape, copy);
    }

    public Header header() {
        Header header = shape.header;
        if (header == null) {
            header = new Header(List.of(shape.names));
            shape.header = header;
        }
        return header;
    }

    /** -1 if there is no such field. */
    public int position(String name) {
        return shape.position(name);
    }

    public String name(int position) {
        return shape.names[position];
    }

    void set(int position, @Nullable Object content) {
        contents[position] = content;
    }

    /** The content at a position, such as one of the header. */
    public @Nullable Object at(int position) {
        return position < 0 ? null : contents[position];
    }

    @Override
    public int size() {
        return shape.names.length;
    }

    @Override
    public boolean containsKey(@Nullable Object name) {
        return shape.position(name) >= 0;
    }

    @Override
    public @Nullable Object get(@Nullable Object name) {
        return at(shape.position(name));
    }

    @Override
    public @Nullable Object put(String name, @Nullable Object content) {
        int size = size();
        Shape longer = shape.latestLonger;
        if (longer == null || !Objects.equals(longer.names[size], name)) {
            int position = shape.position(name);
            if (position >= 0) {
                Object former = contents[position];
                contents[position] = content;
                return former;
            }
            longer = shape.toggle(name);
            shape.latestLonger = longer;
        }
        shape = longer;
        contents = size < contents.length ? contents : Arrays.copyOf(contents, 2 * size + SPARE);
        contents[size] = content;
        return null;
    }

    @Override
    public @Nullable Object remove(@Nullable Object name) {
        int position = shape.position(name);
        Object former = at(position);
        if (position >= 0) {
            shape = shape.toggle(shape.names[position]);
            System.arraycopy(contents, position + 1, contents, position, size() - position);
        }
        return former;
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super @Nullable Object> action) {
        for (int at = 0; at < size(); at++) {
            action.accept(shape.names[at], contents[at]);
        }
    }

    @Override
    public Set<Entry<String, @Nullable Object>> entrySet() {
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        forEach(entries::put);
        return Collections.unmodifiableMap(entries).entrySet();
    }
}
