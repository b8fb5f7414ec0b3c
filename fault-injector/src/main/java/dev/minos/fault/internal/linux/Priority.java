package dev.minos.fault.internal.linux;

import com.sun.jna.LastErrorException;
import java.io.IOException;

/** The niceness of a thread (man 2 setpriority): from -20, which gets most of the CPU, to 19. */
public final class Priority {
    /** Stands for the niceness of a thread that has exited. */
    public static final int GONE = 100;

    private static final int PRIO_PROCESS = 0;
    private static final int ESRCH = 3;
    private static final int EPERM = 1;
    private static final int EACCES = 13;

    private Priority() {}

    public static int of(int thread) throws IOException {
        try {
            return Libc.getpriority(PRIO_PROCESS, thread);
        } catch (LastErrorException e) {
            if (e.getErrorCode() == ESRCH) {
                return GONE;
            }
            throw Descriptor.failed("read the priority of thread " + thread, e);
        }
    }

    /** A thread that has exited is ignored. */
    public static void set(int thread, int nice) throws IOException {
        try {
            Libc.setpriority(PRIO_PROCESS, thread, nice);
        } catch (LastErrorException e) {
            if (e.getErrorCode() != ESRCH) {
                throw Descriptor.failed("set the niceness of thread " + thread + " to " + nice, e);
            }
        }
    }

    /** Whether niceness can be lowered again, which needs a privilege; tested on a temporary thread. */
    public static boolean mayBeRaised() throws IOException {
        boolean[] may = {false};
        IOException[] failure = {null};
        Thread trial = new Thread(() -> {
            try {
                int before = of(0);
                set(0, Math.min(19, before + 1));
                set(0, before);
                may[0] = true;
            } catch (LinuxException e) {
                if (e.errno() != EPERM && e.errno() != EACCES) {
                    failure[0] = e;
                }
            } catch (IOException e) {
                failure[0] = e;
            }
        });
        trial.start();
        try {
            trial.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        if (failure[0] != null) {
            throw failure[0];
        }
        return may[0];
    }
}
