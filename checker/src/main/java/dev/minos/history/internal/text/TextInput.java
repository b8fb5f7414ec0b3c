package dev.minos.history.internal.text;

import dev.minos.history.HistoryFormatException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.io.input.ReaderInputStream;
import org.apache.commons.io.input.UnixLineEndingInputStream;

/** Opens a file as UTF-8 without a byte order mark, with lines that end in LF or CRLF. */
public final class TextInput {
    /** The size of a sample, which is large because the first operation of a log may come late. */
    private static final int SAMPLE_BYTES = 1 << 20;

    private static final int GZIP_BUFFER_BYTES = 1 << 16;

    private TextInput() {}

    /** Opens a file and undoes gzip, the encoding that a byte order mark names, and CR line ends. */
    public static BufferedInputStream open(Path file) throws IOException {
        return open(file, bytes -> {});
    }

    /**
     * Opens a file like {@link #open(Path)}. {@code bytesRead} receives the number of bytes taken from the file so far,
     * after each block.
     */
    public static BufferedInputStream open(Path file, LongConsumer bytesRead) throws IOException {
        InputStream raw = counted(Files.newInputStream(file), bytesRead);
        try {
            BufferedInputStream in = new BufferedInputStream(asUtf8(unzipped(new BufferedInputStream(raw))));
            return hasLoneCarriageReturn(start(in))
                    ? new BufferedInputStream(new UnixLineEndingInputStream(in, false))
                    : in;
        } catch (IOException e) {
            raw.close();
            throw e;
        } catch (BadInput e) {
            raw.close();
            throw new HistoryFormatException(file.toString(), e.line(), String.valueOf(e.getMessage()));
        }
    }

    /** Returns the start of the text, which stays unread. */
    public static String sample(BufferedInputStream in) throws IOException {
        return new String(start(in), StandardCharsets.UTF_8);
    }

    private static byte[] start(BufferedInputStream in) throws IOException {
        in.mark(SAMPLE_BYTES + 1);
        byte[] sample = in.readNBytes(SAMPLE_BYTES);
        in.reset();
        return sample;
    }

    private static InputStream counted(InputStream source, LongConsumer bytesRead) {
        return new ProxyInputStream(source) {
            private long total;

            @Override
            protected void afterRead(int bytes) {
                if (bytes > 0) {
                    total += bytes;
                    bytesRead.accept(total);
                }
            }
        };
    }

    private static InputStream unzipped(BufferedInputStream in) throws IOException {
        in.mark(2);
        int magic = in.read() | in.read() << 8;
        in.reset();
        return magic == GZIPInputStream.GZIP_MAGIC ? new GZIPInputStream(in, GZIP_BUFFER_BYTES) : in;
    }

    @SuppressWarnings("deprecation") // A user's build may bring a Commons IO that has no builders.
    private static InputStream asUtf8(InputStream bytes) throws IOException {
        // Loading the classes of Commons IO takes a twentieth of a short check, and no mark begins with
        // a visible ASCII character.
        PushbackInputStream source = new PushbackInputStream(bytes);
        int first = source.read();
        if (first >= 0) {
            source.unread(first);
        }
        if (first != 0 && first < 0x80) {
            return source;
        }
        BOMInputStream in = new BOMInputStream(
                source,
                ByteOrderMark.UTF_8,
                ByteOrderMark.UTF_16LE,
                ByteOrderMark.UTF_16BE,
                ByteOrderMark.UTF_32LE,
                ByteOrderMark.UTF_32BE);
        Charset charset = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.UTF_8;
        return charset.equals(StandardCharsets.UTF_8)
                ? in
                : new ReaderInputStream(new StrictReader(in, charset), StandardCharsets.UTF_8);
    }

    private static boolean hasLoneCarriageReturn(byte[] sample) {
        for (int at = 0; at + 1 < sample.length; at++) {
            if (sample[at] == '\r' && sample[at + 1] != '\n') {
                return true;
            }
        }
        return false;
    }
}
