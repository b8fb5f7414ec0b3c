package dev.minos.kv.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.store.Session;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ClientRecordTest {
    private static final int ROW_BYTES = 25;
    private static final int[] LIFETIMES = {Session.NO_LIFETIMES, -7, Session.UNKNOWN_LIFETIMES};

    @Test
    void theLifetimesOfTheWholeWindowAreStored() {
        ClientRecord record = ClientRecord.decode(writes(100));
        assertTrue(record.hasForgotten(36));
        assertNull(record.get(36));
        for (int sequence = 37; sequence <= 100; sequence++) {
            assertEquals(memory(sequence), record.get(sequence));
        }
    }

    @Test
    void afterAnOlderBuildHasWrittenTheRecordNoRetryIsRefused() {
        for (int count : new int[] {3, 100}) {
            ClientRecord record = ClientRecord.decode(withWriteOfOlderBuild(writes(count), count + 1));
            for (int sequence = Math.max(1, count - 62); sequence <= count; sequence++) {
                ClientRecord.Memory read = Objects.requireNonNull(record.get(sequence));
                assertEquals(sequence, read.index());
                assertTrue(read.isOf(sequence, memory(sequence).lifetimes()), "write " + sequence);
            }
            assertEquals(
                    Session.UNKNOWN_LIFETIMES,
                    Objects.requireNonNull(record.get(count + 1)).lifetimes());
        }
    }

    private static ClientRecord.Memory memory(int sequence) {
        return new ClientRecord.Memory(
                sequence, Outcome.values()[0], sequence, LIFETIMES[sequence % LIFETIMES.length], 0);
    }

    private static byte[] writes(int count) {
        byte[] stored = new byte[0];
        for (int sequence = 1; sequence <= count; sequence++) {
            ClientRecord record = ClientRecord.decode(stored);
            record.put(sequence, memory(sequence));
            stored = record.encode();
        }
        return stored;
    }

    /** Such a build takes every row for a write, and keeps those of the last 64 sequence numbers. */
    private static byte[] withWriteOfOlderBuild(byte[] stored, long sequence) {
        NavigableMap<Long, byte[]> rows = new TreeMap<>();
        for (int at = 0; at < stored.length; at += ROW_BYTES) {
            rows.put(ByteBuffer.wrap(stored).getLong(at), Arrays.copyOfRange(stored, at, at + ROW_BYTES));
        }
        rows.put(sequence, ByteBuffer.allocate(ROW_BYTES).putLong(sequence).array());
        ByteArrayOutputStream kept = new ByteArrayOutputStream();
        rows.tailMap(sequence - 64, false).values().forEach(kept::writeBytes);
        return kept.toByteArray();
    }
}
