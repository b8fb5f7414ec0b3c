package dev.minos.kv.http.response;

import dev.minos.kv.support.Daemons;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Threads that load values. They are separate from the node's executor, which confirms reads: a confirmation that queues
 * behind hundreds of large reads times out on a healthy cluster.
 */
public final class ReadThreads {
    private static final long IDLE_SECONDS = 30;

    private ReadThreads() {}

    /** The queue holds at most one task for each connection. Idle threads exit, so the pool needs no shutdown. */
    public static ThreadPoolExecutor pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Daemons.named(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
