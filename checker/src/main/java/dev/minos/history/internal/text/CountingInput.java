package dev.minos.history.internal.text;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongConsumer;

/** Reports the total number of bytes read whenever it grows. One thread. */
final class CountingInput extends FilterInputStream {
    private final LongConsumer listener;
    private long total;

    CountingInput(InputStream in, LongConsumer listener) {
        super(in);
        this.listener = listener;
    }

    @Override
    public int read() throws IOException {
        int next = in.read();
        count(next < 0 ? 0 : 1);
        return next;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int read = in.read(into, offset, length);
        count(read);
        return read;
    }

    private void count(int bytes) {
        if (bytes > 0) {
            total += bytes;
            listener.accept(total);
        }
    }
}
