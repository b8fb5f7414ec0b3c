package dev.minos.kv.startup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataDirectoryTest {
    @TempDir
    Path directory;

    @Test
    void onlyANewDirectoryIsMadePrivate() throws Exception {
        Path data = directory.resolve("new/n1");
        DataDirectory.open(data, "n1", 1).close();
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(data)));
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-x---"));
        DataDirectory.open(data, "n1", 1).close();
        assertEquals("rwxr-x---", PosixFilePermissions.toString(Files.getPosixFilePermissions(data)));
    }

    @Test
    void aFileInPlaceOfADirectoryIsNamed() throws Exception {
        Path letter = Files.createFile(directory.resolve("letter"));
        for (Path data : List.of(letter, letter.resolve("below"))) {
            Exception refused =
                    assertThrows(DataDirectory.UnusableException.class, () -> DataDirectory.open(data, "n1", 1));
            assertEquals(
                    "the data directory " + data + " cannot be used: " + letter + " is not a directory",
                    refused.getMessage());
        }
    }

    @Test
    void anUnreadableFileInTheDirectoryIsNamed() throws Exception {
        Path lock = Files.createSymbolicLink(directory.resolve("lock"), directory.resolve("missing/lock"));
        Exception refused =
                assertThrows(DataDirectory.UnusableException.class, () -> DataDirectory.open(directory, "n1", 1));
        assertEquals(
                "the data directory " + directory + " cannot be used: " + lock + ": no such file",
                refused.getMessage());
    }

    @Test
    void theRecordOfTheGroupsReplacesTheMarkOfOlderBuilds() throws Exception {
        try (DataDirectory data = DataDirectory.open(directory, "n1", 1)) {
            Files.createFile(directory.resolve("up"));
            assertTrue(data.wasUpWithOlderBuild());
            assertFalse(data.hasGroups());
            data.recordGroups();
        }
        try (DataDirectory data = DataDirectory.open(directory, "n1", 1)) {
            assertFalse(data.wasUpWithOlderBuild());
            assertTrue(data.hasGroups());
        }
    }

    @Test
    void aVolumeWithOnlyLostAndFoundIsEmpty() throws Exception {
        Files.createDirectory(directory.resolve("lost+found"));
        Path letter = Files.createFile(directory.resolve("letter"));
        assertThrows(DataDirectory.UnusableException.class, () -> DataDirectory.open(directory, "n1", 1));
        Files.delete(letter);
        try (DataDirectory data = DataDirectory.open(directory, "n1", 1)) {
            assertFalse(data.holdsData());
        }
    }
}
