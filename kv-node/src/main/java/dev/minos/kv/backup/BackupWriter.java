package dev.minos.kv.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.minos.kv.cluster.BuildVersion;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Streams a backup. Numbers are big-endian. One thread.
 *
 * <pre>
 * backup = "MINOSBAK" format:int32 createdMillis:int64 groups:int32 group… sha256
 * group  = term:int64 index:int64 record… 0:int32
 * record = keyLength:int32 key valueLength:int32 value
 * </pre>
 *
 * Records are the store's own, so the format number is the store's. The last 32 bytes are the SHA-256 of all before them,
 * in every format: a client can verify a backup without parsing it.
 *
 * <p>Since 0.8.0, the first record of the first group names the cluster. Clients find it at that fixed place, and to older
 * releases it is a property of the cluster that they never read.
 *
 * <p>A possibly stale backup has bit 16 of its format set. Releases that cannot warn about it refuse it as too new.
 */
public final class BackupWriter {
    static final byte[] MAGIC = "MINOSBAK".getBytes(US_ASCII);
    static final int BUFFER_BYTES = 64 << 10;
    static final int POSSIBLY_STALE = 1 << 16;

    private static final byte[] CLUSTER_KEY = "\6backupOf".getBytes(US_ASCII);

    private final OutputStream target;
    private final MessageDigest digest = sha256();
    private final DataOutputStream out;
    private @Nullable UUID unwrittenCluster;

    public BackupWriter(OutputStream target, int groups, Instant created) throws IOException {
        this(target, groups, created, BuildVersion.FORMAT);
    }

    /** For data that no quorum has confirmed to be current. */
    public static BackupWriter possiblyStale(OutputStream target, int groups, Instant created) throws IOException {
        return new BackupWriter(target, groups, created, BuildVersion.FORMAT | POSSIBLY_STALE);
    }

    private BackupWriter(OutputStream target, int groups, Instant created, int format) throws IOException {
        this.target = target;
        this.out = new DataOutputStream(new BufferedOutputStream(new DigestOutputStream(target, digest), BUFFER_BYTES));
        out.write(MAGIC);
        out.writeInt(format);
        out.writeLong(created.toEpochMilli());
        out.writeInt(groups);
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Call it before the first group. */
    public void nameCluster(UUID cluster) {
        unwrittenCluster = cluster;
    }

    public void beginGroup(long term, long index) throws IOException {
        out.writeLong(term);
        out.writeLong(index);
        if (unwrittenCluster != null) {
            record(CLUSTER_KEY, unwrittenCluster.toString().getBytes(US_ASCII));
            unwrittenCluster = null;
        }
    }

    /** @param key not empty */
    public void record(byte[] key, byte[] value) throws IOException {
        out.writeInt(key.length);
        out.write(key);
        out.writeInt(value.length);
        out.write(value);
    }

    public void endGroup() throws IOException {
        out.writeInt(0);
    }

    /** Appends the checksum, without which no reader accepts the backup. */
    public void finish() throws IOException {
        out.flush();
        target.write(digest.digest());
        target.flush();
    }
}
