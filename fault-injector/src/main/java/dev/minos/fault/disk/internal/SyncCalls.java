package dev.minos.fault.disk.internal;

import dev.minos.fault.Disk;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.linux.SyncTrap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
 * process can have only one trap. Safe for use by many threads.
 */
public final class SyncCalls {
    /** By their real paths, which /proc shows. */
    private static final Map<Path, Disk> DISKS = new ConcurrentHashMap<>();

    private static @Nullable SyncTrap trap;

    private SyncCalls() {}

    /** False if the calls cannot be intercepted here. It applies to the processes that this one starts from now on. */
    public static synchronized boolean deliverTo(Disk disk, Path realPath) {
        SyncTrap installed = trap == null ? SyncTrap.install() : null;
        if (installed != null) {
            trap = installed;
            Threads.start("minos-disk-sync", () -> serve(installed));
        }
        DISKS.put(realPath, disk);
        return trap != null;
    }

    public static void forget(Disk disk) {
        DISKS.values().remove(disk);
    }

    /** Each call has a thread of its own, so that a slow disk delays no other. */
    private static void serve(SyncTrap source) {
        try {
            SyncTrap.Call call = source.next();
            Threads.start("minos-disk-sync", () -> serve(source));
            source.resume(call, sync(call));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns an errno, or 0. */
    private static int sync(SyncTrap.Call call) {
        List<Path> lineage = Stream.iterate(
                        ProcessHandle.of(call.thread()), Optional::isPresent, at -> at.flatMap(ProcessHandle::parent))
                .flatMap(Optional::stream)
                .takeWhile(process -> process.pid() != ProcessHandle.current().pid())
                .map(SyncCalls::directory)
                .toList();
        try {
            boolean failed = false;
            for (Map.Entry<Path, Disk> disk : meant(call, lineage)) {
                failed |= !flushMappings(disk.getKey(), lineage);
                disk.getValue().sync();
            }
            return failed ? Refusal.EIO : 0;
        } catch (IOException e) {
            return Refusal.EIO;
        }
    }

    /** Only an fsync makes the kernel hand over mapped pages. DiskObserver says why another process calls it. */
    private static boolean flushMappings(Path disk, List<Path> lineage) throws IOException {
        Set<String> tried = Set.of();
        while (true) {
            Set<String> mapped = Stream.concat(
                            lineage.stream(),
                            ProcessHandle.current().descendants().map(SyncCalls::directory))
                    .distinct()
                    .flatMap(SyncCalls::mappedFiles)
                    .filter(file -> file.startsWith(disk + "/"))
                    .collect(Collectors.toSet());
            if (mapped.isEmpty()
                    || Commands.run(Commands.concat(List.of("sync"), List.copyOf(mapped)))
                                    .code()
                            == 0) {
                return true;
            }
            // A file that was renamed or deleted meanwhile is no I/O error.
            if (!tried.isEmpty() && mapped.containsAll(tried)) {
                return false;
            }
            tried = mapped;
        }
    }

    private static Path directory(ProcessHandle process) {
        return Path.of("/proc/" + process.pid());
    }

    /**
     * Each node stands for a machine, so sync(2) spares the others' disks. A node's log and working directory lie beside
     * its disk. If they do not identify the caller, all disks are synced, which cannot make a correct store fail.
     */
    private static List<Map.Entry<Path, Disk>> meant(SyncTrap.Call call, List<Path> lineage) {
        List<Map.Entry<Path, Disk>> all = List.copyOf(DISKS.entrySet());
        if (call.descriptor() != null) {
            Path file = Path.of("/proc/" + call.thread() + "/fd/" + call.descriptor());
            return all.stream().filter(disk -> pointsInto(file, disk.getKey())).toList();
        }
        List<Map.Entry<Path, Disk>> own = all.stream()
                .filter(disk -> lineage.stream()
                        .flatMap(process -> Stream.of("fd/2", "cwd").map(process::resolve))
                        .anyMatch(link -> pointsInto(link, disk.getKey().resolveSibling(""))))
                .toList();
        return own.isEmpty() ? all : own;
    }

    private static boolean pointsInto(Path link, Path directory) {
        try {
            return Files.readSymbolicLink(link).startsWith(directory);
        } catch (IOException closed) {
            return false;
        }
    }

    private static Stream<String> mappedFiles(Path process) {
        try {
            return new String(Files.readAllBytes(process.resolve("maps")), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains(" rw-s ") && !line.endsWith(" (deleted)"))
                    .map(line -> line.substring(line.indexOf(" /") + 1));
        } catch (IOException exited) {
            return Stream.empty();
        }
    }
}
