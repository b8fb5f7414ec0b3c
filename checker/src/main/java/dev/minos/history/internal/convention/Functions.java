package dev.minos.history.internal.convention;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The functions of the built-in models, and their other spellings. */
public final class Functions {
    /** The functions of the built-in models. */
    public static final Set<String> KNOWN = Set.of(
            ("read write delete cas append add remove contains inc dec enqueue dequeue drain acquire release generate txn"
                            + " transfer")
                    .split(" ", -1));

    /** Where a row has one value, that of these is what they returned. */
    public static final Set<String> QUERIES = Set.of(Operation.READ, "dequeue", "drain");

    /** The functions of a register. */
    public static final Set<String> ON_ONE_KEY =
            Set.of(Operation.READ, Operation.WRITE, Operation.DELETE, Operation.CAS);

    /** The functions that only a set has whose elements can be removed. */
    public static final Set<String> OF_SETS = Set.of("remove", "contains");

    /** The spellings of a step that reads. */
    public static final Set<String> READING_STEPS = Set.of("r", Operation.READ, ":r", ":read");

    private Functions() {}

    /** Whether a function with this standard name only asks. A poll is the dequeue of a queue, or the read of a log. */
    public static boolean isQuery(String f) {
        return QUERIES.contains(f) || f.equals("poll");
    }

    public static boolean isKnown(String name) {
        return KNOWN.contains(standard(name));
    }

    /** The name by which the built-in models know a function. */
    public static String standard(String name) {
        return UsualNames.function(spelled(name));
    }

    /** The name under which a model of the user's own gets a function, unless that model is verbatim. */
    public static String spelled(String name) {
        if (name.equals(Operation.READ) || name.equals(Operation.WRITE)) {
            return name;
        }
        String f = name.toLowerCase(Locale.ROOT).substring(name.startsWith(":") ? 1 : 0);
        return switch (f) {
            case "get" -> Operation.READ;
            case "put", "set" -> Operation.WRITE;
            case "del" -> Operation.DELETE;
            default -> f;
        };
    }

    /** Whether a value is a list of steps that all read. */
    public static boolean onlyReads(@Nullable Object value) {
        return value instanceof List<?> steps
                && !steps.isEmpty()
                && steps.stream()
                        .allMatch(step -> step instanceof List<?> parts
                                && !parts.isEmpty()
                                && READING_STEPS.contains(String.valueOf(parts.get(0))));
    }

    /** Whether an event is one that only clients have: the invocation or success of a register operation. */
    public static boolean isOfClient(String name, String type) {
        String f = spelled(name);
        boolean known = f.equals(Operation.READ) || f.equals(Operation.DELETE) || repeatsArgument(f);
        return known && (type.equals("invoke") || type.equals("ok"));
    }

    /** The operations whose completion is written with the result. The others repeat the argument, as in Jepsen. */
    public static IntPredicate writtenWithResult(History history) {
        boolean writesReturn = IntStream.range(0, history.size())
                .anyMatch(
                        op -> history.result(op) != Values.NULL && history.f(op).equals(Operation.WRITE));
        return op -> history.outcome(op) == Outcome.OK
                && switch (history.f(op)) {
                    case Operation.WRITE -> writesReturn;
                    case Operation.CAS -> history.result(op) != Values.NULL;
                    default -> true;
                };
    }

    /** Whether a completion without a result repeats what its invocation said. */
    public static boolean repeatsArgument(String f) {
        return f.equals(Operation.WRITE) || f.equals(Operation.CAS);
    }
}
