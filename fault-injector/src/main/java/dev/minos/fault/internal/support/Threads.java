package dev.minos.fault.internal.support;

import java.time.Duration;
import java.util.concurrent.ThreadFactory;

/** The testbed's background threads. They are daemons, so that one that hangs on a store cannot keep the JVM alive. */
public final class Threads {
    private Threads() {}

    public static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    public static Thread start(String name, Runnable task) {
        Thread thread = daemon(name, task);
        thread.start();
        return thread;
    }

    /**
     * Runs a task after a process has exited. {@link Process#onExit} needs the common pool, which on two cores and a
     * recent JDK has one thread, so any task that blocks there would hide the exit.
     */
    public static void afterExit(Process process, Runnable task) {
        start("exit-" + process.pid(), () -> {
            try {
                process.waitFor();
                task.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    public static ThreadFactory named(String name) {
        return task -> daemon(name, task);
    }

    /** Waits for the end of a thread. An interrupt ends the wait, and stays set. */
    public static void join(Thread thread, Duration patience) {
        try {
            thread.join(patience.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Removes a shutdown hook. False if it is too late: the JVM is shutting down, and runs the hook. */
    public static boolean removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
            return true;
        } catch (IllegalStateException shuttingDown) {
            return false;
        }
    }
}
