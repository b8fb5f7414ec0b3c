package dev.minos.history.internal.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/**
 * Decodes UTF-8 for a streaming parser and stops it within a record that is too long. One thread.
 *
 * <p>A byte that is not UTF-8 is read as Windows-1252, which spreadsheets write. The usual replacement character would
 * make different values equal and so hide violations.
 */
public final class RecordReader extends Reader {
    private static final int BLOCK = 1 << 13;
    /** Parsers read ahead, so the count of a record's characters is off by up to a block at each end. */
    private static final long LONGEST = Limits.RECORD_LENGTH + 2L * BLOCK;

    private static final Charset LEGACY = Charset.forName("windows-1252");

    private final InputStream in;
    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
    private final ByteBuffer bytes = ByteBuffer.allocate(BLOCK).flip();
    private final CharBuffer chars = CharBuffer.allocate(BLOCK).flip();
    private boolean ended;
    private long recordLength;
    private long recordLine = 1;

    public RecordReader(InputStream in) {
        this.in = in;
    }

    /** Decodes one line by the same rule. */
    public static String decode(byte[] buffer, int from, int to) throws IOException {
        String text = new String(buffer, from, to - from, StandardCharsets.UTF_8);
        if (text.indexOf('\uFFFD') < 0) {
            return text;
        }
        StringWriter out = new StringWriter(to - from);
        new RecordReader(new ByteArrayInputStream(buffer, from, to - from)).transferTo(out);
        return out.toString();
    }

    /** Restarts the count; the line is reported if this record is too long. */
    public void startRecord(long line) {
        recordLength = 0;
        recordLine = line;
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
        if (recordLength > LONGEST) {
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
        // No byte becomes more than one character, so the block always fits.
        chars.clear();
        while (utf8.decode(bytes, chars, ended).isError()) {
            byte stray = bytes.get();
            char legacy = new String(new byte[] {stray}, LEGACY).charAt(0);
            chars.put(legacy == '\uFFFD' ? (char) (stray & 0xff) : legacy);
        }
        return chars.flip().hasRemaining();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
