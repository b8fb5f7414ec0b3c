package dev.minos.fault;

import dev.minos.fault.internal.life.ProcessLog;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.fault.internal.support.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * One node's operating-system process, restartable with the same command, on this machine ({@link LocalProcess}) or on
 * another. Safe for use by many threads; at most one process of it runs at a time.
 *
 * <p>No other thread starts the process while one holds this object's monitor.
 *
 * <p>Signals go to the process and to everything that it started. Standard output and error are appended to the log.
 */
public interface NodeProcess extends AutoCloseable {
    /** How to start the node. The environment is added to the testbed's own. */
    record Spec(String name, List<String> command, Map<String, String> environment, Path directory, Path log) {
        public Spec {
            Names.check(name);
            command = List.copyOf(command);
            environment = Map.copyOf(environment);
            if (command.isEmpty()) {
                throw new IllegalArgumentException("node " + name + " has no start command");
            }
        }
    }

    /** An exit of the process; {@code asked} if it was requested or a fault excuses it, so that it is no crash. */
    record Exit(String node, long pid, int code, boolean asked) {}

    String name();

    Path log();

    /** The record of the node's processes. Not API. */
    default ProcessLog lives() {
        return ProcessLog.ofForeign(this);
    }

    /** Starts the process; it returns once the process exists, not once it serves. */
    void start() throws IOException;

    /** SIGKILL; returns when the process is gone. Does nothing when there is none. */
    void kill() throws IOException;

    /** SIGTERM, and SIGKILL when the process is still there after {@code patience}. Returns its exit code. */
    int stop(Duration patience) throws IOException;

    /** How this node is to be stopped. Not API. */
    default GracefulStop gracefulStop() {
        return GracefulStop.DEFAULT;
    }

    /** Stops the node, and returns whether all its processes exited without SIGKILL. Not API. */
    default boolean stopGracefully(GracefulStop how) throws IOException {
        return stop(how.within()) != GracefulStop.KILLED;
    }

    /** SIGKILL when it runs, then start. */
    default void restart() throws IOException {
        kill();
        start();
    }

    /** SIGSTOP: returns when every thread has stopped. */
    void pause() throws IOException;

    /** SIGCONT: returns when the process may run again. */
    void resume() throws IOException;

    /** Pauses and resumes the process repeatedly: it runs for {@code run}, then is paused for {@code stand}. */
    void strobe(Duration run, Duration stand) throws IOException;

    /** Lets the process run again. */
    void endStrobe() throws IOException;

    boolean isStrobed();

    boolean isAlive();

    /** Whether it has been paused and not resumed. */
    boolean isPaused();

    /** Whether the kernel reports every thread as stopped. */
    boolean isStopped();

    /** Whether the kernel lets it run. On a busy machine it may take long to respond again. */
    boolean mayRun();

    /** Marks the coming exit of the current process as requested. An abort or a segmentation fault is still a crash. */
    void foreseeEnd();

    /**
     * Sets whether the node's files are damaged. If so, an exit of any process started from now on counts as expected.
     */
    void damaged(boolean damaged);

    boolean isDamaged();

    /** The node's data directory has been emptied, so that the next start is like its first. */
    default void wiped() {}

    /**
     * Whether the testbed terminated the last process or expected its exit; false while a process runs for which
     * neither holds.
     */
    boolean wasEnded();

    /** Whether the last process exited without being terminated by the testbed, expectedly or not. */
    boolean endedByItself();

    /** The pid of the process that runs, or of the last one that did. */
    long pid();

    /** The exit code of the last process; empty while one runs, and before the first. */
    OptionalInt exitCode();

    /** From the next start on the node is started by this command. */
    void command(List<String> command);

    /** The process and everything that it has started; empty when it does not run. */
    List<Long> family() throws IOException;

    /** The CPU time that the process itself has used so far, in hundredths of a second; -1 when it is gone. */
    long cpuTicks();

    /** A resource limit for the process. If its machine does not support it, the error gives a remedy. */
    Limit limit(Scarcity scarcity) throws IOException, CannotInjectException;

    /** One line about the process as the kernel shows it: "pid 4711 runs", "pid 4711 is stopped", "pid 4711 is gone, exit code 137". */
    String describe();

    /** Kills the process if there is one. */
    @Override
    void close() throws IOException;
}
