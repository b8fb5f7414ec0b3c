package dev.minos.scenario.internal.execute;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.linux.WriteTrap;
import dev.minos.fault.internal.support.Commands;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.system.internal.host.LocalHosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files outside the data directories that nodes may have written. A file that another visible process has open for writing
 * is not among them.
 *
 * @param names for messages, by the file's real path
 * @param homes the working directories
 */
record OutsideFiles(Map<Path, String> names, List<Path> homes) {
    /**
     * Finds the files. The nodes must be paused.
     *
     * @param observed what the nodes were seen to open for writing. That misses io_uring, so their working directories
     *     and their open files count too
     */
    static OutsideFiles of(Cluster cluster, List<String> nodes, Collection<Path> observed) throws IOException {
        Map<Path, String> names = new TreeMap<>();
        List<Path> exempt = new ArrayList<>();
        List<Path> homes = new ArrayList<>();
        Set<Long> own = new HashSet<>();
        for (String node : nodes) {
            NodeProcess process = cluster.process(node);
            Path data = cluster.directory(node).toRealPath();
            Path home = Objects.requireNonNull(data.getParent());
            homes.add(home);
            own.addAll(process.family());
            exempt.addAll(List.of(
                    data,
                    home.resolve(LocalHosts.DISK),
                    home.resolve(process.log().getFileName())));
            List<Path> candidates = new ArrayList<>(EarlierFiles.tree(home));
            process.family().forEach(pid -> candidates.addAll(openForWriting(pid)));
            for (Path file : candidates) {
                names.putIfAbsent(file, quoted(file.startsWith(home) ? home.relativize(file) : file) + " of " + node);
            }
        }
        observed.forEach(file -> names.putIfAbsent(file, quoted(WriteTrap.asSeenByWriter(file))));
        names.keySet().removeIf(file -> exempt.stream().anyMatch(file::startsWith) || !isWritableFile(file));
        ProcessHandle.allProcesses()
                .filter(other -> !own.contains(other.pid()))
                .forEach(other -> openForWriting(other.pid()).forEach(names::remove));
        return new OutsideFiles(names, homes);
    }

    private static String quoted(Path file) {
        return "'" + AnomalyText.plain(file.toString()) + "'";
    }

    static boolean isWritableFile(Path file) {
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.isWritable(file);
    }

    boolean isAtHome(Path file) {
        return homes.stream().anyMatch(file::startsWith);
    }

    /**
     * Returns the files that a process has open for writing. The permissions of a descriptor's link are those with
     * which it was opened.
     */
    private static List<Path> openForWriting(long pid) {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> links = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            for (Path link : links.toList()) {
                try {
                    if (Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE)) {
                        files.add(Files.readSymbolicLink(link));
                    }
                } catch (NoSuchFileException closed) {
                    // A running process has closed this one meanwhile.
                }
            }
        } catch (IOException | UncheckedIOException ended) {
            // The process has ended, but its working directory is still examined.
        }
        files.removeIf(file -> file.startsWith("/proc") || file.startsWith("/sys"));
        return files;
    }

    /**
     * Undoes what was written since the copies were made, and returns the names of the files that this changed. A file without
     * a copy is known to be new only in a working directory, and is left alone elsewhere.
     *
     * @param standIns receives one for each file outside the working directories; the caller must remove them
     */
    List<String> takeBack(EarlierFiles earlier, List<StandIn> standIns) throws IOException {
        List<String> changed = new ArrayList<>();
        for (Map.Entry<Path, String> name : names.entrySet()) {
            Path file = name.getKey();
            Path copy = earlier.copyOf(file);
            boolean isAtHome = isAtHome(file);
            if (copy == null && isAtHome) {
                Files.deleteIfExists(file);
                changed.add(name.getValue());
            } else if (copy != null && Files.exists(file) && Files.mismatch(copy, file) >= 0) {
                if (isAtHome) {
                    copy(copy, file);
                } else {
                    standIns.add(StandIn.place(file, copy));
                }
                changed.add(name.getValue());
            }
        }
        return changed;
    }

    /** Copies a file or a tree. Links, permissions and the holes of sparse files stay as they are. */
    static void copy(Path from, Path to) throws IOException {
        Commands.Result result = Commands.run(List.of(
                "cp",
                "-aT",
                from.toAbsolutePath().toString(),
                to.toAbsolutePath().toString()));
        if (result.code() != 0) {
            throw new IOException(result.complaint());
        }
    }
}
