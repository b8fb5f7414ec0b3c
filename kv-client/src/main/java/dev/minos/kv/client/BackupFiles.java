package dev.minos.kv.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps a backup from replacing anything but an earlier one of its cluster. A node that has lost its disk is another cluster. */
final class BackupFiles {
    /** The header, the first group's position, and its first record: see the node's {@code BackupWriter}. */
    private static final Pattern START =
            Pattern.compile("(?s)MINOSBAK.{32}\\x00{3}\\x09\\x06backupOf\\x00{3}\\x24([-0-9a-f]{36})");

    private static final int START_BYTES = 128;

    private BackupFiles() {}

    /** @throws IOException in one sentence, unless the target is absent, empty, or a backup of the same cluster */
    static void requireReplaceable(Path target, Path backup) throws IOException {
        if (!Files.exists(target) || Files.size(target) == 0) {
            return;
        }
        String before = clusterOf(target);
        if (before == null) {
            throw new IOException(
                    "it is no backup, or one from before 0.8.0 that names no cluster; move it away, or use another name");
        }
        String now = clusterOf(backup);
        if (!before.equals(now)) {
            String reason = now == null
                    ? "runs an older build that names no cluster;"
                    : "is in cluster " + now + ": is its volume mounted? After a restore,";
            throw new IOException("it is a backup of cluster " + before + ", but the node " + reason
                    + " move the file away, or use another name");
        }
    }

    private static @Nullable String clusterOf(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            Matcher start = START.matcher(new String(in.readNBytes(START_BYTES), ISO_8859_1));
            return start.lookingAt() ? start.group(1) : null;
        }
    }
}
