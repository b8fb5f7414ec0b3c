package dev.minos.checker.internal.monitor;

import dev.minos.checker.Counterexample.Kind;
import dev.minos.checker.internal.model.CounterModel;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.order.IntList;
import dev.minos.checker.internal.text.Phrases;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides the histories of a counter whose adds all have the same amount, so that a read says how many took effect.
 * The count is kept as low as the completions allow, and of the pending adds the one that is due first is used.
 */
public final class CounterMonitor implements Monitor {
    /** Within these bounds no sum overflows. */
    private static final long LARGEST_AMOUNT = 1L << 30;

    private static final long LARGEST_VALUE = 1L << 61;

    private final Subject subject;
    private final long initial;
    private final IntList order = new IntList();
    private final Map<Long, IntList> waiting = new HashMap<>();
    private final Pending adds;
    private final boolean[] done;
    private long amount;
    private long count;
    /** The operation whose completion raised the count last, and the last add that took effect. */
    private int raiser = -1;

    private int lastAdd = -1;
    private int stuck = -1;

    public CounterMonitor(Subject subject) {
        this.subject = subject;
        this.initial = (Long) subject.initial();
        this.adds = new Pending(subject.history());
        this.done = new boolean[subject.size()];
    }

    @Override
    public Finding decide() {
        if (!findAmount()) {
            return Finding.unknown("the adds have different amounts");
        }
        for (int event : subject.history().events) {
            subject.budget().step();
            int op = event < 0 ? ~event : event;
            boolean isNeutral = !subject.reads(op) && amountOf(op) == 0;
            if (!isNeutral && !(event < 0 ? complete(op) : invoke(op))) {
                stuck = op;
                return Finding.no(Phrases.NO_ORDER, op);
            }
        }
        return Finding.yes(order.toArray());
    }

    private boolean findAmount() {
        for (int op = 0; op < subject.size(); op++) {
            long own = amountOf(op);
            if ((own != 0 && amount != 0 && own != amount)
                    || (subject.reads(op) && exceeds(valueOf(op), LARGEST_VALUE))) {
                return false;
            }
            amount = own == 0 ? amount : own;
        }
        amount = amount == 0 ? 1 : amount;
        return !exceeds(amount, LARGEST_AMOUNT) && !exceeds(initial, LARGEST_VALUE);
    }

    private static boolean exceeds(long value, long bound) {
        return value > bound || value < -bound;
    }

    private long amountOf(int op) {
        return CounterModel.amount(subject.model(), subject.operation(op));
    }

    private long valueOf(int read) {
        return subject.operation(read).result() instanceof Long value ? value : 0;
    }

    /** How many adds the read saw; negative if no number of them gives its value. */
    private long seenBy(int read) {
        long change = valueOf(read) - initial;
        return change % amount == 0 ? change / amount : -1;
    }

    private boolean invoke(int op) {
        if (!subject.reads(op)) {
            adds.add(op);
            return true;
        }
        long seen = seenBy(op);
        if (seen == count) {
            place(op);
        } else {
            waiting.computeIfAbsent(seen, unused -> new IntList()).add(op);
        }
        return seen >= count;
    }

    private boolean complete(int op) {
        while (!done[op]) {
            int add = adds.take();
            if (add < 0) {
                return false;
            }
            place(add);
            lastAdd = add;
            raiser = op;
            IntList reads = waiting.remove(++count);
            for (int read : reads == null ? new int[0] : reads.toArray()) {
                place(read);
            }
        }
        return true;
    }

    private void place(int op) {
        done[op] = true;
        order.add(op);
    }

    @Override
    public Violation violation(Subject recorded) {
        String returned = subject.name(stuck) + " returned " + valueOf(stuck);
        long seen = seenBy(stuck);
        if (seen < 0) {
            return subject.violation(
                    new int[] {stuck},
                    initial,
                    false,
                    stuck,
                    -1,
                    returned + ", which no number of adds of " + amount + " makes of the initial value " + initial);
        }
        long reached = initial + count * amount;
        boolean tooFew = seen < count;
        String sentence = tooFew
                ? returned + ", but the counter had reached " + reached + " before it began, when "
                        + subject.name(raiser) + " completed"
                : returned + ", but the adds that began before it completed bring the counter only to " + reached;
        int evidence = tooFew ? raiser : -1;
        long start = lastAdd < 0 ? reached : reached - amount;
        return subject.violation(
                        new int[] {lastAdd, evidence, stuck},
                        start,
                        count > 1,
                        stuck,
                        evidence,
                        sentence
                                + (count > 1
                                        ? " (earlier adds are left out: the counter begins as " + start + " here)"
                                        : ""))
                .as(tooFew ? Kind.STALE_READ : Kind.OTHER);
    }
}
