package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.JvmUnderTest;
import dev.minos.system.MinosSystem;
import dev.minos.system.Rig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code minos kv members}, {@code backup} and {@code restore}, against one real node. */
final class BackupCommandIT {
    @TempDir
    Path directory;

    /** The exit code, a blank, and what was printed on either stream. */
    private static String kv(Object... words) {
        List<String> all = new ArrayList<>(List.of("kv"));
        Arrays.stream(words).map(String::valueOf).forEach(all::add);
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text, true);
        return Main.execute(both, both, all.toArray(String[]::new)) + " " + text;
    }

    private static void assertMatches(String pattern, String said) {
        assertTrue(said.matches(pattern), said);
    }

    @Test
    void eachOutcomeHasItsExitCodeAndOneSentence() throws Exception {
        Path file = directory.resolve("saved.backup");
        try (MinosSystem system =
                new MinosSystem(1, directory.resolve("nodes"), Map.of(), 7, Rig.plain(), JvmUnderTest.build())) {
            system.start(Duration.ofSeconds(90));
            String node = "--endpoint=" + system.address("n1");
            assertMatches(
                    "0 ID +ROLE +STATE +HTTP +RAFT +VERSION\nn1 +voter +leader +\\S+ +\\S+ +\\S+\n",
                    kv("members", node));
            assertMatches("0 version \\d+\n", kv("put", "k", "v", node));
            assertMatches("0 saved .*: \\d+ bytes from n1, checksum \\p{XDigit}{64}\n", kv("backup", file, node));
            assertMatches(
                    "3 minos: .*: no such file or directory.\n", kv("backup", directory.resolve("absent/b"), node));
        }

        Path data = directory.resolve("restored");
        byte[] whole = Files.readAllBytes(file);
        Path cut = Files.write(directory.resolve("cut"), Arrays.copyOf(whole, whole.length - 1));
        assertMatches("65 minos: The file .* is truncated .*\n", kv("restore", cut, "--id=n1", "--data", data));
        assertMatches("65 minos: .* no such file .*\n", kv("restore", data, "--id=n1", "--data", data));
        assertMatches("(?s)64 minos: Node id 'n 1'.*", kv("restore", file, "--id=n 1", "--data", data));
        assertFalse(Files.exists(data));

        assertMatches("(?s)0 restored the backup of .*", kv("restore", file, "--id=n1", "--data", data));
        assertMatches("(?s)64 minos: .* is not empty.*", kv("restore", file, "--id=n1", "--data", data));
    }
}
