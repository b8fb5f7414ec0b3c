package dev.minos.checker.internal.model;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Estimates the heap that one state takes, in constant time. Elements are not counted: states share them. */
public final class StateSize {
    private static final int OBJECT_BYTES = 64;
    private static final int REFERENCE_BYTES = 8;
    private static final int ENTRY_BYTES = 48;

    private StateSize() {}

    public static long bytes(Object state) {
        if (state instanceof CharSequence text) {
            return OBJECT_BYTES + (long) Character.BYTES * text.length();
        }
        if (state instanceof Collection<?> elements) {
            return OBJECT_BYTES + (long) (state instanceof List ? REFERENCE_BYTES : ENTRY_BYTES) * elements.size();
        }
        return OBJECT_BYTES + (state instanceof Map<?, ?> entries ? (long) ENTRY_BYTES * entries.size() : 0);
    }
}
