package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A durable store of one node in Python, to whose start a test adds some lines, and the commands that run it. */
record ScriptedStore(Path directory) {
    private static final String PROGRAM = """
            import http.server, json, os, sys, time
            (host, port), data = sys.argv[1].split(':'), sys.argv[2]
            restarted = os.path.exists(data + '/journal')
            def respond(handler, status, body):
                handler.wfile.write(b'HTTP/1.0 %d X\\r\\nContent-Length: %d\\r\\n\\r\\n%s' % (status, len(body), body))
            START
            values = dict(map(json.loads, open(data + '/journal'))) if restarted else {'/ready': ''}
            journal = open(data + '/journal', 'a')
            print(json.dumps(['/ready', '']), file=journal, flush=True)
            class Handler(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    respond(self, 200 if self.path in values else 404, values.get(self.path, '').encode())
                def do_PUT(self):
                    values[self.path] = self.rfile.read(int(self.headers['Content-Length'])).decode()
                    print(json.dumps([self.path, values[self.path]]), file=journal, flush=True)
                    respond(self, 200, b'')
            http.server.HTTPServer((host, int(port)), Handler).serve_forever()
            """;

    private static final String SYSTEM = """
            name: scripted
            description: A store in Python.
            nodes: 1
            command: [python3, -u, '%s', '{http}', '{data}']
            status: {get: /ready}
            requests:
              read: {consistent: {get: '/kv/{key}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}}
              write: {put: '/kv/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
            """;

    private static final String SCENARIO = """
            name: brief
            description: The node is killed.
            nodes: 1
            workload: {keys: 2, clients: [{count: 2, rate: 60, mix: {write: 1, consistent-read: 1}}]}
            warm-up: 300ms
            plan: ['200ms +100ms kill n1']
            quiet: 500ms
            recover-within: 4s
            expect: {consistent: linearizable}
            """;

    /** Returns the system file, which has these further keys. */
    Path write(String start, String keys) throws IOException {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is not installed");
        Path program = Files.writeString(directory.resolve("store.py"), PROGRAM.replace("START", start));
        Files.writeString(directory.resolve("brief.yaml"), SCENARIO);
        return Files.writeString(directory.resolve("store.yaml"), SYSTEM.formatted(program) + keys);
    }

    Path runs() {
        return directory.resolve("runs");
    }

    /** The words that kill the node once. */
    String run() {
        return "run " + directory.resolve("brief.yaml") + " --no-preflight" + system();
    }

    String search() {
        return "search --faults kill --time 30s --seed 1 --jobs 1 --stop-at-violation --replays 0" + system();
    }

    String system() {
        return " --system " + directory.resolve("store.yaml");
    }

    /** Returns what the command has printed. */
    String minos(int code, String line) throws IOException, InterruptedException {
        return minos(code, line, Map.of());
    }

    String minos(int code, String line, Map<String, String> variables) throws IOException, InterruptedException {
        try (CommandProcess minos =
                CommandProcess.start(directory, variables, (line + " --out " + runs()).split(" "))) {
            assertEquals(code, minos.exitCode(), minos::output);
            return minos.output();
        }
    }
}
