package dev.minos.history.internal.column;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a transaction, such as {@code [[:append 1 2] [:r 1 [1 2]]]}, in about one byte for each element read. It
 * equals the list that it stands for; a checker reads it through a {@link StepCursor}, without making objects. Immutable.
 *
 * <p>After the tag, each step is the number of its name, a key item and a value item. An item is a kind and its content.
 */
public final class PackedSteps extends AbstractList<Object> {
    static final byte TAG = 'T';

    /** The names of steps as keywords, then as strings, each in the order of {@link StepCursor.Function}. */
    static final List<Object> NAMES =
            List.of(new EdnText(":r"), new EdnText(":w"), new EdnText(":append"), "r", "w", "append");

    static final byte NIL = 0;
    /** A zigzag varint. */
    static final byte WHOLE = 1;
    /** A list of whole numbers: four bytes of length, then the differences between neighbours as zigzag varints. */
    static final byte WHOLES = 2;
    /** Four bytes of length, then the encoding of {@link ValueCodec}. */
    static final byte OTHER = 3;

    final byte[] bytes;
    private volatile @Nullable List<Object> unpacked;

    PackedSteps(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Null unless the value is a list of one or more steps. */
    public static @Nullable PackedSteps of(@Nullable Object value) {
        if (value instanceof PackedSteps packed) {
            return packed;
        }
        if (!(value instanceof List<?> steps) || steps.isEmpty() || nameOf(steps.get(0)) < 0) {
            return null;
        }
        StepPacker packer = new StepPacker();
        for (Object element : steps) {
            int name = nameOf(element);
            if (name < 0 || !(element instanceof List<?> step)) {
                return null;
            }
            packer.step(name);
            packer.item(step.get(1));
            packer.item(step.get(2));
        }
        return packer.finish();
    }

    /** Like {@link #of}, but a read may leave out its result, which Elle takes for nil. */
    public static @Nullable PackedSteps completing(@Nullable Object value) {
        PackedSteps exact = of(value);
        if (exact != null || !(value instanceof List<?> steps)) {
            return exact;
        }
        List<@Nullable Object> completed = new ArrayList<>();
        for (Object step : steps) {
            if (step instanceof List<?> parts && parts.size() == 2 && isRead(numberOf(parts.get(0)))) {
                completed.add(Arrays.asList(parts.get(0), parts.get(1), null));
            } else {
                completed.add(step);
            }
        }
        return of(completed);
    }

    private static boolean isRead(int name) {
        return name % StepCursor.Function.values().length == StepCursor.Function.READ.ordinal();
    }

    /** The number of a step's name for {@link StepPacker#step}; negative if it is no such name. */
    static int numberOf(@Nullable Object name) {
        return name == null ? -1 : NAMES.indexOf(name);
    }

    private static int nameOf(@Nullable Object step) {
        return step instanceof List<?> parts && parts.size() == 3 ? numberOf(parts.get(0)) : -1;
    }

    /** A cursor before the first step. */
    public StepCursor cursor() {
        return new StepCursor(bytes);
    }

    @Override
    public Object get(int index) {
        return unpacked().get(index);
    }

    @Override
    public int size() {
        return unpacked().size();
    }

    private List<Object> unpacked() {
        List<Object> steps = unpacked;
        if (steps == null) {
            steps = new ArrayList<>();
            for (StepCursor step = cursor(); step.next(); ) {
                steps.add(Collections.unmodifiableList(Arrays.asList(
                        step.name(), step.key().object(), step.value().object())));
            }
            unpacked = steps;
        }
        return steps;
    }
}
