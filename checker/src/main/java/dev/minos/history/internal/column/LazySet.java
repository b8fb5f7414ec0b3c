package dev.minos.history.internal.column;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The set of a list's elements, which are hashed only on demand. Immutable. */
public final class LazySet extends AbstractSet<@Nullable Object> {
    final List<@Nullable Object> listed;
    private volatile @Nullable Set<@Nullable Object> hashed;

    /** The list may have duplicates, unless it is a {@link NumberedList}. */
    public LazySet(List<@Nullable Object> listed) {
        this.listed = listed;
    }

    private Set<@Nullable Object> hashed() {
        Set<@Nullable Object> set = hashed;
        if (set == null) {
            set = Collections.unmodifiableSet(new LinkedHashSet<>(listed));
            hashed = set;
        }
        return set;
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return hashed().contains(element);
    }

    @Override
    public Iterator<@Nullable Object> iterator() {
        return listed instanceof NumberedList ? listed.iterator() : hashed().iterator();
    }

    @Override
    public int size() {
        return listed instanceof NumberedList ? listed.size() : hashed().size();
    }
}
