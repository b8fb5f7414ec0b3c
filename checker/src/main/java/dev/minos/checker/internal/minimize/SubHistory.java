package dev.minos.checker.internal.minimize;

import static dev.minos.checker.internal.normal.KeyHistory.KEEP;
import static dev.minos.checker.internal.normal.KeyHistory.NEVER;

import dev.minos.checker.internal.normal.KeyHistory;
import java.util.Arrays;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A part of a history: each operation is kept, weakened to one that may or may not have happened, or dropped. Building
 * the part is linear.
 */
public final class SubHistory {
    static final byte DROPPED = 0;
    static final byte WEAKENED = 1;
    static final byte KEPT = 2;

    private final KeyHistory whole;
    private final byte[] fate;
    private final Set<Integer> pinned;
    private boolean unfinished;

    private SubHistory(KeyHistory whole, byte[] fate, Set<Integer> pinned) {
        this.pinned = pinned;
        this.whole = whole;
        this.fate = fate;
    }

    public static SubHistory all(KeyHistory whole) {
        return all(whole, Set.of());
    }

    static SubHistory all(KeyHistory whole, Set<Integer> pinned) {
        byte[] fate = new byte[whole.size];
        for (int op = 0; op < fate.length; op++) {
            fate[op] = whole.required(op) ? KEPT : WEAKENED;
        }
        return new SubHistory(whole, fate, pinned);
    }

    /** Returns a part that has only the chosen operations, as they were recorded. */
    public static SubHistory only(KeyHistory whole, IntPredicate isPresent) {
        SubHistory part = all(whole);
        IntStream.range(0, whole.size).filter(isPresent.negate()).forEach(part::drop);
        return part;
    }

    /** Records that time ran out before the part was minimal. */
    void unfinished() {
        unfinished = true;
    }

    public boolean isUnfinished() {
        return unfinished;
    }

    public KeyHistory whole() {
        return whole;
    }

    public boolean kept(int op) {
        return fate[op] == KEPT;
    }

    /** Returns whether the write must stay even if it was overwritten unseen. */
    boolean pinned(int op) {
        return !pinned.isEmpty() && pinned.contains(whole.source[op]);
    }

    boolean present(int op) {
        return fate[op] != DROPPED;
    }

    public SubHistory copy() {
        return new SubHistory(whole, fate.clone(), pinned);
    }

    /** Makes an operation no longer required: an observation is dropped, and a mutator is weakened. */
    public void relax(int op) {
        if (fate[op] == KEPT) {
            fate[op] = whole.effect[op] == KEEP ? DROPPED : WEAKENED;
        }
    }

    void drop(int op) {
        fate[op] = DROPPED;
    }

    /** Returns this part as a whole history, with numbers of its own for operations and values. */
    public SubHistory narrowed() {
        KeyHistory part = history();
        int[] number = new int[part.values];
        Arrays.fill(number, -1);
        number[KeyHistory.ABSENT] = KeyHistory.ABSENT;
        int values = 1;
        values = renumber(number, new int[] {part.initial}, values);
        values = renumber(number, part.guarded, values);
        values = renumber(number, part.effect, values);
        int[] guarded = Arrays.stream(part.guarded).map(value -> number[value]).toArray();
        int[] effect = Arrays.stream(part.effect)
                .map(value -> value == KEEP ? KEEP : number[value])
                .toArray();
        return all(
                new KeyHistory(
                        values,
                        number[part.initial],
                        part.guard,
                        guarded,
                        effect,
                        part.invoked,
                        part.completed,
                        part.source,
                        part.version,
                        part.events),
                pinned);
    }

    private static int renumber(int[] number, int[] met, int values) {
        int next = values;
        for (int value : met) {
            if (value != KEEP && number[value] < 0) {
                number[value] = next++;
            }
        }
        return next;
    }

    int count() {
        int count = 0;
        for (byte f : fate) {
            count += f != DROPPED ? 1 : 0;
        }
        return count;
    }

    /**
     * Returns the kept operations that only observe if {@code observers} is true, and otherwise those that change the
     * state.
     */
    int[] kept(boolean observers) {
        int[] out = new int[whole.size];
        int length = 0;
        for (int op = 0; op < whole.size; op++) {
            if (fate[op] == KEPT && (whole.effect[op] == KEEP) == observers) {
                out[length++] = op;
            }
        }
        return Arrays.copyOf(out, length);
    }

    /** Returns the part as a history; operations keep their {@code source}. */
    public KeyHistory history() {
        int n = count();
        int[] source = new int[n];
        int[] place = new int[whole.size];
        byte[] guard = new byte[n];
        int[] guarded = new int[n];
        int[] effect = new int[n];
        int k = 0;
        for (int op = 0; op < whole.size; op++) {
            if (fate[op] != DROPPED) {
                source[k] = whole.source[op];
                place[op] = k;
                guard[k] = whole.guard[op];
                guarded[k] = whole.guarded[op];
                effect[k] = whole.effect[op];
                k++;
            }
        }
        int[] invoked = new int[n];
        int[] completed = new int[n];
        Arrays.fill(completed, NEVER);
        int[] events = events(place, invoked, completed);
        return new KeyHistory(
                whole.values, whole.initial, guard, guarded, effect, invoked, completed, source, new long[0], events);
    }

    private int[] events(int[] place, int[] invoked, int[] completed) {
        int[] events = new int[2 * invoked.length];
        int at = 0;
        for (int event : whole.events) {
            int op = event >= 0 ? event : ~event;
            if (event >= 0 && fate[op] != DROPPED) {
                invoked[place[op]] = at;
                events[at++] = place[op];
            } else if (event < 0 && fate[op] == KEPT) {
                completed[place[op]] = at;
                events[at++] = ~place[op];
            }
        }
        return Arrays.copyOf(events, at);
    }
}
