package dev.minos.fault;

import dev.minos.fault.internal.support.Bundled;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Proc;
import dev.minos.fault.internal.support.Spawners;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Waiting;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that no process of a run outlives the testbed, however the testbed exits. Safe for use by many threads.
 *
 * <p>A shell of a few lines ({@code guard.sh}) runs beside the testbed, in its own session, and reads a pipe whose
 * other end only the testbed's JVM holds (the JDK closes every descriptor above 2 in the processes it starts). However
 * the JVM ends, the kernel closes the pipe, the guard reads end-of-file, kills with SIGKILL (paused processes die of
 * it, too) and exits.
 *
 * <p>It kills two sets: the processes registered here, each named by its pid and its start time, so that a process that
 * merely got the pid later is left alone; and every process that carries this guard's mark in its environment, which
 * catches what a node started by itself and a node that the JVM had not registered yet when it died.
 */
public final class ProcessGuard implements AutoCloseable {
    /** The variable that marks a process as belonging to a guard. */
    static final String MARK = "MINOS_GUARD";

    private static final Duration START_PATIENCE = Duration.ofSeconds(3);

    private final String id = UUID.randomUUID().toString();
    private final Map<Long, String> startTimeByPid = new LinkedHashMap<>();
    private final List<Path> directories = new ArrayList<>();
    private final Thread hook = new Thread(this::close, "minos-guard-hook");
    private Process shell;
    private BufferedWriter pipe;
    /** Processes that are being started just now. */
    private final AtomicInteger starting = new AtomicInteger();

    private boolean closed;

    private ProcessGuard() throws IOException {
        this.shell = launch();
        this.pipe = writerTo(shell);
    }

    /** Starts the guard's own process. */
    public static ProcessGuard start() throws IOException {
        ProcessGuard guard = new ProcessGuard();
        Runtime.getRuntime().addShutdownHook(guard.hook);
        return guard;
    }

    /**
     * Starts the guard's process without a shutdown hook, for a testbed whose own hook terminates its processes and
     * then closes this guard.
     */
    public static ProcessGuard startUnhooked() throws IOException {
        return new ProcessGuard();
    }

    /** From now on, as if {@link #startUnhooked} had started this guard. */
    public void unhook() {
        Threads.removeHook(hook);
    }

    /**
     * Starts a process under the guard's supervision.
     *
     * @throws IOException when it cannot be started, or the guard is closed
     */
    public Process start(ProcessBuilder builder) throws IOException {
        builder.environment().putAll(mark());
        starting.incrementAndGet(); // before the look at what close() sets before it looks at this
        try {
            if (isClosed()) {
                throw new IOException("Minos is shutting down and starts no more processes");
            }
            Process process = Spawners.start(builder);
            try {
                register(process.pid());
            } catch (IOException e) {
                process.destroyForcibly();
                throw new IOException("process " + process.pid() + " cannot be guarded: " + e.getMessage(), e);
            }
            return process;
        } finally {
            starting.decrementAndGet();
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    /** What a process needs in its environment to be found by this guard. */
    Map<String, String> mark() {
        return Map.of(MARK, id);
    }

    private synchronized void register(long pid) throws IOException {
        @Nullable String startTime = Proc.startTime(pid);
        if (startTime != null) {
            startTimeByPid.put(pid, startTime);
            tell("+ " + pid + " " + startTime);
        }
    }

    /** Removes an empty directory at the end. Its path must have no blanks. */
    public synchronized void removeAtEnd(Path directory) throws IOException {
        directories.add(directory);
        tell("d " + directory);
    }

    /** Releases a process that has exited. */
    synchronized void forget(long pid) throws IOException {
        if (startTimeByPid.remove(pid) != null && !closed) {
            tell("- " + pid);
        }
    }

    /** The pid of the guard's own process, for callers that watch for its exit. */
    public synchronized long pid() {
        return shell.pid();
    }

    /** Kills every supervised process and stops the guard. */
    @Override
    public void close() {
        Process last;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        // Once the guard has ended, the testbed may end at any moment, and nobody would be left to end what it had
        // begun
        // to start. But a start may hang, on a disk that ends, too.
        boolean isOrderly = Waiting.until(() -> starting.get() == 0, START_PATIENCE);
        synchronized (this) {
            last = shell;
            try {
                if (isOrderly) {
                    write("q");
                }
                pipe.close();
            } catch (IOException alreadyGone) {
                killRegistered();
            }
        }
        try {
            // On a busy machine it may take longer; it goes on and ends by itself.
            boolean ignored = last.waitFor(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Threads.removeHook(hook);
    }

    private void tell(String line) throws IOException {
        try {
            write(line);
        } catch (IOException shellIsGone) {
            relaunch();
        }
    }

    /** Somebody killed the shell: another one takes over all that is in care. */
    private synchronized void relaunch() throws IOException {
        shell = launch();
        pipe = writerTo(shell);
        for (Map.Entry<Long, String> entry : startTimeByPid.entrySet()) {
            write("+ " + entry.getKey() + " " + entry.getValue());
        }
        for (Path directory : directories) {
            write("d " + directory);
        }
    }

    private Process launch() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().remove(MARK);
        return builder.start();
    }

    private void write(String line) throws IOException {
        pipe.write(line);
        pipe.newLine();
        pipe.flush();
    }

    private void killRegistered() {
        startTimeByPid.forEach((pid, startTime) -> {
            if (startTime.equals(Proc.startTime(pid))) {
                ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
            }
        });
    }

    private List<String> command() {
        String script = Bundled.text(ProcessGuard.class, "guard.sh");
        return Commands.detached(List.of("/bin/sh", "-c", script, "minos-guard", MARK + "=" + id, Proc.session()));
    }

    private static BufferedWriter writerTo(Process process) {
        return new BufferedWriter(new OutputStreamWriter(process.getOutputStream(), StandardCharsets.US_ASCII));
    }
}
