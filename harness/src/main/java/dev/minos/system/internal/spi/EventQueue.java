package dev.minos.system.internal.spi;

import dev.minos.fault.internal.support.Threads;
import dev.minos.system.EventStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The events of a blocking connection. A thread of its own decodes them, so that {@link #next} can wait for a limited
 * time; all methods belong to one other thread. A full queue holds the decoder back, and with it the node.
 */
public final class EventQueue implements EventStream {
    private static final int MOST_WAITING = 1000;

    private final BlockingQueue<Said> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final Thread reader;
    private final Runnable abort;

    /** An event, or why there will be no more. */
    private record Said(@Nullable Told told, @Nullable IOException end) {}

    /** Reads a connection to its end, and closes it. */
    public interface Decoder {
        void decode(Sink sink) throws IOException, InterruptedException;
    }

    /** Takes the decoded events. */
    public interface Sink {
        void put(Told event) throws InterruptedException;
    }

    private EventQueue(Decoder decoder, Runnable abort) {
        this.reader = Threads.daemon("watch", () -> read(decoder));
        this.abort = abort;
    }

    /** @param abort ends a blocked read of the decoder */
    public static EventQueue start(Decoder decoder, Runnable abort) {
        EventQueue queue = new EventQueue(decoder, abort);
        queue.reader.start();
        return queue;
    }

    @Override
    public @Nullable Told next(Duration patience) throws IOException, InterruptedException {
        Said said = waiting.poll(patience.toNanos(), TimeUnit.NANOSECONDS);
        if (said != null && said.end() != null) {
            throw said.end();
        }
        return said == null ? null : said.told();
    }

    private void read(Decoder decoder) {
        try {
            IOException end = new IOException("the stream ended");
            try {
                decoder.decode(event -> waiting.put(new Said(event, null)));
            } catch (IOException e) {
                end = e;
            }
            waiting.put(new Said(null, end));
        } catch (InterruptedException closed) {
            // Nothing reads the queue any more.
        }
    }

    @Override
    public void close() {
        reader.interrupt();
        abort.run();
    }
}
