package dev.minos.drivers.maelstrom;

import dev.minos.drivers.message.Lines;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;

/** The file that receives a node's stderr, read as it grows. Belongs to one thread at a time. */
final class NodeLog {
    private static final int END_BYTES = 16 << 10;
    private static final int READ_BYTES = 4 << 20;

    private final Path file;
    private long position;

    NodeLog(Path file) {
        this.file = file;
    }

    /** Its last lines and its path, for the end of a message. */
    static String end(Path file) {
        try {
            byte[] bytes = from(file, Math.max(0, Files.size(file) - END_BYTES));
            List<String> lines = new String(bytes, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
            return Lines.ofStderr(lines.subList(Math.max(0, lines.size() - Lines.SHOWN), lines.size()))
                    + (lines.isEmpty() ? "" : "\nAll of it is in " + file + ".");
        } catch (IOException e) {
            return " Its stderr, " + file + ", cannot be read.";
        }
    }

    /** Passes on the lines that were completed since the last call. */
    void readNew(Consumer<String> lines) throws IOException {
        byte[] bytes = Files.exists(file) ? from(file, position) : new byte[0];
        int length = bytes.length;
        while (length > 0 && bytes[length - 1] != '\n') {
            length--;
        }
        length = length == 0 && bytes.length == READ_BYTES ? READ_BYTES : length;
        position += length;
        new String(bytes, 0, length, StandardCharsets.UTF_8).lines().forEach(lines);
    }

    /** Starts the file anew if it is larger. The node appends, so it goes on at the new end. */
    void limit(long maxBytes) throws IOException {
        long size = file.toFile().length();
        if (size > maxBytes) {
            try (FileChannel log = FileChannel.open(file, StandardOpenOption.WRITE)) {
                log.truncate(0);
            }
            position = 0;
            Files.writeString(
                    file,
                    "\nminos: this log exceeded " + (maxBytes >> 20) + " MiB, so its earlier lines were deleted.\n",
                    StandardOpenOption.APPEND);
        }
    }

    private static byte[] from(Path file, long position) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(position);
            return in.readNBytes(READ_BYTES);
        }
    }
}
