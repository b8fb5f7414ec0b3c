package dev.minos.history.internal.format;

import dev.minos.history.History;
import dev.minos.history.internal.column.PackedSteps;
import dev.minos.history.internal.edn.Edn;
import dev.minos.history.internal.format.JepsenEvents.Raw;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Completes transactions that are written like Elle's examples: without invocations, processes or {@code :f}. The events
 * are taken to be in the order of time, and a missing invocation is put as early as its process allows. One thread, one file.
 */
public final class AbbreviatedEvents {
    private static final String NO_INVOCATIONS =
            "the file lacks invocations, so real time is assumed: completions are in"
                    + " the order of the file, and each transaction begins when the previous one of its process ends";

    private final List<Raw> events = new ArrayList<>();

    AbbreviatedEvents() {}

    /** Whether the invocation of an operation was made up. */
    public static boolean isInvocationAssumed(History history, int row) {
        return history.invokedLine(row) == history.endedLine(row)
                && history.notes().contains(NO_INVOCATIONS);
    }

    /** Whether a file that starts with this event is abbreviated. */
    static boolean startsWith(
            @Nullable Object type, @Nullable Object process, @Nullable Object f, @Nullable Object value) {
        return type != null
                && (process == null || f == null || !Edn.name(type).equalsIgnoreCase("invoke"))
                && (process == null || process instanceof Long)
                && PackedSteps.completing(value) != null;
    }

    void add(Raw event) {
        event.index = event.index < 0 ? events.size() : event.index;
        event.f = event.f == null ? "txn" : event.f;
        events.add(event);
    }

    /** Passes on the whole history, and a note if it makes up invocations. */
    void replay(Consumer<Raw> to, Consumer<String> notes) {
        numberProcesses();
        // At 0, the invocations before the first event; at i + 1, the one after event i.
        Map<Integer, List<Raw>> inserted = new HashMap<>();
        Map<Long, Integer> latest = new HashMap<>();
        for (int i = 0; i < events.size(); i++) {
            Raw event = events.get(i);
            if (event.process instanceof Long process) {
                Integer before = latest.put(process, i);
                if (!isInvocation(event) && (before == null || !isInvocation(events.get(before)))) {
                    inserted.computeIfAbsent(before == null ? 0 : before + 1, at -> new ArrayList<>())
                            .add(invocationOf(event));
                }
            }
        }
        if (!inserted.isEmpty()) {
            notes.accept(NO_INVOCATIONS);
        }
        for (int i = 0; i < events.size(); i++) {
            inserted.getOrDefault(i, List.of()).forEach(to);
            to.accept(events.get(i));
        }
    }

    /** A transaction without a process gets one of its own. */
    private void numberProcesses() {
        long unused = 1
                + events.stream()
                        .mapToLong(event -> event.process instanceof Long process ? process : -1)
                        .max()
                        .orElse(-1);
        for (Raw event : events) {
            if (event.process == null) {
                event.process = isInvocation(event) ? unused : unused++;
            }
        }
    }

    private static boolean isInvocation(Raw event) {
        return Edn.name(event.type).equalsIgnoreCase("invoke");
    }

    private static Raw invocationOf(Raw completion) {
        Raw invocation = new Raw(completion.line);
        invocation.type = "invoke";
        invocation.process = completion.process;
        invocation.f = completion.f;
        invocation.value = completion.value;
        invocation.index = completion.index;
        invocation.record = completion.record;
        return invocation;
    }
}
