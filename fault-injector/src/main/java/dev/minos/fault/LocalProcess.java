package dev.minos.fault;

import dev.minos.fault.internal.life.FilteredOutput;
import dev.minos.fault.internal.life.LoggedProcess;
import dev.minos.fault.internal.life.ProcessEvent.Kind;
import dev.minos.fault.internal.life.ProcessLog;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.fault.internal.process.Limits;
import dev.minos.fault.internal.process.LocalClock;
import dev.minos.fault.internal.process.SharedMemory;
import dev.minos.fault.internal.process.StrobeScript;
import dev.minos.fault.internal.support.Proc;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Tools;
import dev.minos.fault.internal.support.Waiting;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node's process on this machine, supervised by a guard. Safe for use by many threads. */
public final class LocalProcess implements LoggedProcess {
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private volatile Spec spec;
    private final ProcessGuard guard;
    private final Consumer<Exit> onExit;
    /** Null unless stdin and stdout are pipes. */
    private final @Nullable Consumer<Process> onStart;

    private volatile @Nullable SharedMemory memory;
    private volatile @Nullable UnaryOperator<String> filter;
    private volatile @Nullable FilteredOutput output;
    private @Nullable Process process;
    private @Nullable Process strober;
    private boolean paused;
    private final ProcessLog lives;
    private volatile ProcessLog.Life life;

    /** {@code onExit} is called for every exit, on a thread of its own. */
    public LocalProcess(Spec spec, ProcessGuard guard, Consumer<Exit> onExit) {
        this(spec, guard, onExit, null);
    }

    private LocalProcess(Spec spec, ProcessGuard guard, Consumer<Exit> onExit, @Nullable Consumer<Process> onStart) {
        this.spec = spec;
        this.guard = guard;
        this.onExit = onExit;
        this.onStart = onStart;
        this.lives = new ProcessLog(spec.log(), this::updateLog);
        this.life = lives.new Life();
    }

    /** A node whose stdin and stdout are pipes, which {@code onStart} takes at each start. Only stderr goes to the log. */
    public static LocalProcess piped(Spec spec, ProcessGuard guard, Consumer<Exit> onExit, Consumer<Process> onStart) {
        return new LocalProcess(spec, guard, onExit, onStart);
    }

    public LocalProcess(Spec spec, ProcessGuard guard) {
        this(spec, guard, exit -> {});
    }

    /** From its next start on, the process uses this shared memory, or the machine's if it is null. Not API. */
    public LocalProcess using(@Nullable SharedMemory ofCluster) {
        memory = ofCluster;
        return this;
    }

    /** From its next start on, the output of the process passes through this filter before it enters the log. Not API. */
    public void filterLog(UnaryOperator<String> ofLines) {
        filter = ofLines;
    }

    private void updateLog() {
        Optional.ofNullable(output).ifPresent(FilteredOutput::copyLines);
    }

    private void endOutput() {
        Optional.ofNullable(output).ifPresent(FilteredOutput::close);
    }

    public ProcessGuard guard() {
        return guard;
    }

    @Override
    public synchronized List<Long> family() {
        Process running = process;
        if (running == null || !running.isAlive()) {
            return List.of();
        }
        List<Long> family = new ArrayList<>(List.of(running.pid()));
        family.addAll(children(running));
        return family;
    }

    /** All threads of the process and its descendants. */
    public List<Integer> threads() {
        return family().stream().flatMap(pid -> Proc.threads(pid).stream()).toList();
    }

    @Override
    public String name() {
        return spec.name();
    }

    @Override
    public Path log() {
        return spec.log();
    }

    @Override
    public synchronized void start() throws IOException {
        if (isAlive()) {
            throw new IllegalStateException("node " + name() + " is already running, as " + pid());
        }
        Files.createDirectories(spec.directory());
        if (spec.log().getParent() != null) {
            Files.createDirectories(spec.log().getParent());
        }
        ProcessBuilder builder =
                new ProcessBuilder(spec.command()).directory(spec.directory().toFile());
        endOutput();
        FilteredOutput filtered = filter == null ? null : new FilteredOutput(spec.log(), filter);
        output = filtered;
        ProcessBuilder.Redirect log =
                ProcessBuilder.Redirect.appendTo(filtered == null ? spec.log().toFile() : filtered.file());
        if (onStart == null) {
            builder.redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .redirectOutput(log);
        } else {
            builder.redirectError(log);
        }
        builder.environment().putAll(spec.environment());
        if (memory != null) {
            memory.enter(builder);
        }
        paused = false;
        ProcessLog.Life next = life.next(exitCode());
        Process started = start(builder);
        process = started;
        life = next;
        if (onStart != null) {
            onStart.accept(started);
        }
        Optional.ofNullable(filtered).ifPresent(FilteredOutput::follow);
        Threads.afterExit(started, () -> {
            Optional.ofNullable(filtered).ifPresent(FilteredOutput::close);
            exited(started, next);
        });
    }

    private Process start(ProcessBuilder builder) throws IOException {
        try {
            return guard.start(builder);
        } catch (IOException e) {
            endOutput();
            throw new IOException("node " + name() + " cannot be started: " + e.getMessage(), e);
        }
    }

    private void exited(Process ended, ProcessLog.Life its) {
        boolean asked = its.exited(ended.exitValue());
        try {
            LocalClock.sweep(ended.pid(), memory);
            guard.forget(ended.pid());
        } catch (IOException e) {
            // The guard has ended before its charge: it has killed it.
        }
        onExit.accept(new Exit(name(), ended.pid(), ended.exitValue(), asked));
    }

    @Override
    public synchronized void kill() throws IOException {
        Process running = process;
        if (running == null || !running.isAlive()) {
            return;
        }
        life.signal(Kind.SIGKILL);
        stopStrober();
        List<ProcessHandle> family = frozenFamily(running);
        // Process.destroy also closes stdin, and would wait for a writer that a full pipe has blocked.
        running.toHandle().destroyForcibly();
        family.forEach(ProcessHandle::destroyForcibly);
        awaitExit(running, PATIENCE);
        // One that is still at an fsync has its ports and its files until then.
        await(() -> areGone(family), "exit with all its child processes");
        paused = false;
    }

    /** A server that forks for each connection must not fork between this list and the kill: the child would survive. */
    private static List<ProcessHandle> frozenFamily(Process running) {
        List<ProcessHandle> family = running.descendants().toList();
        if (family.isEmpty()) {
            return family;
        }
        try {
            signal("STOP", List.of(running.pid()));
        } catch (IOException e) {
            // The kill must go ahead, also in a thread that has been interrupted.
        }
        return Stream.concat(family.stream(), running.descendants()).distinct().toList();
    }

    /** Some are nobody's children any more, and nobody waits for them. */
    private static boolean areGone(List<ProcessHandle> family) {
        return family.stream().noneMatch(one -> one.isAlive() && Proc.state(one.pid()) != 'Z');
    }

    @Override
    public synchronized int stop(Duration patience) throws IOException {
        boolean ignored = stopGracefully(GracefulStop.bySigterm(patience));
        return exitCode().orElseThrow();
    }

    @Override
    public synchronized boolean stopGracefully(GracefulStop how) throws IOException {
        Process running = running();
        life.signal(Kind.SIGTERM);
        if (isStrobed()) {
            endStrobe();
        }
        if (paused) {
            resume();
        }
        List<ProcessHandle> family = running.descendants().toList();
        if (how.isSigterm()) {
            running.toHandle().destroy();
        } else {
            signal(how.signal(), List.of(running.pid()));
        }
        long deadline = System.nanoTime() + how.within().toNanos();
        boolean isGraceful = true;
        try {
            awaitExit(running, how.within());
        } catch (IOException tooSlow) {
            isGraceful = false;
            kill();
        }
        // A script that has started the store may have ended without it.
        family.forEach(ProcessHandle::destroy);
        if (!Waiting.until(() -> areGone(family), Duration.ofNanos(Math.max(0, deadline - System.nanoTime())))) {
            family.forEach(ProcessHandle::destroyForcibly);
            await(() -> areGone(family), "exit with all its child processes");
            return false;
        }
        return isGraceful;
    }

    /**
     * Stops the process itself first, so that it starts no more children. A process in vfork stops only after its child
     * has called exec.
     */
    @Override
    public synchronized void pause() throws IOException {
        Process running = running();
        if (isStrobed()) {
            endStrobe();
        }
        signal("STOP", List.of(running.pid()));
        await(() -> !running.isAlive() || Proc.isStopped(running.pid()), "stop");
        signal("STOP", children(running()));
        paused = true;
    }

    @Override
    public synchronized void resume() throws IOException {
        Process running = running();
        signal(
                "CONT",
                Stream.concat(children(running).stream(), Stream.of(running.pid()))
                        .toList());
        await(() -> Proc.state(running.pid()) != 'T', "resume");
        paused = false;
    }

    /** A helper shell does it, supervised by the guard like the node. */
    @Override
    public synchronized void strobe(Duration run, Duration stand) throws IOException {
        Process running = running();
        if (paused || isStrobed()) {
            throw new IllegalStateException("node " + name() + " is already paused");
        }
        String script = StrobeScript.of(running.pid(), children(running), run, stand);
        strober = guard.start(new ProcessBuilder("/bin/sh", "-c", script)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD));
    }

    @Override
    public synchronized void endStrobe() throws IOException {
        stopStrober();
        resume();
    }

    private void stopStrober() throws IOException {
        Process shell = strober;
        if (shell != null) {
            shell.destroyForcibly();
            awaitExit(shell, PATIENCE);
            guard.forget(shell.pid());
            strober = null;
        }
    }

    @Override
    public synchronized boolean isStrobed() {
        return strober != null && strober.isAlive() && isAlive();
    }

    @Override
    public synchronized boolean isAlive() {
        if (process != null && !process.isAlive()) {
            // A caller that learns of the exit may read the end of the log next.
            endOutput();
            return false;
        }
        return process != null;
    }

    @Override
    public synchronized boolean isPaused() {
        return paused && isAlive();
    }

    @Override
    public synchronized long pid() {
        if (process == null) {
            throw new IllegalStateException("node " + name() + " has not been started");
        }
        return process.pid();
    }

    @Override
    public synchronized boolean isStopped() {
        return process != null && Proc.isStopped(process.pid());
    }

    @Override
    public synchronized boolean mayRun() {
        return isAlive() && Proc.state(pid()) != 'T';
    }

    @Override
    public ProcessLog lives() {
        return lives;
    }

    @Override
    public boolean wasEnded() {
        return life.wasEnded();
    }

    @Override
    public synchronized boolean endedByItself() {
        return process != null && !process.isAlive() && !life.isSignalled();
    }

    @Override
    public synchronized OptionalInt exitCode() {
        return process == null || process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
    }

    @Override
    public synchronized void command(List<String> command) {
        spec = new Spec(spec.name(), command, spec.environment(), spec.directory(), spec.log());
    }

    @Override
    public long cpuTicks() {
        return isAlive() ? Proc.cpuTicks(pid()) : -1;
    }

    @Override
    public Limit limit(Scarcity scarcity) throws CannotInjectException {
        return Limits.of(this, scarcity);
    }

    @Override
    public synchronized String describe() {
        Process last = process;
        if (last == null) {
            return "never started";
        }
        if (!last.isAlive()) {
            return "pid " + last.pid() + " has exited, exit code " + last.exitValue();
        }
        return "pid " + last.pid() + (Proc.isStopped(last.pid()) ? " is stopped" : " runs");
    }

    @Override
    public void close() throws IOException {
        kill();
        endOutput();
    }

    private static List<Long> children(Process process) {
        return process.descendants().map(ProcessHandle::pid).toList();
    }

    /** A child may be gone by the time of the signal; the process itself is watched by the caller. */
    private static void signal(String name, List<Long> pids) throws IOException {
        if (pids.isEmpty()) {
            return;
        }
        StringBuilder command = new StringBuilder(":");
        pids.forEach(pid -> command.append("; kill -").append(name).append(' ').append(pid));
        Tools.run(List.of("/bin/sh", "-c", command + "; :"));
    }

    private Process running() {
        if (process == null || !process.isAlive()) {
            throw new IllegalStateException("node " + name() + " is not running");
        }
        return process;
    }

    private void awaitExit(Process ending, Duration patience) throws IOException {
        try {
            if (!ending.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("node " + name() + ", pid " + ending.pid() + ", did not exit");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for node " + name() + " to exit", e);
        }
    }

    private void await(BooleanSupplier condition, String what) throws IOException {
        if (!Waiting.until(condition, PATIENCE)) {
            throw new IOException("node " + name() + ", pid " + pid() + ", did not " + what);
        }
    }
}
