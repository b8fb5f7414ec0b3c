package dev.minos.checker;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Twenty busy clients, five values, one key, 20,000 operations of which some end without an answer; and reads that lie.
 * Run as a program it prints how long each sort takes, from the first check of a new JVM on:
 *
 * <pre>java -cp checker/target/classes:checker/target/test-classes:LIBRARIES dev.minos.checker.Lies [SEEDS]</pre>
 *
 * @param unknownPercent how many writes in a hundred end without an answer
 * @param count how many reads in a row lie
 * @param value what they return, by seed; null for nothing at all
 */
record Lies(String name, double unknownPercent, int count, LongFunction<@Nullable Long> value) {
    static final int OPERATIONS = 20_000;

    private static final LongFunction<@Nullable Long> OLD = seed -> 1 + seed % 5;

    static final Lies LOST = new Lies("everything was lost", 5, 1, seed -> null);
    static final Lies NOWHERE = new Lies("a value that nobody wrote", 5, 1, seed -> 99L);
    static final Lies STALE = new Lies("one stale read, every write answered", 0, 1, OLD);
    static final Lies LONG_STALE = new Lies("100 stale reads, 0.05 % unanswered", 0.05, 100, OLD);

    private static final List<Lies> ALL = List.of(
            new Lies("no lie", 5, 0, OLD),
            LOST,
            NOWHERE,
            new Lies("one stale read", 5, 1, OLD),
            new Lies("300 stale reads", 5, 300, OLD),
            STALE,
            LONG_STALE);

    /** The lies begin with the first answered read from operation number {@code from} on. */
    History history(long seed, int from) {
        History truth = new Workload(OPERATIONS, 1, 20, 50, unknownPercent, 5, seed).history();
        BitSet liars = new BitSet();
        for (int op = from; liars.cardinality() < count; op++) {
            liars.set(op, truth.operation(op).f().equals(Operation.READ) && truth.completed(op) != History.NEVER);
        }
        return told(truth, liars, value.apply(seed));
    }

    /** The same history, but that the reads in {@code liars} returned {@code lie}. */
    private static History told(History truth, BitSet liars, @Nullable Object lie) {
        int[] at = new int[2 * truth.size() + 1]; // Every moment is one event's.
        for (int op = 0; op < truth.size(); op++) {
            at[truth.invoked(op)] = op + 1;
            if (truth.completed(op) != History.NEVER) {
                at[truth.completed(op)] = -op - 1;
            }
        }
        HistoryBuilder builder = History.builder();
        for (int event : at) {
            if (event > 0) {
                Operation o = truth.operation(event - 1);
                builder.invoke(o.process(), o.f(), o.key(), o.argument());
            } else if (event < 0) {
                Operation o = truth.operation(-event - 1);
                builder.ok(o.process(), liars.get(-event - 1) ? lie : o.result());
            }
        }
        return builder.build();
    }

    public static void main(String[] arguments) {
        int seeds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        for (Lies lies : ALL) {
            lies.measure(seeds);
        }
    }

    /** At the beginning, in the middle and near the end. */
    private void measure(int seeds) {
        int violated = 0;
        int unknown = 0;
        int shown = 0;
        double least = Double.MAX_VALUE;
        double most = 0;
        for (int from : new int[] {200, OPERATIONS / 2, OPERATIONS - 200 - 3 * count}) {
            for (long seed = 1; seed <= seeds; seed++) {
                Verdict verdict = Linearizability.check(
                        history(seed, from), CheckOptions.defaults().ignoringDoubts());
                least = Math.min(least, verdict.nanos() / 1e6);
                most = Math.max(most, verdict.nanos() / 1e6);
                unknown += verdict instanceof Verdict.Unknown ? 1 : 0;
                if (verdict instanceof Verdict.Violated v) {
                    violated++;
                    shown = Math.max(shown, v.counterexample().operations().size());
                }
            }
        }
        System.out.printf(
                Locale.ROOT,
                "%-38s %d of %d violated, %d unknown; %.0f to %.0f ms; at most %d operations shown%n",
                name,
                violated,
                3 * seeds,
                unknown,
                least,
                most,
                shown);
    }
}
