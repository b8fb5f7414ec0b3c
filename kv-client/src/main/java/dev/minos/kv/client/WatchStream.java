package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientThreads;
import dev.minos.kv.client.internal.call.Exchange;
import dev.minos.kv.client.internal.call.Head;
import dev.minos.kv.client.internal.sse.EventParser;
import dev.minos.kv.client.internal.sse.LineSplitter;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a {@link Watch}. It reads server-sent events while the watch has room, and never blocks. The watch's lock
 * guards it, and the watch holds that lock when it calls.
 */
final class WatchStream {
    /** Asks a node to send something every second. A node that does so repeats the header. */
    static final String HEARTBEAT = "Minos-Heartbeat";

    private static final int MOST_WAITING = 500;
    private static final Duration SILENCE = Duration.ofSeconds(4);
    /** Older nodes send something only every five or six seconds. */
    private static final Duration SILENCE_WITHOUT_HEARTBEAT = Duration.ofSeconds(8);

    final URI origin;

    private final Exchange exchange;
    private final Object lock;
    private final Receiver receiver;
    private final LineSplitter splitter = new LineSplitter();
    private final EventParser parser = new EventParser();
    private final byte[] buffer = new byte[4096];
    private Duration silence = SILENCE;
    private boolean isCancelled;
    private boolean isFull;
    private boolean hasLines;
    private long heardNanos;

    /** The watch, as its connections see it. They call it with its lock. */
    interface Receiver {
        boolean hasRoom(int limit);

        void served(URI origin, long nanos);

        void receive(EventParser.Dispatch event);

        /** @param trouble null if the node has ended the stream in an orderly way */
        void ended(WatchStream stream, @Nullable String trouble);
    }

    WatchStream(URI origin, Exchange exchange, Object lock, Receiver receiver) {
        this.origin = origin;
        this.exchange = exchange;
        this.lock = lock;
        this.receiver = receiver;
    }

    /** Begins to read the body of the response. */
    void follow(Head head, ClientThreads threads) throws IOException {
        silence = head.header(HEARTBEAT).isPresent() ? SILENCE : SILENCE_WITHOUT_HEARTBEAT;
        heardNanos = System.nanoTime();
        exchange.listen(this::read);
        check(threads);
    }

    /** A frozen node, or a link that drops packets, shows only by its silence. */
    private void check(ClientThreads threads) {
        synchronized (lock) {
            // If this process was paused, the node's signs of life are waiting to be read.
            read();
            if (isCancelled) {
                return;
            }
            Duration left = isFull ? silence : silence.minusNanos(System.nanoTime() - heardNanos);
            if (left.isNegative()) {
                receiver.ended(this, "a watch heard nothing for " + silence.toSeconds() + " s");
            } else {
                threads.after(left, () -> check(threads));
            }
        }
    }

    boolean hasLines() {
        return hasLines;
    }

    /** Whether the node has confirmed the watch, and has not been silent for too long since. */
    boolean isServed() {
        return hasLines && System.nanoTime() - heardNanos < silence.toNanos();
    }

    boolean isCancelled() {
        return isCancelled;
    }

    void cancel() {
        isCancelled = true;
        exchange.close();
    }

    /** Reads on if the watch has room again. */
    void more() {
        if (isFull && receiver.hasRoom(MOST_WAITING / 2)) {
            isFull = false;
            heardNanos = System.nanoTime();
            read();
        }
    }

    private void read() {
        synchronized (lock) {
            try {
                int count = 1;
                while (count > 0 && !isCancelled && !isFull) {
                    count = exchange.poll(buffer);
                    if (count > 0) {
                        accept(count);
                    }
                }
                if (count < 0) {
                    receiver.ended(this, hasLines ? null : "it declined a watch");
                }
            } catch (IOException | RuntimeException e) {
                receiver.ended(this, exchange.trouble(e));
            }
        }
    }

    private void accept(int count) {
        heardNanos = System.nanoTime();
        splitter.accept(ByteBuffer.wrap(buffer, 0, count), this::onLine);
        if (hasLines) {
            receiver.served(origin, heardNanos);
        }
        isFull = !receiver.hasRoom(MOST_WAITING);
        if (isFull) {
            exchange.pause();
        }
    }

    private void onLine(String line) {
        hasLines = true;
        EventParser.Dispatch complete = parser.accept(line);
        if (complete != null) {
            receiver.receive(complete);
        }
    }
}
