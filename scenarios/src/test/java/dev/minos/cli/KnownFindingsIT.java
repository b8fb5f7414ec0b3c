package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KnownFindingsIT {
    /** The store forgets its values when it restarts and when it resumes, and it panics at SIGTERM. */
    private static final String STORE = """
            import os, signal, socketserver, sys
            from http.server import BaseHTTPRequestHandler
            values = {}
            def panic(*_):
                print("panic: the journal was closed twice", flush=True)
                os._exit(2)
            signal.signal(signal.SIGCONT, lambda *_: values.clear())
            signal.signal(signal.SIGTERM, panic)
            class Handler(BaseHTTPRequestHandler):
                def do_GET(self):
                    value = b"{}" if self.path == "/ready" else values.get(self.path)
                    self.send_response_only(404 if value is None else 200)
                    self.end_headers()
                    self.wfile.write(value or b"")
                def do_PUT(self):
                    values[self.path] = self.rfile.read(int(self.headers["Content-Length"]))
                    self.do_GET()
            class Server(socketserver.ThreadingTCPServer):
                allow_reuse_address, request_queue_size, handle_error = True, 128, lambda *_: None
            Server((sys.argv[1], int(sys.argv[2])), Handler).serve_forever(0.05)
            """;

    private static final String SYSTEM = """
            name: store
            description: One node with three bugs.
            nodes: 1
            max-value: 64
            promises: {serves: leader, survives: [crash]}
            command: [python3, -S, '{here}/store.py', '{host}', '{http-port}']
            status: {get: /ready}
            requests:
              read:
                consistent: {get: '/kv/{key}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}
              write: {put: '/kv/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
            """;

    @Test
    @TakesLong
    void acceptingEachFindingBringsUpTheNext(@TempDir Path home) throws IOException {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is not installed");
        Files.writeString(home.resolve("store.py"), STORE);
        Path system = Files.writeString(home.resolve("store.yaml"), SYSTEM.replace("{here}", home.toString()));
        Path known = Files.createFile(home.resolve("known.yaml"));
        Set<String> left = new HashSet<>(Set.of("data [\"kill\"]", "data [\"pause\"]", "crash"));

        // Nothing is shrunk, so a bug may come up again with fewer faults or another symptom.
        for (int night = 1; night <= 10 && !left.isEmpty(); night++) {
            Path out = home.resolve("night-" + night);
            String line =
                    "search --faults kill,pause -w registers --jobs 3 --time 5m --stop-at-violation --replays 0 --json"
                            + " --seed " + night + " --system " + system + " --known " + known + " --out " + out;
            StringWriter json = new StringWriter();
            StringWriter said = new StringWriter();
            assertEquals(
                    1, Main.execute(new PrintWriter(json), new PrintWriter(said), line.split(" ")), said::toString);

            Set<String> runs = new HashSet<>();
            for (JsonNode finding : new ObjectMapper().readTree(json.toString()).path("findings")) {
                if (finding.path("key").asText().contains("closed twice")) {
                    assertTrue(left.remove("crash"), "an accepted crash came back as new");
                } else {
                    left.remove("data " + finding.path("faults"));
                }
                runs.add(finding.path("run").asText());
            }
            for (String run : runs) {
                String entries = Files.readString(out.resolve("search-store/" + run + "/known.yaml"));
                assertTrue(entries.contains("reproduction:"), entries);
                Files.writeString(known, entries.replace("\"\"", "reported"), StandardOpenOption.APPEND);
            }
        }
        assertTrue(left.isEmpty(), left + " never came up after " + Files.readString(known));
    }
}
