package dev.minos.report.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code run.json}: what was run, with what, when.
 *
 * @param endedNanos when clients were told to stop, on the run's clock; 0 where nobody says
 */
public record RunInfo(
        String scenario,
        String description,
        String suite,
        String seed,
        String system,
        String network,
        List<String> nodes,
        int clients,
        String started,
        long endedNanos,
        long millis,
        String java,
        String version,
        String command) {

    public RunInfo {
        nodes = List.copyOf(nodes);
    }

    public static RunInfo of(JsonNode json, String nameOfDirectory) {
        return new RunInfo(
                json.path("scenario").asText(nameOfDirectory),
                json.path("description").asText(""),
                json.path("suite").asText(""),
                json.path("seed").asText(""),
                json.path("system").asText(""),
                json.path("network").asText(""),
                texts(json.path("nodes")),
                json.path("clients").asInt(),
                json.path("started").asText(""),
                json.path("ended").asLong(),
                json.path("millis").asLong(),
                json.path("java").asText(""),
                json.path("version").asText(""),
                json.path("command").asText(""));
    }

    static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(text -> texts.add(text.asText()));
        return texts;
    }
}
