package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.minimize.Shrinking;
import dev.minos.checker.internal.normal.Finding.Answer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Finds a small projection of a violated history that is still violated, with the monitor as the test. */
final class Projections {
    /** The blamed operations alone are tried even if the time for minimising is over. */
    private static final long FIRST_TRY_NANOS = 1_000_000_000;

    private final Function<Subject, Monitor> factory;
    private final SearchBudget budget;
    private Subject subject;
    private Monitor best;

    Projections(Subject subject, Monitor violated, Function<Subject, Monitor> factory, SearchBudget budget) {
        this.subject = subject;
        this.best = violated;
        this.factory = factory;
        this.budget = budget;
    }

    /** The monitor of the smallest violated projection so far. */
    Monitor monitor() {
        return best;
    }

    /** False if the time ran out first. */
    boolean minimize(int[] blame) {
        try {
            narrow(blame);
            deltaDebug();
            return true;
        } catch (SearchBudget.Exceeded spent) {
            return false;
        }
    }

    /** Tries the blamed operations with ever more of their neighbours. */
    private void narrow(int[] blame) {
        int size = subject.size();
        for (long radius = 0; radius < size && blame.length > 0; radius = 4 * radius + 4) {
            BitSet seeds = new BitSet();
            for (int op : blame) {
                seeds.set((int) Math.max(0, op - radius), (int) Math.min(size, op + radius + 1));
            }
            SearchBudget some = radius == 0 ? budget.atLeast(FIRST_TRY_NANOS, Long.MAX_VALUE) : budget;
            if (adopt(best, seeds.stream().toArray(), some)) {
                return;
            }
        }
    }

    private void deltaDebug() {
        Monitor whole = best;
        BitSet seeds = new BitSet();
        seeds.set(0, subject.size());
        for (int chunk = Math.max(1, subject.size() / 2); chunk > 0; chunk /= 2) {
            Shrinking.removeChunks(chunk, () -> seeds.stream().toArray(), some -> {
                Arrays.stream(some).forEach(seeds::clear);
                boolean isViolated = adopt(whole, seeds.stream().toArray(), budget);
                Arrays.stream(some).forEach(op -> seeds.set(op, !isViolated));
                return isViolated;
            });
        }
        if (seeds.cardinality() < subject.size()) {
            dropNeedlessReads();
        }
    }

    /** A read may have stayed only because its projection brings along a write that the violation needs. */
    private void dropNeedlessReads() {
        for (int op = subject.size() - 1; op >= 0; op = Math.min(op, subject.size()) - 1) {
            int read = op;
            if (subject.reads(read)) {
                adopt(
                        best,
                        IntStream.range(0, subject.size())
                                .filter(other -> other != read)
                                .toArray(),
                        budget);
            }
        }
    }

    private boolean adopt(Monitor whole, int[] seeds, SearchBudget some) {
        some.look();
        Subject part = subject.of(whole.project(seeds), some);
        Monitor monitor = factory.apply(part);
        boolean violated = monitor.decide().is(Answer.NO) && monitor.projects();
        if (violated) {
            subject = part;
            best = monitor;
        }
        return violated;
    }
}
