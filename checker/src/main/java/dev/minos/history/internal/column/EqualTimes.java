package dev.minos.history.internal.column;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Orders the events that have the same time, in a history that was sorted by time. One thread.
 *
 * <p>Each client's own order is known, and the order between clients is not. A history cannot hold exactly that. If
 * clients A and B each complete an operation and invoke the next, then every sequence that keeps both orders also puts
 * A's first before B's second, or B's first before A's second, and may so invent a violation. But it can hold the order of
 * one client: the other invocations come before its events, and the other completions after them. If the model treats keys
 * separately, each key can keep another client.
 */
public final class EqualTimes {
    /** Keeps the order of whichever client comes first. A violation is then certain. */
    public static final long ANY_CLIENT = Long.MIN_VALUE;

    /** Keeps the order of every client, and invents one between them. A pass is then certain. */
    public static final long EVERY_CLIENT = Long.MAX_VALUE;

    private final int[] instants;
    private final int[] sequence;

    /** @param dropped the clients whose order the history lacks somewhere */
    public record Order(History history, Set<Long> dropped) {}

    private record Event(int row, boolean completes, int position, int key, long client) {}

    /** Both are by position: the rank of the event's time, and where it stood before it was sorted. */
    public EqualTimes(int[] instants, int[] sequence) {
        this.instants = instants;
        this.sequence = sequence;
    }

    /** @param favorite the client whose order is kept wherever several compete */
    public Order order(HistoryDraft draft, boolean perKey, long favorite) {
        Columns columns = draft.columns.copy();
        Set<Long> dropped = new LinkedHashSet<>();
        List<Event> events = events(draft.columns, perKey);
        int from = 0;
        for (int to = 1; to <= events.size(); to++) {
            if (to == events.size() || instant(events.get(to)) != instant(events.get(from))) {
                List<Event> tied = events.subList(from, to);
                List<Event> ordered = tied.size() == 1 ? tied : order(tied, columns, favorite, dropped);
                for (int i = 0; i < tied.size(); i++) {
                    move(ordered.get(i), tied.get(i).position(), columns);
                }
                from = to;
            }
        }
        int[] byInvocation = IntStream.range(0, columns.size)
                .boxed()
                .sorted(Comparator.comparingInt(columns.invoked::get))
                .mapToInt(Integer::intValue)
                .toArray();
        return new Order(History.of(draft, Columns.of(columns, byInvocation)), dropped);
    }

    /** A client is a file that is in the order of time, and elsewhere a process. */
    private List<Event> events(Columns columns, boolean perKey) {
        boolean hasKeys = perKey && IntStream.range(0, columns.size).allMatch(r -> columns.key.get(r) != History.NONE);
        List<Event> events = new ArrayList<>();
        for (int row = 0; row < columns.size; row++) {
            int invoked = columns.invoked.get(row);
            long file = columns.sources.sortedFile((long) invoked + columns.invokedLineShift.get(row));
            long client = file < 0 ? columns.process.get(row) : -1 - file;
            int key = hasKeys ? columns.key.get(row) : History.NONE;
            events.add(new Event(row, false, invoked, key, client));
            if (columns.ended.get(row) != History.NEVER) {
                events.add(new Event(row, true, columns.ended.get(row), key, client));
            }
        }
        events.sort(Comparator.comparingInt(Event::position));
        return events;
    }

    private List<Event> order(List<Event> tied, Columns columns, long favorite, Set<Long> dropped) {
        List<Event> events = new ArrayList<>(tied);
        events.sort(Comparator.comparingInt(event -> sequence[event.position()]));
        if (favorite == EVERY_CLIENT) {
            events.sort(Comparator.comparingLong(Event::client));
        }
        Set<List<Long>> completed = new HashSet<>();
        Set<List<Long>> continued = new HashSet<>();
        Map<Integer, Long> kept = new HashMap<>();
        for (Event event : events) {
            if (event.completes() && columns.outcome.get(event.row()) != Outcome.INFO.ordinal()) {
                completed.add(chain(event));
            } else if (!event.completes() && completed.contains(chain(event))) {
                continued.add(chain(event));
                kept.merge(event.key(), event.client(), (first, next) -> next == favorite ? next : first);
            }
        }
        if (favorite != EVERY_CLIENT) {
            for (Event event : events) {
                if (kept.getOrDefault(event.key(), ANY_CLIENT) != event.client() && continued.remove(chain(event))) {
                    dropped.add(event.client());
                }
            }
        }
        events.sort(
                Comparator.comparingInt(event -> continued.contains(chain(event)) ? 0 : event.completes() ? 1 : -1));
        return events;
    }

    private static List<Long> chain(Event event) {
        return List.of((long) event.key(), event.client());
    }

    private int instant(Event event) {
        return instants[event.position()];
    }

    /** The event keeps its line and its index. */
    private static void move(Event event, int position, Columns columns) {
        int row = event.row();
        (event.completes() ? columns.ended : columns.invoked).set(row, position);
        for (IntColumn shift : event.completes()
                ? List.of(columns.endedLineShift)
                : List.of(columns.invokedLineShift, columns.invokedIndexShift)) {
            shift.set(row, shift.get(row) + event.position() - position);
        }
    }
}
