package dev.minos.history.internal.column;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a read of a set. Long reads of one history are compared as bitmaps, so only the elements in which they
 * differ become objects. Immutable.
 */
public final class Members {
    public static final Members NONE = new Members(null);

    private final @Nullable NumberedList numbered;
    private final BitSet numbers = new BitSet();
    private final Set<@Nullable Object> plain = new LinkedHashSet<>();
    private final List<@Nullable Object> duplicates = new ArrayList<>();

    /** Nil has no elements, and any other value that is not a collection is one element. */
    public Members(@Nullable Object read) {
        numbered = (read instanceof LazySet set ? set.listed : read) instanceof NumberedList list ? list : null;
        if (numbered != null) {
            numbered.forEachRun((index, first, length) -> numbers.set(first, first + length));
            BitSet seen = new BitSet();
            for (int number : numbers.cardinality() < numbered.size() ? numbered.numbers() : new int[0]) {
                if (seen.get(number)) {
                    duplicates.add(numbered.table.get(number));
                }
                seen.set(number);
            }
        } else if (read != null) {
            for (Object element : read instanceof Collection<?> many ? many : List.of(read)) {
                if (!plain.add(element)) {
                    duplicates.add(element);
                }
            }
        }
    }

    /** The elements of all these values, in the order of their first appearance. */
    public static Set<@Nullable Object> union(List<?> reads) {
        Set<@Nullable Object> all = new LinkedHashSet<>();
        Members lastLong = NONE;
        for (Object read : reads) {
            Members members = new Members(read);
            all.addAll(members.numbered == null ? members.plain : members.minus(lastLong));
            lastLong = members.numbered == null ? lastLong : members;
        }
        return all;
    }

    /** The number of distinct elements. */
    public int size() {
        return numbered == null ? plain.size() : numbers.cardinality();
    }

    /** Each occurrence of an element after its first. */
    public List<?> duplicates() {
        return duplicates;
    }

    /** The distinct elements that {@code other} lacks. */
    public List<?> minus(Members other) {
        if (numbered != null && other.numbered != null && numbered.table == other.numbered.table) {
            BitSet only = (BitSet) numbers.clone();
            only.andNot(other.numbers);
            return only.stream().<@Nullable Object>mapToObj(numbered.table::get).toList();
        }
        List<@Nullable Object> only = new ArrayList<>(hashed());
        only.removeAll(other.hashed());
        return only;
    }

    private Set<@Nullable Object> hashed() {
        return numbered == null ? plain : new LinkedHashSet<>(numbered);
    }
}
