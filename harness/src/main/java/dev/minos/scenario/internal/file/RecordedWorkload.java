package dev.minos.scenario.internal.file;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.fault.Durations;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.workload.RegisterWorkload;
import dev.minos.scenario.internal.workload.WorkloadKinds;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The workload of a recorded run as its {@code run.json} describes it, for checking the history again. */
public final class RecordedWorkload {
    private RecordedWorkload() {}

    /**
     * A run that names no workload was one of registers. The clients are placeholders that use the given modes.
     *
     * @throws IllegalStateException with a message for the user, if the workload is not on the class path or rejects the
     *     recorded settings
     */
    public static Workload of(JsonNode run, List<String> modes) {
        WorkloadKind kind = WorkloadKinds.load().require(run.path("workload").asText(RegisterWorkload.KIND.word()));
        if (!run.path("settings").isEmpty()) {
            try {
                kind = WorkloadReader.configured(
                        kind, YamlMap.parse("settings", run.path("settings").toString()));
            } catch (FileMistakeException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        }
        Map<String, String> levels = new HashMap<>();
        run.path("levels")
                .properties()
                .forEach(level -> levels.put(level.getKey(), level.getValue().asText()));
        Map<OperationKind, Integer> mix = new HashMap<>();
        kind.operations().forEach(name -> mix.put(OperationKind.of(name), 1));
        for (String name : kind.modalOperations()) {
            modes.forEach(mode -> mix.put(OperationKind.of(name).inMode(mode), 1));
        }
        List<ClientGroup> clients = List.of(new ClientGroup(1, 0, mix));
        Map<String, Duration> bounds = new HashMap<>();
        run.path("maxStaleness")
                .properties()
                .forEach(bound -> bounds.put(
                        bound.getKey(), Durations.parse(bound.getValue().asText())));
        return new Workload(
                kind, run.path("keys").asInt(1), Duration.ofSeconds(1), clients, levels, readModes(run), bounds);
    }

    /** The read modes that the run's system declared; the standard ones in runs of release 0.1.0. */
    public static List<ReadMode> readModes(JsonNode run) {
        List<ReadMode> modes = new ArrayList<>();
        for (JsonNode mode : run.path("readModes")) {
            Guarantee claim = Arrays.stream(Guarantee.values())
                    .filter(guarantee ->
                            guarantee.text().equals(mode.path("guarantee").asText()))
                    .findFirst()
                    .orElse(Guarantee.NONE);
            ReadMode.Role role =
                    ReadMode.Role.referredToBy(mode.path("role").asText()).orElse(ReadMode.Role.OTHER);
            Duration bound = mode.has("maxStaleness")
                    ? Durations.parse(mode.path("maxStaleness").asText())
                    : null;
            modes.add(new ReadMode(mode.path("name").asText(), claim, role, bound));
        }
        return modes.isEmpty() ? ReadMode.STANDARD : modes;
    }
}
