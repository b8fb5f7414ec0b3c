package dev.minos.kv.client;

import dev.minos.kv.client.internal.sse.EventParser;
import dev.minos.kv.client.internal.sse.LineSplitter;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a {@link Watch}. It reads server-sent events, and asks for more only while the watch has room. The
 * watch's lock guards it, and the watch holds that lock when it calls.
 */
final class WatchStream implements Flow.Subscriber<List<ByteBuffer>> {
    private static final int MOST_WAITING = 500;
    /** The node sends something every five seconds. */
    private static final Duration SILENCE = Duration.ofSeconds(15);

    final URI origin;
    /** Its value is false if the connection ended without a response. */
    final CompletableFuture<Boolean> responded = new CompletableFuture<>();

    private final Object lock;
    private final Receiver receiver;
    private final LineSplitter splitter = new LineSplitter();
    private final EventParser parser = new EventParser();
    private Flow.@Nullable Subscription subscription;
    private boolean isCancelled;
    private boolean isFull;
    private boolean hasLines;
    private long heardNanos = System.nanoTime();

    /** The watch, as its connections see it. They call it with its lock. */
    interface Receiver {
        boolean isCurrent(WatchStream stream);

        boolean hasRoom(int limit);

        void served(long nanos);

        void receive(EventParser.Dispatch event);
    }

    WatchStream(URI origin, Object lock, Receiver receiver) {
        this.origin = origin;
        this.lock = lock;
        this.receiver = receiver;
    }

    boolean isUnanswered() {
        return subscription == null;
    }

    boolean hasLines() {
        return hasLines;
    }

    boolean isSilent() {
        return !isFull && System.nanoTime() - heardNanos > SILENCE.toNanos();
    }

    boolean isCancelled() {
        return isCancelled;
    }

    void cancel() {
        isCancelled = true;
        if (subscription != null) {
            subscription.cancel();
        }
    }

    /** Reads on if the watch has room again. */
    void more() {
        if (isFull && receiver.hasRoom(MOST_WAITING / 2) && subscription != null) {
            isFull = false;
            heardNanos = System.nanoTime();
            subscription.request(1);
        }
    }

    @Override
    public void onSubscribe(Flow.Subscription begun) {
        synchronized (lock) {
            subscription = begun;
            if (isCancelled || !receiver.isCurrent(this)) {
                begun.cancel();
            } else {
                begun.request(1);
            }
        }
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        synchronized (lock) {
            if (!receiver.isCurrent(this) || subscription == null) {
                return;
            }
            heardNanos = System.nanoTime();
            buffers.forEach(bytes -> splitter.accept(bytes, this::onLine));
            if (hasLines) {
                receiver.served(heardNanos);
            }
            if (receiver.hasRoom(MOST_WAITING)) {
                subscription.request(1);
            } else {
                isFull = true;
            }
        }
    }

    private void onLine(String line) {
        hasLines = true;
        EventParser.Dispatch complete = parser.accept(line);
        if (complete != null) {
            receiver.receive(complete);
        }
    }

    @Override
    public void onError(Throwable trouble) {
        // The future of the response fails too, and the watch goes on from there.
    }

    @Override
    public void onComplete() {}
}
