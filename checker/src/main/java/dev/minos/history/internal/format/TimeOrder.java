package dev.minos.history.internal.format;

import dev.minos.history.History;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.EqualTimes;
import dev.minos.history.internal.format.JepsenEvents.Raw;
import dev.minos.history.internal.text.BadInput;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Sorts events by their times, and leaves the order of equal ones to {@link EqualTimes}. One thread, one file. */
final class TimeOrder {
    private record Timed(BigDecimal time, boolean completes, Raw raw, int sequence) {}

    private final List<Timed> events = new ArrayList<>();

    void add(Raw raw) {
        if (raw.time == null && FieldRule.text(raw.process).equals("nemesis")) {
            events.add(new Timed(
                    events.isEmpty()
                            ? BigDecimal.ZERO
                            : events.get(events.size() - 1).time(),
                    true,
                    raw,
                    events.size()));
        } else {
            events.add(new Timed(time(raw), !invokes(raw), raw, events.size()));
        }
    }

    private static boolean invokes(Raw raw) {
        return JepsenEvents.name(raw.type).equalsIgnoreCase("invoke");
    }

    static BigDecimal time(Raw raw) {
        if (raw.time == null) {
            throw new IllegalArgumentException("the event has no time, so it cannot be ordered");
        }
        Number time =
                raw.time instanceof Number number ? number : (Number) JepsenEvents.nanos(raw.time, null, "a number");
        return new BigDecimal(time.toString());
    }

    /** Operations of one process may then overlap, so each is added under a number of its own and renamed afterwards. */
    void replay(Consumer<Raw> to, Columns columns) {
        events.sort(Comparator.comparing(Timed::time));
        List<Long> processes = new ArrayList<>();
        Map<Long, Long> open = new HashMap<>();
        for (Timed event : events) {
            if (event.raw().process instanceof Long process) {
                if (event.completes() != open.containsKey(process)) {
                    throw new BadInput(
                            event.raw().line,
                            "by their times, the invocations and completions of process " + process
                                    + " do not alternate");
                }
                open.putIfAbsent(process, (long) processes.size());
                processes.add(process);
                event.raw().process = event.completes() ? open.remove(process) : open.get(process);
            }
        }
        events.sort(Comparator.comparing(Timed::time).thenComparing(Timed::completes));
        for (Timed event : events) {
            try {
                to.accept(event.raw());
            } catch (IllegalArgumentException e) {
                throw new BadInput(event.raw().line, String.valueOf(e.getMessage()));
            }
        }
        int[] instants = new int[events.size()];
        for (int i = 1; i < instants.length; i++) {
            boolean isLater = events.get(i).time().compareTo(events.get(i - 1).time()) > 0;
            instants[i] = instants[i - 1] + (isLater ? 1 : 0);
        }
        int[] clients = new int[instants.length];
        for (int row = 0; row < columns.size; row++) {
            int process = processes.get(columns.process.get(row)).intValue();
            columns.process.set(row, process);
            clients[columns.invoked.get(row)] = process;
            if (columns.ended.get(row) != History.NEVER) {
                clients[columns.ended.get(row)] = process;
            }
        }
        columns.ties = new EqualTimes(
                instants, clients, events.stream().mapToInt(Timed::sequence).toArray());
    }
}
