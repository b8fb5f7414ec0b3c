package dev.minos.fault.internal.namespace;

import dev.minos.fault.ProcessGuard;
import dev.minos.fault.internal.support.OuterNetwork;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Tools;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The testbed inside namespaces of its own: user (it is root there, without being root), network, mounts and, where the
 * kernel lets it mount /proc, processes. A JVM has many threads and so cannot enter a user namespace itself: the
 * program relaunches itself under {@code unshare} and waits.
 *
 * <pre>
 * if (!NamespaceTestbed.inside()) {
 *     return NamespaceTestbed.relaunch(Main.class, arguments); // the exit code of the inner one
 * }
 * NamespaceNetwork network = NamespaceNetwork.open(...);
 * </pre>
 *
 * <p>Nothing of it has a name outside, so nothing is left behind. If the outer program dies, its guard kills
 * {@code unshare}, the kernel then kills the first process of the inner process namespace, and with that one
 * every process in it; namespaces, interfaces, rules and mounts end with the last process that uses them. Where there
 * is no process namespace, the inner program's own {@link ProcessGuard} kills its nodes.
 */
public final class NamespaceTestbed {

    /** Longer than the inner program takes to heal, stop its nodes and write its verdict. */
    private static final int LINGER_SECONDS = 60;

    /** From the most to the least that a kernel may allow. The last two are for root where user namespaces are off. */
    private static final List<List<String>> WAYS = List.of(
            List.of("--user", "--map-root-user", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"),
            List.of("--user", "--map-root-user", "--net", "--mount"),
            List.of("--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"),
            List.of("--net", "--mount"));

    /**
     * The first process of a namespace inherits every orphan, and a JVM would leave them as zombies. A store that looks
     * for the process in its pid file would then never restart. A shell reaps them while it waits for its command.
     */
    private static final List<String> REAPER =
            List.of("/bin/sh", "-c", "trap : HUP INT QUIT TERM; \"$@\"; exit $?", "minos-init");

    private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

    private NamespaceTestbed() {}

    /** Whether this program has been started by {@link #relaunch}. */
    public static boolean inside() {
        return OuterNetwork.isLeft();
    }

    /**
     * Gives the testbed a /dev/shm of its own, which ends with it: libfaketime leaves files there that are named after
     * processes, and in namespaces of processes pids repeat. It hides all that was there, so call it before any
     * process starts. The clusters of a run do not need it, because each has its own.
     */
    public static void ownSharedMemory() throws IOException {
        if (!inside()) {
            throw new IllegalStateException("outside its namespaces Minos shares /dev/shm with other processes");
        }
        Tools.run(List.of("mount", "-t", "tmpfs", "tmpfs", "/dev/shm"));
    }

    /** Why the testbed cannot be relaunched in namespaces on this machine and what would help; null when it can. */
    public static @Nullable String obstacle() {
        if (inside()) {
            return null;
        }
        for (String tool : List.of("unshare", "nsenter")) {
            if (Tools.find(tool).isEmpty()) {
                return tool + " is missing: apt-get install util-linux";
            }
        }
        return way() != null
                ? null
                : "the kernel refuses user namespaces: check the sysctls user.max_user_namespaces and"
                        + " kernel.apparmor_restrict_unprivileged_userns, or give docker run or podman run"
                        + " --security-opt seccomp=unconfined --security-opt apparmor=unconfined";
    }

    /**
     * Relaunches this program inside the namespaces, waits for it and returns its exit code. A terminating signal is
     * forwarded; this program then exits with the inner one's exit code.
     *
     * @throws IOException also if the inner JVM cannot start
     */
    public static int relaunch(Class<?> main, List<String> arguments) throws IOException {
        ProcessBuilder builder = builder(main, arguments).inheritIO();
        Path marker = Files.createTempFile("minos-starting", "");
        builder.environment().put(InnerMain.MARKER, marker.toString());
        // The JVM runs its hooks at the same time: one of the guard's own would kill what is just being asked to end.
        try (ProcessGuard guard = ProcessGuard.startUnhooked()) {
            Process inner = guard.start(builder);
            Thread hook = new Thread(() -> endAndHalt(inner, guard), "minos-namespace-hook");
            Runtime.getRuntime().addShutdownHook(hook);
            int code = awaitEnd(inner);
            Threads.removeHook(hook);
            if (code == 1 && Files.exists(marker)) {
                throw new IOException("Java could not start Minos inside its namespaces.");
            }
            return code;
        } finally {
            Files.deleteIfExists(marker);
        }
    }

    /** Runs a main class inside new namespaces, and discards its output. It is killed once {@code stopped} is true. */
    public static void runSilently(Class<?> main, List<String> arguments, BooleanSupplier stopped) throws IOException {
        ProcessBuilder builder =
                builder(main, arguments).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try (ProcessGuard guard = ProcessGuard.start()) {
            Process inner = guard.start(builder);
            while (!inner.waitFor(100, TimeUnit.MILLISECONDS)) {
                if (stopped.getAsBoolean()) {
                    inner.destroyForcibly();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while Minos was running in its namespaces", e);
        }
    }

    /** Without the halt the JVM would end with the number of the signal, whatever the inner program has found out. */
    private static void endAndHalt(Process inner, ProcessGuard guard) {
        end(inner);
        guard.close();
        if (!inner.isAlive()) {
            Runtime.getRuntime().halt(inner.exitValue());
        }
    }

    static ProcessBuilder builder(Class<?> main, List<String> arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command(main, arguments));
        builder.environment().put(OuterNetwork.VARIABLE, OuterNetwork.current());
        return builder;
    }

    /** The command line that runs a main class inside, with the options and class path of this JVM. */
    private static List<String> command(Class<?> main, List<String> arguments) throws IOException {
        List<String> way = way();
        if (way == null) {
            throw new IOException(String.valueOf(obstacle()));
        }
        List<String> command = new ArrayList<>(List.of("unshare"));
        command.addAll(way);
        command.addAll(way.contains("--pid") ? REAPER : List.of());
        command.add(Tools.java());
        for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (!option.startsWith("-agentlib:") && !option.startsWith("-javaagent:")) {
                command.add(option);
            }
        }
        // Every testbed is process 2 inside: two would share that file, and the JVM says so on standard output.
        command.addAll(List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:-UsePerfData"));
        if (!command.contains(NATIVE_ACCESS)) {
            command.add(NATIVE_ACCESS);
        }
        command.addAll(
                List.of("-cp", System.getProperty("java.class.path"), InnerMain.class.getName(), main.getName()));
        command.addAll(arguments);
        return List.copyOf(command);
    }

    private static @Nullable List<String> way() {
        for (List<String> way : WAYS) {
            List<String> trial = new ArrayList<>(List.of("unshare"));
            trial.addAll(way);
            trial.add("true");
            try {
                Tools.run(trial);
                return way;
            } catch (IOException refused) {
                // The next way asks for less.
            }
        }
        return null;
    }

    private static int awaitEnd(Process inner) throws IOException {
        try {
            return inner.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            end(inner);
            throw new IOException("interrupted while Minos was running in its namespaces", e);
        }
    }

    /** SIGTERM for the inner JVM. With a process namespace it is the oldest child of the reaper, which passes none on. */
    private static void end(Process inner) {
        inner.children()
                .filter(reaper -> isUnshare(inner.pid()))
                .flatMap(ProcessHandle::children)
                .min(Comparator.comparing(child -> child.info().startInstant().orElse(Instant.MAX)))
                .ifPresentOrElse(ProcessHandle::destroy, inner::destroy);
        try {
            if (!inner.waitFor(LINGER_SECONDS, TimeUnit.SECONDS)) {
                inner.destroyForcibly();
            }
        } catch (InterruptedException e) {
            inner.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isUnshare(long pid) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/comm")).startsWith("unshare");
        } catch (IOException gone) {
            return false;
        }
    }
}
