package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.order.IntList;
import dev.minos.checker.internal.text.Phrases;

/**
 * Decides every mutex history. An operation takes effect when it completes, if the state allows it; otherwise the
 * opposite operation that is due first takes effect before it.
 *
 * <p>Any linearization that extends the order so far continues with an invoked operation of the allowed kind. That can
 * be swapped with the one due first, or replaced by it if both are optional. So if a linearization exists, one passes
 * through the monitor's state, which can start a counterexample. The same holds for a counter's equal adds.
 */
public final class MutexMonitor implements Monitor {
    private final Subject subject;
    private final IntList order = new IntList();
    private boolean held;
    private int stuck = -1;

    public MutexMonitor(Subject subject) {
        this.subject = subject;
        this.held = (Boolean) subject.initial();
    }

    @Override
    public Finding decide() {
        ModelHistory h = subject.history();
        Pending acquires = new Pending(h);
        Pending releases = new Pending(h);
        boolean[] done = new boolean[h.size()];
        for (int event : h.events) {
            subject.budget().step();
            int op = event < 0 ? ~event : event;
            if (Responses.isDeclined(subject.operation(op))) {
                continue;
            }
            if (event >= 0) {
                (subject.operation(op).f().equals("acquire") ? acquires : releases).add(op);
            }
            while (event < 0 && !done[op]) {
                int next = (held ? releases : acquires).take();
                if (next < 0) {
                    stuck = op;
                    return Finding.no(Phrases.NO_ORDER, op);
                }
                done[next] = true;
                order.add(next);
                held = !held;
            }
        }
        return Finding.yes(order.toArray());
    }

    /** The operation that is stuck, the one that left the lock in its way, and the pair before that if they overlap. */
    @Override
    public Violation violation(Subject recorded) {
        int last = order.pop();
        int before = order.pop();
        boolean isPast = before >= 0 && subject.precedes(before, last);
        int opening = isPast ? -1 : order.pop();
        boolean resumed = isPast || order.pop() >= 0;
        before = isPast ? -1 : before;
        boolean start = last >= 0 && (before < 0 || opening >= 0) ? !held : held;
        String state = held ? "held" : "free";
        String opposite = held ? "release" : "acquire";
        String cause = last < 0
                ? "it was " + state + " from the start, and no " + opposite + " had begun"
                : subject.name(last) + " had completed, and no " + opposite + " is left to come between the two";
        String begins = resumed
                ? " (the mutex begins as " + (start ? "held" : "free") + " here; each earlier " + opposite
                        + " is needed for an earlier " + (held ? "acquire)" : "release)")
                : "";
        return subject.violation(
                new int[] {opening, before, last, stuck},
                start,
                resumed,
                stuck,
                last,
                subject.name(stuck) + " succeeded while the mutex was " + state + ": " + cause + begins);
    }
}
