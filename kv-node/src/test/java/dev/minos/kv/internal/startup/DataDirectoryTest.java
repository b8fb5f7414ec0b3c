package dev.minos.kv.internal.startup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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
