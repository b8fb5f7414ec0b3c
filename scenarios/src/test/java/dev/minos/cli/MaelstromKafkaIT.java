package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.fault.internal.support.Tools;
import dev.minos.history.Histories;
import dev.minos.history.History;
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

/** The workload {@code kafka} with real node programs. */
final class MaelstromKafkaIT {
    /** Logs with even offsets, which each node keeps for itself, with the habit that its argument names. */
    private static final String PROGRAM = """
            #!/usr/bin/env python3
            import json, sys
            habit, logs, committed, late = sys.argv[1], {}, {}, 0
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                kind, fields = body["type"], {}
                if habit == "forwards" and kind != "init" and node != "n0":
                    print(json.dumps({**message, "dest": "n0"}), flush=True)
                    continue
                if kind == "init":
                    node = body["node_id"]
                elif kind == "send":
                    log = logs.setdefault(int(body["key"]), [])
                    fields = {"offset": 2 * len(log)}
                    log.append([2 * len(log), body["msg"]])
                    if habit == "denies" and body["msg"] == 3:
                        fields = {"type": "error", "code": 11}
                elif kind == "poll":
                    back = 1 if habit == "repeats" else 0
                    hidden = 2 if habit == "skips" else None
                    fields = {"msgs": {
                        key: [p for p in logs.get(int(key), []) if p[0] >= start - back and p[0] != hidden][:3] or None
                        for key, start in body["offsets"].items()}}
                    late += len(body["offsets"]) > 10
                    if habit == "crashes" and body["offsets"]:
                        sys.exit("out of ideas")
                    if habit == "hides" or (habit == "lags" and late < 4):
                        fields = {"msgs": {}}
                elif kind == "commit_offsets" and habit == "no-commits":
                    fields = {"type": "error", "code": 10}
                elif kind == "commit_offsets":
                    committed.update((k, max(o, committed.get(k, 0))) for k, o in body["offsets"].items())
                elif habit == "invents-commits":
                    fields = {"offsets": {key: 999 for key in body["keys"]}}
                else:
                    fields = {"offsets": {key: committed[key] for key in body["keys"] if key in committed}}
                reply = {"type": kind + "_ok", "in_reply_to": body["msg_id"], **fields}
                print(json.dumps({"src": node, "dest": message["src"], "body": reply}), flush=True)
            """;

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void writeProgram() throws IOException {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is not installed");
        assertTrue(
                Files.writeString(directory.resolve("log.py"), PROGRAM).toFile().setExecutable(true));
    }

    private String test(int code, String options, String... expected) {
        return minos(
                code,
                "maelstrom test -w kafka --concurrency 2n --rate 1000 --time-limit 1 --node-count 1 --seed 1 --out "
                        + directory.resolve("runs") + " --bin " + directory.resolve("log.py") + " " + options,
                expected);
    }

    private static String minos(int code, String line, String... expected) {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        assertEquals(code, Main.execute(out, out, line.split(" ")), said::toString);
        for (String text : expected) {
            assertTrue(Printed.withVerdicts(said).contains(text), () -> "no '" + text + "' in:\n" + said);
        }
        return Printed.withVerdicts(said);
    }

    @Test
    void logsOfTheirOwnPassOnOneNodeAndFailOnTwo() throws IOException {
        String said = test(0, "plain", "client: holds");
        assertFalse(said.contains("Warning"), said);
        Path passed = directory.resolve("runs/latest");
        History history = Histories.read(passed.resolve("history.jsonl"));
        long operations = history.select(op -> !history.f(op).equals("commit")).size();
        JsonNode figures = new ObjectMapper()
                .readTree(passed.resolve("verdict.json").toFile())
                .path("figures");
        assertEquals(
                figures.path("all-msg-count").asDouble() / operations,
                figures.path("all-msgs-per-op").asDouble(),
                0.011,
                "a commit belongs to its poll");
        test(1, "plain --node-count 2", "inconsistent-offsets", "has two messages at one offset");
        Path run = directory.resolve("runs/latest").toRealPath();
        minos(1, "check " + run, "inconsistent-offsets");
        minos(1, "check --model kafka " + run.resolve("history.jsonl"), "inconsistent-offsets");
    }

    @Test
    @TakesLong
    void nodesThatShareOneLogOrLagPass() {
        test(0, "forwards --node-count 2");
        test(0, "lags --max-writes-per-key 4");
    }

    @Test
    @TakesLong
    void eachWrongHabitIsNamed() {
        test(1, "skips", "poll-skip");
        test(1, "repeats --max-writes-per-key 15", "nonmonotonic-poll");
        test(1, "denies", "aborted-read");
        test(1, "no-commits", "commit_offsets request succeeded");
    }

    @Test
    @TakesLong
    void messagesAreUnseenOnlyIfTheFinalPollsRanToTheirEnd() {
        test(1, "hides", "unseen-message");
        String said = test(1, "crashes", "out of ideas");
        assertFalse(said.contains("unseen-message"), said);
    }

    @Test
    @TakesLong
    void anInventedCommitIsNoPass() {
        test(2, "invents-commits --time-limit 3", "more than any client committed");
    }

    @Test
    @TakesLong
    void theEpisodesOfASearchDoNotSeeEachOthersMessages() {
        minos(
                0,
                "search --time 15s --seed 1 --faults pause --out " + directory.resolve("search") + " -w kafka --bin "
                        + directory.resolve("log.py") + " --node-count 1 -- plain");
    }
}
