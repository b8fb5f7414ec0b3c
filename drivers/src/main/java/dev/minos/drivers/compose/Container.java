package dev.minos.drivers.compose;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Limit;
import dev.minos.fault.Scarcity;
import dev.minos.fault.internal.life.LoggedProcess;
import dev.minos.fault.internal.life.ProcessEvent.Kind;
import dev.minos.fault.internal.life.ProcessLog;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Proc;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.fault.ssh.SshConnection;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A container as a node's process. The engine's {@code start --attach} runs as long as the container: its output is the
 * log, and its exit code the container's. Thread-safe.
 */
final class Container implements LoggedProcess {
    /** The default interval and timeout of a health check. */
    private static final long HEALTH_NANOS = Duration.ofSeconds(30).toNanos();

    private static final Duration HOOK_PATIENCE = Duration.ofMinutes(30);

    private final Project project;
    private final Engine engine;
    private final ProjectLayout.Instance instance;
    private final String container;
    private final Path home;
    private final ContainerNetwork network;
    private final Consumer<Exit> onExit;
    private final Hooks hooks;
    /** The containers that share its network namespace, and so must stop and start with it. */
    private final List<Container> sidecars = new CopyOnWriteArrayList<>();

    private volatile @Nullable Run run;
    private final ProcessLog lives;
    private boolean exists = true;

    /** One execution of the container. */
    private static final class Run {
        final Process attached;
        final ProcessLog.Life life;
        volatile long checkedNanos = System.nanoTime();
        volatile long pid = -1;
        volatile @Nullable String startTime;

        volatile boolean paused;
        /** Whether its {@code post_start} hooks have ended. */
        volatile boolean prepared;

        volatile @Nullable String hookFailure;
        /** Guarded by the run. */
        @Nullable
        SidecarShell shell;

        Run(ProcessLog.Life life, Process attached) {
            this.life = life;
            this.attached = attached;
        }

        /** A sidecar stays in the namespace that it joined, so the next run needs another. */
        synchronized void endShell() {
            if (shell != null) {
                shell.close();
                shell.awaitEnd();
            }
        }

        boolean hasProcess() {
            return startTime != null && Objects.equals(startTime, Proc.startTime(pid));
        }
    }

    Container(
            Project project,
            ProjectLayout.Instance instance,
            Path home,
            ContainerNetwork network,
            Consumer<Exit> onExit) {
        this.project = project;
        this.engine = project.engine();
        this.instance = instance;
        this.container = project.copy().container(instance);
        this.home = home;
        this.network = network;
        this.onExit = onExit;
        this.hooks = new Hooks(project, instance);
        this.lives = new ProcessLog(log());
    }

    void addSidecar(Container sidecar) {
        sidecars.add(sidecar);
    }

    ProjectLayout.Instance instance() {
        return instance;
    }

    @Override
    public String name() {
        return instance.id();
    }

    @Override
    public Path log() {
        return home.resolve("node.log");
    }

    /** Stands for the container's storage, which the engine keeps: it is empty only after a wipe. */
    Path directory() {
        return home.resolve("data");
    }

    @Override
    public synchronized void start() throws IOException {
        if (isAlive()) {
            throw new IllegalStateException(name() + " is already running");
        }
        if (!exists) {
            project.create(Stream.concat(Stream.of(this), sidecars.stream())
                    .map(Container::instance)
                    .toList());
            exists = true;
        }
        Files.writeString(Files.createDirectories(directory()).resolve("container"), container + "\n");
        network.starting(name(), this::launch);
        Run started = Objects.requireNonNull(run);
        // A hook may wait for containers that start later.
        Threads.start("compose-post-start", () -> {
            started.hookFailure = hook(started, "post_start", HOOK_PATIENCE);
            started.prepared = true;
        });
        for (Container sidecar : sidecars) {
            if (sidecar.run != null && !sidecar.endedByItself()) {
                sidecar.restart();
            }
        }
    }

    /** The failure of a hook, unless the container's own end explains it. Once the cluster serves, it is only told. */
    private @Nullable String hook(Run of, String key, Duration patience) {
        String failure = hooks.run(key, patience, home.resolve("hooks.log"));
        if (failure == null
                || project.isClosing()
                || Commands.await(of.attached, Duration.ofSeconds(1), Commands.NEVER)) {
            return null;
        }
        if (project.isServing()) {
            project.warn(failure);
        }
        return failure;
    }

    /** Whether the {@code post_start} hooks have ended; throws if one has failed. */
    boolean isPrepared() throws IOException {
        Run now = run;
        if (now == null || !now.prepared) {
            return false;
        }
        if (now.hookFailure != null) {
            throw new IOException(now.hookFailure);
        }
        return true;
    }

    /** Whether the engine has given up on its health check. */
    boolean isUnhealthy() throws IOException {
        JsonNode state = state();
        return state.path("Running").asBoolean()
                && state.at("/Health/Status").asText().equals("unhealthy");
    }

    private void launch() throws IOException {
        Run started;
        Thread logger;
        // The project is not removed between the check and the start.
        synchronized (project) {
            project.requireOpen();
            Run previous = run;
            ProcessLog.Life life = (previous == null ? lives.new Life() : previous.life).next(exitCode());
            // The engine's own log lines would be taken for the node's.
            started = new Run(
                    life,
                    Commands.builder(engine.command("--log-level=fatal", "start", "--attach", container))
                            .redirectErrorStream(true)
                            .start());
            logger = Threads.start("compose-log", () -> keepLog(started.attached));

            run = started;
            long deadline = System.nanoTime() + Commands.PATIENCE.toNanos();
            while (started.pid <= 0 && !Commands.await(started.attached, Duration.ofMillis(1), Commands.NEVER)) {
                JsonNode state = state();
                if (state.path("Running").asBoolean()) {
                    started.pid = state.path("Pid").asLong();
                    started.startTime = Proc.startTime(started.pid);
                } else if (System.nanoTime() - deadline > 0) {
                    throw new IOException("The container of " + name() + " did not start; see " + log());
                }
            }
        }
        Threads.afterExit(started.attached, () -> {
            int code = started.attached.exitValue();
            Threads.start("compose-sidecar-end", started::endShell);
            boolean ignored = Waiting.until(() -> !logger.isAlive(), Duration.ofSeconds(5));
            onExit.accept(new Exit(name(), started.pid, code, started.life.exited(code)));
        });
    }

    /** Entrypoints often print their settings, and a run's files are meant to be shared. */
    private void keepLog(Process attached) {
        try (PrintStream log = new PrintStream(new FileOutputStream(log().toFile(), true), true, UTF_8)) {
            attached.inputReader(UTF_8).lines().map(project.layout()::masked).forEach(log::println);
        } catch (IOException | UncheckedIOException e) {
            // The run's directory is gone, or the attachment was ended.
        }
    }

    private JsonNode state() throws IOException {
        return engine.inspect("container", container).path("State");
    }

    /** Runs a command in the container's network namespace. The rules that it leaves there outlive the sidecar. */
    SshConnection.Output inNetwork(String command) throws IOException {
        Run now = run;
        try {
            return shell(Objects.requireNonNull(now)).execute(command, Commands.PATIENCE);
        } catch (IOException e) {
            // The caller asks next whether the container has exited, which the engine's client learns a little later.
            boolean ignored = Waiting.until(() -> !isAlive(), Duration.ofSeconds(2));
            throw new IOException("container " + instance.name() + ": " + e.getMessage(), e);
        }
    }

    private SidecarShell shell(Run now) throws IOException {
        synchronized (now) {
            if (now.shell != null && now.shell.isOpen()) {
                return now.shell;
            }
            project.requireOpen();
            if (!now.attached.isAlive()) {
                throw new IOException("is not running");
            }
            SidecarShell shell = new SidecarShell(Commands.concat(
                    engine.cli(),
                    project.sidecars()
                            .bash("--interactive", "--network=container:" + container, "--cap-add=NET_ADMIN")));
            now.shell = shell;
            // Peers filter by this address, so with any other a partition would miss the container.
            String address = project.subnet().address(name()).getHostAddress();
            if (shell.execute("grep -qwF " + address + " /proc/net/fib_trie", Commands.PATIENCE)
                            .code()
                    != 0) {
                shell.close();
                throw new IOException("does not have the address " + address);
            }
            return shell;
        }
    }

    /** Whether the engine's client has ended while the container runs on. */
    boolean isDetached() {
        Run now = run;
        return now != null
                && !now.attached.isAlive()
                && !now.life.isSignalled()
                && !Waiting.until(() -> !now.hasProcess(), Duration.ofSeconds(2));
    }

    /** How long its start period and the next health check may take. */
    long healthDelayNanos() throws IOException {
        JsonNode settings = engine.inspect("container", container).at("/Config/Healthcheck");
        return settings.path("StartPeriod").asLong() + settings.path("Interval").asLong(HEALTH_NANOS);
    }

    /** What the engine says. Podman checks only under systemd, so there Minos runs the check when it is due. */
    boolean isHealthy() throws IOException {
        JsonNode inspected = engine.inspect("container", container);
        JsonNode settings = inspected.at("/Config/Healthcheck");
        List<String> test = Service.texts(settings.path("Test"));
        if (test.size() < 2) {
            throw project.layout()
                    .file()
                    .mistake(
                            instance.service().name(),
                            "must be healthy before another one starts, but has no health check.");
        }
        Run now = Objects.requireNonNull(run);
        if (!engine.cli().contains("podman")
                || System.nanoTime() - now.checkedNanos
                        < settings.path("Interval").asLong(HEALTH_NANOS)) {
            return inspected.at("/State/Health/Status").asText().equals("healthy");
        }
        List<String> words = test.subList(1, test.size());
        // podman-compose turns every check into shell text, which an image without a shell cannot run.
        List<String> declared = Service.texts(instance.service().json().at("/healthcheck/test"));
        List<String> check = declared.size() > 1 && declared.get(0).equals("CMD")
                ? declared.stream().skip(1).map(project.subnet()::rewrite).toList()
                : test.get(0).equals("CMD") ? words : List.of("/bin/sh", "-c", String.join(" ", words));
        Duration timeout = Duration.ofNanos(settings.path("Timeout").asLong(HEALTH_NANOS));
        ProcessBuilder exec = Commands.builder(Commands.concat(engine.command("exec", container), check));
        Commands.Result result = Commands.attempt(exec, timeout, project::isClosing, pid -> {});
        now.checkedNanos = System.nanoTime();
        return result != null && result.code() == 0;
    }

    @Override
    public void kill() throws IOException {
        int ignored = stop(Duration.ZERO);
    }

    /** The engine replaces SIGTERM with the stop signal of the service or its image. */
    @Override
    public GracefulStop gracefulStop() {
        return GracefulStop.bySigterm(instance.service().stopGracePeriod());
    }

    @Override
    public synchronized int stop(Duration patience) throws IOException {
        Run now = run;
        if (now == null || !now.attached.isAlive()) {
            return exitCode().orElse(-1);
        }
        now.life.signal(patience.isZero() ? Kind.SIGKILL : Kind.SIGTERM);
        if (!patience.isZero()) {
            resume();
            String ignored = hook(now, "pre_stop", patience);
        }
        String seconds = Long.toString(patience.plusMillis(999).toSeconds());
        network.stopping(() -> {
            // These fail if it has just exited, which the wait below decides.
            Commands.Result result = patience.isZero()
                    ? engine.attempt("kill", container)
                    : Commands.run(
                            engine.command("stop", "-t", seconds, container),
                            patience.plus(Commands.PATIENCE),
                            Commands.NEVER);
            if (now.paused && now.hasProcess()) {
                engine.attempt("unpause", container);
                engine.attempt("kill", container);
            }
            if (!Commands.await(now.attached, Commands.PATIENCE, Commands.NEVER)) {
                throw new IOException("The container of " + name() + " did not stop: " + result.complaint());
            }
        });
        for (Container sidecar : sidecars) {
            sidecar.kill();
        }
        return now.attached.exitValue();
    }

    @Override
    public synchronized void pause() throws IOException {
        Run now = run;
        if (now != null && isAlive() && !now.paused) {
            engine.run("pause", container);
            now.paused = true;
        }
    }

    @Override
    public synchronized void resume() throws IOException {
        Run now = run;
        if (now != null && isPaused()) {
            engine.run("unpause", container);
            now.paused = false;
        }
    }

    @Override
    public synchronized void wiped() {
        try {
            if (exists) {
                kill();
                for (Container sidecar : sidecars) {
                    sidecar.kill();
                }
                // Podman keeps a container whose namespace is still shared.
                Stream.ofNullable(run).forEach(Run::endShell);
                project.wipe(
                        instance, sidecars.stream().map(Container::instance).toList());
                exists = false;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    @Override
    public boolean isAlive() {
        Run now = run;
        return now != null && now.attached.isAlive();
    }

    @Override
    public boolean isPaused() {
        Run now = run;
        return now != null && now.paused && now.attached.isAlive();
    }

    @Override
    public boolean isStopped() {
        return status().equals("paused");
    }

    @Override
    public boolean mayRun() {
        return status().equals("running");
    }

    private String status() {
        try {
            return state().path("Status").asText();
        } catch (IOException e) {
            return "not known to the engine";
        }
    }

    @Override
    public ProcessLog lives() {
        return lives;
    }

    @Override
    public boolean wasEnded() {
        Run now = run;
        return now != null && now.life.wasEnded();
    }

    @Override
    public boolean endedByItself() {
        Run now = run;
        return now != null && !now.attached.isAlive() && !now.life.isSignalled();
    }

    @Override
    public long pid() {
        Run now = run;
        return now == null ? -1 : now.pid;
    }

    @Override
    public OptionalInt exitCode() {
        Run now = run;
        return now == null || now.attached.isAlive() ? OptionalInt.empty() : OptionalInt.of(now.attached.exitValue());
    }

    @Override
    public List<Long> family() {
        return ProcessHandle.of(pid()).filter(any -> isAlive()).stream()
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .map(ProcessHandle::pid)
                .toList();
    }

    @Override
    public long cpuTicks() {
        return ProcessHandle.of(pid())
                .filter(any -> isAlive())
                .flatMap(process -> process.info().totalCpuDuration())
                .map(time -> time.toMillis() / 10)
                .orElse(-1L);
    }

    @Override
    public String describe() {
        OptionalInt code = exitCode();
        return "container " + instance.name() + " (pid " + pid() + ") is " + status()
                + (code.isPresent() ? ", exit code " + code.getAsInt() : "");
    }

    @Override
    public void strobe(Duration running, Duration stand) throws IOException {
        throw new IOException("strobe " + ContainerFaults.UNAVAILABLE);
    }

    @Override
    public void endStrobe() {}

    @Override
    public boolean isStrobed() {
        return false;
    }

    @Override
    public void command(List<String> command) {
        throw new UnsupportedOperationException("the Compose file gives a container's command");
    }

    @Override
    public Limit limit(Scarcity scarcity) throws CannotInjectException {
        throw new CannotInjectException("a resource limit " + ContainerFaults.UNAVAILABLE);
    }

    @Override
    public void close() throws IOException {
        kill();
    }
}
