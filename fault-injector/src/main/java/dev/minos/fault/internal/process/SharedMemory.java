package dev.minos.fault.internal.process;

import dev.minos.fault.ProcessGuard;
import dev.minos.fault.internal.support.Bundled;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.OuterNetwork;
import dev.minos.fault.internal.support.Tools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The /dev/shm and the System V IPC objects of one cluster. They belong to namespaces that a guarded shell keeps alive,
 * so the kernel frees them however the testbed exits. Safe for use by many threads.
 */
public final class SharedMemory {
    private static final String SCRIPT = Bundled.text(SharedMemory.class, "shared-memory.sh");
    private static final List<String> UNSHARE = List.of("unshare", "--mount", "--ipc", "--propagation", "slave");
    private static final List<Way> WAYS = List.of(
            new Way(List.of(), List.of()),
            new Way(List.of("--map-current-user", "--keep-caps"), List.of("--user", "--preserve-credentials")));

    private final Process holder;
    private final Way way;

    /** The further options of unshare and of nsenter. */
    private record Way(List<String> create, List<String> enter) {}

    private SharedMemory(Process holder, Way way) {
        this.holder = holder;
        this.way = way;
    }

    /**
     * It lasts until the guard is closed. Returns null if it is not wanted or the machine does not allow it. Namespaces
     * break sudo and container engines, so by default only a testbed that already runs in namespaces makes more.
     */
    public static @Nullable SharedMemory open(ProcessGuard guard) {
        String setting = System.getenv("MINOS_SHARED_MEMORY");
        boolean isWanted = OuterNetwork.isLeft() ? !"host".equals(setting) : "private".equals(setting);
        if (!isWanted) {
            return null;
        }
        for (Way way : WAYS) {
            try {
                return open(guard, way);
            } catch (IOException refused) {
                // The next way needs fewer privileges.
            }
        }
        return null;
    }

    private static SharedMemory open(ProcessGuard guard, Way way) throws IOException {
        if (OuterNetwork.isLeft()) {
            // The testbed mounts and unmounts the nodes' disks later. Its own mounts are already cut off from the
            // machine's.
            Tools.run(List.of("mount", "-n", "--make-rshared", "/"));
        }
        List<String> command = Commands.concat(Commands.concat(UNSHARE, way.create), List.of("/bin/sh", "-c", SCRIPT));
        Process holder = guard.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD));
        if (holder.inputReader(StandardCharsets.UTF_8).readLine() == null) {
            throw new IOException("cannot mount /dev/shm in a new namespace");
        }
        SharedMemory memory = new SharedMemory(holder, way);
        Tools.run(memory.around(List.of("true")));
        return memory;
    }

    /** Makes all files read-only in these namespaces, except those below a directory. */
    public void confineTo(Path directory) throws IOException {
        String script = Bundled.text(SharedMemory.class, "confine.sh");
        Tools.run(around(List.of(
                "/bin/sh", "-c", script, "confine", directory.toRealPath().toString())));
    }

    /** A command that runs in these namespaces, in the root directory. */
    List<String> around(List<String> command) {
        return Commands.concat(prefix(Path.of("/")), command);
    }

    /** Each program replaces itself with the next. The option --wd of nsenter would open the directory outside. */
    private List<String> prefix(Path directory) {
        List<String> words = new ArrayList<>(
                List.of("nsenter", "--target", Long.toString(holder.pid()), "--mount", "--ipc", "--root"));
        words.addAll(way.enter);
        words.addAll(List.of(path("unshare"), "--wd=" + directory.toAbsolutePath(), "--"));
        return words;
    }

    /** Changes a process so that it starts in these namespaces. */
    public void enter(ProcessBuilder process) {
        List<String> words = prefix(
                process.directory() == null ? Path.of("") : process.directory().toPath());
        // libfaketime creates its shared memory in the first program that loads it.
        String preload = process.environment().remove("LD_PRELOAD");
        if (preload != null) {
            words.addAll(List.of(path("env"), "LD_PRELOAD=" + preload));
        }
        List<String> command = process.command();
        words.add(path(command.get(0)));
        words.addAll(command.subList(1, command.size()));
        process.command(words);
    }

    /** A program is looked up in the testbed's PATH, even if the node has another. */
    private static String path(String program) {
        return program.contains("/")
                ? program
                : Tools.find(program)
                        .map(found -> found.toAbsolutePath().toString())
                        .orElse(program);
    }

    /** The cluster's /dev/shm, as the testbed reaches it. */
    Path directory() {
        return Path.of("/proc/" + holder.pid() + "/root/dev/shm");
    }
}
