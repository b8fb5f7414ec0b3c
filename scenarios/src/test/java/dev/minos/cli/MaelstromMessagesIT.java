package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.fault.internal.support.Tools;
import dev.minos.scenario.internal.record.RunFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The messages and log lines of a real run, from the node program to the report. */
final class MaelstromMessagesIT {
    /** It logs each request without a timestamp. */
    private static final String PROGRAM = """
            #!/usr/bin/env python3
            import json, sys
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                print(message["id"], file=sys.stderr, flush=True)
                body.update(type=body["type"] + "_ok", in_reply_to=body.pop("msg_id"))
                print(json.dumps({"dest": message["src"], "body": body}), flush=True)
            """;

    @Test
    void eachOperationHasItsRequestAndNoLogLineIsDatedBeforeIt(@TempDir Path directory) throws IOException {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is not installed");
        Path program = Files.writeString(directory.resolve("echo.py"), PROGRAM);
        assertTrue(program.toFile().setExecutable(true));
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        String line = "maelstrom test -w echo --node-count 1 --concurrency 4 --rate 200 --time-limit 0.5 --bin ";
        assertEquals(
                0, Main.execute(out, out, (line + program + " --out " + directory).split(" ", -1)), said::toString);

        Path run = directory.resolve("latest");
        Map<Integer, JsonNode> requests = new HashMap<>();
        Map<String, Long> sent = new HashMap<>();
        for (JsonNode message : RunFiles.lines(run.resolve("messages.jsonl"))) {
            requests.put(message.path("operation").asInt(-1), message);
            sent.put(message.path("id").asText(), message.path("sent").asLong());
        }
        List<JsonNode> invocations = RunFiles.lines(run.resolve("history.jsonl")).stream()
                .filter(event -> event.path("type").asText().equals("invoke"))
                .toList();
        assertEquals(invocations.size(), requests.size() - 1);
        for (JsonNode invocation : invocations) {
            JsonNode request = requests.getOrDefault(invocation.path("index").asInt(), invocation);
            assertEquals(invocation.path("value"), request.at("/body/echo"));
        }

        String page = Files.readString(run.resolve("report.html"));
        assertTrue(page.contains(sent.size() + " messages recorded. Delay added by Minos: median"));
        JsonNode data = new ObjectMapper()
                .readTree(page.split("id=\"minos-data\">", 2)[1].split("</script>", 2)[0]);
        JsonNode logged = data.at("/echo/logs/n0/lines");
        assertEquals(invocations.size() + 1, logged.size());
        for (JsonNode entry : logged) {
            long sentNanos = sent.getOrDefault(entry.path(1).asText(), Long.MAX_VALUE);
            assertTrue(entry.path(0).asDouble() + 1e-4 >= sentNanos / 1e9, entry::toString);
        }
    }
}
