package dev.minos.system.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PrivateDirectoryTest {
    private static final String SECRET = "a-long-password-4711-0815";
    private static final Secrets SECRETS = new Secrets(Stream.of(SECRET));

    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '`', textBlock = """
            nodes/n1/node.log | it's "pw" | 'it\\'s "pw"' | '**********'
            nodes/n1/node.log | p/ä "x\\y | "p/\\u00e4 \\"x\\\\y" | "***************"
            nodes/n1/node.log | p/ä x | p%2f%C3%A4%20x b'p/\\xc3\\xa4 x' p&#47;&#xE4;+x | ************** b'************' **************
            nodes/n1/node.log | größe | é größe é | é ******* é
            nodes/n1/a.json | sesame | {"key":"sesame"} | {"key":"******"}
            nodes/n1/data/journal | sesame | other | other
            nodes/n1/node.log | Zq7x9Kp2 | a\\r\\nZq7x9Kp2 me%3AZq7x9Kp2 xZq7x9Kp2y | a\\r\\n******** me%3A******** x********y
            nodes/n1/node.log | sesame | \\nsesame %3Asesame \\x00sesame sesames | \\n****** %3A****** \\x00****** sesames
            packets.pcap | sesame | AUTH sesame | AUTH ******
            """)
    void aFileEntersTheRunMasked(String name, String secret, String text, String expected, @TempDir Path run)
            throws IOException {
        Path file = run.resolve(name);
        Path written;
        try (PrivateDirectory files = PrivateDirectory.of(run, new Secrets(Stream.of(secret)))) {
            written = write(files.standIn(file), text + "\n");
            assertFalse(written.startsWith(run));
        }

        assertEquals(expected + "\n", Files.readString(file));
        assertFalse(Files.exists(written.getParent()));
        assertEquals(1, list(run).size(), "the note is gone");
    }

    @Test
    void aSecretIsMaskedWhereverItCrossesTheBorderOfAChunk(@TempDir Path run) throws IOException {
        for (int border : List.of(1 << 20, (1 << 20) + (1 << 14))) {
            for (int before : List.of(1, 13, SECRET.length() - 1)) {
                String start = " ".repeat(border - before);
                try (PrivateDirectory files = PrivateDirectory.of(run, SECRETS)) {
                    write(files.standIn(run.resolve("large")), start + SECRET + " end");
                }

                String text = Files.readString(run.resolve("large"));
                assertEquals("*".repeat(SECRET.length()) + " end", text.substring(start.length()));
            }
        }
    }

    @Test
    void aFileOfTheStoresDataThatHasASecretStaysPrivateUntilItIsDiscarded(@TempDir Path run) throws IOException {
        Path journal = run.resolve("nodes/n1/data/wal/journal");
        Path kept;
        try (PrivateDirectory files = PrivateDirectory.of(run, SECRETS)) {
            kept = write(files.standIn(journal), "login " + SECRET);
        }

        assertFalse(Files.exists(journal));
        assertEquals("login " + SECRET, Files.readString(kept));
        Path note = list(run).stream().filter(Files::isRegularFile).findFirst().orElseThrow();
        Path named = Path.of(Files.readAllLines(note).get(1));
        assertTrue(kept.startsWith(named));
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(named)));

        PrivateDirectory.discard(run);

        assertFalse(Files.exists(named) || Files.exists(note));
    }

    @Test
    void aNodesFileIsMaskedWhateverItsName(@TempDir Path run) throws Exception {
        Path home = run.resolve("nodes/n1");
        String script = "for name in scenario.yaml data \"$(printf 'bad\\377')\"; do printf $0 >\"$name\"; done";
        try (PrivateDirectory files = PrivateDirectory.of(run, SECRETS)) {
            ProcessBuilder shell = new ProcessBuilder("sh", "-c", script, SECRET)
                    .directory(Files.createDirectories(files.standIn(home)).toFile());
            assertEquals(0, shell.start().waitFor());
        }

        assertEquals(3, list(home).size());
        for (Path file : list(home)) {
            assertEquals("*".repeat(SECRET.length()), Files.readString(file), file::toString);
        }
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
