package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.Await;
import dev.minos.testing.Printed;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SearchIT {
    /** A map that each node keeps for itself: correct on one node only. */
    private static final String PROGRAM = """
            #!/usr/bin/env python3
            import json, sys
            values = {}
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                kind, key = body["type"], body.get("key")
                reply = {"type": kind + "_ok", "in_reply_to": body["msg_id"]}
                if kind in ("read", "cas") and key not in values:
                    reply.update(type="error", code=20)
                elif kind == "read":
                    reply["value"] = values[key]
                elif kind == "cas" and values[key] != body["from"]:
                    reply.update(type="error", code=22)
                elif kind != "init":
                    values[key] = body["to" if kind == "cas" else "value"]
                print(json.dumps({"dest": message["src"], "body": reply}), flush=True)
            """;

    @TempDir
    private Path directory = Path.of("");

    private String search = "";

    @BeforeEach
    void writeProgram() throws IOException {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is not installed");
        Path file = Files.writeString(directory.resolve("map.py"), PROGRAM);
        assertTrue(file.toFile().setExecutable(true));
        search = "search --seed 1 --bin " + file + " ";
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

    private static List<String> names(Path parent) throws IOException {
        try (Stream<Path> children = Files.list(parent)) {
            return children.map(child -> child.getFileName().toString().replaceAll("-.*", ""))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void aFindingReplaysIsSeenAgainAndMergesWithAShardThatTestedTooLittle() throws IOException {
        Path first = directory.resolve("first");
        String failing = search + "--nodes 2 --faults pause --stop-at-violation --replays 1 --out " + first;
        String said = minos(1, failing, "Finding 1: ", "\nFailed: 1 finding");
        Matcher replay = Pattern.compile(
                        "\nreport .*\naccept .*\nnext +(?:\\S+=\\S+ )?minos (replay \\S+) --times 3\nFailed: ")
                .matcher(said);
        assertTrue(replay.find(), said);
        minos(1, replay.group(1) + " --out " + directory.resolve("replay"), "Linearizability violation");

        minos(1, failing, "resumes after 1 episode", "again    linearizability violation");
        Path home = first.resolve("search-map.py");
        assertEquals(List.of("episode", "journals", "junit.xml", "report.html"), names(home));

        Path second = directory.resolve("second");
        minos(2, search + "--nodes 1 --time 1s --shard 2/2 --out " + second, "oo little was tested");
        assertEquals(List.of("journals", "junit.xml", "report.html"), names(second.resolve("search-map.py")));

        minos(2, "report --exit-code " + second, "Too little was tested");
        minos(1, "report --exit-code " + second + " " + first, "1 finding in 2 episodes", "Shard 2/2 in " + second);
        minos(1, "report --exit-code " + directory.resolve("replay/latest"));
        minos(0, "report " + second + " " + first + " " + home, "1 finding in 2 episodes", "Shard 2/2 in " + second);
        String page = Files.readString(second.resolve("merged.html"));
        assertTrue(page.contains("href=\"../first/search-map.py/episode-1-"), page);
        assertTrue(page.contains("Seen in 2 episodes") && page.contains("never"), page);
    }

    @Test
    void theFaultsWaitUntilAProgramServes() throws IOException {
        String refusesAtFirst = PROGRAM.replace("values = {}", "values, refusals = {}, iter(range(300))")
                .replace(
                        "    if kind in (",
                        "    if kind != 'init' and next(refusals, None) is not None:\n"
                                + "        reply.update(type='error', code=11)\n"
                                + "    elif kind in (");
        Files.writeString(directory.resolve("map.py"), refusesAtFirst);

        // One episode of one fault of at most 2.4 s, after 3 s of refusals.
        minos(
                2,
                search + "--nodes 1 --rate 100 --key-count 1 --faults pause --time 1s --out "
                        + directory.resolve("late"),
                "1 of 1 episode passed");
    }

    @Test
    @TakesLong
    void anEarlierFindingIsNotTriedAgainOutsideTheNewOptions() {
        String shared = search + "--faults pause --out " + directory.resolve("runs");
        minos(1, shared + " --nodes 2 --stop-at-violation --replays 0", "Finding 1");

        minos(2, shared + " --nodes 1 --time 200ms", "Not retried: ");
    }

    @Test
    @TakesLong
    void severalJobsShareOneJournalAndNumberTheirEpisodesInOneSeries() throws IOException {
        Path out = directory.resolve("jobs");
        minos(0, search + "--nodes 1 --faults pause --jobs 2 --time 15s --out " + out, "Passed: nothing was found");

        Path home = out.resolve("search-map.py");
        assertEquals(List.of("journals", "junit.xml", "report.html"), names(home));
        try (Stream<Path> journals = Files.list(home.resolve("journals"))) {
            List<Integer> numbers = Pattern.compile("\"number\":(\\d+)")
                    .matcher(Files.readString(journals.findFirst().orElseThrow()))
                    .results()
                    .map(number -> Integer.valueOf(number.group(1)))
                    .sorted()
                    .toList();
            assertEquals(IntStream.rangeClosed(1, numbers.size()).boxed().toList(), numbers);
        }
    }

    @Test
    @TakesLong
    void aKilledSearchDoesNotShowThePassOfTheOneBefore() throws IOException, InterruptedException {
        Path out = directory.resolve("runs");
        String passing = search + "--nodes 1 --faults pause --out " + out;
        minos(0, passing + " --time 15s", "Passed: nothing was found");
        Path home = out.resolve("search-map.py");
        try (CommandProcess again = CommandProcess.start(directory, (passing + " --time 10m").split(" "))) {
            Await.until("an episode of the second search", Duration.ofMinutes(1), () -> {
                try (Stream<Path> journals = Files.list(home.resolve("journals"))) {
                    List<Path> all = journals.sorted().toList();
                    return all.size() == 2 && Files.readString(all.get(1)).contains("{\"episode\":");
                }
            });
            again.process().destroyForcibly().waitFor();
        }
        assertTrue(Files.readString(home.resolve("junit.xml")).contains("The search has not finished"));
        assertTrue(Files.readString(home.resolve("report.html")).contains("The search has not finished"));
        minos(2, "report --exit-code " + out, "The search did not finish");
    }

    @Test
    void aJournalIsDataAndADamagedLineIsNamed() throws IOException {
        Path journal = Files.createDirectories(directory.resolve("s/journals")).resolve("a.jsonl");
        Files.writeString(journal, """
                {"finding":{"key":"k","description":"<script>","sentence":"s","counterexample":[],"run":"javascript:x",\
                "reproduction":{"scenario":"f","plan":[],"command":"c","replays":3,"failed":0}}}
                {"episode":{"number":1,"workl""");

        minos(0, "report " + directory.resolve("s"), "1 finding in 0 episodes");
        String page = Files.readString(directory.resolve("s/report.html"));
        assertFalse(page.contains("<script>") || page.contains("javascript:"), page);
        assertTrue(page.contains("not reproduced in 3 replays"), page);

        Files.writeString(journal, "\n{}\n", StandardOpenOption.APPEND);
        minos(65, "report " + directory.resolve("s"), "a.jsonl:2:");
    }

    @Test
    void searchesOfDifferentSystemsAreNotMerged() throws IOException {
        for (String system : List.of("a", "b")) {
            Files.writeString(
                    Files.createDirectories(directory.resolve(system + "/journals"))
                            .resolve(system + ".jsonl"),
                    "{\"start\":{\"system\":\"" + system + "\",\"command\":\"\",\"shard\":\"1/1\"}}\n");
        }

        minos(64, "report " + directory, "these are of a, b");
    }

    @Test
    void wrongUsageGetsOneMessage() {
        minos(64, search + "--shard 0/2", "expected I/N");
        minos(64, search + "--shard 3/2", "expected I/N");
        minos(64, search + "--jobs 0", "--jobs is 0");
        minos(64, search + "--with damages", "Did you mean 'damage'?");
        minos(64, search + "--time soon", "--time is 'soon'");
        minos(64, search + "--faults partitions", "Did you mean 'partition'?");
        minos(64, search + "--nemesis partition", "--faults and --time in place of --nemesis");
        minos(64, search + "--rat 5", "--rat");
        minos(64, "search --workload register", "Did you mean 'registers'?");
        minos(64, "search --sed 4", "--sed");
    }
}
