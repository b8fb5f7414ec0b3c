package dev.minos.history.internal.format;

import dev.minos.history.internal.column.EqualTimes;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.LongIntMap;
import dev.minos.history.internal.column.Sources;
import dev.minos.history.internal.edn.Edn;
import dev.minos.history.internal.format.JepsenEvents.Raw;
import dev.minos.history.internal.rows.ExactTimes;
import dev.minos.history.internal.rows.IsoTime;
import dev.minos.history.internal.rows.TableFile;
import dev.minos.history.internal.rows.TimeOrder;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.text.BadInput;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Passes on the events of a table in the order of their times, and not of their lines. One thread. */
final class SortedEvents {
    private final EventRecords records;
    private final int size;
    private final ExactTimes times;
    private final IsoTime.Parser isoTimes = new IsoTime.Parser();
    private @Nullable Object form;

    private final boolean[] completes;
    private final boolean[] isOfClient;
    private final int[] processes;
    /** For each event of a client, the invocation of its operation. */
    private final int[] invocations;

    /** Null unless files are joined. Then an event's index is its line, as far as that is unique. */
    private int @Nullable [] indexes;

    private Sources sources = Sources.NONE;

    SortedEvents(EventRecords records) {
        this.records = records;
        size = records.table.size();
        times = new ExactTimes(size);
        completes = new boolean[size];
        isOfClient = new boolean[size];
        processes = new int[size];
        invocations = new int[size];
        for (int event = 0; event < size; event++) {
            try {
                add(event);
            } catch (IllegalArgumentException e) {
                throw new BadInput(records.table.line(event), String.valueOf(e.getMessage()));
            }
        }
    }

    private void add(int event) {
        Object process = records.process(event);
        if (process instanceof Long number) {
            isOfClient[event] = true;
            processes[event] = number.intValue();
        }
        long whole = records.table.cells().whole(records.times.code(event));
        Object time = whole == Cells.NOT_WHOLE ? records.time(event) : null;
        completes[event] = !Edn.name(records.type(event)).equalsIgnoreCase("invoke");
        if (whole != Cells.NOT_WHOLE) {
            requireForm("a number");
            times.add(whole);
        } else if (time instanceof Number number) {
            requireForm("a number");
            times.add(new BigDecimal(number.toString()));
        } else if (time != null) {
            IsoTime iso = JepsenEvents.isoTime(time, isoTimes, "a number");
            requireForm(iso.kind());
            times.add(iso.seconds());
        } else if (FieldRule.text(process).equals("nemesis")) {
            times.add(event == 0 ? BigDecimal.ZERO : times.get(event - 1));
            completes[event] = true;
        } else {
            throw new IllegalArgumentException("the event has no time, so it cannot be ordered");
        }
    }

    /** The unit and the origin of a number are unknown, and so is the zone of a local time. */
    private void requireForm(Object own) {
        if (form == null) {
            form = own;
        } else if (!form.equals(own)) {
            throw new IllegalArgumentException(
                    "events can be ordered only by times of one form: all numbers, or all ISO"
                            + " 8601 with the same parts (date, offset)");
        }
    }

    /**
     * Gives the processes of each joined file numbers of their own. An event without one is of its file's process 0.
     *
     * @param areClients whether a file whose times never go back is one client
     * @return whether a process has got a new number
     */
    boolean join(List<TableFile> files, Sources joined, boolean areClients) {
        sources = joined;
        int[] byLine = new int[size];
        Set<Integer> used = new HashSet<>();
        boolean renumbers = false;
        int event = 0;
        for (TableFile file : files) {
            long start = sources.start(records.table.line(event));
            Map<Integer, Integer> numbers = new HashMap<>();
            boolean isSorted = areClients;
            for (int latest = -1; event < file.end(); event++) {
                byLine[event] = Math.max(event == 0 ? 1 : byLine[event - 1] + 1, (int) records.table.line(event));
                isOfClient[event] = isOfClient[event] || records.process(event) == null;
                if (isOfClient[event]) {
                    int wanted = processes[event];
                    processes[event] = numbers.computeIfAbsent(wanted, number -> unused(number, used));
                    renumbers |= processes[event] != wanted;
                    isSorted &= latest < 0 || times.compare(event, latest) >= 0;
                    latest = event;
                }
            }
            if (isSorted) {
                sources.sorted().add(start);
            }
        }
        indexes = byLine;
        return renumbers;
    }

    private static int unused(int wanted, Set<Integer> used) {
        int number = wanted;
        while (!used.add(number)) {
            number = Math.max(number + 1, used.size());
        }
        return number;
    }

    /** Operations of one process may overlap at equal times. Such a one is added under a spare number and renamed afterwards. */
    void replay(JepsenEvents to) {
        HistoryDraft draft = to.draft();
        int[] sorted = times.sorted();
        pair(sorted);
        TimeOrder order = new TimeOrder(times, sorted, event -> completes[event]);
        draft.columns.expect(size / 2 + size / 64);
        Map<Integer, Integer> spares = new HashMap<>();
        for (int event : order.events()) {
            to.addInOrder(event(event, draft, spares));
            if (isOfClient[event] && !completes[event]) {
                draft.columns.process.set(draft.size() - 1, processes[event]);
            }
        }
        if (order.hasTies(this::client, event -> invocations[event])) {
            int[] clients = Arrays.stream(order.events()).map(this::client).toArray();
            draft.columns.ties = new EqualTimes(order.instants(size), clients, order.events());
        }
    }

    private Raw event(int event, HistoryDraft draft, Map<Integer, Integer> spares) {
        Raw raw = records.get(event);
        raw.record = event;
        raw.index = indexes == null ? raw.index : indexes[event];
        if (isOfClient[event]) {
            int number = processes[event];
            if (!completes[event] && (number < 0 || draft.openRow(number) >= 0)) {
                number = Integer.MAX_VALUE - event;
                spares.put(event, number);
            } else if (!spares.isEmpty()) {
                number = Objects.requireNonNullElse(spares.remove(invocations[event]), number);
            }
            raw.process = (long) number;
        }
        return raw;
    }

    /** A joined file whose times never go back is one client. Otherwise each process is. */
    private int client(int event) {
        long file = sources.sortedFile(records.table.line(invocations[event]));
        return file < 0 ? processes[event] : (int) (-1 - file);
    }

    private void pair(int[] sorted) {
        LongIntMap open = new LongIntMap();
        for (int event : sorted) {
            int invoked = isOfClient[event] ? open.get(processes[event]) : LongIntMap.ABSENT;
            invocations[event] = invoked == LongIntMap.ABSENT ? event : invoked;
            if (isOfClient[event]) {
                open.put(processes[event], completes[event] ? LongIntMap.ABSENT : event);
                if (completes[event] == (invoked == LongIntMap.ABSENT)) {
                    throw new BadInput(
                            records.table.line(event),
                            "by their times, the invocations and completions of process " + processes[event]
                                    + " do not alternate");
                }
            }
        }
    }
}
