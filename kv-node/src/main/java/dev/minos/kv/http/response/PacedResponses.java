package dev.minos.kv.http.response;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.xnio.XnioIoThread;

/**
 * Sends the responses to a burst of writes in portions. An I/O thread reads its sockets only when it has no task left, so it
 * would otherwise not see a renewal before it has answered the whole burst. Any thread.
 */
public final class PacedResponses {
    private static final int PORTION = 64;

    /** The responses that wait on each I/O thread. */
    private static final ThreadLocal<Queue<Runnable>> WAITING = ThreadLocal.withInitial(ArrayDeque::new);

    private PacedResponses() {}

    /** Returns an executor that runs its tasks on this thread. */
    public static Executor on(XnioIoThread thread) {
        return response -> thread.execute(() -> {
            Queue<Runnable> waiting = WAITING.get();
            if (waiting.isEmpty()) {
                thread.execute(() -> sendPortion(thread, waiting));
            }
            waiting.add(response);
        });
    }

    private static void sendPortion(XnioIoThread thread, Queue<Runnable> waiting) {
        for (int i = 0; i < PORTION && !waiting.isEmpty(); i++) {
            waiting.remove().run();
        }
        if (!waiting.isEmpty()) {
            thread.executeAfter(() -> sendPortion(thread, waiting), 1, TimeUnit.MILLISECONDS);
        }
    }
}
