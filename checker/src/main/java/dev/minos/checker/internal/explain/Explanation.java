package dev.minos.checker.internal.explain;

import static dev.minos.checker.internal.normal.KeyHistory.ABSENT;
import static dev.minos.checker.internal.normal.KeyHistory.DIFFERS;
import static dev.minos.checker.internal.normal.KeyHistory.KEEP;

import dev.minos.checker.Counterexample;
import dev.minos.checker.Counterexample.Kind;
import dev.minos.checker.internal.minimize.Minimizer.Task;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Says of a minimal violated history, in a sentence, what is impossible in it and what forces that. */
public final class Explanation {
    /** Behind a sentence about a part that may still have superfluous operations. */
    public static final String UNFINISHED = " (fewer of them may suffice: minimisation ran out of time)";

    /** In more operations than a person would read, pairs are not compared. */
    private static final int COMPARED = 200;

    private final History history;
    private final KeyHistory whole;

    /** Every recorded operation of the key, the failed ones too. */
    private final int[] ofKey;

    private final KeyHistory h;
    private final ViolatedPart part;
    private final OrderExplanation order;
    private final OtherKeys otherKeys;

    /**
     * {@code minimal} is a part of {@code held.whole()}: its operations have the same sources. {@code unfinished}: time
     * ended before it was minimal.
     */
    public Explanation(HeldValue held, int[] ofKey, KeyHistory minimal, boolean unfinished, OtherKeys otherKeys) {
        this.otherKeys = otherKeys;
        this.history = held.history();
        this.whole = held.whole();
        this.ofKey = ofKey;
        this.h = minimal;
        this.part = new ViolatedPart(held, minimal, unfinished);
        this.order = new OrderExplanation(part);
    }

    /** {@code decider} decides parts of the proof, and may answer UNKNOWN. */
    public Counterexample counterexample(Function<KeyHistory, Finding> decider) {
        ChainExplanation chain = new ChainExplanation(part, decider);
        boolean isLong = h.size > ViolatedPart.ROWS;
        Counterexample found = unwritten();
        found = found == null && isLong ? chain.refused() : found;
        found = found == null && isLong ? chain.replaced() : found;
        if (found == null && h.size > COMPARED) {
            return order.other();
        }
        found = found != null ? found : doubleSwap();
        found = found != null ? found : refusal();
        found = found != null ? found : order.stale();
        found = found != null || isLong ? found : chain.replaced();
        found = found != null ? found : order.contradiction();
        found = found != null ? found : order.whileThere();
        return found != null ? found : order.other();
    }

    /** After {@link #counterexample}, returns the first {@link HistoryClaim#objection} to it, or null if it is true. */
    public @Nullable Task objection(Task task, Function<KeyHistory, Finding> decider) {
        Task better = null;
        for (HistoryClaim claim : part.claims) {
            better = better != null ? better : claim.objection(part, task, decider);
        }
        return better;
    }

    /** An alternative to {@link #counterexample} that names no cause, and so claims nothing of omitted operations. */
    public Counterexample withoutCause() {
        return order.other();
    }

    /** A value that was never written, or not before it was seen. The whole history decides, since the part omits writes. */
    private @Nullable Counterexample unwritten() {
        for (int op = 0; op < h.size; op++) {
            int value = h.guarded[op];
            boolean noneInTime = part.setter(value) < 0 || h.completed[op] < h.invoked[part.setter(value)];
            if (part.observes(op) && value != h.initial && value != ABSENT && noneInTime) {
                int[] writers = part.allWritersSeenBy(op);
                if (writers.length == 0) {
                    return nowhere(op);
                }
                Operation first = history.operation(whole.source[writers[0]]);
                if (part.operations.get(op).completed() < first.invoked()) {
                    return future(op, first);
                }
            }
        }
        return null;
    }

    private Counterexample nowhere(int op) {
        Operation seer = part.operations.get(op);
        if (seer.refused() && Objects.equals(seer.actual(), seer.expected())) {
            String same = part.who(op) + " was refused because the value was not "
                    + ViolatedPart.quoted(seer.expected()) + ", and yet it reported that the value was just that";
            part.roles.put(seer.index(), "was refused");
            return part.build(Kind.WRONG_REFUSAL, same, op, null);
        }
        int[] failures = failedWriters(part.root(op));
        if (failures.length > 0) {
            Operation failed = history.operation(Arrays.stream(failures)
                    .filter(other -> other != part.root(op))
                    .findFirst()
                    .orElse(failures[0]));
            String value = part.value(h.guarded[op]);
            part.roles.put(
                    seer.index(),
                    "saw a value whose " + (failures.length == 1 ? "only write" : "writes all") + " failed");
            part.roles.putIfAbsent(failed.index(), "is recorded as failed");
            String said = part.what(op) + " although "
                    + (failures.length == 1
                            ? ViolatedPart.who(failed) + ", the only one that was to set " + value
                                    + ", is recorded as failed"
                            : "all " + failures.length + " operations that were to set " + value
                                    + " are recorded as failed, such as " + ViolatedPart.who(failed))
                    + part.held(op);
            if (!part.operations.contains(failed)) {
                part.operations.add(failed);
            }
            return part.build(Kind.VALUE_FROM_NOWHERE, said, op, null);
        }
        part.roles.put(part.operations.get(op).index(), "saw a value that was never written");
        String sentence = part.what(op) + " although nobody had ever written " + part.value(h.guarded[op])
                + otherKeys.clause(part.root(op), seenBy(part.root(op))) + part.held(op);
        return part.build(Kind.VALUE_FROM_NOWHERE, sentence, op, null);
    }

    private int seenBy(int observer) {
        return history.outcome(observer) == Outcome.FAIL
                ? history.actual(observer)
                : history.expected(observer) != History.NONE ? history.expected(observer) : history.result(observer);
    }

    /** The operations on the same key that were to set what {@code observer} saw, but failed. */
    private int[] failedWriters(int observer) {
        int value = seenBy(observer);
        return Arrays.stream(ofKey)
                .filter(op -> history.outcome(op) == Outcome.FAIL
                        && !history.f(op).equals(Operation.READ)
                        && history.argument(op) == value)
                .toArray();
    }

    private Counterexample future(int op, Operation writer) {
        Operation reader = part.operations.get(op);
        part.roles.put(reader.index(), "saw a value before its write began");
        part.roles.put(writer.index(), "the first write of it");
        if (!part.operations.contains(writer)) {
            part.operations.add(writer);
        }
        String when = ViolatedPart.gap(reader.completedNanos(), writer.invokedNanos(), "after the answer");
        String sentence =
                part.what(op) + " although the first write of " + part.value(h.guarded[op]) + " began " + when;
        return part.build(Kind.READ_FROM_THE_FUTURE, sentence + part.held(op), op, null);
    }

    private @Nullable Counterexample doubleSwap() {
        for (int op = 0; op < h.size; op++) {
            for (int other = 0; other < op; other++) {
                boolean same = swaps(op) && swaps(other) && h.guarded[op] == h.guarded[other];
                if (same
                        && part.setters(h.guarded[op]) + (h.guarded[op] == h.initial ? 1 : 0) == 1
                        && h.guarded[op] != ABSENT) {
                    part.claims.add(part.notRewritten(other, op));
                    part.claims.add(part.notRewritten(op, other));
                    part.roles.put(part.operations.get(op).index(), "replaced " + part.value(h.guarded[op]));
                    part.roles.put(
                            part.operations.get(other).index(), "replaced the same " + part.value(h.guarded[op]));
                    return part.build(
                            Kind.DOUBLE_SWAP,
                            part.who(op) + " and " + part.who(other) + " both succeeded in replacing "
                                    + part.value(h.guarded[op])
                                    + (h.guarded[op] == h.initial
                                            ? ", which only the initial state had"
                                            : ", which was written only once")
                                    + part.among(h.guarded[op]),
                            op,
                            part.operations.get(other));
                }
            }
        }
        return null;
    }

    private boolean swaps(int op) {
        return part.observes(op) && h.effect[op] != KEEP;
    }

    private @Nullable Counterexample refusal() {
        for (int op = 0; op < h.size; op++) {
            if (h.guard[op] == DIFFERS && h.required(op)) {
                return part.refusal(op);
            }
        }
        return null;
    }
}
