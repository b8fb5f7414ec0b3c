package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.Printed;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code minos maelstrom} with real node programs. */
final class MaelstromIT {
    private static final String RAFT = "--bin ../docs/examples/raft/raft.py --node-count 3 --rate 100 ";

    /** A map that each node keeps for itself, with the habit that its argument names. */
    private static final String PROGRAM = """
            #!/usr/bin/env python3
            import json, sys
            habit, values = sys.argv[1], {}
            print("started", file=sys.stderr)
            for number, line in enumerate(sys.stdin):
                message = json.loads(line)
                body = message["body"]
                kind, key = body["type"], body.get("key")
                def send(dest, **fields):
                    print(json.dumps({"dest": dest, "body": fields}), flush=habit != "buffered")
                def reply(**fields):
                    send(message["src"], **{"type": kind + "_ok", "in_reply_to": body["msg_id"], **fields})
                if habit == "banner" or (habit == "noise" and number == 3):
                    print("hello", flush=True)
                if habit == "crash" and number == 3:
                    sys.exit("out of ideas")
                if kind == "init":
                    peers = [peer for peer in body["node_ids"] if peer != body["node_id"]]
                    reply()
                elif habit == "errors":
                    reply(type="error", code=20)
                elif habit == "no-cas" and kind == "cas":
                    reply(type="error", code=10)
                elif habit == "text" and kind == "read" and key in values:
                    reply(value=str(values[key]))
                elif habit == "zero" and kind == "read":
                    reply(value=values.get(key, 0))
                elif kind == "copy":
                    values.update((k, v) for f, k, v in body["txn"] if f == "w")
                elif kind == "txn":
                    for step in body["txn"]:
                        f, k, v = step
                        if f == "r":
                            step[2] = values.get(k, 0) if habit == "zero" else values.get(k)
                        else:
                            values[k] = v if f == "w" else values.get(k, []) + [v]
                    reply(txn=body["txn"])
                    if habit == "forgetful":
                        values.clear()
                    for peer in peers:
                        send(peer, type="copy", txn=body["txn"])
                elif kind != "write" and key not in values:
                    reply(type="error", code=20)
                elif kind == "read":
                    reply(value=values[key])
                elif kind == "cas" and values[key] != body["from"]:
                    reply(type="error", code=22)
                else:
                    values[key] = body["to" if kind == "cas" else "value"]
                    reply()
            """;

    @TempDir
    private Path directory = Path.of("");

    private String map = "";

    @BeforeEach
    void writeProgram() throws IOException {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is not installed");
        Path file = Files.writeString(directory.resolve("map.py"), PROGRAM);
        assertTrue(file.toFile().setExecutable(true));
        map = "--rate 200 --time-limit 0.5 --bin " + file + " ";
    }

    private String minos(int code, String line, String... expected) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        if (!line.startsWith("check")) {
            words.addAll(List.of("--out", directory.resolve("runs").toString()));
        }
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        assertEquals(code, Main.execute(out, out, words.toArray(String[]::new)), said::toString);
        for (String text : expected) {
            assertTrue(Printed.withVerdicts(said).contains(text), () -> "no '" + text + "' in:\n" + said);
        }
        return Printed.withVerdicts(said);
    }

    private Path latest() throws IOException {
        return directory.resolve("runs/latest").toRealPath();
    }

    @Test
    void aMapPassesOnOneNodeAndFailsOnTwo() throws IOException {
        minos(0, "maelstrom test " + map + "plain --node-count 1 --log-stderr", "linearizable", "n0 started");
        minos(
                1,
                "maelstrom " + map + "plain --nodes a,b --concurrency 2n",
                "named n0, n1",
                "Linearizability violation");
        minos(1, "check " + latest(), "VIOLATED");
    }

    @Test
    void whatCannotRunGetsOneMessage() {
        minos(64, "maelstrom test -w linkv " + map + "plain", "Did you mean 'lin-kv'?");
        minos(64, "maelstrom --bin pom.xml", "pom.xml is not executable");
        minos(64, "maelstrom " + map + "plain --concurrency 2x", "expected a number such as 10 or 2n");
        minos(64, "maelstrom " + map + "plain --nemesis partitions", "Did you mean 'partition'?");
        minos(64, "maelstrom demo", "only 'test' and 'serve'");
        minos(65, "maelstrom " + map + "banner --node-count 1", "not a JSON object", ": hello.", "\n  started");
    }

    @Test
    void atRateZeroTheNodesRunAndNothingIsTested() {
        minos(2, "maelstrom test " + map + "plain --node-count 1 \u2013-rate 0 --log-stderr", "'--rate'", "n0 started");
    }

    @Test
    @TakesLong
    void anAbsentKeyThatReadsAsZeroGetsAHint() {
        minos(1, "maelstrom -w txn-rw-register " + map + "zero --node-count 1", "for an absent key, return null");
        minos(1, "maelstrom " + map + "zero --node-count 1 --key-count 50", "for an absent key, return error 20");
    }

    @Test
    @TakesLong
    void availabilityHoldsAlthoughIsolationIsUnknown() {
        String test = "maelstrom -w txn-rw-register " + map + "forgetful --node-count 1 --availability total";
        minos(2, test + " --consistency-models read-committed", "is inconclusive", "availability: holds");
    }

    @Test
    @TakesLong
    void aNodeThatBreaksDownIsShownWithItsStderr() {
        minos(1, "maelstrom " + map + "crash --node-count 1", "Node n0 exited with code 1.", "  out of ideas");
        minos(1, "maelstrom " + map + "noise --node-count 1", "not a JSON object", "  started");
        assumeTrue(System.getenv("PYTHONUNBUFFERED") == null, "Python does not buffer here");
        minos(65, "maelstrom " + map + "buffered --node-count 1", "only when its stdin was closed");
    }

    @Test
    @TakesLong
    void aProgramThatRespondsOnlyWithErrorsDoesNotPass() {
        minos(2, "maelstrom " + map + "errors --node-count 1", "no write was acknowledged");
    }

    @Test
    @TakesLong
    void aProgramWithoutCasOrWithTextValuesDoesNotPass() {
        minos(2, "maelstrom " + map + "no-cas --node-count 1", "no cas succeeded", "error 10");
        minos(1, "maelstrom " + map + "text --node-count 1", "Node n0 responded to read with", "an integer or null");
    }

    @Test
    @TakesLong
    void asynchronousReplicationIsAvailableAndReadCommittedButNotSerializable() throws IOException {
        String test = "maelstrom -w txn-rw-register " + map + "plain --node-count 2 --concurrency 2n --nemesis ";
        minos(0, test + "partition --availability total --consistency-models read-committed", "read-committed");
        minos(0, "check " + latest(), "availability");
        minos(1, test + "partition", "strict-serializable");
        minos(1, test + "kill --availability total --consistency-models read-uncommitted", "availability is total");
        minos(0, "maelstrom -w txn-list-append " + map + "plain --node-count 1", "strict-serializable");
    }

    @Test
    @TakesLong
    void aCorrectRaftPassesUnderEveryFaultThatKeepsItsMemory() {
        minos(0, "maelstrom " + RAFT + "--time-limit 20 --nemesis partition,delay,loss,duplicate,reorder,pause");
    }

    @Test
    @TakesLong
    void staleReadsAreFoundReplayedAndShrunk() throws IOException {
        String faults = "--time-limit 4 --nemesis partition --nemesis-interval 1 --seed 70";
        minos(1, "maelstrom " + RAFT + "local-reads " + faults, "a stale read");
        Path run = latest();
        minos(1, "replay " + run, "1 of 1 replay failed");
        String shrunk = minos(0, "shrink --trials 3 --times 2 " + run, "Passed: shrunk to 1 fault");
        // Either of the run's two faults is enough.
        assertTrue(shrunk.matches("(?s).*\\nplan:\\n  - '[^\\n]*n0[^\\n]*'\\nexpect:.*"), shrunk);
        minos(1, shrunk.replaceFirst("(?s).*scenario minos (run [^\n]*).*", "$1"), "a stale read");
    }
}
