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
public final class StrictReader extends Reader {
    private static final int BLOCK = 1 << 13;

    /** Parsers read ahead, so the count of a record's characters is off by up to a block at each end. */
    private static final long LONGEST = Limits.RECORD_LENGTH + 2L * BLOCK;

    private final InputStream in;
    private final CharsetDecoder decoder;
    private final ByteBuffer bytes = ByteBuffer.allocate(BLOCK).flip();
    private final CharBuffer chars = CharBuffer.allocate(BLOCK).flip();
    private boolean ended;
    private long line = 1;
    private long recordLength;
    /** 0 if the text has no records. */
    private long recordLine;

    StrictReader(InputStream in, Charset charset) {
        this.in = in;
        decoder = charset.newDecoder();
    }

    /** Decodes UTF-8 for a streaming parser, and stops it within a record that is too long. */
    public static StrictReader ofRecords(InputStream in) {
        StrictReader reader = new StrictReader(in, StandardCharsets.UTF_8);
        reader.startRecord(1);
        return reader;
    }

    /** Restarts the count of characters; the line is reported if this record is too long. */
    public void startRecord(long number) {
        recordLength = 0;
        recordLine = number;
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
        recordLength += count;
        if (recordLine > 0 && recordLength > LONGEST) {
            throw new BadInput(recordLine, Limits.TOO_LONG);
        }
        return count;
    }

    private boolean fill() throws IOException {
        if (!ended) {
            bytes.compact();
            int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
            ended = count < 0;
            bytes.position(bytes.position() + Math.max(0, count)).flip();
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

    @Override
    public void close() throws IOException {
        in.close();
    }
}
