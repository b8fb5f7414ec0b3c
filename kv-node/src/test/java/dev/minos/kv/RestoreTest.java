package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.backup.BackupReader;
import dev.minos.kv.backup.BackupWriter;
import dev.minos.kv.backup.InvalidBackupException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups that must be refused, and the directories that a restore takes. */
final class RestoreTest {
    @TempDir
    Path directory;

    private static byte[] backup() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BackupWriter writer = new BackupWriter(out, 2, Instant.EPOCH);
        writer.beginGroup(3, 17);
        writer.record(new byte[] {1, 'k'}, new byte[20]);
        writer.endGroup();
        writer.beginGroup(0, -1);
        writer.endGroup();
        writer.finish();
        return out.toByteArray();
    }

    /** Returns the number of records. */
    private static int read(byte[] backup) throws IOException {
        BackupReader reader = new BackupReader(new ByteArrayInputStream(backup));
        int records = 0;
        for (int i = 0; i < reader.groups(); i++) {
            reader.beginGroup();
            while (reader.next() != null) {
                records++;
            }
        }
        reader.finish();
        return records;
    }

    @Test
    void everyTruncationAndEveryFlippedBitIsDetected() throws IOException {
        byte[] whole = backup();
        assertEquals(1, read(whole));
        for (int i = 0; i < whole.length; i++) {
            byte[] cut = Arrays.copyOf(whole, i);
            assertThrows(InvalidBackupException.class, () -> read(cut));
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] flipped = whole.clone();
                flipped[i] = (byte) (flipped[i] ^ (1 << bit));
                assertThrows(InvalidBackupException.class, () -> read(flipped));
            }
        }
        assertThrows(InvalidBackupException.class, () -> read(Arrays.copyOf(whole, whole.length + 1)));
    }

    /** The checksum follows from the documented layout of format 5. */
    @Test
    void anOrdinaryBackupHasNoMarkAndKeepsItsBytes() throws IOException {
        Restore restored = Restore.run(new ByteArrayInputStream(backup()), "b", directory, "n1");
        assertEquals(
                new Restore(
                        Instant.EPOCH, 2, "aa3453e9e1f657ec11809f067b9183d8ee066304f4def71e8a2a60f7518ed0fa", false),
                restored);
    }

    @Test
    void aRefusedBackupLeavesNothingBehind() throws IOException {
        byte[] cut = Arrays.copyOf(backup(), backup().length - 1);
        for (Path target : List.of(directory, directory.resolve("new/n1"))) {
            Exception refused = assertThrows(
                    Restore.RefusedException.class,
                    () -> Restore.run(new ByteArrayInputStream(cut), "b", target, "n1"));
            assertTrue(String.valueOf(refused.getMessage()).startsWith("b is truncated"), refused.getMessage());
            assertEquals(List.of(), children());
        }
    }

    @Test
    void aDirectoryWithFilesIsNotTouched() throws IOException {
        Path letter = Files.writeString(directory.resolve("letter"), "dear");
        byte[] whole = backup();
        for (Path target : List.of(directory, letter, letter.resolve("below"))) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> Restore.run(new ByteArrayInputStream(whole), "b", target, "n1"));
        }
        assertEquals(List.of(letter), children());
    }

    @Test
    void lostAndFoundIsIgnoredAndKept() throws IOException {
        Path lost = Files.createDirectory(directory.resolve("lost+found"));
        Path recovered = Files.createFile(lost.resolve("#12"));
        byte[] cut = Arrays.copyOf(backup(), backup().length - 1);
        assertThrows(
                Restore.RefusedException.class, () -> Restore.run(new ByteArrayInputStream(cut), "b", directory, "n1"));
        assertEquals(List.of(lost), children());
        Restore.run(new ByteArrayInputStream(backup()), "b", directory, "n1");
        assertTrue(Files.exists(recovered));
    }

    @Test
    void restoredDataIsPrivate() throws IOException {
        Path data = directory.resolve("new/n1");
        Restore.run(new ByteArrayInputStream(backup()), "b", data, "n1");
        for (Path created : List.of(data, data.resolve("raft"))) {
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(created)));
        }
    }

    private List<Path> children() throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.toList();
        }
    }
}
