package dev.minos.scenario.internal.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.disk.VolatileDisk;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.verdict.ClusterFacts.OutsideFile;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.internal.host.LocalHosts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the files that a node on this machine writes beside its simulated disk, where no disk fault reaches them: those that it
 * has open or mapped for writing, those in its working directory, and those behind a link in its data directory.
 *
 * @param data the simulated disk, which lies in the node's working directory
 * @param log what the node prints
 * @param since older files were not written in this run
 */
record OutsideFiles(String node, Path data, Path log, Instant since) {
    /** Of the keys that the final checks and the write-once clients write, whatever the workload. */
    private static final Pattern KEY =
            Pattern.compile(ClientContext.PROBE_PREFIX + "\\d+|" + WriteOnceKeys.PREFIX + "\\d+-\\d+");

    /** One or two may be parts of other words. */
    private static final int LEAST_KEYS = 3;

    private static final Pattern SHARED_MAPPING = Pattern.compile("\\S+ .w.s \\S+ \\S+ \\S+ +(/.*)");
    private static final int MOST_ENTRIES = 2000;
    private static final int DEPTH = 6;
    /** Of each end of a file. A log may have been allocated far beyond its last record. */
    private static final int BYTES_READ = 4 << 20;

    /** Empty for the disks of other machines, whose files are not looked at. */
    static List<OutsideFile> of(Cluster cluster, Instant since) throws IOException {
        List<OutsideFile> files = new ArrayList<>();
        for (String node : cluster.nodes()) {
            if (cluster.disk(node) instanceof VolatileDisk disk) {
                NodeProcess process = cluster.process(node);
                files.addAll(new OutsideFiles(node, disk.directory(), process.log(), since)
                        .find(process.isAlive() ? process.family() : List.of()));
            }
        }
        return files;
    }

    List<OutsideFile> find(List<Long> pids) throws IOException {
        Path disk = data.toRealPath();
        Path home = Objects.requireNonNull(disk.getParent());
        Set<Path> candidates = new TreeSet<>();
        pids.forEach(pid -> candidates.addAll(openForWriting(pid)));
        List<Path> own = List.of(
                disk, home.resolve(LocalHosts.DISK), home.resolve(LocalHosts.CLOCK), home.resolve(log.getFileName()));
        for (Path child : entries(home, 1)) {
            if (!child.equals(home) && !own.contains(child)) {
                candidates.addAll(entries(child, DEPTH));
            }
        }
        candidates.addAll(entries(disk, DEPTH));
        Map<Path, OutsideFile> found = new TreeMap<>();
        for (Path candidate : candidates) {
            try {
                Path file = candidate.toRealPath();
                if (own.stream().noneMatch(file::startsWith) && isWritten(file)) {
                    String name = (file.startsWith(home) ? home.relativize(file) : file).toString();
                    found.put(file, new OutsideFile(node, name, hasKeys(file)));
                }
            } catch (IOException goneMeanwhile) {
                // A temporary file holds nothing that a restart needs.
            }
        }
        return List.copyOf(found.values());
    }

    private boolean isWritten(Path file) throws IOException {
        boolean isOfRuntime = Stream.of("/proc", "/sys").anyMatch(file::startsWith)
                || file.toString().contains("/hsperfdata_");
        return !isOfRuntime
                && Files.isRegularFile(file)
                && Files.size(file) > 0
                && !Files.getLastModifiedTime(file).toInstant().isBefore(since);
    }

    /** The permissions of a descriptor's link are those with which it was opened. */
    private static List<Path> openForWriting(long pid) {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> links = Files.newDirectoryStream(Path.of("/proc/" + pid + "/fd"))) {
            for (Path link : links) {
                if (isWritable(link)) {
                    files.add(link);
                }
            }
            for (String mapping : Files.readAllLines(Path.of("/proc/" + pid + "/maps"))) {
                Matcher shared = SHARED_MAPPING.matcher(mapping);
                if (shared.matches()) {
                    files.add(Path.of(shared.group(1)));
                }
            }
        } catch (IOException | DirectoryIteratorException | InvalidPathException ended) {
            // Its working directory is still looked at.
        }
        return files;
    }

    private static boolean isWritable(Path link) {
        try {
            return Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                    .contains(PosixFilePermission.OWNER_WRITE);
        } catch (IOException closed) {
            return false;
        }
    }

    /** Follows links, and stops at an entry that vanishes or loops. */
    private static List<Path> entries(Path root, int depth) {
        List<Path> entries = new ArrayList<>();
        try (Stream<Path> tree = Files.walk(root, depth, FileVisitOption.FOLLOW_LINKS)) {
            tree.limit(MOST_ENTRIES).forEach(entries::add);
        } catch (IOException | UncheckedIOException changed) {
            // The open files complete the list.
        }
        return entries;
    }

    private static boolean hasKeys(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String start = new String(in.readNBytes(BYTES_READ), ISO_8859_1);
            in.skipNBytes(Math.max(0, Files.size(file) - 2L * BYTES_READ));
            String ends = start + new String(in.readNBytes(BYTES_READ), ISO_8859_1);
            return KEY.matcher(ends)
                            .results()
                            .map(MatchResult::group)
                            .distinct()
                            .limit(LEAST_KEYS)
                            .count()
                    == LEAST_KEYS;
        }
    }
}
