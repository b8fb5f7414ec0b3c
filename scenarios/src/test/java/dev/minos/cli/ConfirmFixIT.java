package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.Printed;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The printed commands, pasted into a shell, lead from a failed run to a confirmed fix. */
final class ConfirmFixIT {
    static final String STORE = """
            import http.server, sys
            values, garbage = {"/ready": b""}, [b"?"] * 20
            class Handler(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    is_of_clients = self.path != "/ready" and "baseline" not in self.path
                    value = garbage.pop() if garbage and is_of_clients else values.get(self.path, b"")
                    self.send_response(200 if self.path in values else 404)
                    self.send_header("Content-Length", len(value))
                    self.send_header("Connection", "close")
                    self.end_headers()
                    self.wfile.write(value)
                def do_PUT(self):
                    values[self.path] = self.rfile.read(int(self.headers["Content-Length"]))
                    self.do_GET()
            host, port = sys.argv[1].split(":")
            http.server.ThreadingHTTPServer((host, int(port)), Handler).serve_forever()
            """;
    static final String SYSTEM = """
            name: store
            description: Its first responses are garbage.
            command: [python3, '{here}/store.py', '{http}']
            status: {get: /ready}
            requests:
              read:
                consistent: {get: '/kv/{key}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}
              write: {put: '/kv/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
            """;
    static final String SCENARIO = """
            name: short
            description: One client overwrites a key.
            nodes: 1
            workload: {keys: 1, clients: [{count: 1, rate: 100, mix: {write: 1, consistent-read: 1}}]}
            warm-up: 0s
            time: 2s
            quiet: 0s
            expect: {consistent: linearizable}
            """;

    @Test
    @TakesLong
    void alsoIfTheReplaysAreInterrupted(@TempDir Path directory) throws Exception {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is not installed");
        Files.writeString(directory.resolve("store.py"), STORE);
        Files.writeString(directory.resolve("store.yaml"), SYSTEM);
        Files.writeString(directory.resolve("short.yaml"), SCENARIO);
        Shell shell = new Shell(directory);
        Shell.Said failed = shell.run("./minos run short.yaml --system store.yaml --no-preflight --out \"it's out\"");
        assertEquals(1, failed.code(), failed.text());

        Path output = shell.newOutput();
        Process replay =
                shell.begin("exec " + printed("next", failed.text()).replace("--times 3", "--times 50"), output);
        try {
            shell.await(replay, output, "\nreplay 2 of 50 ");
        } finally {
            replay.destroy();
            assertTrue(replay.waitFor(1, TimeUnit.MINUTES));
        }
        String replayed = Files.readString(output);
        assertTrue(replayed.matches("(?s).*\nFailed: (\\d+) of \\1 replays failed.*"), replayed);

        Files.writeString(directory.resolve("store.py"), STORE.replace("* 20", "* 0"));
        Shell.Said confirmed = shell.run(printed("confirm", replayed));
        assertEquals(0, confirmed.code(), confirmed.text());
        assertTrue(confirmed.text().contains("\nFixed: "), confirmed.text());
    }

    @Test
    @TakesLong
    void aFailureThatOneReplayMissesRecursInRounds(@TempDir Path directory) throws Exception {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is not installed");
        // The store responds with garbage after so many pauses.
        String store = STORE.replace("* 20", "* 0").replace("host, port =", """
 import signal
 pauses = []
 def resumed(*_):
     pauses.append(1)
     garbage.extend([b"?"] * 20 * (len(pauses) == LIMIT))
 signal.signal(signal.SIGCONT, resumed)
 host, port =""");
        Files.writeString(directory.resolve("store.py"), store.replace("LIMIT", "1"));
        Files.writeString(directory.resolve("store.yaml"), SYSTEM);
        Files.writeString(
                directory.resolve("short.yaml"),
                SCENARIO.replace("time: 2s", "time: 1s") + "plan: ['200ms +200ms pause n1']\n");
        Shell shell = new Shell(directory);
        Shell.Said failed = shell.run("./minos run short.yaml --system store.yaml --no-preflight");
        assertEquals(1, failed.code(), failed.text());

        Files.writeString(directory.resolve("store.py"), store.replace("LIMIT", "3"));
        String missed = shell.run(printed("next", failed.text()).replace("--times 3", ""))
                .text();
        assertTrue(missed.contains("That shows no fix") && !missed.contains("confirm "), missed);
        Shell.Said shrunk = shell.run(printed("next", missed) + " --times 2 --trials 1");
        assertTrue(
                shrunk.text().matches("(?s).*\nsymptom: .*\nrounds: .*reproduced in 2 of 2 replays.*"), shrunk.text());

        String replay = printed("next", shrunk.text()).replace("--times 3", "--times 2");
        Shell.Said elsewhere = shell.run("mkdir other && cd other && ." + replay.replace(" runs/", " ../runs/"));
        assertEquals(1, elsewhere.code(), elsewhere.text());
        Files.writeString(directory.resolve("store.yaml"), SYSTEM + "# edited\n");
        String replayed = shell.run(replay).text();
        assertTrue(replayed.contains("store.yaml differs from the run's copy"), replayed);
        assertTrue(replayed.contains("Failed: 2 of 2 replays failed"), replayed);

        Files.writeString(directory.resolve("store.py"), store.replace("LIMIT", "0"));
        Shell.Said passed = shell.run(printed("confirm", replayed).replaceFirst("--times \\d+", ""));
        assertEquals(0, passed.code(), passed.text());
        assertTrue(passed.text().contains("does not confirm a fix"), passed.text());
    }

    @Test
    @TakesLong
    void aStepMustTakeEffectInSomeRoundAndAFindingsScenarioMayFailInANewWay(@TempDir Path directory) throws Exception {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is not installed");
        Files.writeString(directory.resolve("store.py"), STORE.replace("* 20", "* 0"));
        Files.writeString(directory.resolve("store.yaml"), SYSTEM);
        String rounds = SCENARIO.replace("time: 2s", "rounds: 2\nsymptom: lost-writes");
        String pause = "'300ms +200ms pause n1'";
        Files.writeString(
                directory.resolve("short.yaml"),
                rounds + "plan: [" + pause + ", 'then 0s +200ms on restart within 200ms: pause n1']");
        Shell shell = new Shell(directory);
        String run = "./minos run short.yaml --system store.yaml --no-preflight";
        Shell.Said idle = shell.run(run);
        assertEquals(2, idle.code(), idle.text());
        assertTrue(
                Printed.unwrapped(idle.text()).matches("(?is).*step 2 of the plan.*took effect in no round.*"),
                idle.text());

        Files.writeString(directory.resolve("store.py"), STORE);
        Files.writeString(directory.resolve("short.yaml"), rounds + "plan: [" + pause + "]");
        String replayed = shell.run(printed("next", shell.run(run).text()).replace("--times 3", ""))
                .text();
        assertTrue(replayed.contains("Failed: 1 of 1 replay failed"), replayed);
    }

    private static String printed(String label, String text) {
        Matcher line =
                Pattern.compile("(?m)^" + label + " +(?:\\S+=\\S+ )?(minos .*)").matcher(text);
        assertTrue(line.find(), text);
        return "./" + line.group(1);
    }
}
