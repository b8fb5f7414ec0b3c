package dev.minos.kv.support;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/** Named threads that do not keep the node's process alive. */
public final class Daemons {
    /** Runs tasks that may block. On two cores, the common pool of JDK 25 and later has only one thread. */
    public static final Executor BLOCKING = Executors.newCachedThreadPool(named("minos-blocking"));

    private Daemons() {}

    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    public static void start(String name, Runnable task) {
        named(name).newThread(task).start();
    }
}
