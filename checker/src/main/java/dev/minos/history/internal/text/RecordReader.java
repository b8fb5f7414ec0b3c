package dev.minos.history.internal.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Decodes UTF-8 for a streaming parser and stops it within a record that is too long. One thread. */
public final class RecordReader extends StrictReader {
    /** Parsers read ahead, so the count of a record's characters is off by up to a block at each end. */
    private static final long LONGEST = Limits.RECORD_LENGTH + 2L * BLOCK;

    private long recordLength;
    private long recordLine = 1;

    public RecordReader(InputStream in) {
        super(in, StandardCharsets.UTF_8);
    }

    /** Restarts the count; the line is reported if this record is too long. */
    public void startRecord(long line) {
        recordLength = 0;
        recordLine = line;
    }

    @Override
    public int read(char[] to, int offset, int length) throws IOException {
        int count = super.read(to, offset, length);
        recordLength += Math.max(0, count);
        if (recordLength > LONGEST) {
            throw new BadInput(recordLine, Limits.TOO_LONG);
        }
        return count;
    }
}
