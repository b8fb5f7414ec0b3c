package dev.minos.history.internal.column;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Orders the events that have the same time, in a history that was sorted by time.
 *
 * <p>Each client's own order is known, and the order between clients is not. A history cannot hold exactly that. If
 * clients A and B each complete an operation and invoke the next, then every sequence that keeps both orders also puts
 * A's first before B's second, or B's first before A's second, and may so invent a violation. But it can hold the order of
 * one client: the other invocations come before its events, and the other completions after them. If the model treats keys
 * separately, each key can keep another client.
 */
public final class EqualTimes {
    /** Keeps the order of whichever client comes first. A violation is then certain. */
    public static final int ANY_CLIENT = Integer.MIN_VALUE;

    /** Keeps the order of every client, and invents one between them. A pass is then certain. */
    public static final int EVERY_CLIENT = Integer.MAX_VALUE;

    private final int[] instants;
    private final int[] clients;
    private final int[] sequence;
    private final Set<Integer> dropped = new LinkedHashSet<>();

    private record Event(int position, boolean completes, boolean isDefinite, int key, int client) {}

    /** All are by position: the rank of the event's time, its client, and its rank among that client's events at that time. */
    public EqualTimes(int[] instants, int[] clients, int[] sequence) {
        this.instants = instants;
        this.clients = clients;
        this.sequence = sequence;
    }

    /** The clients whose order the history lacks somewhere. */
    public Set<Integer> dropped() {
        return dropped;
    }

    /** Compares two events of one time by their clients, and then by that client's own order. */
    private int compare(int one, int other) {
        return clients[one] != clients[other]
                ? Integer.compare(clients[one], clients[other])
                : Integer.compare(sequence[one], sequence[other]);
    }

    /**
     * For each of some operations, the latest among them that its client completed just before, at the time of its
     * invocation. Operations are given by the positions of their events, and a completion may be {@link History#NEVER}.
     */
    public int[][] predecessors(int[] invoked, int[] completed) {
        long[] events = new long[2 * invoked.length];
        int[][] predecessors = new int[invoked.length][];
        Arrays.fill(predecessors, new int[0]);
        for (int op = 0; op < invoked.length; op++) {
            events[2 * op] = (long) invoked[op] << 32 | 2L * op;
            events[2 * op + 1] = (long) completed[op] << 32 | (2L * op + 1);
        }
        Arrays.sort(events);
        for (int start = 0, end = 0; start < events.length && position(events[start]) != History.NEVER; start = end) {
            int instant = instants[position(events[start])];
            while (end < events.length
                    && position(events[end]) != History.NEVER
                    && instants[position(events[end])] == instant) {
                end++;
            }
            // Mostly, two events of a key at one time are those of one operation.
            if (end - start > 2 || (end - start == 2 && (int) events[start] / 2 != (int) events[start + 1] / 2)) {
                link(events, start, end, predecessors);
            }
        }
        return predecessors;
    }

    private void link(long[] events, int start, int end, int[][] predecessors) {
        List<Long> tied = new ArrayList<>();
        for (int at = start; at < end; at++) {
            tied.add(events[at]);
        }
        tied.sort((one, other) -> compare(position(one), position(other)));
        int[] latest = {};
        int client = 0;
        for (long event : tied) {
            latest = clients[position(event)] == client ? latest : new int[0];
            client = clients[position(event)];
            int op = (int) event / 2;
            if (event % 2 == 0) {
                predecessors[op] = latest;
            } else {
                // An operation that followed all the latest ones stands for them.
                latest =
                        Arrays.equals(latest, predecessors[op]) ? new int[1] : Arrays.copyOf(latest, latest.length + 1);
                latest[latest.length - 1] = op;
            }
        }
    }

    private static int position(long event) {
        return (int) (event >>> 32);
    }

    /**
     * Returns the same operations with their equal times in order.
     *
     * @param favorite the client whose order is kept wherever several compete
     */
    public Columns order(Columns from, boolean perKey, int favorite) {
        boolean hasKeys = perKey && IntStream.range(0, from.size).allMatch(row -> from.key.get(row) != History.NONE);
        int[] rows = new int[instants.length];
        Arrays.fill(rows, -1);
        for (int row = 0; row < from.size; row++) {
            rows[from.invoked.get(row)] = row;
            rows[from.ended.get(row) == History.NEVER ? from.invoked.get(row) : from.ended.get(row)] = row;
        }
        EqualTimes next = new EqualTimes(instants, clients.clone(), sequence.clone());
        int[] origins = IntStream.range(0, rows.length).toArray();
        boolean hasChains = false;
        for (int start = 0, end = 1; end <= rows.length; end++) {
            if (end < rows.length && instants[end] == instants[start]) {
                continue;
            }
            List<Event> tied = end - start == 1 ? List.of() : events(from, rows, start, end, hasKeys);
            List<Event> ordered = tied.isEmpty() ? tied : order(tied, favorite, next.dropped);
            for (int i = 0; i < ordered.size(); i++) {
                origins[tied.get(i).position()] = ordered.get(i).position();
                hasChains = true;
            }
            start = end;
        }
        return hasChains ? moved(from, rows, origins, next) : from;
    }

    private List<Event> events(Columns from, int[] rows, int start, int end, boolean hasKeys) {
        List<Event> events = new ArrayList<>();
        for (int at = start; at < end; at++) {
            int row = rows[at];
            if (row >= 0) {
                boolean isDefinite = from.outcome.get(row) != Outcome.INFO.ordinal();
                int key = hasKeys ? from.key.get(row) : History.NONE;
                events.add(new Event(at, from.invoked.get(row) != at, isDefinite, key, clients[at]));
            }
        }
        return events;
    }

    /** Empty if no client completes an operation and invokes another. */
    private List<Event> order(List<Event> tied, int favorite, Set<Integer> lost) {
        List<Event> events = new ArrayList<>(tied);
        events.sort((a, b) -> a.key() != b.key() ? a.key() - b.key() : compare(a.position(), b.position()));
        Map<Integer, List<Integer>> chainsByKey = new HashMap<>();
        Event completed = null;
        for (Event event : events) {
            if (event.completes()) {
                completed = event.isDefinite() ? event : completed;
            } else if (completed != null && completed.key() == event.key() && completed.client() == event.client()) {
                chainsByKey
                        .computeIfAbsent(event.key(), key -> new ArrayList<>())
                        .add(event.client());
            }
        }
        if (chainsByKey.isEmpty()) {
            return List.of();
        }
        for (List<Integer> chains : favorite == EVERY_CLIENT ? List.<List<Integer>>of() : chainsByKey.values()) {
            int kept = chains.contains(favorite) ? favorite : chains.get(0);
            chains.stream().filter(client -> client != kept).forEach(lost::add);
            chains.removeIf(client -> client != kept);
        }
        List<Event> ordered = new ArrayList<>(events.size());
        List<Event> chained = new ArrayList<>();
        List<Event> completions = new ArrayList<>();
        for (Event event : events) {
            boolean isKept = chainsByKey.getOrDefault(event.key(), List.of()).contains(event.client());
            (isKept ? chained : event.completes() ? completions : ordered).add(event);
        }
        ordered.addAll(chained);
        ordered.addAll(completions);
        return ordered;
    }

    /** Each event keeps its line and its index. {@code origins} has the former position of the event at each position. */
    private Columns moved(Columns from, int[] rows, int[] origins, EqualTimes next) {
        int[] positions = new int[origins.length];
        int[] byInvocation = new int[from.size];
        for (int at = 0, invoked = 0; at < origins.length; at++) {
            int origin = origins[at];
            positions[origin] = at;
            next.clients[at] = clients[origin];
            next.sequence[at] = sequence[origin];
            if (rows[origin] >= 0 && from.invoked.get(rows[origin]) == origin) {
                byInvocation[invoked++] = rows[origin];
            }
        }
        Columns to = Columns.of(from, byInvocation);
        for (int row = 0; row < to.size; row++) {
            move(row, to.invoked, positions, to.invokedLineShift, to.invokedIndexShift, to.invokedRecordShift);
            if (to.ended.get(row) != History.NEVER) {
                move(row, to.ended, positions, to.endedLineShift, to.endedRecordShift);
            }
        }
        to.ties = next;
        return to;
    }

    private static void move(int row, IntColumn event, int[] positions, IntColumn... shifts) {
        int former = event.get(row);
        event.set(row, positions[former]);
        for (IntColumn shift : shifts) {
            shift.set(row, shift.get(row) + former - positions[former]);
        }
    }
}
