package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.kv.backup.BackupWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The client verifies a backup while it copies it. */
final class BackupDownloadTest {
    private static Backup copy(byte[] body, ByteArrayOutputStream out) throws IOException {
        return new BackupDownload("n1", new ByteArrayInputStream(body)::read).copyTo(out);
    }

    @Test
    void onlyAnIntactBackupIsAccepted() throws IOException {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        BackupWriter writer = new BackupWriter(sent, 1, Instant.EPOCH);
        writer.beginGroup(1, 1);
        writer.record(new byte[] {1}, new byte[200_000]);
        writer.endGroup();
        writer.finish();
        byte[] whole = sent.toByteArray();

        ByteArrayOutputStream received = new ByteArrayOutputStream();
        assertEquals(whole.length, copy(whole, received).bytes());
        assertArrayEquals(whole, received.toByteArray());

        for (int length : new int[] {0, 31, 32, 65_536, whole.length - 1}) {
            assertThrows(UnavailableException.class, () -> copy(Arrays.copyOf(whole, length), received));
        }
        whole[100_000] = 1;
        assertThrows(UnavailableException.class, () -> copy(whole, received));
    }
}
