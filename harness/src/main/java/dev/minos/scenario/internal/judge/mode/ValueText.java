package dev.minos.scenario.internal.judge.mode;

import dev.minos.history.Operation;
import dev.minos.history.Values;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Values and writes of any workload, short enough for a sentence. */
public final class ValueText {
    private static final int SHOWN = 80;

    private ValueText() {}

    public static String of(@Nullable Object value) {
        String text = value == null ? "absent" : Values.text(value);
        return text.codePointCount(0, text.length()) > SHOWN
                ? text.substring(0, text.offsetByCodePoints(0, SHOWN)) + "…"
                : text;
    }

    /** Describes a write, such as {@code write of "1" to k0}. */
    public static String ofWrite(Operation write) {
        if (write.key() == null) {
            return write.f() + " " + of(write.argument());
        }
        String to = write.f().equals("remove") ? " from " : " to ";
        return write.f() + " of " + (write.argument() == null ? "" : of(write.argument()) + to) + write.key();
    }

    /** Returns the first part in which two values differ, such as {@code k0 is "1" on n1 and absent on n2}. */
    public static String difference(
            String name, @Nullable Object one, String here, @Nullable Object other, String there) {
        if (one instanceof Map<?, ?> left && other instanceof Map<?, ?> right) {
            for (Object key : Stream.concat(left.keySet().stream(), right.keySet().stream())
                    .toList()) {
                if (!Objects.equals(left.get(key), right.get(key))) {
                    return difference(String.valueOf(key), left.get(key), here, right.get(key), there);
                }
            }
        } else if (one instanceof List<?> left && other instanceof List<?> right) {
            int at = Arrays.mismatch(left.toArray(), right.toArray());
            return "element " + (at + 1) + " of " + name + " is " + of(at < left.size() ? left.get(at) : null) + " "
                    + here + " and " + of(at < right.size() ? right.get(at) : null) + " " + there;
        }
        return name + " is " + of(one) + " " + here + " and " + of(other) + " " + there;
    }
}
