package dev.minos.history.internal.rows;

import dev.minos.history.History;
import dev.minos.history.internal.column.EqualTimes;
import dev.minos.history.internal.column.LongIntMap;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/**
 * The real-time order of numbered events: the starts and ends of rows, or the events of one file or of joined ones. At
 * equal times invocations come first, which makes their operations concurrent. {@link EqualTimes} then adds each
 * client's own order. Instances are for one thread.
 */
public final class TimeOrder {
    private final ExactTimes times;
    private final int[] events;

    /** Takes over the events, which {@link ExactTimes#sorted} has sorted. */
    public TimeOrder(ExactTimes times, int[] sorted, IntPredicate completes) {
        this.times = times;
        events = sorted;
        int[] completions = new int[16];
        for (int start = times.nextTie(events, 0), end; start < events.length; start = times.nextTie(events, end)) {
            int count = 0;
            end = endOfTie(start);
            for (int at = start; at < end; at++) {
                if (completes.test(events[at])) {
                    completions = count < completions.length ? completions : Arrays.copyOf(completions, 2 * count);
                    completions[count++] = events[at];
                } else {
                    events[at - count] = events[at];
                }
            }
            System.arraycopy(completions, 0, events, end - count, count);
        }
    }

    private int endOfTie(int start) {
        int end = start + 1;
        while (end < events.length && times.compare(events[start], events[end]) == 0) {
            end++;
        }
        return end;
    }

    /** Returns the number of the event at each position. */
    public int[] events() {
        return events;
    }

    /**
     * Returns whether some client has events of two operations at one time, so that its own order may matter.
     *
     * @param operationOf gives an event a number that only the other event of its operation has
     */
    public boolean hasTies(IntUnaryOperator clientOf, IntUnaryOperator operationOf) {
        LongIntMap latest = new LongIntMap();
        for (int start = times.nextTie(events, 0), end; start < events.length; start = times.nextTie(events, end)) {
            end = endOfTie(start);
            for (int at = start; at < end; at++) {
                int client = clientOf.applyAsInt(events[at]);
                int before = latest.get(client);
                if (before >= start && operationOf.applyAsInt(events[before]) != operationOf.applyAsInt(events[at])) {
                    return true;
                }
                latest.put(client, at);
            }
        }
        return false;
    }

    /**
     * Returns the rank of the time at each position. The positions after the events that have a time get
     * {@link History#NEVER}.
     */
    public int[] instants(int positions) {
        int[] instants = new int[positions];
        Arrays.fill(instants, events.length, positions, History.NEVER);
        for (int at = 1; at < events.length; at++) {
            instants[at] = times.compare(events[at - 1], events[at]) == 0 ? instants[at - 1] : at;
        }
        return instants;
    }
}
