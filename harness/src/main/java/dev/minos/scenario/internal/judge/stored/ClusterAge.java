package dev.minos.scenario.internal.judge.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.Condition;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The work that a cluster had done before an episode.
 *
 * @param writes the acknowledged writes of all workloads
 * @param steps the creations and renames of files that writes alone caused, as far as Minos can tell
 */
public record ClusterAge(long writes, List<String> steps) {
    public static final ClusterAge FRESH = new ClusterAge(0, List.of());
    private static final String FILE = "cluster-age.json";

    /** Reads the age of a run's cluster. A run without the file had a fresh cluster. */
    public static ClusterAge read(Path run) throws IOException {
        JsonNode json = RunFiles.object(run.resolve(FILE));
        return new ClusterAge(json.path("writes").asLong(), RunFiles.texts(json.path("steps")));
    }

    public void write(Path run) throws IOException {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("writes", writes);
        steps.forEach(json.putArray("steps")::add);
        Files.writeString(run.resolve(FILE), json.toPrettyString() + "\n");
    }

    /** Returns the age after this run. */
    public ClusterAge after(RecordedRun run) throws IOException {
        long more = run.stored().conditions().reached().counts().getOrDefault(Condition.Kind.WRITE.text(), 0L);
        // A replay that only waits would not see the steps of a recovery, or those of an operation.
        List<RunEvents.Event> recoveries = run.timeline().events().events().stream()
                .filter(event -> event.isReceipt() || event.kind().equals(Trigger.Event.RESTART.text()))
                .toList();
        List<FaultSpan> operations = run.faults().stream()
                .filter(fault -> fault.kind() == FaultKind.ADMIN)
                .toList();
        List<String> all = new ArrayList<>(steps);
        RunFiles.forEachField(RunFiles.object(run.files().path().resolve(RunEvents.STEPS)), (text, facts) -> {
            long first = facts.path("first").asLong();
            if (first > 0
                    && text.matches("(create|rename) .*")
                    && recoveries.stream().noneMatch(event -> event.fromNanos() <= first && first <= event.toNanos())
                    && operations.stream().noneMatch(fault -> fault.covers(first))) {
                all.add(text.split(" " + FileStep.FOLLOWING + " ", 2)[0]);
            }
        });
        return new ClusterAge(
                writes + more,
                all.stream().distinct().limit(DiskSteps.MOST_STEPS).toList());
    }
}
