package dev.minos.checker.internal.jepsen;

import dev.minos.checker.Validity;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.invariant.CounterBounds;
import dev.minos.checker.internal.invariant.Invariant;
import dev.minos.checker.internal.invariant.Tally;
import dev.minos.checker.internal.model.CounterModel;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Each final read of a counter is the sum of the acknowledged adds and of some subset of the indeterminate ones, as in
 * Maelstrom's {@code pn-counter}. Earlier reads are not checked. The final reads are those marked as such. Without marks,
 * they are the reads that are their process's last operation and begin after every add has ended.
 */
public final class FinalCounter implements Invariant {
    /** A counterexample replaces earlier acknowledged adds by their sum. */
    private static final int ACKNOWLEDGED_SHOWN = 8;

    private static final int INDETERMINATE_SHOWN = 1_000;

    @Override
    public String engine() {
        return "counter-final";
    }

    @Override
    public void validate(History history) {
        CounterBounds.validate(engine(), history);
        CounterModel counter = new CounterModel();
        for (int op = 0; op < history.size(); op++) {
            if (!isRead(history, op) && !history.f(op).equals("add")) {
                // It refuses an inc or a dec that has an amount.
                Long unused = counter.step(0L, history.operation(op));
            }
        }
    }

    @Override
    public boolean takesUnsuccessfulReads() {
        return true;
    }

    @Override
    public Result check(History history, int[] operations, @Nullable Object initial, Tally tally, SearchBudget budget) {
        Adds adds = new Adds(history, operations, initial instanceof Long number ? number : 0, budget);
        boolean marked = Arrays.stream(operations).anyMatch(op -> isRead(history, op) && history.isFinal(op));
        int[] reads = Arrays.stream(marked ? operations : lastAfterAllAdds(history, operations))
                .filter(op -> isRead(history, op) && history.outcome(op) == Outcome.OK)
                .filter(op -> !marked || history.isFinal(op))
                .toArray();
        Map<BigInteger, Validity> verdicts = new HashMap<>();
        Function<Validity, int[]> readsThatAre = wanted -> Arrays.stream(reads)
                .filter(op -> verdicts.computeIfAbsent(CounterBounds.number(history, op), adds.sums::allows) == wanted)
                .toArray();
        int[] wrong = readsThatAre.apply(Validity.INVALID);
        int[] undecided = readsThatAre.apply(Validity.UNKNOWN);
        tally.count("acknowledged", adds.acknowledged.length);
        tally.count("indeterminate", adds.indeterminate.length);
        tally.count("final-read", reads.length);
        tally.count("error", wrong.length);
        tally.values("final-reads", Arrays.stream(reads).mapToObj(op -> CounterBounds.number(history, op)));
        tally.texts("acceptable", adds.sums.texts());
        if (adds.acknowledged.length + adds.indeterminate.length == 0) {
            tally.warn("no add can have taken effect, so the counter never had to change");
        }
        if (wrong.length > 0) {
            if (!marked) {
                tally.warn(
                        "no read is marked :final?, so the last read of each process after all adds counts as final");
            }
            if (Arrays.stream(adds.acknowledged).anyMatch(add -> history.completed(add) > history.invoked(wrong[0]))) {
                tally.warn(Proof.name(history, wrong[0]) + " is marked :final?, but began before every add was"
                        + " acknowledged; start the final reads after all adds");
            }
            return adds.explain(wrong[0]);
        }
        if (undecided.length > 0) {
            return Result.unknown(
                    "the " + adds.indeterminate.length + " indeterminate adds have too many different sums"
                            + " to decide " + Proof.name(history, undecided[0]));
        }
        return reads.length > 0
                ? Result.valid()
                : Result.unknown("no final read succeeded; end the test with a read after all adds");
    }

    private static boolean isRead(History history, int op) {
        return history.f(op).equals(Operation.READ);
    }

    /** The last operation of each process, if it began after the end of every add, or the beginning of one without an end. */
    private static int[] lastAfterAllAdds(History history, int[] operations) {
        int end = Arrays.stream(operations)
                .filter(op -> !isRead(history, op))
                .map(op -> history.ended(op) == History.NEVER ? history.invoked(op) : history.ended(op))
                .max()
                .orElse(-1);
        Map<Integer, Integer> last = new HashMap<>();
        Arrays.stream(operations)
                .filter(op -> history.invoked(op) > end)
                .forEach(op -> last.put(history.process(op), op));
        return last.values().stream().mapToInt(Integer::intValue).sorted().toArray();
    }

    /** The adds of one counter, and the values that they allow. */
    private static final class Adds {
        private final History history;
        private final BigInteger initial;
        private final int[] acknowledged;
        private final int[] indeterminate;
        private final SubsetSums sums;

        Adds(History history, int[] operations, long initial, SearchBudget budget) {
            this.history = history;
            this.initial = BigInteger.valueOf(initial);
            acknowledged = with(history, operations, Outcome.OK);
            indeterminate = with(history, operations, Outcome.INFO);
            sums = new SubsetSums(
                    budget,
                    this.initial.add(sum(acknowledged.length)),
                    Arrays.stream(indeterminate)
                            .mapToObj(op -> CounterBounds.number(history, op))
                            .toList());
        }

        private static int[] with(History history, int[] operations, Outcome outcome) {
            return Arrays.stream(operations)
                    .filter(op -> !isRead(history, op) && history.outcome(op) == outcome)
                    .toArray();
        }

        /** The sum of the first acknowledged adds. */
        private BigInteger sum(int count) {
            return Arrays.stream(acknowledged, 0, count)
                    .mapToObj(op -> CounterBounds.number(history, op))
                    .reduce(BigInteger.ZERO, BigInteger::add);
        }

        Result explain(int read) {
            BigInteger value = CounterBounds.number(history, read);
            int hidden = Math.max(0, acknowledged.length - ACKNOWLEDGED_SHOWN);
            String returned = history.result(read) == Values.NULL ? "nil, which counts as 0" : value.toString();
            Proof proof = new Proof(history).with(read, "a final read; it returned " + returned);
            Arrays.stream(acknowledged).skip(hidden).forEach(op -> proof.with(op, "acknowledged"));
            Arrays.stream(indeterminate).limit(INDETERMINATE_SHOWN).forEach(op -> proof.with(op, "indeterminate"));
            StringBuilder sentence = new StringBuilder(
                            Proof.name(history, read) + ", a final read, returned " + returned)
                    .append(initial.signum() == 0 ? ", but " : ", but the counter began at " + initial + ", ")
                    .append("the sum of " + Phrases.count(acknowledged.length, "acknowledged add"))
                    .append(" is " + sum(acknowledged.length));
            if (hidden > 0) {
                proof.startingAt(initial.add(sum(hidden)).toString());
                sentence.append(" (" + sum(hidden) + " from " + hidden + " not shown)");
            }
            int unlisted = indeterminate.length - INDETERMINATE_SHOWN;
            String others = Phrases.count(indeterminate.length, "indeterminate add")
                    + (unlisted > 0 ? " (" + unlisted + " not shown)" : "");
            if (indeterminate.length == 0) {
                sentence.append(", and no add is indeterminate");
            } else if (value.compareTo(sums.least()) < 0 || value.compareTo(sums.greatest()) > 0) {
                sentence.append(
                        ", and with " + others + " the counter is between " + sums.least() + " and " + sums.greatest());
            } else {
                BigInteger missing = value.subtract(initial).subtract(sum(acknowledged.length));
                sentence.append(", and no subset of " + others + " sums to " + missing);
            }
            return proof.of("wrong-final-read", read, sentence.toString());
        }
    }
}
