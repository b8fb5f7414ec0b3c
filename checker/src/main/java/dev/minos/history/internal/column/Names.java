package dev.minos.history.internal.column;

import dev.minos.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A few names, by small number; interned, so that they may be compared by identity. One writer. */
public final class Names {
    private final List<String> names = new ArrayList<>();
    private final Map<String, Short> ids = new HashMap<>();

    /** Every event asks for one of the first few, usually with the interned string, which needs no hashing. */
    private final @Nullable String[] first = new String[6];

    @SuppressWarnings("ReferenceEquality")
    public short id(@Nullable String name) {
        if (name == null) {
            return (short) History.NONE;
        }
        for (short id = 0; id < first.length; id++) {
            if (first[id] == name) {
                return id;
            }
        }
        Short id = ids.get(name);
        if (id == null) {
            if (names.size() == Short.MAX_VALUE) {
                throw new IllegalArgumentException(
                        "more than " + Short.MAX_VALUE + " distinct function, mode or node names, at " + name);
            }
            id = (short) names.size();
            names.add(name.intern());
            ids.put(name, id);
            names.subList(0, Math.min(names.size(), first.length)).toArray(first);
        }
        return id;
    }

    public List<String> all() {
        return List.copyOf(names);
    }
}
