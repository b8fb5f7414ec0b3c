package dev.minos.history.internal.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/**
 * Decodes text, and refuses malformed bytes with their line: the usual replacement character would make different values
 * equal and so hide violations. Unlike the JDK's reader, it tells whether it holds any input. One thread.
 */
public class StrictReader extends Reader {
    static final int BLOCK = 1 << 13;

    /** The JVM counts calls, not iterations, before it compiles a method for good. */
    private static final int PIECE = 256;

    private final InputStream in;
    private final CharsetDecoder decoder;
    private final ByteBuffer bytes = ByteBuffer.allocate(BLOCK).flip();
    private final CharBuffer chars = CharBuffer.allocate(BLOCK).flip();
    private boolean ended;
    private long line = 1;

    StrictReader(InputStream in, Charset charset) {
        this.in = in;
        decoder = charset.newDecoder();
    }

    /** Decodes one line of UTF-8, or refuses it. */
    public static String decode(byte[] buffer, int from, int to, long line) {
        String text = new String(buffer, from, to - from, StandardCharsets.UTF_8);
        if (text.indexOf('\uFFFD') >= 0
                && !StandardCharsets.UTF_8.encode(text).equals(ByteBuffer.wrap(buffer, from, to - from))) {
            throw new BadInput(line, problem(StandardCharsets.UTF_8));
        }
        return text;
    }

    private static String problem(Charset charset) {
        String from = charset.equals(StandardCharsets.UTF_8) ? "-f WINDOWS-1252" : "-c -f " + charset;
        return "this line is not " + charset + "; convert the file, for example with 'iconv " + from
                + " -t UTF-8 FILE > NEW'";
    }

    /** Counts lines that were taken from the stream directly. */
    public void addLines(int lines) {
        line += lines;
    }

    /** Whether every byte taken from the stream has been passed on. */
    public boolean isDrained() {
        return !bytes.hasRemaining() && !chars.hasRemaining();
    }

    @Override
    public int read(char[] to, int offset, int length) throws IOException {
        while (!chars.hasRemaining()) {
            if (!fill() && ended) {
                return -1;
            }
        }
        int count = Math.min(length, chars.remaining());
        chars.get(to, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        if (!ended) {
            bytes.compact();
            int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
            ended = count < 0;
            bytes.position(bytes.position() + Math.max(0, count)).flip();
        }
        if (decoder.charset().equals(StandardCharsets.UTF_8) && decodeAscii()) {
            return true;
        }
        // No byte becomes more than one character, so the block always fits. What precedes an error is passed on first.
        if (decoder.decode(bytes, chars.clear(), ended).isError() && chars.position() == 0) {
            throw new BadInput(line, problem(decoder.charset()));
        }
        char[] decoded = chars.array();
        for (int i = chars.position() - 1; i >= 0; i--) {
            line += decoded[i] == '\n' ? 1 : 0;
        }
        return chars.flip().hasRemaining();
    }

    /** Decodes the bytes and counts their lines in one pass, if all are ASCII. */
    private boolean decodeAscii() {
        int count = bytes.remaining();
        int lineEnds = 0;
        for (int from = 0; from < count && lineEnds >= 0; from += PIECE) {
            int found =
                    widen(bytes.array(), bytes.position() + from, chars.array(), from, Math.min(PIECE, count - from));
            lineEnds = found < 0 ? found : lineEnds + found;
        }
        if (count == 0 || lineEnds < 0) {
            return false;
        }
        line += lineEnds;
        bytes.position(bytes.limit());
        chars.clear().limit(count);
        return true;
    }

    /** Returns the number of line ends; -1 if a byte is not ASCII. */
    private static int widen(byte[] bytes, int from, char[] to, int offset, int count) {
        int lineEnds = 0;
        for (int i = 0; i < count; i++) {
            byte next = bytes[from + i];
            to[offset + i] = (char) next;
            if (next <= '\n') {
                if (next < 0) {
                    return -1;
                }
                lineEnds += next == '\n' ? 1 : 0;
            }
        }
        return lineEnds;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
