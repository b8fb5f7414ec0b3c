package dev.minos.checker.internal.model;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set that shares its elements with the set it grew from. A search keeps every state it visits, so copies
 * would take memory quadratic in the number of adds; this takes a few words for each.
 */
public final class GrowingSet {
    public static final GrowingSet EMPTY = new GrowingSet(null, null, 0, 0);

    private final @Nullable GrowingSet before;
    private final @Nullable Object last;
    private final int size;
    private final int hash;

    private GrowingSet(@Nullable GrowingSet before, @Nullable Object last, int size, int hash) {
        this.before = before;
        this.last = last;
        this.size = size;
        this.hash = hash;
    }

    public static GrowingSet of(Set<@Nullable Object> elements) {
        GrowingSet set = EMPTY;
        for (Object element : elements) {
            set = set.withNew(element);
        }
        return set;
    }

    /** This set and an element that it does not contain. */
    public GrowingSet withNew(@Nullable Object element) {
        // Mixed, or all sets of small numbers with the same sum would collide.
        int mixed = (Objects.hashCode(element) + 1) * 0x9E3779B9;
        mixed = (mixed ^ mixed >>> 15) * 0x85EBCA6B;
        return new GrowingSet(this, element, size + 1, hash + (mixed ^ mixed >>> 13));
    }

    public boolean contains(@Nullable Object element) {
        for (GrowingSet at = this; at.before != null; at = at.before) {
            if (Objects.equals(at.last, element)) {
                return true;
            }
        }
        return false;
    }

    public int size() {
        return size;
    }

    public Set<@Nullable Object> elements() {
        Set<@Nullable Object> elements = new HashSet<>();
        for (GrowingSet at = this; at.before != null; at = at.before) {
            elements.add(at.last);
        }
        return elements;
    }

    /** Compares only what the two have added since their common ancestor. */
    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof GrowingSet that) || size != that.size || hash != that.hash) {
            return false;
        }
        Set<@Nullable Object> ours = new HashSet<>();
        Set<@Nullable Object> theirs = new HashSet<>();
        for (GrowingSet a = this, b = that; a != b && a != null && b != null; a = a.before, b = b.before) {
            ours.add(a.last);
            theirs.add(b.last);
        }
        return ours.equals(theirs);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return elements().toString();
    }
}
