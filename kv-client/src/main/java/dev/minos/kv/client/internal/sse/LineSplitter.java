package dev.minos.kv.client.internal.sse;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Splits UTF-8 into lines at CR, LF or CRLF. It takes the bytes as they arrive, where a reader would block.
 * One thread at a time.
 */
public final class LineSplitter {
    private ByteArrayOutputStream line = new ByteArrayOutputStream();
    private boolean followsReturn;

    /** Passes on each line that these bytes complete, without its terminator. */
    public void accept(ByteBuffer bytes, Consumer<String> lines) {
        while (bytes.hasRemaining()) {
            byte next = bytes.get();
            if (next != '\r' && next != '\n') {
                line.write(next);
            } else if (next == '\r' || !followsReturn) {
                lines.accept(line.toString(StandardCharsets.UTF_8));
                line = new ByteArrayOutputStream();
            }
            followsReturn = next == '\r';
        }
    }
}
