package dev.minos.scenario.internal.record.timeline;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.SnapshotReceipts;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.scenario.internal.record.RunFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What happened in a run's cluster, and during which events each fault struck.
 *
 * @param templates the rare log lines, with numbers and addresses masked
 */
public record RunEvents(List<Event> events, List<Strike> strikes, Set<String> templates) {
    public static final RunEvents NONE = new RunEvents(List.of(), List.of(), Set.of());

    public static final String FILE = "events.jsonl";
    public static final String TEMPLATES = "log-templates.json";
    public static final String CALLS = "file-calls.json";
    public static final String STEPS = "file-steps.json";
    /** When each node's log was seen to have grown, and to how many bytes. */
    public static final String LOG_TIMES = "log-times.jsonl";

    /** How long an event without an observed end counts as in progress. */
    private static final long ASSUMED_NANOS = Duration.ofSeconds(1).toNanos();
    /** One status can show both the start and the end of an event, and a fault that it triggers comes after both. */
    private static final long SHORTEST_NANOS = Duration.ofMillis(250).toNanos();

    /** An event; {@code toNanos} is {@link Long#MAX_VALUE} if the run ended first. */
    public record Event(String kind, String node, String detail, long fromNanos, long toNanos) {
        /** Returns whether the node received the snapshot of this event from another node. */
        public boolean isReceipt() {
            return SnapshotReceipts.isReceipt(detail);
        }
    }

    /** A fault that took effect, and the kinds of event that were in progress at any node when its injection began. */
    public record Strike(int id, String fault, Set<String> during, boolean neededSigkill) {
        /** Returns the kind of fault that the strike has tested: a stop that needed SIGKILL was a kill. */
        public String testedVerb() {
            return FaultKind.find(fault)
                    .filter(kind -> neededSigkill)
                    .map(kind -> kind.withSigkill().verb())
                    .orElse(verb());
        }

        public String verb() {
            return FaultKind.nameOf(fault);
        }
    }

    /** Reads the events of a run. Absent files read as empty. */
    static RunEvents read(Path run, List<FaultSpan> faults) throws IOException {
        List<Event> events = events(run.resolve(FILE));
        List<Strike> strikes = new ArrayList<>();
        for (FaultSpan fault : faults) {
            if (fault.wasActive()) {
                long nanos = fault.fromNanos();
                Set<String> during = new TreeSet<>();
                events.stream()
                        .filter(event -> event.fromNanos() <= nanos
                                && nanos < Math.max(event.toNanos(), event.fromNanos() + SHORTEST_NANOS))
                        .forEach(event -> during.add(event.kind()));
                strikes.add(new Strike(
                        fault.id(),
                        fault.fault(),
                        during,
                        fault.log().evidence().containsKey(GracefulStop.FORCED)));
            }
        }
        Set<String> templates = new TreeSet<>();
        RunFiles.object(run.resolve(TEMPLATES)).fieldNames().forEachRemaining(templates::add);
        return new RunEvents(events, strikes, templates);
    }

    private static List<Event> events(Path file) throws IOException {
        List<Event> events = new ArrayList<>();
        Map<List<String>, Integer> open = new HashMap<>();
        RunFiles.lines(file, line -> {
            String kind = line.path("event").asText();
            String node = line.path("node").asText();
            String detail = line.path("detail").asText();
            long nanos = line.path("time").asLong();
            switch (line.path("phase").asText()) {
                case "began" -> {
                    open.put(List.of(kind, node), events.size());
                    events.add(new Event(kind, node, detail, nanos, Long.MAX_VALUE));
                }
                case "ended" -> {
                    Integer index = open.remove(List.of(kind, node));
                    if (index != null) {
                        Event begun = events.get(index);
                        events.set(index, new Event(kind, node, begun.detail(), begun.fromNanos(), nanos));
                    }
                }
                default -> events.add(new Event(kind, node, detail, nanos, nanos + ASSUMED_NANOS));
            }
        });
        return events;
    }
}
