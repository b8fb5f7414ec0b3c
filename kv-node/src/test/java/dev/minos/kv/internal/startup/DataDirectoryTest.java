package dev.minos.kv.internal.startup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void onlyTheSnapshotAtTheRestoreIndexIsTheBackup() throws Exception {
        try (DataDirectory data = DataDirectory.open(directory, "n1", 1)) {
            assertFalse(data.holdsOnlyBackup(0));
            data.recordBackup("checksum");
            data.recordRestoreIndex(9);
            assertFalse(data.holdsOnlyBackup(10));
            data.recordCluster(UUID.randomUUID());
            data.markUp();
            assertTrue(data.holdsOnlyBackup(9));
            assertFalse(data.holdsOnlyBackup(10));
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false, true", "true, false, true", "false, true, true", "true, true, false"})
    void aSnapshotAheadOfTheClockIsTheBackupUntilTheNodeHasRunInItsCluster(
            boolean wasUp, boolean hasCluster, boolean expected) throws Exception {
        try (DataDirectory data = DataDirectory.open(directory, "n1", 1)) {
            data.recordBackup("checksum");
            data.recordRestoreIndex(9);
            if (wasUp) {
                data.markUp();
            }
            if (hasCluster) {
                data.recordCluster(UUID.randomUUID());
            }
            assertEquals(expected, data.holdsOnlyBackup(2_000_000_000));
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
