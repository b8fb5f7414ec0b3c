package dev.minos.scenario.internal.judge.service;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The files of a run that availability is computed from. The nodes are n0, n1 and so on. */
final class RunFilesFixture {
    private final ObjectNode run = object();
    private final List<ObjectNode> history = new ArrayList<>();
    private final List<ObjectNode> faults = new ArrayList<>();
    private final Map<Integer, Integer> indeterminate = new HashMap<>();

    RunFilesFixture(int nodes, long endedNanos) {
        IntStream.range(0, nodes)
                .mapToObj(node -> "n" + node)
                .forEach(run.put("ended", endedNanos).putArray("nodes")::add);
    }

    void invoke(long nanos, int process, String mode, String node) {
        ObjectNode event = event(nanos, process, "invoke", node);
        if (!mode.equals("write")) {
            event.put("mode", mode);
        }
    }

    /** @param outcome a type of completion, or {@code mismatch} */
    void complete(long nanos, int process, String outcome, String responder) {
        event(nanos, process, outcome.equals("mismatch") ? "fail" : outcome, responder)
                .put("error", outcome);
    }

    ObjectNode fault(int id, String phase, String fault, long nanos, List<String> links) {
        ObjectNode line =
                object().put("id", id).put("phase", phase).put("fault", fault).put("time", nanos);
        links.forEach(line.putArray("links")::add);
        faults.add(line);
        return line;
    }

    private ObjectNode event(long nanos, int process, String type, String node) {
        // After an indeterminate operation, a client continues as a new process.
        int retired =
                indeterminate.merge(process, type.equals("info") ? 1 : 0, Integer::sum) - (type.equals("info") ? 1 : 0);
        ObjectNode event = object().put("time", nanos)
                .put("process", process + 1_000 * retired)
                .put("f", "read")
                .put("type", type)
                .put("node", node);
        history.add(event);
        return event;
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    Path write(Path directory) throws IOException {
        Files.writeString(directory.resolve("run.json"), run.toString());
        Files.write(
                directory.resolve("history.jsonl"),
                history.stream().map(String::valueOf).toList());
        Files.write(
                directory.resolve("faults.jsonl"),
                faults.stream().map(String::valueOf).toList());
        return directory;
    }

    static void delete(Path directory) throws IOException {
        for (String name : List.of("run.json", "history.jsonl", "faults.jsonl", "")) {
            Files.deleteIfExists(directory.resolve(name));
        }
    }
}
