package dev.minos.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.fault.internal.support.Trees;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Neither the output nor a file below {@code --out} has a secret of the system file, although the node logs it and crashes with it. */
final class SecretsIT {
    private static final String SECRET = "swordfish";
    private static final String CRASH = """
            print('using', os.environ['STORE_PASSWORD'])
            if restarted: sys.exit('panic: the journal rejects ' + os.environ['STORE_PASSWORD'] + ' again')""";
    private static final String LITERAL =
            "environment: {STORE_PASSWORD: swordfish}\nfiles: {data/a.conf: 'login swordfish'}\n";

    private static final String SAVES = """
            print('using', os.environ['A'])
            for name in 'own.txt', data + '/users': open(name, 'w').write(os.environ['A'])""";
    private static final String VARIABLE = """
            environment: {A: '{secret:MY_LOGIN}'}
            files: {data/a.conf: '{secret:MY_LOGIN}', b.conf: '{secret:MY_LOGIN}'}
            """;

    private ScriptedStore store = new ScriptedStore(Path.of(""));

    @BeforeEach
    void place(@TempDir Path directory) {
        store = new ScriptedStore(directory);
    }

    @AfterEach
    void removePrivateDirectories() throws IOException {
        for (Path directory : privateDirectories()) {
            Trees.remove(directory);
        }
    }

    @Test
    @TakesLong
    void aRunReplaysWithItsOriginalFileOrSaysThatItNeedsIt() throws Exception {
        Path original = store.write(CRASH, LITERAL);
        assertMasked(store.minos(1, store.run() + " --json"));
        Path run = store.runs().resolve("latest").toRealPath();
        assertEquals(List.of(), leaks());

        String replayed = store.minos(1, "replay " + run);
        assertMasked(replayed);
        assertTrue(replayed.contains("1 of 1") && !replayed.contains("differs"), replayed);
        assertEquals(List.of(), leaks());

        Files.delete(original);
        String refusal = store.minos(65, "replay " + run);
        assertTrue(refusal.contains(original.toString()) && refusal.contains("--system"), refusal);
    }

    @Test
    void aFileThatReadsAVariableIsCopiedAsItIs() throws Exception {
        Path file = store.write("sys.exit('rejected ' + os.environ['A'])", "environment: {A: '{secret:MY_LOGIN}'}\n");
        assertTrue(store.minos(65, "probe" + store.system()).contains("MY_LOGIN"));

        assertMasked(store.minos(3, "probe" + store.system(), Map.of("MY_LOGIN", SECRET)));
        assertMasked(store.minos(3, store.run(), Map.of("MY_LOGIN", SECRET)));

        Path run = store.runs().resolve("latest");
        assertEquals(Files.readString(file), Files.readString(run.resolve("system.yaml")));
        assertTrue(Files.readString(run.resolve("nodes/n1/node.log")).contains("rejected ***"));
        assertEquals(List.of(), leaks());
    }

    @Test
    @TakesLong
    void aKnownFindingWhoseKeyHasTheSecretStaysKnown() throws Exception {
        store.write(CRASH, LITERAL);
        Path known = Files.writeString(store.directory().resolve("known.yaml"), """
                old:
                  reason: It is reported.
                  symptoms: ["crashed/panic: the journal rejects swordfish again"]
                  faults: [kill]
                """);

        assertMasked(store.minos(1, store.search().replace("--replays 0", "--replays 1") + " --json"));
        String again = store.minos(2, store.search().replace("30s", "4s") + " --known " + known);

        assertTrue(again.contains("(old)"), again);
        assertEquals(List.of(), leaks());
    }

    @Test
    @TakesLong
    void aKilledTestbedLeavesNoSecretInALogOrAConfiguration() throws Exception {
        store.write("print('using', open('a.conf').read())", "files: {a.conf: '{secret:MY_LOGIN}'}\n");
        Path log = store.runs().resolve("latest/nodes/n1/node.log");
        String[] words = (store.run() + " --time 60s --out " + store.runs()).split(" ");

        try (CommandProcess minos = CommandProcess.start(store.directory(), Map.of("MY_LOGIN", SECRET), words)) {
            assertTrue(Waiting.until(() -> log.toFile().length() > 0, Duration.ofSeconds(60)), minos::output);
            minos.process().destroyForcibly().waitFor();
        }

        assertTrue(Files.readString(log).startsWith("using ***"));

        assertEquals(List.of(), leaks());
    }

    @ParameterizedTest
    @CsvSource({"run, any", "run, namespace", "search, any"})
    @TakesLong
    void aKillOfEveryProcessLeavesNoSecretAndNamesTheNodesFiles(String command, String network) throws Exception {
        assumeTrue(network.equals("any") || NamespaceTestbed.obstacle() == null, NamespaceTestbed::obstacle);
        store.write(SAVES, "network: " + network + "\n" + VARIABLE);
        String line = command.equals("run") ? store.run() + " --time 60s" : store.search();
        Map<String, String> variables = Map.of("MY_LOGIN", SECRET);

        try (CommandProcess minos =
                CommandProcess.start(store.directory(), variables, (line + " --out " + store.runs()).split(" "))) {
            Await.until(minos::output, Duration.ofSeconds(60), () -> has("history.jsonl", "invoke"));
            List<ProcessHandle> all =
                    new ArrayList<>(minos.process().descendants().toList());
            all.add(minos.process().toHandle());
            all.forEach(ProcessHandle::destroyForcibly);
            minos.process().waitFor();
        }

        assertEquals(List.of(), leaks());
        assertTrue(has("history.jsonl", "invoke") && has("node.log", "using ***"));
        try (Stream<Path> files = Files.walk(privateDirectories().get(0))) {
            assertTrue(files.anyMatch(file -> file.endsWith("users") && leaks(file)), "the data is kept");
        }
    }

    @Test
    @TakesLong
    void aRunThatPassesHasMaskedFilesAndNoPrivateDirectory() throws Exception {
        store.write(SAVES, VARIABLE + "after-start: [sh, -c, 'echo $A; rm {home}/tried || ! touch {home}/tried']\n");

        store.minos(0, store.run(), Map.of("MY_LOGIN", SECRET));

        assertEquals(List.of(), leaks());
        assertTrue(has("own.txt", "***") && has("b.conf", "***") && has("status.jsonl", "***"));
        assertEquals(List.of(), privateDirectories());
    }

    private boolean has(String name, String text) throws IOException {
        try {
            for (Path file : files(name)) {
                if (Files.readString(file, ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException deleted) {
            return false;
        }
    }

    private List<Path> privateDirectories() throws IOException {
        List<Path> named = new ArrayList<>();
        for (Path note : files("minos-private-.*\\.txt")) {
            named.add(Path.of(Files.readAllLines(note).get(1)));
        }
        return named;
    }

    /** A running search deletes files while they are listed. */
    private List<Path> files(String name) throws IOException {
        try (Stream<Path> files = Files.walk(store.runs())) {
            return files.filter(file -> file.getFileName().toString().matches(name))
                    .toList();
        } catch (NoSuchFileException | UncheckedIOException changing) {
            return List.of();
        }
    }

    private static void assertMasked(String output) {
        assertTrue(output.contains("***") && !output.contains(SECRET), output);
    }

    private List<Path> leaks() throws IOException {
        try (Stream<Path> files = Files.walk(store.runs())) {
            return files.filter(Files::isRegularFile).filter(SecretsIT::leaks).toList();
        }
    }

    private static boolean leaks(Path file) {
        try {
            return Files.readString(file, ISO_8859_1).contains(SECRET);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
