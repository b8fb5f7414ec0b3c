package dev.minos.fault.internal.support;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TreesTest {
    @TempDir
    Path directory;

    @Test
    void aTreeIsRemovedAndWhatItsLinksPointToIsNot() throws IOException {
        Path other = Files.writeString(directory.resolve("other"), "stays");
        Path tree = Files.createDirectories(directory.resolve("tree"));
        Files.writeString(Files.createDirectories(tree.resolve("a/b")).resolve("file"), "goes");
        Files.createSymbolicLink(tree.resolve("link"), other);
        Trees.remove(tree);
        assertArrayEquals(new String[] {"other"}, directory.toFile().list());
        assertTrue(Files.exists(other));
    }

    @Test
    void ofALinkToADirectoryOnlyTheLinkGoes() throws IOException {
        Path file = Files.writeString(
                Files.createDirectory(directory.resolve("other")).resolve("file"), "stays");
        Trees.remove(Files.createSymbolicLink(directory.resolve("link"), directory.resolve("other")));
        assertArrayEquals(new String[] {"other"}, directory.toFile().list());
        assertTrue(Files.exists(file));
    }

    @Test
    void whereNothingIsNothingIsRemoved() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "stays");
        Trees.remove(directory.resolve("nowhere"));
        Trees.remove(file.resolve("below a file"));
        assertTrue(Files.exists(file));
    }
}
