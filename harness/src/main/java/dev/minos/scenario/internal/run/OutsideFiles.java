package dev.minos.scenario.internal.run;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.support.Commands;
import dev.minos.scenario.internal.result.AnomalyText;
import dev.minos.system.internal.host.LocalHosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files outside the data directories that nodes may have written: those in their working directories, and those that they
 * have open or mapped for writing. A file that another visible process has open for writing is not among them.
 *
 * @param names for messages, by the file's real path
 * @param homes the working directories
 */
record OutsideFiles(Map<Path, String> names, List<Path> homes) {
    private static final Pattern SHARED_MAPPING = Pattern.compile("\\S+ .w.s \\S+ \\S+ \\S+ +(/.*)");

    /** To be called while the nodes are paused. */
    static OutsideFiles of(Cluster cluster, List<String> nodes) throws IOException {
        Map<Path, String> names = new TreeMap<>();
        List<Path> exempt = new ArrayList<>(List.of(Path.of("/proc"), Path.of("/sys")));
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
            List<Path> candidates;
            try (Stream<Path> tree = Files.walk(home)) {
                candidates = new ArrayList<>(tree.toList());
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            process.family().forEach(pid -> candidates.addAll(openForWriting(pid)));
            for (Path file : candidates) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.isWritable(file)) {
                    Path shown = file.startsWith(home) ? home.relativize(file) : file;
                    names.putIfAbsent(file, "'" + AnomalyText.plain(shown.toString()) + "' of " + node);
                }
            }
        }
        names.keySet().removeIf(file -> exempt.stream().anyMatch(file::startsWith));
        ProcessHandle.allProcesses()
                .filter(other -> !own.contains(other.pid()))
                .forEach(other -> openForWriting(other.pid()).forEach(names::remove));
        return new OutsideFiles(names, homes);
    }

    /** The permissions of a descriptor's link are those with which it was opened. */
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
            for (String mapping : Files.readAllLines(Path.of("/proc/" + pid + "/maps"))) {
                Matcher shared = SHARED_MAPPING.matcher(mapping);
                if (shared.matches()) {
                    files.add(Path.of(shared.group(1)));
                }
            }
        } catch (IOException | UncheckedIOException ended) {
            // Its working directory is still looked at.
        }
        return files;
    }

    /** Copies the files into the directory, and returns the copy of each. */
    Map<Path, Path> save(Path directory) throws IOException {
        Files.createDirectories(directory);
        Map<Path, Path> copies = new HashMap<>();
        for (Path file : names.keySet()) {
            Path copy = directory.resolve(String.valueOf(copies.size()));
            copy(file, copy);
            copies.put(file, copy);
        }
        return copies;
    }

    /**
     * Undoes what was written since the copies were made, and returns the names of the files that this changed. A file without
     * a copy is known to be new only in a working directory, and is left alone elsewhere.
     *
     * @param standIns receives one for each file outside the working directories; the caller must remove them
     */
    List<String> takeBack(Map<Path, Path> copies, List<StandIn> standIns) throws IOException {
        List<String> changed = new ArrayList<>();
        for (Map.Entry<Path, String> name : names.entrySet()) {
            Path file = name.getKey();
            Path copy = copies.get(file);
            boolean isAtHome = homes.stream().anyMatch(file::startsWith);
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
