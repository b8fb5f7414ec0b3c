package dev.minos.checker.internal.interpret;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.convention.Functions;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The model that the operations of a history name. Of several models for one object it is the linearizable one, unless
 * final reads of a counter are marked.
 *
 * @param others the other models that fit, as a clause; empty if there are none
 */
public record Recognition(String model, String others) {
    private static final Recognition QUEUE =
            new Recognition("queue", "--model total-queue asks only that nothing is lost or invented");
    private static final Recognition SET = new Recognition("set", "--model set-full and set-final allow stale reads");
    private static final Recognition COUNTER =
            new Recognition("counter", "--model counter-bounds and counter-final check less");
    private static final Recognition FINAL_COUNTER =
            new Recognition("counter-final", "--model counter also checks the reads that are not marked :final?");

    private static final Set<String> WITHOUT_ARGUMENT = Set.of("dequeue", "drain", "acquire", "release", "generate");

    private static final List<List<String>> OBJECTS = List.of(
            List.of("read", "write", "delete", "cas"),
            List.of("read", "add"),
            List.of("read", "add", "inc", "dec"),
            List.of("read", "write", "append"),
            List.of("read", "broadcast"),
            List.of("generate"));

    private static final Pattern WRITE_STEPS = Pattern.compile("(\\[[^\\[]+)?\\[\\[:?w(rite)?[, ]");
    private static final Pattern READ_STEPS = Pattern.compile("\\[\\[:?r(ead)?[, ]");

    /** How many responses are looked at. */
    private static final int SAMPLE = 100;

    /** Returns the note that names the other models, or nothing if no other fits. */
    public List<String> notes() {
        return others.isEmpty()
                ? List.of()
                : List.of("the operations suggest --model " + model + ", which is used; " + others);
    }

    /**
     * Null for registers and for transactions.
     *
     * @throws IllegalArgumentException if two objects fit, or none has all these operations
     */
    static @Nullable Recognition of(History history) {
        Set<String> functions = functions(history);
        if (functions.isEmpty()) {
            return null;
        } else if (functions.equals(Set.of(Operation.READ))) {
            return hasFinalReads(history) ? withoutAdds(results(history)) : null;
        } else if (!Collections.disjoint(functions, Set.of("enqueue", "dequeue", "drain"))) {
            return QUEUE;
        } else if (functions.contains("acquire") || functions.contains("release")) {
            return new Recognition("mutex", "it allows one holder and is not reentrant");
        } else if (isOfMutableSet(functions)) {
            return new Recognition("mutable-set", "");
        } else if (functions.equals(Set.of("generate"))) {
            return new Recognition("unique-ids", "");
        } else if (!Collections.disjoint(functions, Set.of("send", "assign", "subscribe"))
                || startsWithLogStep(history)) {
            return new Recognition("kafka", "");
        } else if (Set.of("broadcast", Operation.READ).containsAll(functions)) {
            return new Recognition("set-full", "");
        } else if (Set.of("add", Operation.READ).containsAll(functions)) {
            return setOrCounter(history);
        } else if (Set.of("add", "inc", "dec", Operation.READ).containsAll(functions)) {
            return counter(history);
        }
        refuseStray(history, functions);
        boolean appends = functions.contains("append")
                && Set.of("append", Operation.READ, Operation.WRITE).containsAll(functions)
                && results(history).stream().allMatch(String.class::isInstance);
        return appends ? new Recognition("kv-append", "") : null;
    }

    static boolean isOfMutableSet(Set<String> functions) {
        return !Collections.disjoint(functions, Functions.OF_SETS)
                && Set.of("add", "remove", "contains", Operation.READ).containsAll(functions);
    }

    /**
     * A bank: a history with transfers, or with nothing but reads of balances. Null for any other. Reads with keys or with
     * an initial value are those of registers.
     */
    public static @Nullable Recognition ofBank(History history, ModelChoice options) {
        Set<String> functions = functions(history);
        if (functions.contains("transfer")) {
            return new Recognition("bank", "");
        }
        if (options.initial() != null
                || !functions.equals(Set.of(Operation.READ))
                || history.keys().size() > 1) {
            return null;
        }
        List<Object> results = results(history);
        return !results.isEmpty() && results.stream().allMatch(Recognition::isBalances)
                ? new Recognition("bank", "for a register that holds a map, use --model register")
                : null;
    }

    /** A note if an operation that takes no argument has {@code [key nil]}, as in Jepsen's independent workloads. */
    static List<String> unreadKeys(History history) {
        if (Collections.disjoint(history.functions(), WITHOUT_ARGUMENT)) {
            return List.of();
        }
        return IntStream.range(0, history.size())
                .filter(op -> WITHOUT_ARGUMENT.contains(history.f(op)))
                .limit(SAMPLE)
                .mapToObj(history::operation)
                .filter(op -> op.argument() instanceof List<?> pair && pair.size() == 2 && pair.get(1) == null)
                .limit(1)
                .map(op ->
                        "the value of the " + op.f() + " at index " + op.index() + " looks like Jepsen's [key value],"
                                + " but is not read as one; use --independent to check each key separately")
                .toList();
    }

    /** Names the operation that does not fit the object that most operations are for. */
    private static void refuseStray(History history, Set<String> functions) {
        if (functions.contains("txn") || OBJECTS.stream().anyMatch(object -> object.containsAll(functions))) {
            return;
        }
        Function<List<String>, IntStream> strays =
                object -> IntStream.range(0, history.size()).filter(op -> !object.contains(history.f(op)));
        List<String> best = Collections.min(
                OBJECTS, Comparator.comparingLong(object -> strays.apply(object).count()));
        int op = strays.apply(best).findFirst().orElseThrow();

        throw new IllegalArgumentException("the model that fits best has no operation \"" + history.f(op) + "\" (index "
                + history.index(op) + "); say what it means with --field, or use --model CLASS");
    }

    /**
     * Whether reads return {@code [[r register value] ...]} where writes have {@code [[w register value] ...]}. If the former is
     * also written, both are values of one register.
     */
    static boolean readsSteps(History history) {
        Matcher write = WRITE_STEPS.matcher(written(history).findFirst().orElse(""));
        boolean found = write.lookingAt()
                && results(history).stream().map(Object::toString).anyMatch(READ_STEPS.asPredicate())
                && written(history).noneMatch(READ_STEPS.asPredicate());
        if (found && write.group(1) != null) {
            throw new IllegalArgumentException("the values are Jepsen's [key steps]; read them with --independent");
        }
        return found;
    }

    private static Stream<String> written(History history) {
        return IntStream.range(0, history.size())
                .filter(op ->
                        history.f(op).equals(Operation.WRITE) || history.f(op).equals(Operation.CAS))
                .mapToObj(op -> String.valueOf(history.values().get(history.argument(op))));
    }

    private static boolean startsWithLogStep(History history) {
        return history.f(0).matches("txn|poll")
                && history.values().get(history.argument(0)) instanceof List<?> steps
                && steps.stream().anyMatch(step -> String.valueOf(step).matches("(?s)\\[:?(send|poll)\\b.*"));
    }

    private static boolean isBalances(Object value) {
        return value instanceof Map<?, ?> accounts
                && accounts.values().stream().allMatch(balance -> balance == null || balance instanceof Number);
    }

    private static boolean hasFinalReads(History history) {
        return IntStream.range(0, history.size()).anyMatch(history::isFinal);
    }

    /** A test marks final reads because earlier ones may be stale. */
    private static Recognition counter(History history) {
        return hasFinalReads(history) ? FINAL_COUNTER : COUNTER;
    }

    /** A short run of a set or a counter may have nothing but reads. */
    private static @Nullable Recognition withoutAdds(List<Object> results) {
        if (results.isEmpty()) {
            return null;
        }
        if (results.stream().allMatch(Collection.class::isInstance)) {
            return new Recognition("set-full", "");
        }
        return results.stream().allMatch(Number.class::isInstance) ? FINAL_COUNTER : null;
    }

    private static Recognition setOrCounter(History history) {
        List<Object> results = results(history);
        boolean addsIntegers = IntStream.range(0, history.size())
                .filter(op -> history.f(op).equals("add"))
                .limit(SAMPLE)
                .allMatch(op -> history.values().get(history.argument(op)) instanceof Long);
        if (!results.isEmpty() && results.stream().allMatch(Number.class::isInstance)) {
            return counter(history);
        }
        if (results.isEmpty() ? !addsIntegers : results.stream().allMatch(Collection.class::isInstance)) {
            return SET;
        }
        throw new IllegalArgumentException(
                "the reads do not tell whether add is that of a set or of a counter; use --model set or --model counter"
                        + " (add-and-get or get-and-add, if an add returns the value)");
    }

    static Set<String> functions(History history) {
        boolean[] occurs = new boolean[history.functions().size()];
        for (int op = 0, size = history.size(); op < size; op++) {
            occurs[history.function(op)] = true;
        }
        return IntStream.range(0, occurs.length)
                .filter(f -> occurs[f])
                .mapToObj(history.functions()::get)
                .collect(Collectors.toSet());
    }

    /** The first values other than nil that reads returned. */
    private static List<Object> results(History history) {
        return IntStream.range(0, history.size())
                .filter(op -> history.f(op).equals(Operation.READ) && history.outcome(op) == Outcome.OK)
                .filter(op -> history.result(op) != Values.NULL)
                .limit(SAMPLE)
                .mapToObj(op -> Objects.requireNonNull(history.values().get(history.result(op))))
                .toList();
    }
}
