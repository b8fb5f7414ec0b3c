package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code minos cluster}, {@code minos fault} and {@code minos kv} as people use them, from shells. */
final class PlaygroundIT {
    /** An election may take as long as the deposed leader needs to notice. */
    private static final int TRIES = 4;

    private static final Pattern BLOCK = Pattern.compile("```(sh|text)\n(.*?)```", Pattern.DOTALL);

    @TempDir
    Path directory;

    private Shell shell;

    @BeforeEach
    void open() throws IOException {
        shell = new Shell(directory);
    }

    @AfterEach
    void close() throws Exception {
        if (Files.exists(shell.home().resolve("cluster.json"))) {
            shell.run("./minos cluster down");
        }
    }

    /** Experiment N of the page: the command that starts the cluster, the commands, and what they print. */
    private static List<String> experiment(int number) throws IOException {
        String page = Files.readString(Path.of("../docs/guides/playground.md"));
        String section = page.substring(page.indexOf("\n## " + number + ". "));
        int next = section.indexOf("\n## ", 4);
        List<String> blocks = new ArrayList<>();
        Matcher block = BLOCK.matcher(next < 0 ? section : section.substring(0, next));
        while (block.find()) {
            blocks.add(block.group(2));
        }
        assertEquals(3, blocks.size(), () -> "experiment " + number + " of docs/guides/playground.md");
        return blocks;
    }

    private String perform(List<String> experiment) throws Exception {
        Path output = shell.newOutput();
        Process cluster = shell.begin(experiment.get(0), output);
        try {
            shell.await(cluster, output, "ready;");
            String said = shell.run(experiment.get(1)).text();
            assertTrue(
                    cluster.waitFor(60, TimeUnit.SECONDS),
                    () -> "the cluster does not end although this was said:\n" + said);
            assertEquals(0, cluster.exitValue(), Files.readString(output));
            return said;
        } finally {
            cluster.descendants().forEach(ProcessHandle::destroyForcibly);
            cluster.destroyForcibly();
        }
    }

    private static Pattern pattern(String expected) {
        String regex = expected.lines()
                .map(line -> line.equals("…")
                        ? "(?:.*\n)*?"
                        : Pattern.compile("…")
                                        .splitAsStream(line + " ")
                                        .map(part -> Pattern.quote(part.stripTrailing()))
                                        .collect(Collectors.joining(".*"))
                                + "\n")
                .collect(Collectors.joining());
        return Pattern.compile(regex);
    }

    @Test
    @TakesLong
    void aDeposedLeaderServesAStaleReadAsThePageSays() throws Exception {
        List<String> experiment = experiment(1);
        String said = "";
        for (int i = 0; i < TRIES; i++) {
            said = perform(experiment);
            if (pattern(experiment.get(2)).matcher(said).matches()) {
                return;
            }
            // What the page says may come between; anything else is wrong.
            assertTrue(said.contains("no leader is known") || said.contains("may or may not"), said);
        }
        throw new AssertionError("never in " + TRIES + " tries; the last one:\n" + said);
    }

    @Test
    @TakesLong
    void writesInTheMinorityHangAsThePageSays() throws Exception {
        List<String> experiment = experiment(2);
        String said = perform(experiment);
        assertTrue(pattern(experiment.get(2)).matcher(said).matches(), said);
    }

    @Test
    @TakesLong
    void aPausedLeaderWakesUpAsThePageSays() throws Exception {
        List<String> experiment = experiment(3);
        String said = perform(experiment);
        assertTrue(pattern(experiment.get(2)).matcher(said).matches(), said);
    }

    /** {@link KvCommandIT} has the rest of {@code minos kv}. */
    @Test
    @TakesLong
    void commandsFindTheClusterByThemselves() throws Exception {
        Shell.Said up = shell.run("./minos cluster up --background --nodes 1");
        assertEquals("", failure(up));
        assertTrue(up.text().matches("(?s)n1  (http://\\S+)\nweb page: \\1/ui\n.*"), up.text());
        assertTrue(up.text().contains("deleted when the cluster stops, unless it has keys"), up.text());
        assertEquals(
                PosixFilePermissions.fromString("rw-------"),
                Files.getPosixFilePermissions(shell.home().resolve("cluster.json")));
        Shell.Said said = shell.run(String.join(
                "\n",
                "printf '\\377\\000' | ./minos kv put bytes",
                "./minos kv get bytes --raw | od -An -tx1",
                "./minos kv get a --endpoint n9; echo code $?",
                "./minos cluster down"));
        String expected = String.join(
                "\n",
                "version …",
                " ff 00",
                "minos: There is no node n9 in the cluster that 'minos cluster up' started.",
                "code 64",
                "The cluster is down.",
                "Its data is kept in …",
                "To start it again: minos cluster up --background --nodes 1 --data …",
                "To delete it: rm -r …",
                "");
        assertTrue(pattern(expected).matcher(said.text()).matches(), said.text());

        assertEquals("", failure(shell.run("./" + advice(said, "To start it again: "))));
        assertEquals(
                " ff 00\n",
                shell.run("./minos kv get bytes --raw | od -An -tx1").text());
        assertEquals("", failure(shell.run(advice(shell.run("./minos cluster down"), "To delete it: "))));
        assertEquals(List.of(), keptClusters());
    }

    @Test
    @TakesLong
    void theStatusShowsWhichMemberTheLeaderNoLongerHears() throws Exception {
        assertEquals("", failure(shell.run("./minos cluster up --background")));
        assertEquals("", failure(shell.run("./minos fault isolate n3 && ./minos kv put a 1 --ttl 1h30m")));
        Pattern table = Pattern.compile("(?s)node .* heard +lag .*\nn1 +leader [^\n]* 0\\.0s ago +0 .*"
                + "\nn2 [^\n]* 0\\.\\ds ago +0 .*\nn3 [^\n]* [1-9]\\d*\\.\\ds ago +[1-9].*");
        StringBuilder seen = new StringBuilder();
        Await.value(() -> "a silent n3 in " + seen, Duration.ofSeconds(30), () -> {
            seen.replace(0, seen.length(), shell.run("./minos cluster status").text());
            return table.matcher(seen).matches() ? seen : null;
        });
        assertEquals("", failure(shell.run("./minos cluster down")));
    }

    @Test
    @TakesLong
    void theAdvisedStartKeepsTheOptionsAndTakesRemovedNodesBack() throws Exception {
        Shell.Said said = shell.run(String.join(
                "\n",
                "./minos cluster up --background --nodes 4 --node-option max-value=1000 > started",
                "./minos kv put a b",
                "./minos fault remove n3",
                "curl -fsS -d '{\"id\":\"n4\"}' -L $(grep -o 'http://[0-9.:]*' started | head -1)/remove",
                "./minos cluster down"));
        assertEquals("", failure(said));
        String start = advice(said, "To start it again: ");
        assertTrue(start.endsWith(" --node-option max-value=1000"), start);

        assertEquals("", failure(shell.run("./" + start)));
        assertEquals(
                "b\n",
                shell.run("./minos kv get a --level consistent --endpoint n4").text());
        assertEquals("", failure(shell.run(advice(shell.run("./minos cluster down"), "To delete it: "))));
    }

    @Test
    @TakesLong
    void aClusterWithoutKeysLeavesNoData() throws Exception {
        assertEquals("", failure(shell.run("./minos cluster up --background --nodes 1")));
        assertEquals(1, keptClusters().size());
        assertEquals(
                "The cluster is down.\nIts temporary data was deleted.\n",
                shell.run("./minos cluster down").text());
        assertEquals(List.of(), keptClusters());

        Path output = shell.newOutput();
        Process cluster = shell.begin("exec ./minos cluster up --nodes 1", output);
        try {
            shell.await(cluster, output, "ready;");
        } finally {
            cluster.toHandle().destroy();
        }
        assertTrue(cluster.waitFor(60, TimeUnit.SECONDS));
        assertEquals(List.of(), keptClusters(), "after a signal");
    }

    private static String advice(Shell.Said said, String purpose) {
        return said.text()
                .lines()
                .filter(line -> line.startsWith(purpose))
                .findFirst()
                .orElseThrow()
                .substring(purpose.length());
    }

    private List<Path> keptClusters() throws IOException {
        try (Stream<Path> clusters = Files.list(shell.home().resolve("clusters"))) {
            return clusters.toList();
        }
    }

    @Test
    @TakesLong
    void faultsOverlapAndAreHealedOneByOneAndNothingIsLeft() throws Exception {
        assertEquals("", failure(shell.run("./minos cluster up --background --data kept")));
        Shell.Said said = shell.run(String.join(
                "\n",
                "./minos kv put a 1",
                "./minos fault slow n3 20ms",
                "./minos fault --json kill n2 | grep -o '\"outcome\":\"[a-z]*\"'",
                "./minos fault list",
                "./minos kv put b 2",
                "./minos fault heal 1",
                "./minos fault lose 'n1>n2' 20%; echo code $?",
                "./minos fault frobnicate n1; echo code $?",
                "./minos fault heal 9; echo code $?",
                "./minos fault heal",
                "./minos fault list",
                "./minos cluster status",
                "./minos cluster up; echo code $?",
                "./minos cluster down"));
        String expected = String.join(
                "\n",
                "version …",
                "fault 1: slow n3 20ms",
                "…",
                "\"outcome\":\"installed\"",
                "fault 1: slow n3 20ms",
                "fault 2: kill n2",
                "version …",
                "healed: slow n3 20ms",
                "minos: 'lose n1>n2 20%' does not apply: …",
                "code 3",
                "minos: There is no fault 'frobnicate'. Known: partition, isolate, …",
                "code 64",
                "minos: There is no active fault 9.",
                "code 64",
                "healed: kill n2",
                "No fault is active.",
                "node …",
                "n1 …",
                "n2 …",
                "n3 …",
                "minos: A cluster is already running; …",
                "code 3",
                "The cluster is down.",
                "Its data is kept in …kept.",
                "");
        assertTrue(pattern(expected).matcher(said.text()).matches(), said.text());
        assertFalse(Files.exists(shell.home().resolve("cluster.json")));
        assertEquals("", processesOf(directory));

        assertEquals("", failure(shell.run("./minos cluster up --background --data kept")));
        Shell.Said read = shell.run("./minos kv get b");
        assertEquals("2\n", read.text());
    }

    @Test
    @TakesLong
    void aClusterWhoseProcessIsKilledLeavesNoNode() throws Exception {
        Path output = shell.newOutput();
        Process cluster = shell.begin("exec ./minos cluster up --nodes 2", output);
        shell.await(cluster, output, "ready;");
        cluster.destroyForcibly().waitFor();
        Await.until(
                "the nodes and their guard to end",
                Duration.ofSeconds(30),
                () -> processesOf(directory).isEmpty());
        assertEquals(
                "No cluster is running.\n", shell.run("./minos cluster down").text());
        Shell.Said said = shell.run("./minos kv get a --endpoint n1; ./minos fault heal");
        assertTrue(said.text().contains("There is no node n1: no cluster is running."), said.text());
        assertEquals(3, said.code(), said.text());
        // The killed one may have had keys.
        Shell.Said next = shell.run("./minos cluster up --background --nodes 1");
        assertEquals("", failure(next));
        assertTrue(advice(next, "To start it again: ").contains("--nodes 2"), next.text());
        assertEquals(2, keptClusters().size());
    }

    /** What a script said that failed; nothing if it did not. */
    private static String failure(Shell.Said said) {
        return said.code() == 0 ? "" : said.text();
    }

    /** Nodes and guards that were started with this test's home. */
    private static String processesOf(Path directory) throws IOException {
        byte[] mark = ("MINOS_HOME=" + directory.resolve("home")).getBytes(java.nio.charset.StandardCharsets.UTF_8);
        List<String> found = new ArrayList<>();
        try (var processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                try {
                    String environment = new String(
                            Files.readAllBytes(process.resolve("environ")),
                            java.nio.charset.StandardCharsets.ISO_8859_1);
                    if (environment.contains(new String(mark, java.nio.charset.StandardCharsets.ISO_8859_1))) {
                        found.add(process.getFileName() + " " + Files.readString(process.resolve("cmdline")));
                    }
                } catch (IOException gone) {
                    // Not ours, or just ended.
                }
            }
        }
        return String.join("\n", found);
    }
}
