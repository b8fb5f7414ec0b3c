package dev.minos.checker.internal.explain;

import static dev.minos.checker.internal.normal.KeyHistory.ABSENT;
import static dev.minos.checker.internal.normal.KeyHistory.DIFFERS;
import static dev.minos.checker.internal.normal.KeyHistory.EQUALS;
import static dev.minos.checker.internal.normal.KeyHistory.KEEP;

import dev.minos.checker.Counterexample;
import dev.minos.checker.Counterexample.Kind;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The few operations that are to be explained, and the words for them. */
final class ViolatedPart {
    /** A proof of at most so many operations is shown whole. */
    static final int ROWS = 8;

    /** The last operations of a proof are always shown, unless the explanation chooses. */
    private static final int LAST = 3;

    final KeyHistory h;
    final KeyHistory whole;
    /** The number of each operation in the whole history, ascending. */
    final int[] inWhole;
    /** The sentence is true of the whole history only if these are. */
    final List<HistoryClaim> claims = new ArrayList<>();
    /** The operations as they were recorded, and what part each plays, by its index. */
    final List<Operation> operations = new ArrayList<>();

    final Map<Integer, String> roles = new TreeMap<>();
    /** Per value the first operation that sets it, -1 none; and how many do. */
    private final int[] setter;

    private final int[] setters;
    private final boolean unfinished;
    private final HeldValue held;

    /** The operations that the sentence names. */
    final BitSet named = new BitSet();

    private boolean chosen;

    /** {@code unfinished}: time ended before {@code minimal} was. */
    ViolatedPart(HeldValue held, KeyHistory minimal, boolean unfinished) {
        this.held = held;
        this.h = minimal;
        this.whole = held.whole();
        this.inWhole = new int[h.size];
        for (int at = 0, op = 0; op < h.size; at++) {
            if (whole.source[at] == h.source[op]) {
                inWhole[op++] = at;
            }
        }
        this.unfinished = unfinished;
        this.setter = new int[h.values];
        this.setters = new int[h.values];
        Arrays.fill(setter, -1);
        for (int op = h.size - 1; op >= 0; op--) {
            if (h.effect[op] != KEEP) {
                setter[h.effect[op]] = op;
                setters[h.effect[op]]++;
            }
        }
        for (int op = 0; op < h.size; op++) {
            operations.add(held.history().operation(root(op)));
        }
        for (int op = 0; op < h.size; op++) {
            roles.put(operations.get(op).index(), defaultRole(op));
        }
    }

    /** The operation's number in the recorded history. */
    int root(int op) {
        return h.source[op];
    }

    boolean omits(int ofWhole) {
        return Arrays.binarySearch(inWhole, ofWhole) < 0;
    }

    HistoryClaim.NotRewritten notRewritten(int since, int observer) {
        return new HistoryClaim.NotRewritten(inWhole[since], inWhole[observer]);
    }

    private String defaultRole(int op) {
        String certain = h.required(op) || chosen ? "" : " (when it took effect does not matter)";
        if (h.effect[op] != KEEP) {
            return (h.effect[op] == ABSENT ? "removes the value" : "writes " + value(h.effect[op])) + certain;
        }
        return h.guard[op] == DIFFERS
                ? "was refused"
                : h.guarded[op] == ABSENT ? "saw nothing" : "saw " + value(h.guarded[op]);
    }

    String value(int value) {
        if (setter[value] >= 0) {
            return quoted(operations.get(setter[value]).argument());
        }
        for (int op = 0; op < h.size; op++) {
            if (h.effect[op] == value) {
                return quoted(operations.get(op).argument());
            }
            if (h.guard[op] == EQUALS && h.guarded[op] == value) {
                return quoted(observed(operations.get(op)));
            }
            if (h.guard[op] == DIFFERS && h.guarded[op] == value) {
                return quoted(operations.get(op).expected());
            }
        }
        return "another value";
    }

    private static @Nullable Object observed(Operation operation) {
        if (operation.actualKnown()) {
            return operation.actual();
        }
        return operation.f().equals(Operation.CAS) ? operation.expected() : operation.result();
    }

    static String quoted(@Nullable Object value) {
        return Phrases.value(value);
    }

    boolean observes(int op) {
        return h.guard[op] == EQUALS && h.required(op);
    }

    int setter(int value) {
        return setter[value];
    }

    int setters(int value) {
        return setters[value];
    }

    /** The writes of what {@code op} saw in the whole history, as its operations, in the order of invocation. */
    int[] allWritersSeenBy(int op) {
        return held.writers(whole.guarded[inWhole[op]]);
    }

    /** The limit of a count of writes: empty if the whole history has no more writes of these values than the part. */
    String among(int... values) {
        for (int op = 0; op < h.size; op++) {
            for (int value : values) {
                int[] column = h.effect[op] == value ? whole.effect : whole.guarded;
                boolean names = h.effect[op] == value || (h.guard[op] == EQUALS && h.guarded[op] == value);
                if (names && held.writers(column[inWhole[op]]).length > setters[value]) {
                    return " among these operations";
                }
            }
        }
        return "";
    }

    /** Folds all other operations of a long proof. The explanation rests on the recorded times of these. */
    void showOnly(IntPredicate shown) {
        chosen = true;
        for (int op = 0; op < h.size; op++) {
            roles.put(operations.get(op).index(), h.size <= ROWS || shown.test(op) ? defaultRole(op) : Phrases.SETUP);
        }
    }

    /** Folds the changes that took effect before any read, and before any operation that the explanation is about. */
    private void foldBeginning() {
        int first = 0;
        while (first < h.size - LAST
                && !named.get(first)
                && !h.readOnly(first)
                && defaultRole(first).equals(roles.get(operations.get(first).index()))) {
            first++;
        }
        BitSet used = new BitSet();
        // The last change before them shows the state.
        for (int op = first - 2; op >= 0; op--) {
            Operation change = operations.get(op);
            if (change.outcome() == Outcome.INFO
                    ? used.get(h.effect[op])
                    : change.completed() < operations.get(first).invoked()) {
                roles.put(change.index(), Phrases.SETUP);
                used.clear(h.effect[op]);
                if (h.guard[op] == EQUALS) {
                    used.set(h.guarded[op]);
                }
            }
        }
    }

    Counterexample build(Kind kind, String sentence, int culprit, @Nullable Operation proof) {
        boolean needsNoOrder = kind == Kind.READ_FROM_THE_FUTURE || kind == Kind.VALUE_FROM_NOWHERE;
        if (needsNoOrder && operations.size() > ROWS) {
            for (int op = 0; op < h.size; op++) {
                roles.replace(operations.get(op).index(), defaultRole(op), Phrases.SETUP);
            }
        } else if (!chosen && h.size > ROWS) {
            foldBeginning();
        }
        Operation blamed = operations.get(culprit);
        long gap = proof == null || proof.completedNanos() < 0 || blamed.invokedNanos() < 0
                ? -1
                : Math.max(-1, blamed.invokedNanos() - proof.completedNanos());
        return new Counterexample(
                blamed.key(),
                operations,
                roles,
                kind,
                Phrases.capitalized(sentence) + (unfinished && !chosen ? Explanation.UNFINISHED : ""),
                blamed,
                proof,
                gap);
    }

    Counterexample refusal(int op) {
        claims.add(new HistoryClaim.WronglyRefused(inWhole[op]));
        return build(
                Kind.WRONG_REFUSAL,
                who(op) + " was refused because the value was not " + value(h.guarded[op])
                        + ", but the other operations leave no moment at which it was anything else",
                op,
                null);
    }

    /** What the register held instead of what {@code op} saw, as a clause; empty if the writes do not show that. */
    String held(int op) {
        return observes(op) ? held.during(inWhole[op]) : "";
    }

    String who(int op) {
        named.set(op);
        return who(operations.get(op));
    }

    static String who(Operation o) {
        return Phrases.operation(o);
    }

    String what(int op) {
        Operation o = operations.get(op);
        if (o.outcome() == Outcome.FAIL) {
            return who(op) + " was refused" + (o.actualKnown() ? " because it found " + quoted(o.actual()) : "");
        }
        return switch (o.f()) {
            case Operation.READ -> who(op) + " returned " + quoted(o.result());
            case Operation.WRITE -> who(op) + " stored " + quoted(o.argument());
            default -> who(op) + " succeeded";
        };
    }

    /** "1.8 s before it began", or only "before it began" when the times are not known. */
    static String gap(long from, long to, String relation) {
        return from < 0 || to < from ? relation : Phrases.duration(to - from) + " " + relation;
    }
}
