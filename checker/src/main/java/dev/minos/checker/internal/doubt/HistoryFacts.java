package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.checker.internal.model.RegisterModel;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a history itself shows about its operations, whatever words it uses. Nothing is computed in advance. Instances
 * are for one thread.
 */
final class HistoryFacts {
    /** What an operation can learn. A write is any update that succeeds whatever the state is. */
    enum Role {
        QUERY,
        CAS,
        DELETE,
        WRITE
    }

    private static final int MOST_CITED = 3;
    private static final int LONGEST_WORD = 100;

    private final History history;
    private final @Nullable ConfiguredModel<?> model;
    private final BitSet written = new BitSet();
    private final BitSet read = new BitSet();
    private @Nullable Set<String> writtenKinds;

    HistoryFacts(History history, @Nullable ConfiguredModel<?> model) {
        this.history = history;
        this.model = model;
    }

    Role role(int op) {
        return switch (Functions.standard(history.f(op))) {
            case Operation.READ, "dequeue", "drain" -> Role.QUERY;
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
        return IntStream.range(0, history.size()).filter(test).collect(BitSet::new, BitSet::set, BitSet::or);
    }

    static BitSet among(BitSet ops, IntPredicate test) {
        return ops.stream().filter(test).collect(BitSet::new, BitSet::set, BitSet::or);
    }

    /** Returns whether a query returned nil, or the steps that it was invoked with. */
    boolean findsNothing(int op) {
        return history.result(op) == Values.NULL
                || (history.result(op) == history.argument(op)
                        && Functions.onlyReads(history.values().get(history.result(op))));
    }

    /**
     * Returns whether the operation is a successful query whose result is neither empty, zero nor a
     * {@linkplain #returnsWord word}.
     */
    boolean returnsData(int op) {
        if (history.outcome(op) != Outcome.OK || role(op) != Role.QUERY || findsNothing(op)) {
            return false;
        }
        Object result = history.values().get(history.result(op));
        return result instanceof Collection || (FieldRule.isSet(result) && !returnsWord(op));
    }

    /** Returns whether a query returned something that nothing wrote, and that is unlike what was written. */
    boolean returnsWord(int op) {
        Object base = model == null ? null : model.base();
        boolean readsScalars =
                base instanceof RegisterModel || base instanceof AppendModel || base instanceof QueueModel;
        Object result = !readsScalars || isWritten(history.result(op))
                ? null
                : history.values().get(history.result(op));
        if (result == null
                || written.isEmpty()
                || result instanceof Collection
                || result instanceof Map
                || model == null) {
            return false;
        }
        String text = FieldRule.text(result);
        boolean appends = model.base() instanceof AppendModel;
        if (writtenKinds == null) {
            writtenKinds = written.stream()
                    .mapToObj(value -> FieldRule.text(history.values().get(value)))
                    .map(value -> appends ? value : kind(value.isEmpty() ? "0" : value))
                    .collect(Collectors.toCollection(HashSet::new));
        }
        Set<String> kinds = writtenKinds;
        if (appends) {
            // Appended text begins or ends with something that was written.
            return text.length() < LONGEST_WORD
                    && IntStream.rangeClosed(1, text.length())
                            .noneMatch(
                                    n -> kinds.contains(text.substring(0, n)) || kinds.contains(text.substring(n - 1)));
        }
        boolean isWord = isUnlikeWritten(text) || text.matches("\\D{2,}");
        return isWord && !model.values().all().contains(result);
    }

    /**
     * Returns whether a query returned a word that is no damaged value either, since its characters are of another
     * kind.
     */
    boolean returnsForeignWord(int op) {
        return returnsWord(op)
                && model != null
                && !(model.base() instanceof AppendModel)
                && isUnlikeWritten(FieldRule.text(history.values().get(history.result(op))));
    }

    private boolean isUnlikeWritten(String text) {
        return writtenKinds != null
                && !writtenKinds.contains(kind(text))
                && !kind(text).equals("a0");
    }

    /**
     * Returns whether a key outlives one of these operations: it was updated before, and a later query returns data
     * that no write in between explains. So that operation did not find the key lost.
     */
    boolean isOutlived(BitSet ops) {
        // The arrays hold, by key, when it got its content, and when the first of these operations after that ended. A
        // 0 stands for never.
        int[] updated = new int[history.keys().size() + 1];
        int[] suspected = new int[updated.length];
        Set<List<Integer>> indeterminate = new HashSet<>();
        for (int op = 0; op < history.size(); op++) {
            int key = history.key(op) + 1;
            Role role = role(op);
            if (ops.get(op) && role != Role.WRITE) {
                boolean isFirst = suspected[key] == 0 && updated[key] > 0 && updated[key] < history.invoked(op);
                suspected[key] = isFirst && history.ended(op) != History.NEVER ? history.ended(op) : suspected[key];
            } else if (role == Role.QUERY) {
                if (suspected[key] > 0
                        && suspected[key] < history.invoked(op)
                        && returnsData(op)
                        && !indeterminate.contains(List.of(key, history.result(op)))) {
                    return true;
                }
            } else if (history.outcome(op) == Outcome.OK) {
                boolean replaces = history.f(op).equals(Operation.WRITE);
                if (replaces || updated[key] == 0) {
                    updated[key] = Math.max(updated[key], history.completed(op));
                    suspected[key] = 0;
                }
            } else if (history.outcome(op) == Outcome.INFO && history.f(op).equals(Operation.WRITE)) {
                indeterminate.add(List.of(key, history.argument(op)));
            }
        }
        return false;
    }

    /** Returns those of the operations that ended before any write or cas of their key began. */
    BitSet beforeAnyWrite(BitSet ops) {
        int[] firstWrite = new int[history.keys().size() + 1];
        Arrays.fill(firstWrite, Integer.MAX_VALUE);
        for (int op = history.size() - 1; op >= 0; op--) {
            if ((role(op) == Role.WRITE || role(op) == Role.CAS) && history.outcome(op) != Outcome.FAIL) {
                firstWrite[history.key(op) + 1] = history.invoked(op);
            }
        }
        return among(ops, op -> history.completed(op) < firstWrite[history.key(op) + 1]);
    }

    /** Returns which of letters, digits, spaces and a sign a text has. */
    static String kind(String text) {
        return (text.startsWith("-") ? "-" : "")
                + (text.chars().anyMatch(Character::isLetter) ? "a" : "")
                + (text.chars().anyMatch(Character::isDigit) ? "0" : "")
                + (text.contains(" ") ? " " : "");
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
        for (int op = read.isEmpty() ? 0 : history.size(); op < history.size(); op++) {
            boolean isQuery = role(op) == Role.QUERY;
            (isQuery ? read : written).set(isQuery ? history.result(op) : history.argument(op));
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
