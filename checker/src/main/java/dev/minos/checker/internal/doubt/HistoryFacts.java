package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.format.FieldRule;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a history itself shows about its operations. Nothing is computed in advance. Instances are for one thread. */
final class HistoryFacts {
    /** What an operation can learn. A write is any update that succeeds whatever the state is. */
    enum Role {
        QUERY,
        CAS,
        DELETE,
        WRITE
    }

    private static final int MOST_CITED = 3;

    private final History history;
    private final BitSet written = new BitSet();
    private final BitSet read = new BitSet();
    private int[] firstWrites = {};
    private int[] previous = {};
    private int[] next = {};

    HistoryFacts(History history) {
        this.history = history;
    }

    Role role(int op) {
        return switch (Functions.spelled(history.f(op))) {
            case Operation.READ, "dequeue", "drain", "contains" -> Role.QUERY;
            case Operation.CAS -> Role.CAS;
            case Operation.DELETE -> Role.DELETE;
            case "txn" -> Functions.onlyReads(history.values().get(history.argument(op))) ? Role.QUERY : Role.WRITE;
            default -> Role.WRITE;
        };
    }

    boolean has(BitSet ops, Role role) {
        return ops.stream().anyMatch(op -> role(op) == role);
    }

    BitSet where(IntPredicate test) {
        BitSet ops = new BitSet();
        for (int op = 0, size = history.size(); op < size; op++) {
            if (test.test(op)) {
                ops.set(op);
            }
        }
        return ops;
    }

    static BitSet among(BitSet ops, IntPredicate test) {
        return ops.stream().filter(test).collect(BitSet::new, BitSet::set, BitSet::or);
    }

    @Nullable
    Object result(int op) {
        return history.values().get(history.result(op));
    }

    boolean isAnsweredQuery(int op) {
        return history.outcome(op) == Outcome.OK && role(op) == Role.QUERY;
    }

    /** Returns whether the operation is a successful query that returned nil, or the steps that it was invoked with. */
    boolean findsNothing(int op) {
        if (!isAnsweredQuery(op)) {
            return false;
        }
        return history.result(op) == Values.NULL
                || (history.result(op) == history.argument(op) && Functions.onlyReads(result(op)));
    }

    /** Returns whether the operation is a successful query whose result is neither empty nor zero. */
    boolean returnsData(int op) {
        if (!isAnsweredQuery(op) || findsNothing(op)) {
            return false;
        }
        return result(op) instanceof Collection || FieldRule.isSet(result(op));
    }

    /** Returns whether the operation ended before any write of its key began that may have taken effect. */
    boolean precedesAllWrites(int op) {
        if (firstWrites.length == 0) {
            firstWrites = new int[history.keys().size() + 1];
            Arrays.fill(firstWrites, History.NEVER);
            for (int write = history.size() - 1; write >= 0; write--) {
                if (role(write) == Role.WRITE && history.outcome(write) != Outcome.FAIL) {
                    firstWrites[history.key(write) + 1] = history.invoked(write);
                }
            }
        }
        return history.ended(op) < firstWrites[history.key(op) + 1];
    }

    /** Returns the successful operation of the same key that began last before this one, or -1. */
    int previous(int op) {
        link();
        return previous[op];
    }

    /** Returns the successful operation of the same key that began first after this successful one, or 0. */
    int next(int op) {
        link();
        return next[op];
    }

    private void link() {
        if (previous.length > 0) {
            return;
        }
        previous = new int[history.size()];
        next = new int[history.size()];
        int[] latest = new int[history.keys().size() + 1];
        Arrays.fill(latest, -1);
        for (int op = 0; op < history.size(); op++) {
            previous[op] = latest[history.key(op) + 1];
            if (history.outcome(op) == Outcome.OK) {
                latest[history.key(op) + 1] = op;
                if (previous[op] >= 0) {
                    next[previous[op]] = op;
                }
            }
        }
    }

    /** Returns the value that the previous success read or wrote, which a register is likely to hold at this operation. */
    int lastSeen(int op) {
        int last = previous(op);
        if (last < 0 || role(last) == Role.DELETE) {
            return Values.NULL;
        }
        return role(last) == Role.QUERY ? history.result(last) : history.argument(last);
    }

    boolean isWritten(int value) {
        scan();
        return value != Values.NULL && written.get(value);
    }

    /** Returns whether a query returned the value of this update. */
    boolean isRead(int op) {
        scan();
        return history.argument(op) != Values.NULL && read.get(history.argument(op));
    }

    private void scan() {
        if (read.get(Values.NULL)) {
            return;
        }
        for (int op = 0; op < history.size(); op++) {
            if (role(op) == Role.QUERY) {
                read.set(history.result(op));
            } else {
                written.set(history.argument(op));
            }
        }
        read.set(Values.NULL);
    }

    /** Returns the operations that the first anomaly of a result names. */
    BitSet cited(CheckResult result) {
        Set<Integer> indexes = result.anomalies().isEmpty()
                ? Set.of()
                : Set.copyOf(result.anomalies().get(0).operations());
        return where(op -> indexes.contains(history.index(op)));
    }

    /** Names the last few operations of the first anomaly, each with a remark. */
    String cite(CheckResult result, IntFunction<String> remark) {
        BitSet cited = cited(result);
        return cited.isEmpty()
                ? "the other reading could not be decided"
                : cited.stream()
                        .skip(Math.max(0, cited.cardinality() - MOST_CITED))
                        .mapToObj(op -> name(op) + remark.apply(op))
                        .collect(Collectors.joining(", ", "the verdict depends on ", ""));
    }

    /** Returns the name of an operation, such as "#41 read k1". */
    String name(int op) {
        Object key = history.key(op) == History.NONE ? null : history.keys().get(history.key(op));
        return "#" + history.index(op) + " " + history.f(op) + (key == null ? "" : " " + Phrases.key(key));
    }
}
