package dev.minos.checker.internal.search;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.order.OrderCheck;
import dev.minos.checker.internal.text.Phrases;
import java.util.Arrays;
import java.util.PriorityQueue;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Depth-first search for a linearization, just in time (Lowe 2017): an operation takes effect only when some operation
 * must complete, observations as soon as they hold. The search is good at finding linearizations; a history without one
 * is refuted by exhausting the space. It is exact for any history, but may run out of budget.
 *
 * <p>A configuration is (moment, state, open operations in effect, optional operations used). Each is visited once. The
 * rules that prune: observations at once (R1), stay with a value that cannot
 * recur while it is demanded (R2), do not enter one while an operation must come before its last demand (R3), let a
 * blind or optional operation take effect only if an open one is waiting for what it leads to (R4), forget uses that no
 * longer matter (R6), blind writes hide behind other mutators (R7), of operations that do the same the best (R8).
 *
 * <p>R7: if mutator m takes effect while a blind write of y is open and m's guard holds in y, the write can hide
 * directly before m. It is then met: not owed, but usable, so it can do all that an owed or spent one can. R8: a
 * linearization that uses b now and an equivalent a, due first, later or never can swap them, unless a is met and b is
 * owed; then both are tried. R4: let x complete next, take a continuation with the fewest optional operations, and let
 * w be a blind write before x that nothing up to and including the next mutator m needs. If m is blind, w can hide
 * before it. If m requires w's value, that was already the state and R7 meets w; but w may have hidden earlier writes,
 * so it stays allowed while one is owed. An optional operation that is not awaited can be removed likewise, against
 * minimality. If any mutator has a "differs" guard, R4 prunes no blind writes.
 *
 * <p>An optional operation gets the search out of almost any dead end, and any of them satisfies a "differs" guard. But
 * one that is spent without need may be missing thousands of events later, which is too far to go back. So the spare
 * candidates of a configuration are postponed until the search has gone back {@link #PATIENCE} events before it. All
 * are tried in the end, so this changes only the order; {@link Visited} drops what only spends more to get to the same
 * place.
 */
public final class GuidedSearch {
    /** How many events the search goes back from a dead end before it spends an optional operation on it. */
    private static final int PATIENCE = 24;

    /** Within so many times the patience of the last event, nothing is worth saving. */
    private static final int NEAR_THE_END = 2;

    /** After so many steps without progress, a violation is more likely than a wrong choice. */
    private static final int STALLED = 5_000;

    /** Memory is reserved for so many postponed configurations at a time. */
    private static final int POSTPONED_BATCH = 256;

    private static final int BYTES_PER_POSTPONED = 32;

    private final SearchProblem problem;
    private final KeyHistory h;
    private final IndeterminateOps optionals;
    private final IndeterminateCounts usage;
    private final Window window;
    private final Candidates candidates;
    private final LastUse lastUse;
    private final Visited visited;
    private final UndoLog trail;
    private final SearchBudget budget;
    private final int patience;
    private final long[] record;

    /** The stack: per level a configuration, its trail, and its part of the candidates' stack. */
    private int depth;

    private int[] configuration = new int[64];
    private int[] tails = new int[64];
    private int[] firstCandidate = new int[64];
    private int[] nextCandidate = new int[64];

    /** A configuration whose spare candidates are still to be tried. The latest comes first. */
    private record Postponed(int moment, int configuration, int tail) implements Comparable<Postponed> {
        @Override
        public int compareTo(Postponed other) {
            return moment != other.moment ? other.moment - moment : configuration - other.configuration;
        }
    }

    private final PriorityQueue<Postponed> postponed = new PriorityQueue<>();
    private int postponedReserved;

    private int furthest = -1;
    private long stepsSinceProgress;
    /**
     * The steps without progress after which the search asks about a violation. The limit doubles each time, since
     * asking takes a pass over the history.
     */
    private long stalledAfter = STALLED;

    /** The number of candidates on the stack for which memory is reserved. */
    private long candidatesReserved = 64;

    private GuidedSearch(KeyHistory history, int[] guide, int patience, SearchBudget budget) {
        this.patience = patience;
        this.problem = new SearchProblem(history);
        this.h = problem.h;
        this.optionals = problem.optionals;
        this.usage = new IndeterminateCounts(budget);
        this.window = new Window(problem);
        this.lastUse = new LastUse(problem);
        this.candidates = new Candidates(problem, window, usage, lastUse, guide);
        this.visited = new Visited(window.recordWords(), usage, budget);
        this.trail = new UndoLog(budget);
        this.record = new long[window.recordWords()];
        this.budget = budget;
    }

    /**
     * Decides the history and returns YES or NO. {@code guide} lists mutators in an order that is worth trying first.
     *
     * @throws SearchBudget.Exceeded when the search gives up
     */
    public static Finding decide(KeyHistory history, int[] guide, SearchBudget budget) {
        return decide(history, guide, PATIENCE, budget);
    }

    /** Decides the history, and asks {@code isViolatedBy} about each moment that the search cannot pass for a while. */
    public static Finding decide(KeyHistory history, int[] guide, SearchBudget budget, IntPredicate isViolatedBy) {
        return new GuidedSearch(history, guide, PATIENCE, budget).decide(history, isViolatedBy);
    }

    /** Decides the history with another patience, which does not change the answer. */
    static Finding decide(KeyHistory history, int[] guide, int patience, SearchBudget budget) {
        return new GuidedSearch(history, guide, patience, budget).decide(history, moment -> false);
    }

    private Finding decide(KeyHistory history, IntPredicate isViolatedBy) {
        int[] mutators = search(isViolatedBy);
        if (mutators == null) {
            return Finding.no(Phrases.NO_ORDER, blame());
        }
        Finding checked = OrderCheck.check(history, mutators);
        if (!checked.is(Finding.Answer.YES)) {
            throw new IllegalStateException(
                    "the order that the search found is not a linearization: " + checked.reason());
        }
        return checked;
    }

    private int[] blame() {
        return furthest < 0 ? new int[0] : new int[] {~h.events[furthest]};
    }

    /** Returns the mutators in order, or null if there is no linearization. */
    private int @Nullable [] search(IntPredicate isViolatedBy) {
        if (settle(0, h.initial, 0)) {
            return order(UndoLog.START);
        }
        enter(visited.add(record), UndoLog.START);
        while (depth > 0 || !postponed.isEmpty()) {
            int top = depth - 1;
            if (top >= 0 && nextCandidate[top] == candidates.size()) {
                candidates.shrink(firstCandidate[--depth]);
            } else if (isPostponedDue()) {
                resume(postponed.remove());
            } else if (isStalled() && isViolatedBy.test(furthest)) {
                return null;
            } else {
                budget.step();
                visited.read(configuration[top], record);
                int moment = moment();
                int op = operation(candidates.get(nextCandidate[top]++));

                if (apply(op)) {
                    return order(extend(tails[top], op, moment));
                }
                int number = visited.add(record);
                if (number >= 0) {
                    enter(number, extend(tails[top], op, moment));
                }
            }
        }
        return null;
    }

    private boolean isStalled() {
        boolean isStalled = ++stepsSinceProgress > stalledAfter;
        stalledAfter *= isStalled ? 2 : 1;
        return isStalled;
    }

    private int extend(int tail, int op, int moment) {
        return op == Candidates.PASS ? tail : trail.add(tail, op, moment);
    }

    private boolean isPostponedDue() {
        Postponed latest = postponed.peek();
        return latest != null
                && (depth == 0 || moment(visited.head(configuration[depth - 1])) + patience < latest.moment);
    }

    /** Returns the operation that a candidate stands for. An optional one is counted as used in {@code record}. */
    private int operation(int candidate) {
        if (candidate >= 0) {
            return candidate;
        }
        int used = (int) record[1];
        record[1] = usage.plus(used, ~candidate);
        return optionals.members[~candidate][usage.used(used, ~candidate)];
    }

    /** Lets {@code op} take effect in {@code record}, and returns whether that completes the history. */
    private boolean apply(int op) {
        int moment = moment();
        window.moveTo(moment);
        if (op == Candidates.PASS) {
            window.forget(record, ~h.events[moment]);
            return settle(moment + 1, (int) record[0], (int) record[1]);
        }
        window.apply(op, record);
        window.observe(h.effect[op], record);
        return settle(moment, h.effect[op], (int) record[1]);
    }

    private static int moment(long head) {
        return (int) (head >>> 32);
    }

    private int moment() {
        return moment(record[0]);
    }

    /**
     * Moves {@code record} on to the next completion of an operation that has not taken effect. Returns true if there
     * is none.
     */
    private boolean settle(int from, int state, int used) {
        int at = from;
        while (at < h.events.length) {
            int event = h.events[at];
            if (event >= 0) {
                if (h.required(event) && window.fits(event, state)) {
                    window.meet(record, event);
                }
            } else if (window.met(record, ~event) && !window.mayBeSeen(record, ~event)) {
                window.forget(record, ~event);
            } else {
                break;
            }
            at++;
        }
        stepsSinceProgress = at > furthest ? 0 : stepsSinceProgress;
        furthest = Math.max(furthest, Math.min(at, h.events.length - 1));
        record[0] = (long) at << 32 | state;
        record[1] = at > from && used != 0 ? lastUse.withoutDead(usage, used, at) : used;
        return at == h.events.length;
    }

    /** Goes on from the new configuration in {@code record}, without its spare candidates. */
    private void enter(int number, int tail) {
        int from = push(number, tail);
        if (h.events.length - moment() > NEAR_THE_END * patience && candidates.remove(from, Candidates.Kind.SPARE)) {
            postponed.add(new Postponed(moment(), number, tail));
            if (postponed.size() > postponedReserved) {
                postponedReserved += POSTPONED_BATCH;
                budget.reserve((long) POSTPONED_BATCH * BYTES_PER_POSTPONED);
            }
        }
        int completing = ~h.events[moment()];
        if (window.met(record, completing)) {
            candidates.pass(from, completing);
        }
    }

    private void resume(Postponed rest) {
        visited.read(rest.configuration, record);
        candidates.remove(push(rest.configuration, rest.tail), Candidates.Kind.CERTAIN);
    }

    /** Adds a level with all candidates of the configuration in {@code record}, and returns where they begin. */
    private int push(int number, int tail) {
        if (depth == configuration.length) {
            budget.reserveDoubling(16L * depth);
            configuration = Arrays.copyOf(configuration, 2 * depth);
            tails = Arrays.copyOf(tails, 2 * depth);
            firstCandidate = Arrays.copyOf(firstCandidate, 2 * depth);
            nextCandidate = Arrays.copyOf(nextCandidate, 2 * depth);
        }
        int from = candidates.size();
        configuration[depth] = number;
        tails[depth] = tail;
        firstCandidate[depth] = from;
        nextCandidate[depth++] = from;
        window.moveTo(moment());
        candidates.push((int) record[0], record, (int) record[1], moment(), ~h.events[moment()]);
        // Memory is reserved ahead of the stack, which doubles when it is full.
        while (2L * candidates.size() > candidatesReserved) {
            budget.reserveDoubling(Integer.BYTES * candidatesReserved);
            candidatesReserved *= 2;
        }
        return from;
    }

    private int[] order(int tail) {
        return new HiddenWrites(problem, lastUse).order(trail.path(tail), trail.moments(tail));
    }
}
