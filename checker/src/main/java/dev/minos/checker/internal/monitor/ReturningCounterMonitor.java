package dev.minos.checker.internal.monitor;

import dev.minos.checker.Counterexample.Kind;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.model.CounterModel;
import dev.minos.checker.internal.model.ReturningCounter;
import dev.minos.checker.internal.monitor.CounterGaps.Gap;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides a {@link ReturningCounter} whose amounts all have one sign, here taken as positive. Each response names the step from
 * the value that its operation found to the one that it left. The counter never falls, so the steps take effect in the order
 * of their values. That order must respect real time, no two steps may overlap, and indeterminate adds must fill the gaps
 * between them ({@link CounterGaps}).
 */
public final class ReturningCounterMonitor implements Monitor {
    /** Below this bound no sum or difference overflows. */
    private static final double LARGEST = 0x1p62;

    private final ReturningCounter counter;
    private final Subject subject;
    private final ModelHistory h;

    /** By operation, multiplied by the sign. Only those that report a value have found one. */
    private final long[] amount;

    private final long[] found;
    private final BitSet reports = new BitSet();
    private long sign = 1;
    private long initial;
    private @Nullable Violation violation;

    public ReturningCounterMonitor(ReturningCounter counter, Subject subject) {
        this.counter = counter;
        this.subject = subject;
        this.h = subject.history();
        this.amount = new long[h.size()];
        this.found = new long[h.size()];
    }

    @Override
    public Finding decide() {
        if (!findSteps()) {
            return Finding.unknown("the counter both rises and falls, or may overflow");
        }
        int[] order = neverFalls() ? withGapsFilled(byValue()) : null;
        return order == null ? Finding.no(Phrases.NO_ORDER) : Finding.yes(order);
    }

    private boolean findSteps() {
        initial = (Long) subject.initial();
        double reach = Math.abs((double) initial);
        double farthest = 0;
        for (int op = 0; op < h.size(); op++) {
            subject.budget().step();
            Operation operation = subject.operation(op);
            amount[op] = CounterModel.amount(counter, operation);
            reports.set(op, h.required(op) && !subject.model().ignores(operation));
            found[op] = reports.get(op) ? counter.found(operation) : 0;
            sign = amount[op] < 0 ? -1 : sign;
            reach += Math.abs((double) amount[op]);
            farthest = Math.max(farthest, Math.abs((double) found[op]));
        }
        initial *= sign;
        Arrays.setAll(amount, op -> sign * amount[op]);
        Arrays.setAll(found, op -> sign * found[op]);
        return Math.max(reach, farthest) < LARGEST && Arrays.stream(amount).allMatch(each -> each >= 0);
    }

    private long left(int op) {
        return op < 0 ? initial : found[op] + amount[op];
    }

    /** Whether each operation finds at least what those before it left. The order by value then respects real time. */
    private boolean neverFalls() {
        int highest = -1;
        for (int event : h.events) {
            int op = event < 0 ? ~event : event;
            if (reports.get(op) && event < 0) {
                highest = left(op) > left(highest) ? op : highest;
            } else if (reports.get(op) && found[op] < left(highest)) {
                String cause = highest < 0
                        ? "the counter began as " + sign * initial + " and never " + (sign > 0 ? "falls" : "rises")
                        : "the counter had reached " + sign * left(highest) + " before it began, when "
                                + subject.name(highest) + " completed";
                violation = refuted(op, highest, -1, cause)
                        .as(subject.reads(op) && highest >= 0 ? Kind.STALE_READ : Kind.OTHER);
                return false;
            }
        }
        return true;
    }

    /** The operations that report a value. Reads come before the add that leaves their value, in the order of invocation. */
    private int[] byValue() {
        int[] ops = reports.stream().toArray();
        long[] values = Arrays.stream(ops).mapToLong(op -> found[op]).toArray();
        Arrays.sort(values);
        int[] order = Subject.sortedBy(
                ops.length, i -> 2 * Arrays.binarySearch(values, found[ops[i]]) + Long.signum(amount[ops[i]]));
        Arrays.setAll(order, i -> ops[order[i]]);
        return order;
    }

    private int @Nullable [] withGapsFilled(int[] order) {
        // For each position, the operation from there on that completes first.
        int[] due = order.clone();
        for (int i = order.length - 2; i >= 0; i--) {
            due[i] = h.completed[due[i + 1]] < h.completed[due[i]] ? due[i + 1] : due[i];
        }
        List<Gap> gaps = new ArrayList<>();
        for (int i = 0, last = -1; i < order.length; last = order[i++]) {
            if (found[order[i]] < left(last)) {
                violation =
                        refuted(order[i], last, -1, subject.name(last) + " took it" + span(found[last], left(last)));
                return null;
            } else if (found[order[i]] > left(last)) {
                gaps.add(new Gap(i, found[order[i]] - left(last), h.completed[due[i]]));
            }
        }
        CounterGaps filler = new CounterGaps(h, amount, subject.budget());
        int[] filled = filler.fill(order, gaps);
        if (filled == null) {
            int at = filler.unfilled().position();
            violation = unfilled(order[at], at == 0 ? -1 : order[at - 1], due[at]);
        }
        return filled;
    }

    private Violation unfilled(int op, int last, int due) {
        String gap = " operation took the counter" + span(left(last), found[op]);
        return IntStream.range(0, h.size()).allMatch(h::required)
                ? refuted(op, last, -1, "no" + gap)
                : refuted(
                        op,
                        last,
                        due,
                        "no acknowledged" + gap + ", and the indeterminate ones that began before "
                                + (due == op ? "it" : subject.name(due))
                                + " completed cannot fill every gap up to here");
    }

    /** The counterexample begins with the value that the evidence found. */
    private Violation refuted(int culprit, int evidence, int other, String cause) {
        long start = evidence < 0 ? initial : found[evidence];
        String claim = subject.name(culprit) + " returned "
                + Objects.requireNonNullElse(subject.operation(culprit).result(), 0L)
                + (subject.reads(culprit) ? "" : " and so took the counter" + span(found[culprit], left(culprit)));
        return subject.violation(
                new int[] {evidence, culprit, other},
                sign * start,
                start != initial,
                culprit,
                evidence,
                claim + ", but " + cause);
    }

    private String span(long from, long to) {
        return " from " + sign * from + " to " + sign * to;
    }

    @Override
    public Violation violation(Subject recorded) {
        return Objects.requireNonNull(violation);
    }
}
