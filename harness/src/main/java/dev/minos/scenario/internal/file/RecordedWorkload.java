package dev.minos.scenario.internal.file;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.verdict.WorkloadCheck;
import dev.minos.scenario.internal.workload.RegisterWorkload;
import dev.minos.scenario.internal.workload.WorkloadKinds;
import dev.minos.system.Guarantee;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The workload of a recorded run as its {@code run.json} describes it, for checking the history again.
 *
 * @param kind with the run's settings
 * @param keys 0 for a run that did not record them
 */
public record RecordedWorkload(WorkloadKind kind, int keys, Map<String, String> levels, Map<String, Guarantee> claims) {
    /**
     * A run that names no workload was one of registers.
     *
     * @throws IllegalStateException with a message for the user, if the workload is not on the class path or rejects the
     *     recorded settings
     */
    public static RecordedWorkload of(JsonNode run) {
        WorkloadKind kind = WorkloadKinds.load().require(run.path("workload").asText(new RegisterWorkload().word()));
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
        Map<String, Guarantee> claims = new HashMap<>();
        for (JsonNode mode : run.path("readModes")) {
            Arrays.stream(Guarantee.values())
                    .filter(guarantee ->
                            guarantee.text().equals(mode.path("guarantee").asText()))
                    .forEach(guarantee -> claims.put(mode.path("name").asText(), guarantee));
        }
        return new RecordedWorkload(kind, run.path("keys").asInt(), levels, claims);
    }

    /** Checks one mode as the run did. */
    public CheckResult check(History history, String mode, CheckOptions options) {
        Guarantee claimed = claims.getOrDefault(mode, Guarantee.NONE);
        return WorkloadCheck.check(kind, history, new CheckContext(mode, levels.get(mode), claimed, keys, options));
    }
}
