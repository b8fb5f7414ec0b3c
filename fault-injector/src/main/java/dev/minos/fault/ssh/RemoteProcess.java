package dev.minos.fault.ssh;

import static dev.minos.fault.internal.process.GracefulStop.KILLED;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Limit;
import dev.minos.fault.Scarcity;
import dev.minos.fault.internal.life.LoggedProcess;
import dev.minos.fault.internal.life.ProcessEvent.Kind;
import dev.minos.fault.internal.life.ProcessLog;
import dev.minos.fault.internal.process.CgroupLimit;
import dev.minos.fault.internal.process.Cgroups;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.fault.internal.process.StrobeLimit;
import dev.minos.fault.internal.process.StrobeScript;
import dev.minos.fault.ssh.internal.HostClock;
import dev.minos.fault.ssh.internal.HostNiceness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A node's process on another host, in a session of its own, so that a signal reaches everything that it has started. A
 * shell waits for it there and records its exit code. Safe for use by many threads.
 */
public final class RemoteProcess implements LoggedProcess {
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final Duration EXIT = Duration.ofSeconds(2);
    /** Ten a second. */
    private static final int START_LOOKS = 100;

    private static final AtomicLong INSTANCES = new AtomicLong();

    /** Of the files with its pid and its exit code; several processes may share a directory. */
    private final String stem;

    private final SshConnection ssh;
    private final Consumer<Exit> onExit;
    private volatile Spec spec;
    private long group = -1;
    private long pid = -1;
    private final ProcessLog lives;
    private volatile ProcessLog.Life life;

    private long strober = -1;
    private boolean paused;

    private boolean exitTold = true;

    /** The spec's directory and log are paths on the host. {@code onExit} is called when an exit is detected. */
    public RemoteProcess(Spec spec, SshConnection ssh, Consumer<Exit> onExit) {
        this.spec = spec;
        this.stem = spec.directory() + "/.minos-" + INSTANCES.incrementAndGet();
        this.ssh = ssh;
        this.onExit = onExit;
        this.lives = new ProcessLog(spec.log());
        this.life = lives.new Life();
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
            throw new IllegalStateException("node " + name() + " is already running, as " + pid);
        }
        stopStrober();
        forget();
        String home = SshConnection.quote(spec.directory().toString());
        String files = SshConnection.quote(stem);
        String ignored =
                ssh.run("mkdir -p " + home + " && cd " + home + " && rm -f " + files + ".pid " + files + ".exit");
        ProcessLog.Life next = life.next(OptionalInt.empty());
        ssh.start("setsid sh -c " + SshConnection.quote(waiting()) + " " + files + " >>"
                + SshConnection.quote(spec.log().toString()) + " 2>&1");
        String answer = ssh.run("for i in $(seq 1 " + START_LOOKS + "); do [ -s " + files + ".pid ] && break; "
                + "sleep 0.1; done; cat " + files + ".pid");
        String[] numbers = answer.split("\\s+", -1);
        if (numbers.length != 2) {
            throw new IOException("node " + name() + " cannot be started on its host: " + answer);
        }
        group = Long.parseLong(numbers[0]);
        pid = Long.parseLong(numbers[1]);
        paused = false;
        exitTold = false;
        life = next;
        if (HostClock.isIn(spec.environment())) {
            ssh.atEnd(HostClock.sweep(pid));
        }
    }

    /** Starts the node, writes down its group and its pid, waits for it, and writes down how it ended. */
    private String waiting() {
        String environment = spec.environment().entrySet().stream()
                .map(entry -> SshConnection.quote(entry.getKey() + "=" + entry.getValue()))
                .collect(Collectors.joining(" "));
        String command = spec.command().stream().map(SshConnection::quote).collect(Collectors.joining(" "));
        return "cd " + SshConnection.quote(spec.directory().toString()) + " && { env " + environment + " " + command
                + " & echo $$ $! >\"$0.pid\"; wait $!; echo $? >\"$0.exit\"; }";
    }

    @Override
    public synchronized void kill() throws IOException {
        if (!isAlive()) {
            return;
        }
        life.signal(Kind.SIGKILL);
        stopStrober();
        signal("KILL");
        await("end", "! " + running());
        forget();
        paused = false;
    }

    @Override
    public synchronized int stop(Duration patience) throws IOException {
        boolean ignored = stopGracefully(GracefulStop.bySigterm(patience));
        return exitCode().orElse(KILLED);
    }

    @Override
    public synchronized boolean stopGracefully(GracefulStop how) throws IOException {
        requireRunning();
        life.signal(Kind.SIGTERM);
        if (isStrobed()) {
            endStrobe();
        }
        if (paused) {
            resume();
        }
        String ignored = ssh.run("kill -" + how.signal() + " " + pid);
        long deadline = System.nanoTime() + how.within().toNanos();
        if (!holdsBy("! " + running(), deadline)) {
            kill();
            return false;
        }
        // The shell that waits for the node still has to write down how it ended.
        if (holds("[ -s " + SshConnection.quote(stem + ".exit") + " ]", EXIT)) {
            // A script that has started the store may have ended without it.
            ignored = ssh.run("kill -TERM -- -" + group + " 2>/dev/null; :");
        }
        boolean isGraceful = holdsBy("[ -z \"$(" + members() + ")\" ]", deadline);
        forget();
        return isGraceful;
    }

    /** One remote command may not take as long as a stop. */
    private boolean holdsBy(String condition, long deadlineNanos) throws IOException {
        while (!holds(condition, Duration.ofNanos(deadlineNanos - System.nanoTime()))) {
            if (System.nanoTime() - deadlineNanos >= 0) {
                return says(condition);
            }
        }
        return true;
    }

    @Override
    public synchronized void pause() throws IOException {
        requireRunning();
        if (isStrobed()) {
            endStrobe();
        }
        signal("STOP");
        await("stop", stopped());
        paused = true;
    }

    @Override
    public synchronized void resume() throws IOException {
        requireRunning();
        signal("CONT");
        await("resume", "! " + stopped());
        paused = false;
    }

    @Override
    public synchronized void strobe(Duration run, Duration stand) throws IOException {
        requireRunning();
        if (paused || isStrobed()) {
            throw new IllegalStateException("node " + name() + " is already paused");
        }
        List<Long> children = new ArrayList<>(family());
        children.remove(Long.valueOf(pid));
        String loop = StrobeScript.of(pid, children, run, stand);
        strober = Long.parseLong(
                ssh.run("{ setsid sh -c " + SshConnection.quote(loop) + " >/dev/null 2>&1 </dev/null & } && echo $!"));
        ssh.guard(strober);
    }

    @Override
    public synchronized void endStrobe() throws IOException {
        stopStrober();
        resume();
    }

    private void stopStrober() throws IOException {
        if (strober > 0) {
            SshConnection.Output ignored = ssh.execute("kill -KILL -- -" + strober);
            ssh.forget(strober);
            strober = -1;
        }
    }

    @Override
    public synchronized boolean isStrobed() {
        return strober > 0 && isAlive();
    }

    @Override
    public synchronized boolean isAlive() {
        if (pid < 0 || exitTold) {
            return false;
        }
        boolean alive;
        try {
            alive = ssh.execute(running()).code() == 0;
        } catch (IOException noAnswer) {
            // Of a host that cannot be asked nothing is known, least of all that its node has ended by itself.
            return true;
        }
        if (!alive) {
            exitTold = true;
            awaitExitCode();
            int code = exitCode().orElse(KILLED);
            onExit.accept(new Exit(name(), pid, code, life.exited(code)));
        }
        return alive;
    }

    /** The shell that waits for the process writes its exit code a moment after the exit, unless it was killed, too. */
    private void awaitExitCode() {
        try {
            boolean ignored =
                    holds("{ [ -s " + SshConnection.quote(stem + ".exit") + " ] || ! " + running(group) + "; }", EXIT);
        } catch (IOException noAnswer) {
            // The exit code is then taken for that of a kill.
        }
    }

    @Override
    public synchronized boolean isPaused() {
        return paused && isAlive();
    }

    @Override
    public synchronized boolean isStopped() {
        return pid > 0 && says(stopped());
    }

    @Override
    public synchronized boolean mayRun() {
        return isAlive() && !isStopped();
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
        return pid > 0 && !life.isSignalled() && !isAlive();
    }

    @Override
    public synchronized long pid() {
        if (pid < 0) {
            throw new IllegalStateException("node " + name() + " has not been started");
        }
        return pid;
    }

    /** The exit code that the waiting shell recorded; SIGKILL also kills that shell. */
    @Override
    public synchronized OptionalInt exitCode() {
        if (pid < 0 || says(running())) {
            return OptionalInt.empty();
        }
        try {
            String code = ssh.run("cat " + SshConnection.quote(stem + ".exit") + " 2>/dev/null || echo " + KILLED);
            return OptionalInt.of(Integer.parseInt(code));
        } catch (IOException | NumberFormatException unknown) {
            return OptionalInt.empty();
        }
    }

    /** Its whole process group, including the waiting shell. */
    @Override
    public synchronized List<Long> family() throws IOException {
        if (!isAlive()) {
            return List.of();
        }
        return ssh.run(members()).lines().map(Long::valueOf).toList();
    }

    /** A shell command that lists the live processes of the group. */
    private String members() {
        return "cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\\([0-9]*\\) (.*) [^ZX] [0-9]* " + group + " .*/\\1/p'";
    }

    @Override
    public synchronized long cpuTicks() {
        try {
            String[] ticks = ssh.execute("sed 's/.*) //' /proc/" + pid + "/stat | cut -d' ' -f12,13")
                    .text()
                    .split(" ", -1);
            return Long.parseLong(ticks[0]) + Long.parseLong(ticks[1]);
        } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException gone) {
            return -1;
        }
    }

    @Override
    public synchronized Limit limit(Scarcity scarcity) throws IOException, CannotInjectException {
        Cgroups groups = new Cgroups(ssh.path("/"), this::removeAtEnd);
        if (scarcity instanceof Scarcity.Nice nice) {
            require(HostNiceness.obstacle(ssh));
            return new HostNiceness(ssh, group, pid, nice.level());
        }
        if (scarcity instanceof Scarcity.Cpu cpu && groups.obstacle(Cgroups.Controller.CPU) != null) {
            return new StrobeLimit(this, cpu.percent());
        }
        if (scarcity instanceof Scarcity.Memory) {
            require(groups.obstacle(Cgroups.Controller.MEMORY));
        }
        return new CgroupLimit(this, scarcity, groups);
    }

    private void require(@Nullable String obstacle) throws CannotInjectException {
        if (obstacle != null) {
            throw new CannotInjectException("host " + name() + ": " + obstacle);
        }
    }

    /** What it held has just been killed then, and takes a moment to go. */
    private void removeAtEnd(Path group) throws IOException {
        String directory = SshConnection.quote(group.toString());
        ssh.atEnd("for i in 1 2 3 4 5 6 7 8 9 10; do [ -d " + directory + " ] || break; rmdir " + directory
                + " || sleep 0.1; done");
    }

    @Override
    public synchronized void command(List<String> command) {
        spec = new Spec(spec.name(), command, spec.environment(), spec.directory(), spec.log());
    }

    @Override
    public synchronized String describe() {
        if (pid < 0) {
            return "never started";
        }
        String where = "pid " + pid + " on " + ssh.host().ssh().name();
        if (!isAlive()) {
            return where + " has exited, exit code " + exitCode().orElse(KILLED);
        }
        return where + (isStopped() ? " is stopped" : " runs");
    }

    @Override
    public synchronized void close() throws IOException {
        kill();
        stopStrober();
        forget();
    }

    /** Ends what the node has left behind of its group, and lets the guard know that there is nothing more of it. */
    private void forget() throws IOException {
        if (group > 0) {
            SshConnection.Output ignored = ssh.execute("kill -KILL -- -" + group);
            ssh.forget(group);
            group = -1;
            if (HostClock.isIn(spec.environment())) {
                ignored = ssh.execute(HostClock.sweep(pid));
            }
        }
    }

    private void requireRunning() {
        if (!isAlive()) {
            throw new IllegalStateException("node " + name() + " is not running");
        }
    }

    /** To the whole group: the node, what it has started, and the shell that waits for it. */
    private void signal(String name) throws IOException {
        String ignored = ssh.run("kill -" + name + " -- -" + group);
    }

    /** Whether the process is there, as a shell command; one that nobody has waited for yet is not. */
    private String running() {
        return running(pid);
    }

    private static String running(long pid) {
        return "grep -q '^State:[[:space:]]*[^ZX]' /proc/" + pid + "/status 2>/dev/null";
    }

    /** Whether every thread stands still, as a shell command. */
    private String stopped() {
        return "[ -z \"$(sed 's/.*) //' /proc/" + pid + "/task/*/stat 2>/dev/null | grep -v '^T')\" ]";
    }

    private boolean says(String condition) {
        try {
            return ssh.execute(condition).code() == 0;
        } catch (IOException noAnswer) {
            return false;
        }
    }

    /** Whether the condition holds within that time; the host itself looks, ten times a second. */
    private boolean holds(String condition, Duration patience) throws IOException {
        long looks = Math.max(1, Math.min(patience.toMillis(), PATIENCE.toMillis()) / 100);
        return ssh.execute("i=0; while [ $i -lt " + looks + " ]; do " + condition
                                + " && exit 0; i=$((i+1)); sleep 0.1; done; exit 1")
                        .code()
                == 0;
    }

    private void await(String what, String condition) throws IOException {
        if (!holds(condition, PATIENCE)) {
            throw new IOException("node " + name() + ", pid " + pid + " on its host, did not " + what);
        }
    }
}
