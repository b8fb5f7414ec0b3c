package dev.minos.kv.store.state;

import dev.minos.kv.store.Session;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest writes of one client, by their sequence numbers. One thread at a time.
 *
 * <p>Builds up to 0.8.0 read the same bytes from a snapshot, and know no {@link Session#lifetimes}. Those are therefore stored as
 * writes with negative sequence numbers, which such a build never looks up, and drops as too old.
 */
final class ClientRecord {
    /** How many of a client's latest sequence numbers are remembered. */
    private static final int WINDOW = Long.SIZE;

    /** In place of its checksum, this row has a bit for each write without lifetimes, the newest in the lowest. */
    private static final long WITHOUT_LIFETIMES = Long.MIN_VALUE;

    private static final int ROW_BYTES = 3 * Long.BYTES + 1;

    private final NavigableMap<Long, Memory> writes = new TreeMap<>();

    /**
     * A write: where it was decided, how, and what it was.
     *
     * @param ahead by how much the number of a granted lease exceeds the index
     */
    record Memory(long index, Outcome outcome, long checksum, int lifetimes, long ahead) {
        boolean isOf(long otherChecksum, int otherLifetimes) {
            return checksum == otherChecksum
                    && (lifetimes == otherLifetimes
                            || lifetimes == Session.UNKNOWN_LIFETIMES
                            || otherLifetimes == Session.UNKNOWN_LIFETIMES);
        }
    }

    /** @param stored null for a client without writes */
    static ClientRecord decode(byte @Nullable [] stored) {
        ClientRecord record = new ClientRecord();
        Map<Long, Long> notes = new HashMap<>();
        Map<Long, Long> aheads = new HashMap<>();
        ByteBuffer in = ByteBuffer.wrap(stored == null ? new byte[0] : stored);
        long last = in.hasRemaining() ? in.getLong(in.limit() - ROW_BYTES) : 0;
        while (in.hasRemaining()) {
            long sequence = in.getLong();
            long index = in.getLong();
            long checksum = in.getLong();
            Outcome outcome = Outcome.values()[in.get()];
            if (sequence < 0) {
                notes.put(sequence, checksum);
                aheads.put(sequence, index);
                continue;
            }
            boolean hasNone = (notes.getOrDefault(WITHOUT_LIFETIMES, 0L) >>> (last - sequence) & 1) == 1;
            long lifetimes =
                    notes.getOrDefault(-sequence, (long) (hasNone ? Session.NO_LIFETIMES : Session.UNKNOWN_LIFETIMES));
            record.writes.put(
                    sequence,
                    new Memory(index, outcome, checksum, (int) lifetimes, aheads.getOrDefault(-sequence, 0L)));
        }
        return record;
    }

    /** The notes come first, and then the writes in their order. */
    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate((2 * writes.size() + 1) * ROW_BYTES);
        long withoutLifetimes = 0;
        for (Map.Entry<Long, Memory> write : writes.entrySet()) {
            int lifetimes = write.getValue().lifetimes();
            if (lifetimes == Session.NO_LIFETIMES) {
                withoutLifetimes |= 1L << (writes.lastKey() - write.getKey());
            } else if (lifetimes != Session.UNKNOWN_LIFETIMES
                    || write.getValue().ahead() != 0) {
                putRow(out, -write.getKey(), write.getValue().ahead(), lifetimes, 0);
            }
        }
        if (withoutLifetimes != 0) {
            putRow(out, WITHOUT_LIFETIMES, 0, withoutLifetimes, 0);
        }
        writes.forEach((sequence, memory) -> putRow(
                out,
                sequence,
                memory.index(),
                memory.checksum(),
                memory.outcome().ordinal()));
        return Arrays.copyOf(out.array(), out.position());
    }

    private static void putRow(ByteBuffer out, long sequence, long index, long checksum, int outcome) {
        out.putLong(sequence).putLong(index).putLong(checksum).put((byte) outcome);
    }

    @Nullable
    Memory get(long sequence) {
        return writes.get(sequence);
    }

    boolean hasForgotten(long sequence) {
        return !writes.isEmpty() && sequence <= writes.lastKey() - WINDOW;
    }

    void put(long sequence, Memory memory) {
        writes.put(sequence, memory);
        writes.headMap(writes.lastKey() - WINDOW, true).clear();
    }

    void putAll(ClientRecord later) {
        later.writes.forEach(this::put);
    }

    /** The log index of the latest write. */
    long latestIndex() {
        return writes.values().stream().mapToLong(Memory::index).max().orElseThrow();
    }
}
