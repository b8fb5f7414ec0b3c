package dev.minos.system.internal.host;

import dev.minos.system.internal.spi.Secrets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps a local copy of a node's log up to date. */
public final class LogCopy {
    private static final String FILE = "node.log";
    private static final int CHUNK_BYTES = 1 << 16;

    private LogCopy() {}

    /**
     * Appends what the copy lacks, so that it survives the loss of the log. A log that was started anew replaces it. Secrets are
     * blanked on the way, and an unfinished line is copied again, since it may end within one.
     */
    public static void update(NodeOutput log, NodeOutput copy, Secrets secrets) throws IOException {
        if (!Files.isRegularFile(log.home().resolve(FILE))) {
            return;
        }
        Path file = Files.createDirectories(copy.home()).resolve(FILE);
        try (InputStream in = log.bytes();
                RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            long copied = out.length() > log.size() ? 0 : secrets.isEmpty() ? out.length() : endOfLastLine(out);
            in.skipNBytes(copied);
            out.seek(copied);
            ByteArrayOutputStream lines = new ByteArrayOutputStream();
            for (int next = 0; next >= 0; ) {
                next = in.read();
                if (next >= 0) {
                    lines.write(next);
                }
                if (next < 0 || (next == '\n' && lines.size() >= CHUNK_BYTES)) {
                    out.writeBytes(secrets.blanked(lines.toString(StandardCharsets.ISO_8859_1)));
                    lines.reset();
                }
            }
            out.setLength(out.getFilePointer());
        }
    }

    private static long endOfLastLine(RandomAccessFile file) throws IOException {
        long end = file.length();
        for (; end > 0; end--) {
            file.seek(end - 1);
            if (file.read() == '\n') {
                break;
            }
        }
        return end;
    }
}
