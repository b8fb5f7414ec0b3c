package dev.minos.report.internal.data;

import dev.minos.history.History;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Served;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The counts and latencies of each kind of operation, over the whole run, outside of faults, and in each fault's
 * window.
 */
public record Traffic(List<String> kinds, List<String> labels, List<Part> parts) {
    public Traffic {
        kinds = List.copyOf(kinds);
        labels = List.copyOf(labels);
        parts = List.copyOf(parts);
    }

    /**
     * A part of the run, with one tally for each kind. {@code fault} is 0 if the part is not a fault's window. Gaps
     * between responses can be measured only in a {@code contiguous} part.
     */
    public record Part(String name, int fault, long fromNanos, long toNanos, boolean contiguous, List<Tally> tallies) {
        public Part {
            tallies = List.copyOf(tallies);
        }
    }

    public static Traffic of(OperationGroups kinds, List<FaultSpan> faults, long startNanos, long endNanos) {
        List<FaultSpan> inForce = faults.stream().filter(FaultSpan::wasActive).toList();
        List<Part> parts = new ArrayList<>();
        parts.add(part("whole run", 0, startNanos, endNanos, kinds));
        parts.add(new Part("without faults", 0, startNanos, endNanos, false, tallies(kinds, startNanos)));
        inForce.forEach(f -> parts.add(part(f.fault(), f.id(), f.fromNanos(), f.toNanos(), kinds)));
        count(kinds, parts);
        silences(kinds, parts);
        if (inForce.isEmpty()) {
            parts.remove(1);
        }
        return new Traffic(kinds.names(), kinds.labels(), parts);
    }

    /** Returns the tally of the operations of a kind that were invoked before the clients were stopped. */
    public Tally whole(int kind) {
        return parts.get(0).tallies().get(kind);
    }

    private static Part part(String name, int fault, long from, long to, OperationGroups kinds) {
        return new Part(name, fault, from, to, true, tallies(kinds, from));
    }

    private static List<Tally> tallies(OperationGroups kinds, long from) {
        return kinds.names().stream().map(kind -> new Tally(from)).toList();
    }

    private static void count(OperationGroups kinds, List<Part> parts) {
        History history = kinds.history();
        for (int i = 0; i < history.size(); i++) {
            long at = history.invokedNanos(i);
            boolean faulty = false;
            for (Part part : parts.subList(2, parts.size())) {
                if (part.fromNanos() <= at && at < part.toNanos()) {
                    part.tallies().get(kinds.of(i)).add(history, i);
                    faulty = true;
                }
            }
            if (at > parts.get(0).toNanos()) {
                continue;
            }
            parts.get(0).tallies().get(kinds.of(i)).add(history, i);
            if (!faulty) {
                parts.get(1).tallies().get(kinds.of(i)).add(history, i);
            }
        }
    }

    private static void silences(OperationGroups kinds, List<Part> parts) {
        History history = kinds.history();
        long[] answers = answersInOrder(history);
        for (long packed : answers) {
            int i = (int) packed;
            long at = history.completedNanos(i);
            for (Part part : parts) {
                if (part.fromNanos() <= at && at < part.toNanos()) {
                    part.tallies().get(kinds.of(i)).answered(at);
                }
            }
        }
        parts.forEach(part -> part.tallies().forEach(tally -> tally.answered(part.toNanos())));
    }

    /**
     * Returns the served operations in the order of completion. Each long has the completion's position in its upper
     * half, and the operation's number in its lower half.
     */
    private static long[] answersInOrder(History history) {
        return IntStream.range(0, history.size())
                .filter(i -> Served.is(history, i))
                .mapToLong(i -> ((long) history.completed(i) << 32) | i)
                .sorted()
                .toArray();
    }
}
