package dev.minos.kv.backup;

import dev.minos.kv.cluster.BuildVersion;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link BackupWriter} wrote, in one pass. Nothing that it returns can be trusted until {@link #finish} has
 * verified the checksum. Bad input is an {@link InvalidBackupException}. One thread.
 */
public final class BackupReader {
    /** The first with backups. Later formats only add kinds of records. */
    private static final int OLDEST_FORMAT = 2;

    private static final int MAX_GROUPS = 64;

    /** Far above the largest record, so that a damaged length cannot exhaust the heap. */
    private static final int MAX_FIELD_BYTES = 32 << 20;

    private static final long MAX_INDEX = 1L << 47;

    private final InputStream in;
    private final MessageDigest digest = BackupWriter.sha256();
    private final Instant created;
    private final int groups;
    private final boolean isPossiblyStale;
    private long offset;

    /** The log position of a group's data; -1 for a group that has applied nothing. */
    public record GroupStart(long term, long index) {}

    /** One record of the store. */
    @SuppressWarnings("ArrayRecordComponent") // Passed on, never compared.
    public record StoreRecord(byte[] key, byte[] value) {}

    public BackupReader(InputStream source) throws IOException {
        this.in = new BufferedInputStream(
                new FilterInputStream(source) {
                    /** The JDK's stream of a file channel would seek to answer this, which fails on a pipe. */
                    @Override
                    public int available() {
                        return 0;
                    }
                },
                BackupWriter.BUFFER_BYTES);
        byte[] magic = in.readNBytes(BackupWriter.MAGIC.length);
        if (!Arrays.equals(magic, BackupWriter.MAGIC)) {
            throw new InvalidBackupException(magic.length == 0 ? "is empty" : "is not a Minos backup");
        }
        digest.update(magic);
        offset = magic.length;
        int marked = readInt();
        int format = marked & ~BackupWriter.POSSIBLY_STALE;
        this.isPossiblyStale = marked != format;
        if (format < OLDEST_FORMAT || format > BuildVersion.FORMAT) {
            throw new InvalidBackupException("has format " + format + ", and this release reads formats "
                    + OLDEST_FORMAT + " to " + BuildVersion.FORMAT + ": it is damaged or from a later release");
        }
        this.created = Instant.ofEpochMilli(readLong());
        this.groups = (int) within(readInt(), 1, MAX_GROUPS);
    }

    public Instant created() {
        return created;
    }

    public int groups() {
        return groups;
    }

    public boolean isPossiblyStale() {
        return isPossiblyStale;
    }

    public GroupStart beginGroup() throws IOException {
        return new GroupStart(within(readLong(), -1, MAX_INDEX), within(readLong(), -1, MAX_INDEX));
    }

    /** Null at the end of a group. */
    public @Nullable StoreRecord next() throws IOException {
        byte[] key = field();
        return key.length == 0 ? null : new StoreRecord(key, field());
    }

    /** Verifies the checksum after the last group, and returns it in hexadecimal. */
    public String finish() throws IOException {
        byte[] computed = digest.digest();
        if (!Arrays.equals(computed, read(computed.length))) {
            throw new InvalidBackupException("is damaged: its checksum does not match");
        }
        if (in.read() >= 0) {
            throw new InvalidBackupException("is damaged: data follows its checksum");
        }
        return HexFormat.of().formatHex(computed);
    }

    private byte[] field() throws IOException {
        return read((int) within(readInt(), 0, MAX_FIELD_BYTES));
    }

    private long within(long number, long min, long max) throws InvalidBackupException {
        if (number < min || number > max) {
            throw new InvalidBackupException("is damaged before byte " + offset);
        }
        return number;
    }

    private int readInt() throws IOException {
        return ByteBuffer.wrap(read(Integer.BYTES)).getInt();
    }

    private long readLong() throws IOException {
        return ByteBuffer.wrap(read(Long.BYTES)).getLong();
    }

    private byte[] read(int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        offset += bytes.length;
        if (bytes.length < length) {
            throw new InvalidBackupException("is truncated or damaged: it ends early, at byte " + offset);
        }
        digest.update(bytes);
        return bytes;
    }
}
