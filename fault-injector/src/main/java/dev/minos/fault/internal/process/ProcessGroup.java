package dev.minos.fault.internal.process;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Limit;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.Scarcity;
import dev.minos.fault.internal.life.ExitRule;
import dev.minos.fault.internal.life.LoggedProcess;
import dev.minos.fault.internal.life.ProcessEvent.Kind;
import dev.minos.fault.internal.life.ProcessLog;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.fault.internal.support.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A node of one or more processes, made anew for each start. Faults hit all of them; when one exits by itself the others
 * are killed, and the node has exited with that code. The first process gives the node its pid. Thread-safe.
 */
public final class ProcessGroup implements LoggedProcess {
    /** Begins the line in the log that names the process which exited. */
    public static final String NOTE = "minos: the process ";

    private final String name;
    private final Path log;
    private final Starter starter;
    private final Consumer<Exit> onExit;

    private final ProcessLog lives;
    private volatile Start last;
    private volatile boolean isFresh = true;

    /** Says what a start consists of. */
    public interface Starter {
        /**
         * The processes by name, not started yet, the main one first.
         *
         * @param isFresh whether this is the first start, or the first after a wipe
         */
        Map<String, NodeProcess> processes(boolean isFresh, Consumer<Exit> onExit) throws IOException;

        /** The signal is for the main process; the others get SIGTERM. */
        GracefulStop gracefulStop();
    }

    /** The processes of one start. */
    private final class Start {
        /** Those that have been started. */
        volatile List<NodeProcess> members = List.of();

        volatile List<String> names = List.of();
        /** The first exit that was not caused from here. */
        final AtomicReference<@Nullable Exit> spontaneous = new AtomicReference<>();

        volatile boolean isEnding;
        volatile ProcessLog.Life life = lives.new Life();

        void exited(Exit exit) {
            if (isEnding || !spontaneous.compareAndSet(null, exit)) {
                return;
            }
            life.exited(exit.code());
            if (members.size() == 1) {
                tell(exit);
                return;
            }
            // A remote process reports its exit under its own lock, which a fault may be waiting for with this one.
            Threads.start("minos-reaper-" + name, () -> reap(exit));
        }

        private void reap(Exit exit) {
            synchronized (ProcessGroup.this) {
                try {
                    ForEach.forEach(members, NodeProcess::kill);
                    for (int i = 0; i < members.size(); i++) {
                        if (members.get(i).pid() == exit.pid() && i > 0) {
                            String line = NOTE + "'" + names.get(i) + "' exited with exit code " + exit.code();
                            Files.writeString(log, line + "\n", StandardOpenOption.APPEND);
                        }
                    }
                } catch (IOException e) {
                    // The crash is reported all the same, and the guard ends what is left.
                }
            }
            tell(exit);
        }

        private void tell(Exit exit) {
            long pid = members.isEmpty() ? exit.pid() : members.get(0).pid();
            onExit.accept(new Exit(name, pid, exit.code(), life.exited(exit.code())));
        }
    }

    /** {@code onExit} hears of the exits that were not caused from here, and of a crash during a stop. */
    public ProcessGroup(String name, Path log, Starter starter, Consumer<Exit> onExit) {
        this.name = name;
        this.log = log;
        this.starter = starter;
        this.onExit = onExit;
        this.lives = new ProcessLog(log, this::updateLog);
        this.last = new Start();
    }

    private void updateLog() {
        last.members.forEach(member -> member.lives().updateLog());
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Path log() {
        return log;
    }

    @Override
    public synchronized void start() throws IOException {
        if (isAlive()) {
            throw new IllegalStateException("node " + name + " is already running, as " + pid());
        }
        OptionalInt previous = exitCode();
        ForEach.forEach(last.members, NodeProcess::close);
        Start next = new Start();
        Map<String, NodeProcess> processes = starter.processes(isFresh, next::exited);
        isFresh = false;
        next.names = List.copyOf(processes.keySet());
        next.life = last.life.next(previous);
        List<NodeProcess> started = new ArrayList<>();
        try {
            for (NodeProcess process : processes.values()) {
                process.start();
                started.add(process);
            }
        } catch (IOException e) {
            next.isEnding = true;
            ForEach.forEach(started, NodeProcess::kill);
            throw e;
        }
        last = next;
        next.members = List.copyOf(started);
    }

    @Override
    public synchronized void kill() throws IOException {
        boolean wasAlive = isAlive();
        if (wasAlive) {
            last.isEnding = true;
            last.life.signal(Kind.SIGKILL);
        }
        ForEach.forEach(last.members, NodeProcess::kill);
        if (wasAlive) {
            recordEnd();
        }
    }

    @Override
    public synchronized int stop(Duration patience) throws IOException {
        boolean ignored = stopGracefully(GracefulStop.bySigterm(patience));
        return exitCode().orElse(GracefulStop.KILLED);
    }

    @Override
    public synchronized boolean stopGracefully(GracefulStop how) throws IOException {
        NodeProcess main = running();
        last.isEnding = true;
        last.life.signal(Kind.SIGTERM);
        AtomicBoolean isGraceful = new AtomicBoolean(main.stopGracefully(how));
        ForEach.forEach(last.members, member -> {
            if (member.isAlive() && !member.stopGracefully(GracefulStop.bySigterm(how.within()))) {
                isGraceful.set(false);
            }
        });
        recordEnd();
        return isGraceful.get();
    }

    @Override
    public GracefulStop gracefulStop() {
        return starter.gracefulStop();
    }

    /** The exit of any process by a fatal signal counts as that of the node. */
    private void recordEnd() {
        last.members.stream()
                .flatMap(member -> member.exitCode().stream().boxed())
                .max(Comparator.comparing(ExitRule::isFatal))
                .filter(code -> !last.life.exited(code) && last.spontaneous.get() == null)
                .ifPresent(code -> onExit.accept(new Exit(name, pid(), code, false)));
    }

    @Override
    public synchronized void pause() throws IOException {
        running();
        ForEach.forEach(last.members, NodeProcess::pause);
    }

    @Override
    public synchronized void resume() throws IOException {
        running();
        ForEach.forEach(last.members, NodeProcess::resume);
    }

    @Override
    public synchronized void strobe(Duration run, Duration stand) throws IOException {
        running();
        ForEach.forEach(last.members, member -> member.strobe(run, stand));
    }

    @Override
    public synchronized void endStrobe() throws IOException {
        running();
        ForEach.forEach(last.members, NodeProcess::endStrobe);
    }

    private NodeProcess running() {
        if (!isAlive()) {
            throw new IllegalStateException("node " + name + " is not running");
        }
        return last.members.get(0);
    }

    @Override
    public boolean isStrobed() {
        return last.members.stream().anyMatch(NodeProcess::isStrobed);
    }

    @Override
    public boolean isAlive() {
        List<NodeProcess> members = last.members;
        return !members.isEmpty() && members.stream().allMatch(NodeProcess::isAlive);
    }

    @Override
    public boolean isPaused() {
        return last.members.stream().anyMatch(NodeProcess::isPaused);
    }

    /** The processes of a strobe do not stop in step, so the main one stands for all. */
    @Override
    public boolean isStopped() {
        List<NodeProcess> members = last.members;
        return !members.isEmpty()
                && (isStrobed() ? members.get(0).isStopped() : members.stream().allMatch(NodeProcess::isStopped));
    }

    @Override
    public boolean mayRun() {
        return isAlive() && last.members.stream().allMatch(NodeProcess::mayRun);
    }

    @Override
    public ProcessLog lives() {
        return lives;
    }

    @Override
    public void wiped() {
        isFresh = true;
    }

    @Override
    public boolean wasEnded() {
        return last.life.wasEnded();
    }

    @Override
    public boolean endedByItself() {
        Start start = last;
        return !start.members.isEmpty() && !isAlive() && !start.isEnding;
    }

    @Override
    public long pid() {
        List<NodeProcess> members = last.members;
        if (members.isEmpty()) {
            throw new IllegalStateException("node " + name + " has not been started");
        }
        return members.get(0).pid();
    }

    @Override
    public OptionalInt exitCode() {
        Start start = last;
        Exit first = start.spontaneous.get();
        if (first != null) {
            return OptionalInt.of(first.code());
        }
        return start.members.stream()
                .map(NodeProcess::exitCode)
                .filter(OptionalInt::isPresent)
                .findFirst()
                .orElse(OptionalInt.empty());
    }

    @Override
    public void command(List<String> command) {
        throw new UnsupportedOperationException("the system file decides how node " + name + " starts");
    }

    @Override
    public List<Long> family() throws IOException {
        List<Long> family = new ArrayList<>();
        for (NodeProcess member : last.members) {
            family.addAll(member.family());
        }
        return family;
    }

    @Override
    public long cpuTicks() {
        return isAlive() ? last.members.get(0).cpuTicks() : -1;
    }

    /** Each process gets the limit for itself. */
    @Override
    public Limit limit(Scarcity scarcity) throws IOException, CannotInjectException {
        List<Limit> limits = new ArrayList<>();
        for (NodeProcess member : last.members) {
            limits.add(member.limit(scarcity));
        }
        return limits.size() == 1 ? limits.get(0) : new JointLimit(limits);
    }

    @Override
    public String describe() {
        List<NodeProcess> members = last.members;
        return members.isEmpty()
                ? "never started"
                : members.stream().map(NodeProcess::describe).collect(Collectors.joining(", "));
    }

    @Override
    public synchronized void close() throws IOException {
        kill();
        ForEach.forEach(last.members, NodeProcess::close);
    }
}
