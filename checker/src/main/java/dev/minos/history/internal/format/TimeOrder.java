package dev.minos.history.internal.format;

import dev.minos.history.History;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.EqualTimes;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.format.JepsenEvents.Raw;
import dev.minos.history.internal.rows.ExactTimes;
import dev.minos.history.internal.rows.IsoTime;
import dev.minos.history.internal.text.BadInput;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sorts events by their times, and leaves the order of equal ones to {@link EqualTimes}. One thread, one file. */
final class TimeOrder {
    private final PackedEvents events = new PackedEvents();
    private final ExactTimes times = new ExactTimes(16);
    private final BitSet completions = new BitSet();
    private final IsoTime.Parser isoTimes = new IsoTime.Parser();
    private @Nullable Object form;

    void add(Raw raw) {
        boolean followsLatest = raw.time == null && FieldRule.text(raw.process).equals("nemesis");
        if (followsLatest) {
            times.add(size() == 0 ? BigDecimal.ZERO : times.get(size() - 1));
        } else if (raw.time == null) {
            throw new IllegalArgumentException("the event has no time, so it cannot be ordered");
        } else if (raw.time instanceof Number number) {
            requireForm("a number");
            if (number instanceof Long whole) {
                times.add(whole);
            } else {
                times.add(new BigDecimal(number.toString()));
            }
        } else {
            IsoTime time = JepsenEvents.isoTime(raw.time, isoTimes, "a number");
            requireForm(time.kind());
            times.add(time.seconds());
        }
        if (followsLatest || !JepsenEvents.name(raw.type).equalsIgnoreCase("invoke")) {
            completions.set(size());
        }
        events.add(raw);
    }

    /** The unit and the origin of a number are unknown, and so is the zone of a local time. */
    private void requireForm(Object own) {
        form = form == null ? own : form;
        if (!form.equals(own)) {
            throw new IllegalArgumentException(
                    "events can be ordered only by times of one form: all numbers, or all ISO"
                            + " 8601 with the same parts (date, offset)");
        }
    }

    int size() {
        return events.size();
    }

    /** Events are numbered in the order in which they were added. */
    boolean isEarlier(int event, int other) {
        return times.compare(event, other) < 0;
    }

    /** Operations of one process may overlap at equal times. Such a one is added under a spare number and renamed afterwards. */
    void replay(Consumer<Raw> to, HistoryDraft draft) {
        int[] order = new int[size()];
        Arrays.setAll(order, event -> event);
        ExactTimes.sort(order, times::compare);
        int[] invocations = invocations(order);
        ExactTimes.sort(order, (event, other) -> {
            int byTime = times.compare(event, other);
            return byTime != 0 ? byTime : Boolean.compare(completions.get(event), completions.get(other));
        });
        int[] processes = new int[size() - completions.cardinality()];
        int spare = Integer.MAX_VALUE;
        for (int event : order) {
            Raw raw = events.get(event);
            if (raw.process instanceof Long process) {
                if (!completions.get(event)) {
                    int number = process.intValue();
                    processes[draft.size()] = number;
                    while (number < 0 || draft.openRow(number) >= 0) {
                        number = spare--;
                    }
                    invocations[event] = number;
                }
                raw.process = (long) invocations[completions.get(event) ? invocations[event] : event];
            }
            try {
                to.accept(raw);
            } catch (IllegalArgumentException e) {
                throw new BadInput(raw.line, String.valueOf(e.getMessage()));
            }
        }
        settle(order, processes, draft.columns);
    }

    /** Gives each operation its process, and the history its equal times. */
    private void settle(int[] order, int[] processes, Columns columns) {
        int[] instants = new int[size()];
        for (int i = 1; i < instants.length; i++) {
            instants[i] = instants[i - 1] + (isEarlier(order[i - 1], order[i]) ? 1 : 0);
        }
        int[] clients = new int[instants.length];
        for (int row = 0; row < columns.size; row++) {
            int process = processes[row];
            columns.process.set(row, process);
            clients[columns.invoked.get(row)] = process;
            if (columns.ended.get(row) != History.NEVER) {
                clients[columns.ended.get(row)] = process;
            }
        }
        columns.ties = new EqualTimes(instants, clients, order);
    }

    /** Returns for each completion its invocation. {@link #replay} puts the number of its process in an invocation's place. */
    private int[] invocations(int[] order) {
        int[] invocations = new int[order.length];
        Map<Long, Integer> open = new HashMap<>();
        for (int event : order) {
            if (events.process(event) instanceof Long process) {
                Integer invoked = completions.get(event) ? open.remove(process) : open.put(process, event);
                if (completions.get(event) != (invoked != null)) {
                    throw new BadInput(
                            events.get(event).line,
                            "by their times, the invocations and completions of process " + process
                                    + " do not alternate");
                }
                invocations[event] = invoked == null ? 0 : invoked;
            }
        }
        return invocations;
    }
}
