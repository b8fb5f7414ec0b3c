package dev.minos.scenario.internal.result;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One injected fault, from its installation until it was healed (or until the run ended).
 *
 * @param phase what became of it: {@code installed}, {@code healed}, {@code skipped} or {@code failed}
 * @param evidence node → what proved that the fault was active
 * @param trigger the trigger as written, and the node at which it fired; null if the fault had none
 */
public record FaultWindow(
        int id,
        String fault,
        @Nullable String intent,
        String phase,
        long fromNanos,
        long toNanos,
        List<String> links,
        List<String> nodes,
        Map<String, String> evidence,
        @Nullable String reason,
        @Nullable String trigger) {

    public FaultWindow {
        links = List.copyOf(links);
        nodes = List.copyOf(nodes);
        evidence = Map.copyOf(evidence);
    }

    /** The faults of a {@code faults.jsonl} in their order; {@code endNanos} closes those that were never healed. */
    public static List<FaultWindow> read(Path file, long endNanos) throws IOException {
        return joined(steps(file, endNanos));
    }

    /** The same faults while they were certainly active: from the end of the injection to the start of the healing. */
    static List<FaultWindow> certain(Path file) throws IOException {
        List<JsonNode> lines = RunFiles.lines(file);
        for (JsonNode line : lines) {
            JsonNode begun = line instanceof ObjectNode fields ? fields.remove("begun") : null;
            if (begun != null && line.path("phase").asText().equals("healed")) {
                ((ObjectNode) line).set("time", begun);
            }
        }
        return joined(lines.stream().map(line -> of(line, Long.MAX_VALUE)).toList());
    }

    /** Returns the faults of a run that {@link #tookEffect}, even if they could not be healed, with their {@link #certain} times. */
    public static List<FaultWindow> struck(Path run) throws IOException {
        Path file = new RunDirectory(run).faults();
        List<Integer> ids = steps(file).stream()
                .filter(FaultWindow::tookEffect)
                .map(FaultWindow::id)
                .toList();
        return certain(file).stream().filter(fault -> ids.contains(fault.id)).toList();
    }

    private static List<FaultWindow> joined(List<FaultWindow> steps) {
        Map<Integer, FaultWindow> faults = new LinkedHashMap<>();
        for (FaultWindow step : steps) {
            if (faults.containsKey(step.id) || !step.phase.equals("healed")) {
                faults.merge(step.id, step, FaultWindow::endedBy);
            }
        }
        return List.copyOf(faults.values());
    }

    /**
     * The lines of a {@code faults.jsonl}, each by itself: an installation lasts from when it was begun, and a healing
     * as long as it took.
     */
    public static List<FaultWindow> steps(Path file) throws IOException {
        return steps(file, Long.MAX_VALUE);
    }

    private static List<FaultWindow> steps(Path file, long endNanos) throws IOException {
        return RunFiles.lines(file).stream().map(line -> of(line, endNanos)).toList();
    }

    private static FaultWindow of(JsonNode line, long endNanos) {
        String phase = line.path("phase").asText();
        long time = line.path("time").asLong();
        long from = line.path("begun").asLong(time);
        Map<String, String> evidence = new HashMap<>();
        RunFiles.forEachField(line.path("evidence"), (node, text) -> evidence.put(node, text.asText()));
        return new FaultWindow(
                line.path("id").asInt(),
                line.path("fault").asText(),
                line.path("intent").textValue(),
                phase,
                from,
                phase.equals("installed") ? Math.max(endNanos, from) : time,
                RunFiles.texts(line.path("links")),
                RunFiles.texts(line.path("nodes")),
                evidence,
                line.path("reason").textValue(),
                line.has("trigger") ? trigger(line.path("trigger")) : null);
    }

    private static String trigger(JsonNode trigger) {
        return trigger.path("on").asText()
                + (trigger.hasNonNull("node") ? ", at " + trigger.path("node").asText() : "");
    }

    private FaultWindow endedBy(FaultWindow step) {
        Map<String, String> both = new HashMap<>(evidence);
        step.evidence.forEach((node, text) -> both.merge(node, text, (first, then) -> first + "; then " + then));
        return new FaultWindow(
                id, fault, intent, step.phase, fromNanos, step.toNanos, links, nodes, both, step.reason, trigger);
    }

    public boolean inForce() {
        return phase.equals("installed") || phase.equals("healed");
    }

    /** Unlike {@link #inForce}, this includes a crash point or a restart from which the node did not return. */
    public boolean tookEffect() {
        boolean hasRestarted = !evidence.isEmpty() && Impact.of(fault) == Impact.RESTARTS;
        return inForce() || hasRestarted || evidence.containsKey(FileStep.EVIDENCE);
    }

    public boolean covers(long nanos) {
        return inForce() && fromNanos <= nanos && nanos < toNanos;
    }

    /** Whether this fault leaves the node without a majority of the cluster that it can talk to in both directions. */
    public boolean cutsFromMajority(String node, int clusterSize) {
        Set<String> lost = new HashSet<>();
        for (String link : links) {
            String[] ends = link.split(">", 2);
            if (ends.length == 2 && (ends[0].equals(node) || ends[1].equals(node))) {
                lost.add(ends[0].equals(node) ? ends[1] : ends[0]);
            }
        }
        boolean silences = Impact.of(fault).silencesLinks();
        return silences && !lost.isEmpty() && 2 * (clusterSize - lost.size()) <= clusterSize;
    }

    /** Whether this fault was aimed at the node itself, not only at another node. */
    public boolean hits(String node) {
        return links.isEmpty() && nodes.contains(node);
    }
}
