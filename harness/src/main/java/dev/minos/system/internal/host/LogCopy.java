package dev.minos.system.internal.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Keeps a local copy of a node's log up to date. */
public final class LogCopy {
    private static final String FILE = "node.log";

    private LogCopy() {}

    /** Appends what the copy lacks, so that it survives the loss of the log. A log that was started anew replaces it. */
    public static void update(NodeOutput log, NodeOutput copy) throws IOException {
        if (!Files.isRegularFile(log.home().resolve(FILE))) {
            return;
        }
        Path file = Files.createDirectories(copy.home()).resolve(FILE);
        if (copy.size() > log.size()) {
            Files.delete(file);
        }
        try (InputStream in = log.bytes();
                OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            in.skipNBytes(copy.size());
            in.transferTo(out);
        }
    }
}
