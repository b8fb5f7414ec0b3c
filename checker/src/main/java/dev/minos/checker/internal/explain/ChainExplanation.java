package dev.minos.checker.internal.explain;

import static dev.minos.checker.internal.normal.KeyHistory.DIFFERS;
import static dev.minos.checker.internal.normal.KeyHistory.EQUALS;
import static dev.minos.checker.internal.normal.KeyHistory.KEEP;

import dev.minos.checker.Counterexample;
import dev.minos.checker.Counterexample.Kind;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.checker.internal.normal.Intervals;
import dev.minos.checker.internal.normal.Intervals.Update;
import dev.minos.checker.internal.normal.KeyHistory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Explains a violation among compare-and-sets. Each depends on the one before, so a minimal proof keeps the whole chain
 * and few of its response times. With the times restored, the culprit is the first response that has no explanation.
 * A linearization of the operations up to it shows which one replaced the value that the culprit saw.
 */
final class ChainExplanation {
    private final ViolatedPart part;
    private final KeyHistory h;
    private final Function<KeyHistory, Finding> decider;

    /** The operations of the part with their times in the whole history. Their source is their number in the part. */
    private final List<Update> timed = new ArrayList<>();

    ChainExplanation(ViolatedPart part, Function<KeyHistory, Finding> decider) {
        this.part = part;
        this.h = part.h;
        this.decider = decider;
        for (int op = 0; op < h.size; op++) {
            Update recorded = Intervals.of(part.whole, part.inWhole[op]);
            timed.add(new Update(
                    h.guard[op],
                    h.guarded[op],
                    h.effect[op],
                    recorded.invoked(),
                    recorded.completed(),
                    op,
                    KeyHistory.NO_VERSION));
        }
    }

    /** Null unless the culprit saw a value that had been replaced. */
    @Nullable
    Counterexample replaced() {
        int culprit = IntStream.range(0, h.size).anyMatch(this::swaps) ? firstUnexplained() : -1;
        if (culprit < 0 || h.guard[culprit] != EQUALS) {
            return null;
        }
        KeyHistory others = until(culprit, op -> op != culprit);
        Finding found = decider.apply(others);
        return found.is(Answer.YES) ? replaced(culprit, others.sources(found.order())) : null;
    }

    private @Nullable Counterexample replaced(int culprit, int[] order) {
        int value = h.guarded[culprit];
        int from = order.length;
        while (from > 0 && h.effect[order[from - 1]] != value) {
            from--;
        }
        int writer = from == 0 ? -1 : order[from - 1];
        int[] later =
                Arrays.stream(order, from, order.length).dropWhile(h::readOnly).toArray();
        if (later.length == 0 || (writer < 0 ? value != h.initial : !swaps(later[0]) && !precedes(writer, later[0]))) {
            return null;
        }
        int next = later[0];
        boolean twoWinners = swaps(culprit) && swaps(next) && timed.get(next).required();
        int proof = twoWinners
                ? next
                : Arrays.stream(later)
                        .filter(op -> precedes(op, culprit) && h.guard[op] != DIFFERS)
                        .findFirst()
                        .orElse(-1);
        if (proof < 0
                || (!h.required(culprit) && part.notRewritten(next, culprit).omittedWrite(part) >= 0)) {
            return null;
        }
        // Another use of the value at that time is part of the contradiction.
        IntPredicate rival = op -> (h.effect[op] == value || (swaps(op) && h.guarded[op] == value))
                && timed.get(op).required()
                && !precedes(op, writer < 0 ? next : writer)
                && !precedes(culprit, op);
        part.showOnly(rival.or(op -> op == writer || op == next || op == proof || op == culprit));
        return twoWinners ? lostUpdate(culprit, next) : new OrderExplanation(part).stale(culprit, proof, "");
    }

    /** Null unless the proof has a linearization without its last refused compare-and-set. */
    @Nullable
    Counterexample refused() {
        int culprit = IntStream.range(0, h.size)
                .filter(op -> h.guard[op] == DIFFERS)
                .max()
                .orElse(-1);
        if (culprit < 0) {
            return null;
        }
        KeyHistory others = Intervals.history(
                h.initial, timed.stream().filter(op -> op.source() != culprit).toList());
        Finding found = decider.apply(others);
        if (!found.is(Answer.YES)) {
            return null;
        }
        int writer = Arrays.stream(others.sources(found.order()))
                .filter(op -> h.effect[op] == h.guarded[culprit] && !precedes(culprit, op))
                .reduce(culprit, (earlier, later) -> later);
        part.showOnly(op -> op == writer || op == culprit || (h.required(op) && !precedes(op, writer)));
        return part.refusal(culprit);
    }

    private Counterexample lostUpdate(int culprit, int other) {
        String value = part.value(h.guarded[culprit]);
        part.roles.put(part.operations.get(Math.min(other, culprit)).index(), "replaced " + value);
        part.roles.put(part.operations.get(Math.max(other, culprit)).index(), "replaced the same " + value);
        part.claims.addAll(List.of(part.notRewritten(other, culprit), part.notRewritten(culprit, other)));
        int[] writers = part.allWritersSeenBy(culprit);
        long from = timed.get(Math.min(other, culprit)).invoked();
        long to = Math.max(timed.get(other).completed(), timed.get(culprit).completed());
        boolean contested = (writers.length > 1 || h.guarded[culprit] == h.initial)
                && Arrays.stream(writers)
                        .anyMatch(at -> part.whole.completed[at] > from && part.whole.invoked[at] < to);
        String sentence = part.who(culprit) + " and " + part.who(other) + " both succeeded; "
                + (contested ? "the other operations leave no write to restore" : "no write can have restored")
                + " the expected value between them";
        return part.build(Kind.DOUBLE_SWAP, sentence, culprit, part.operations.get(other));
    }

    /** By bisection; -1 if a prefix cannot be decided. */
    private int firstUnexplained() {
        int[] ends = timed.stream()
                .filter(Update::required)
                .sorted(Comparator.comparingLong(Update::completed))
                .mapToInt(Update::source)
                .toArray();
        int low = 0;
        int high = ends.length - 1;
        // It is usually the last one.
        for (int at = high - 1; low < high; at = (low + high) / 2) {
            Finding found = decider.apply(until(ends[at], op -> true));
            if (found.is(Answer.UNKNOWN)) {
                return -1;
            }
            low = found.is(Answer.YES) ? at + 1 : low;
            high = found.is(Answer.NO) ? at : high;
        }
        return ends[high];
    }

    /** The included operations as they were known when {@code last} completed. */
    private KeyHistory until(int last, IntPredicate included) {
        long end = timed.get(last).completed();
        return Intervals.history(
                h.initial,
                timed.stream()
                        .filter(op -> op.invoked() < end && included.test(op.source()))
                        .map(op -> op.completed() > end ? op.weakened() : op)
                        .toList());
    }

    private boolean precedes(int first, int second) {
        return timed.get(first).completed() < timed.get(second).invoked();
    }

    private boolean swaps(int op) {
        return h.guard[op] == EQUALS && h.effect[op] != KEEP;
    }
}
