package dev.minos.scenario.internal.record.timeline;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.fault.FaultLog;
import dev.minos.fault.FaultLog.Phase;
import dev.minos.fault.Link;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Remains;
import dev.minos.fault.internal.language.Services;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.record.RunFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One fault of a run, from the start of its injection until it was healed or given up.
 *
 * @param fault its line, with the nodes that its roles were resolved to
 * @param kind null if this release does not know its verb
 * @param possible when it may have been active: from the start of the injection to the end of the healing
 * @param certain when it was certainly active: from the end of the injection to the start of the healing
 */
public record FaultSpan(
        int id,
        String fault,
        @Nullable FaultKind kind,
        Impact impact,
        List<Link> links,
        List<String> nodes,
        Interval possible,
        Interval certain,
        Log log) {

    /**
     * What the fault log says about the course of a fault.
     *
     * @param phase the phase of its latest entry
     * @param wasInstalled whether its effect was verified, even if it could not be healed
     * @param intent its line as it was scheduled
     * @param evidence for each node, what proved the effect and the healing
     * @param trigger the trigger as written, and the node at which it fired; null if the fault had none
     */
    public record Log(
            Phase phase,
            boolean wasInstalled,
            String intent,
            Map<String, String> evidence,
            @Nullable String reason,
            @Nullable String trigger) {
        public Log {
            evidence = Map.copyOf(evidence);
        }

        private Log then(Log next) {
            Map<String, String> both = new HashMap<>(evidence);
            next.evidence.forEach((node, text) -> both.merge(node, text, (first, then) -> first + "; then " + then));
            return new Log(next.phase, wasInstalled, intent, both, next.reason, trigger);
        }
    }

    public FaultSpan {
        links = List.copyOf(links);
        nodes = List.copyOf(nodes);
    }

    /** Returns a fault that was active exactly during this time. */
    public static FaultSpan of(int id, String fault, Interval time, List<Link> links, List<String> nodes) {
        Phase phase = time.toNanos() == Interval.OPEN ? Phase.INSTALLED : Phase.HEALED;
        Log log = new Log(phase, true, fault, Map.of(), null, null);
        return new FaultSpan(
                id, fault, FaultKind.find(fault).orElse(null), Impact.of(fault), links, nodes, time, time, log);
    }

    /** Returns the span of one entry of the log. {@link #then} joins the entries of a fault. */
    public static FaultSpan of(FaultLog.Entry entry) {
        FaultLog.Armed armed = entry.armed();
        Log log = new Log(
                entry.phase(),
                entry.phase() == Phase.INSTALLED,
                entry.intent(),
                entry.evidence().facts(),
                entry.reason(),
                armed == null ? null : trigger(armed.trigger().text(), armed.node()));
        return of(
                        entry.id(),
                        entry.fault(),
                        new Interval(entry.begunNanos(), entry.nanos()),
                        entry.links().stream().map(Link::parse).toList(),
                        entry.nodes())
                .logged(log);
    }

    /** Reads the {@code faults.jsonl} of any release, in the order of each fault's first entry. */
    public static List<FaultSpan> read(Path file) throws IOException {
        Map<Integer, FaultSpan> faults = new LinkedHashMap<>();
        RunFiles.lines(file, line -> {
            FaultSpan entry = of(line);
            if (faults.containsKey(entry.id) || entry.log.phase != Phase.HEALED) {
                faults.merge(entry.id, entry, FaultSpan::then);
            }
        });
        return List.copyOf(faults.values());
    }

    private static FaultSpan of(JsonNode line) {
        Phase phase = RunFiles.named(line.path("phase"), Phase.SKIPPED);
        String fault = line.path("fault").asText();
        Map<String, String> evidence = new HashMap<>();
        RunFiles.forEachField(line.path("evidence"), (node, text) -> evidence.put(node, text.asText()));
        JsonNode armed = line.path("trigger");
        Log log = new Log(
                phase,
                phase == Phase.INSTALLED,
                line.path("intent").asText(fault),
                evidence,
                line.path("reason").textValue(),
                armed.isMissingNode()
                        ? null
                        : trigger(armed.path("on").asText(), armed.path("node").textValue()));
        long nanos = line.path("time").asLong();
        return of(
                        line.path("id").asInt(),
                        fault,
                        new Interval(line.path("begun").asLong(nanos), nanos),
                        RunFiles.texts(line.path("links")).stream()
                                .map(Link::parse)
                                .toList(),
                        RunFiles.texts(line.path("nodes")))
                .logged(log);
    }

    private static String trigger(String text, @Nullable String node) {
        return node == null ? text : text + ", at " + node;
    }

    /** Turns the time that an injection, a healing or an attempt took into the intervals of its entry. */
    private FaultSpan logged(Log entry) {
        long nanos = toNanos();
        return entry.wasInstalled
                ? with(possible.until(Interval.OPEN), new Interval(nanos, Interval.OPEN), entry)
                : with(possible, new Interval(nanos, nanos), entry);
    }

    /** Returns this fault after its next entry, which has healed it or failed to. */
    public FaultSpan then(FaultSpan next) {
        long sureUntil = next.log.phase == Phase.HEALED ? next.fromNanos() : next.toNanos();
        return with(
                possible.until(next.toNanos()),
                log.wasInstalled ? certain.until(sureUntil) : certain,
                log.then(next.log));
    }

    public FaultSpan until(long nanos) {
        return with(possible.until(nanos), certain.until(Math.min(nanos, certain.toNanos())), log);
    }

    /** Returns this fault as if it had been active exactly during another time. */
    public FaultSpan during(Interval time) {
        return with(time, time, log);
    }

    private FaultSpan with(Interval otherPossible, Interval otherCertain, Log otherLog) {
        return new FaultSpan(id, fault, kind, impact, links, nodes, otherPossible, otherCertain, otherLog);
    }

    public FaultSpan actingAs(Impact other) {
        return new FaultSpan(id, fault, kind, other, links, nodes, possible, certain, log);
    }

    /**
     * Returns this fault as the rules on service count it. An attempt that was given up may have ended its nodes. A member
     * that joins takes nothing away while it joins.
     */
    public FaultSpan asDisruption() {
        if (!log.wasInstalled) {
            return actingAs(Impact.MAY_END);
        }
        return impact == Impact.ADDS_MEMBER ? during(new Interval(certain.fromNanos(), toNanos())) : this;
    }

    public long fromNanos() {
        return possible.fromNanos();
    }

    /** Returns {@link Interval#OPEN} until the fault is healed. */
    public long toNanos() {
        return possible.toNanos();
    }

    /** Returns whether the fault's effect was verified, even if it could not be healed. */
    public boolean wasActive() {
        return log.wasInstalled;
    }

    /** Returns whether the fault was active, or was a crash point or a restart from which its node did not return. */
    public boolean tookEffect() {
        boolean hasRestarted = !log.evidence.isEmpty() && impact == Impact.RESTARTS;
        return wasActive() || hasRestarted || log.evidence.containsKey(FileStep.EVIDENCE);
    }

    /** Returns what the fault leaves behind after it is healed. */
    public Remains remains() {
        return kind == null ? Remains.STATE : kind.remains();
    }

    public boolean covers(long nanos) {
        return wasActive() && possible.covers(nanos);
    }

    /** Returns whether the line names a service. An isolated node loses the services too, but the other nodes keep them. */
    public boolean hitsAService() {
        return namesAService(fault);
    }

    public static boolean namesAService(String line) {
        return line.contains(Services.PREFIX);
    }

    /** Returns the topology that this fault would leave if no other were active. */
    public Topology alone(List<String> cluster) {
        return Topology.of(cluster, List.of(this));
    }

    /**
     * Returns the nodes that the fault was aimed at. A fault of links may have every node at one of their ends, so it counts for
     * the nodes that it cuts off and for those with the most links in it.
     */
    public Set<String> targets(List<String> cluster) {
        Map<String, Long> ends = links.stream()
                .flatMap(link -> Stream.of(link.from(), link.to()))
                .collect(Collectors.groupingBy(end -> end, Collectors.counting()));
        if (ends.isEmpty()) {
            return new TreeSet<>(nodes);
        }
        long most = Collections.max(ends.values());
        Topology left = alone(cluster);
        return ends.entrySet().stream()
                .filter(end -> end.getValue() == most || left.isCutOff(end.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
