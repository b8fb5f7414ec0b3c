package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.Printed;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maelstrom's workloads of echoes, IDs, sets and counters, with real node programs. */
final class GossipIT {
    /** Keeps every add under a name of its own and sends them all to its peers, with the habit that its argument names. */
    private static final String PROGRAM = """
            #!/usr/bin/env python3
            import json, os, sys, threading, time
            habit, adds, peers, lock = sys.argv[1], {}, [], threading.Lock()
            born = time.monotonic()
            def send(dest, **body):
                print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)
            def gossip():
                while habit != "once":
                    time.sleep(0.2)
                    with lock:
                        for peer in peers:
                            send(peer, type="gossip", adds=adds)
            while habit == "slow" and time.monotonic() - born < 12:
                sum(range(10**6))
                time.sleep(0.05)
            threading.Thread(target=gossip, daemon=True).start()
            def handle(number, body):
                global me, peers, has_topology
                kind = body["type"]
                if kind == "init":
                    me, has_topology = body["node_id"], False
                    peers = [peer for peer in body["node_ids"] if peer != me]
                elif kind == "topology":
                    peers, has_topology = body["topology"][me], True
                    return {"flat": {"type": "error", "code": 10}, "copies": {"topology": body["topology"]}}.get(habit, {})
                elif kind == "echo":
                    return {"echo": "what?" if habit == "deaf" and number == 5 else body["echo"]}
                elif kind == "generate":
                    ids = {"local": number, "volatile": [me, number], "huge": 2**70 + number * 10 + int(me[1:])}
                    return {"id": ids.get(habit, {"pid": os.getpid(), "count": number + 0.5})}
                elif kind == "gossip":
                    adds.update(body["adds"])
                    return None
                elif kind == "read":
                    values = [float(value) for value in adds.values()] + ([-1] if habit == "invents" else [])
                    total = str(sum(values)) if habit == "text" else sum(values)
                    return {"messages": values or None} if has_topology else {"value": values if habit == "set" else total}
                else:
                    name = str(len(adds)) if habit == "racy" else f"{me} {number}"
                    adds[name] = next(body[key] for key in ("message", "element", "delta") if key in body)
                    for peer in peers if habit == "once" else []:
                        send(peer, type="gossip", adds={name: adds[name]})
                return {}
            for number, line in enumerate(sys.stdin):
                message = json.loads(line)
                body = message["body"]
                with lock:
                    reply = handle(number, body)
                    if reply is not None:
                        send(message["src"], **{"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **reply})
            """;

    @TempDir
    private Path directory = Path.of("");

    private String bin = "";
    private int searches;

    @BeforeEach
    void writeProgram() throws IOException {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is not installed");
        Path file = Files.writeString(directory.resolve("node.py"), PROGRAM);
        assertTrue(file.toFile().setExecutable(true));
        bin = " --out " + directory.resolve("runs") + " --bin " + file + " ";
    }

    private void test(int code, String options, String... expected) {
        String time = options.contains("--nemesis") ? "6" : "1";
        minos(code, "maelstrom test --rate 100 --time-limit " + time + bin + options, expected);
    }

    /** Each in a directory of its own, so that none resumes another. */
    private void search(int code, String options, String... expected) {
        String own = bin.replace("runs --bin", "runs" + ++searches + " --bin");
        minos(code, "search --stop-at-violation --replays 0 --seed 1 --nodes 3" + own + options, expected);
    }

    private static void minos(int code, String line, String... expected) {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        assertEquals(code, Main.execute(out, out, line.split(" ")), said::toString);
        for (String text : expected) {
            assertTrue(Printed.withVerdicts(said).contains(text), () -> "no '" + text + "' in:\n" + said);
        }
    }

    private Path latest() throws IOException {
        return directory.resolve("runs/latest").toRealPath();
    }

    @Test
    void anEchoMustBeExactAndAMissedLimitFailsTheRecheckToo() throws IOException {
        test(1, "deaf -w echo --node-count 1", "wrong-echo", "returned \"what?\"");
        assertTrue(Files.readString(latest().resolve("verdict.json")).contains("\"mismatch-count\" : 1"));
        test(1, "plain -w echo --node-count 2 --limit msgs-per-op=0.001", "Limit missed: msgs-per-op");
        minos(1, "check " + latest(), "Limit missed: msgs-per-op");
    }

    @Test
    void aResponseWithAFurtherFieldIsMalformed() {
        test(1, "copies -w broadcast --node-count 1", "topology_ok must not have the field 'topology'");
    }

    @Test
    @TakesLong
    void nodesThatAreStillStartingGetMoreThanTenSecondsForInit() {
        test(0, "slow -w echo --node-count 2");
    }

    @Test
    void wrongLimitsGetOneMessage() {
        test(64, "plain -w broadcast --limit max-latncy=1s", "Did you mean 'max-latency'?");
        test(64, "plain -w broadcast --limit max-latency=600", "as in max-latency=400ms");
        test(64, "plain -w g-counter --challenge 3d", "Only broadcast and g-set");
        search(64, "-w broadcast --challenge 3e", "not for a search");
    }

    @Test
    @TakesLong
    void idsOfAnyTypeMustDiffer() throws IOException {
        test(0, "plain -w unique-ids --node-count 2 --nemesis partition --availability total", "uniqueness: holds");
        test(0, "huge -w unique-ids --node-count 2", "duplicated 0");
        minos(0, "check " + latest(), "duplicated-count 0");
        test(1, "local -w unique-ids --node-count 2", "duplicate-id");
    }

    @Test
    @TakesLong
    void aBroadcastMustBeRepeatedAfterAPartition() throws IOException {
        test(
                0,
                "plain -w broadcast --node-count 3 --topology line --nemesis partition --limit max-latency=1m",
                "Limits met: max-latency",
                "stable-latency: min");
        JsonNode verdict =
                new ObjectMapper().readTree(latest().resolve("verdict.json").toFile());
        JsonNode figures = verdict.at("/modes/client/figures");
        assertEquals(figures.get("attempt-count"), figures.get("stable-count"));
        // A request and a response for each operation, and for each node's init and topology.
        long operations = verdict.at("/modes/client/operations").asLong();
        assertEquals(
                2 * operations + 12, verdict.at("/figures/clients-msg-count").asLong());
        minos(0, "check " + latest());
        minos(0, "report " + latest());
        String page = Files.readString(latest().resolve("report.html"));
        assertTrue(page.contains("<dt>stable-latency</dt>") && page.contains("<dt>messages per operation</dt>"));
        assertTrue(page.contains("Guarantee checked: end with every element."));

        test(1, "once -w broadcast --node-count 2 --nemesis partition", "lost-element");
        minos(1, "check " + latest(), "lost-element");
        test(1, "flat -w broadcast --node-count 1", "did not respond to topology with topology_ok: error 10");
    }

    @Test
    @TakesLong
    void anInventedElementIsNoPass() throws IOException {
        test(2, "invents -w broadcast --node-count 2", "which no operation had tried to add");
        minos(2, "check " + latest(), "which no operation had tried to add");
        search(2, "-w broadcast --time 10s -- invents", "which no operation had tried to add");
    }

    @Test
    @TakesLong
    void setsAndCountersAreJudgedByTheirFinalReads() throws IOException {
        test(0, "set -w g-set --node-count 2 --nemesis partition", "lost 0");
        test(0, "plain -w pn-counter --node-count 3 --nemesis partition", "final-read 3");
        minos(0, "check --model counter-final " + latest().resolve("history.jsonl"), "final-read-count 3");
        test(1, "racy -w g-counter --node-count 3", "wrong-final-read");
        test(1, "text -w g-counter --node-count 1", "never-served", "'value' must be an integer");
    }

    @Test
    @TakesLong
    void aSearchFindsTheFaultyNodesAndPassesACorrectOne() {
        search(1, "-w broadcast --topology total --faults partition --time 2m -- once", "lost-element");
        search(1, "-w unique-ids --faults kill --time 2m -- volatile", "duplicate-id");
        search(0, "-w broadcast --time 40s -- plain", "Passed: nothing was found");
    }
}
