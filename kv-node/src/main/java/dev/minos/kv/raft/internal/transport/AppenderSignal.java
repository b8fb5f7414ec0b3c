package dev.minos.kv.raft.internal.transport;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes a log appender. Ratis' own signal is lost when it arrives after the appender has looked for work and before it
 * waits; this one is kept until the next wait. Any thread signals, the appender's thread waits.
 */
final class AppenderSignal extends AwaitForSignal {
    private final Semaphore pending = new Semaphore(0);

    AppenderSignal() {
        super("appender");
    }

    @Override
    public void signal() {
        if (pending.availablePermits() == 0) {
            pending.release();
        }
    }

    @Override
    public void await() throws InterruptedException {
        pending.acquire();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return pending.tryAcquire(time, unit);
    }
}
