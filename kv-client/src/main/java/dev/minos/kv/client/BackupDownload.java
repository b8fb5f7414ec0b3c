package dev.minos.kv.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/** Copies the body of {@code GET /backup}, whose last 32 bytes are the SHA-256 of the rest. One thread. */
final class BackupDownload {
    private static final int CHECKSUM_BYTES = 32;
    private static final int BUFFER_BYTES = 64 << 10;

    private final String node;
    private final Body body;

    /** Reads as {@link InputStream#read(byte[], int, int)} does, but not without end. */
    interface Body {
        int read(byte[] buffer, int offset, int length) throws IOException;
    }

    BackupDownload(String node, Body body) {
        this.node = node;
        this.body = body;
    }

    /**
     * @throws UnavailableException when the backup breaks off or is damaged
     * @throws IOException when the output fails
     */
    Backup copyTo(OutputStream out) throws IOException {
        MessageDigest digest = sha256();
        byte[] buffer = new byte[CHECKSUM_BYTES + BUFFER_BYTES];
        int held = 0;
        long bytes = 0;

        for (int count = read(buffer, held); count >= 0; count = read(buffer, held)) {
            bytes += count;
            held += count;
            // The last 32 bytes seen may be the checksum; they are written only once it has matched.
            int payload = Math.max(0, held - CHECKSUM_BYTES);
            digest.update(buffer, 0, payload);
            out.write(buffer, 0, payload);
            held -= payload;
            System.arraycopy(buffer, payload, buffer, 0, held);
        }

        byte[] checksum = Arrays.copyOf(buffer, held);
        if (!Arrays.equals(checksum, digest.digest())) {
            throw new UnavailableException("the backup from " + node + " is incomplete or damaged");
        }
        out.write(checksum);
        out.flush();
        return new Backup(node, bytes, HexFormat.of().formatHex(checksum));
    }

    private int read(byte[] buffer, int offset) {

        try {
            return body.read(buffer, offset, BUFFER_BYTES);
        } catch (IOException e) {
            throw new UnavailableException("the backup from " + node + " was cut short");
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
