package dev.minos.fault.internal.disk.fuse;

import dev.minos.fault.internal.linux.FileProbe;
import dev.minos.fault.internal.linux.SyncTrap;
import dev.minos.fault.internal.support.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings sync(2) and syncfs(2) to the disks, since the kernel does not pass them to FUSE. The state is static because a
 * trap cannot be removed. Safe for use by many threads.
 */
public final class SyncCalls {
    static final String INTERRUPTED = "sync(2) or syncfs(2) amid signals (Minos intercepts both with seccomp, and a"
            + " signal interrupted one on some node; unlike on Linux, it then returns EINTR and syncs nothing, unless the"
            + " handler has SA_RESTART)";
    private static final String ELSEWHERE =
            "syncfs(2) on another file system than that of the node's directory (Minos intercepts the call, and"
                    + " does not sync the data directory for it)";

    private static final Set<WholeDiskSync> DISKS = ConcurrentHashMap.newKeySet();

    private static @Nullable SyncTrap trap;

    private SyncCalls() {}

    /**
     * Applies to the processes that this one starts from now on. Returns why the calls cannot be intercepted here, or
     * null if they are.
     */
    public static synchronized @Nullable String deliverTo(WholeDiskSync disk) {
        try {
            if (trap == null) {
                SyncTrap installed = SyncTrap.install();
                trap = installed;
                Threads.start("minos-disk-sync", () -> serve(installed));
            }
            DISKS.add(disk);
            return null;
        } catch (IOException refused) {
            return refused.getMessage();
        }
    }

    public static void forget(WholeDiskSync disk) {
        DISKS.remove(disk);
    }

    /** Each call has a thread of its own, so that a slow disk delays no other. */
    private static void serve(SyncTrap source) {
        try {
            SyncTrap.Call call = source.next(() -> DISKS.forEach(disk -> disk.unsupported(INTERRUPTED)));
            Threads.start("minos-disk-sync", () -> serve(source));
            source.resume(call, sync(source, call) || call.descriptor() == null ? 0 : Refusal.EIO);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean sync(SyncTrap source, SyncTrap.Call call) {
        boolean succeeded = true;
        for (WholeDiskSync disk : call.descriptor() == null ? ofCaller(call) : ofDescriptor(call)) {
            try {
                succeeded &= disk.perform(source, call);
            } catch (IOException | RuntimeException e) {
                disk.unsupported("a sync(2) or syncfs(2) whose interception failed (" + e + ")");
                succeeded = false;
            }
        }
        return succeeded;
    }

    /**
     * The device identifies the disk under any path, such as that of a bind mount. Without Minos, the data would be on the file
     * system that holds the mount point, so a call on that one syncs the caller's disk too.
     */
    private static List<WholeDiskSync> ofDescriptor(SyncTrap.Call call) {
        try {
            long device = FileProbe.device(Path.of("/proc/" + call.thread() + "/fd/" + call.descriptor()));
            List<WholeDiskSync> disks =
                    DISKS.stream().filter(disk -> disk.device() == device).toList();
            if (!disks.isEmpty()) {
                return disks;
            }
            Map<Boolean, List<WholeDiskSync>> isAround =
                    ofCaller(call).stream().collect(Collectors.partitioningBy(disk -> disk.outerDevice() == device));
            isAround.getOrDefault(false, List.of()).forEach(disk -> disk.unsupported(ELSEWHERE));
            return isAround.getOrDefault(true, List.of());
        } catch (NoSuchFileException notOpen) {
            return List.of();
        } catch (IOException unreadable) {
            return ofCaller(call);
        }
    }

    /**
     * Each node stands for a machine, so sync(2) spares the others' disks. A node's log and working directory lie beside
     * its disk. If they do not identify the caller, all disks are synced, which cannot make a correct store fail. A caller
     * that has been killed syncs nothing.
     */
    private static List<WholeDiskSync> ofCaller(SyncTrap.Call call) {
        List<Path> links = Stream.iterate(
                        ProcessHandle.of(call.thread()), Optional::isPresent, at -> at.flatMap(ProcessHandle::parent))
                .flatMap(Optional::stream)
                .takeWhile(process -> process.pid() != ProcessHandle.current().pid())
                .flatMap(process -> Stream.of("fd/2", "cwd").map(link -> Path.of("/proc/" + process.pid(), link)))
                .toList();
        List<WholeDiskSync> own = DISKS.stream()
                .filter(disk -> links.stream().anyMatch(link -> pointsInto(link, disk.directory.resolveSibling(""))))
                .toList();
        return own.isEmpty() ? List.copyOf(DISKS) : own;
    }

    private static boolean pointsInto(Path link, Path directory) {
        try {
            return Files.readSymbolicLink(link).startsWith(directory);
        } catch (IOException closed) {
            return false;
        }
    }
}
