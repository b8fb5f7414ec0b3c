package dev.minos.scenario.internal.record;

import dev.minos.fault.internal.support.Trees;
import dev.minos.system.internal.host.PrivateDirectory;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;

/** The paths of a run's files. Every statement about the run can be recomputed from these files. */
public record RunDirectory(Path path) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss").withZone(ZoneOffset.UTC);

    /** Creates the new directory {@code root/name/time-seed}, and points {@code root/latest} to it. */
    public static RunDirectory create(Path root, String name, Instant now, long seed) throws IOException {
        Path parent = root.resolve(name);
        Files.createDirectories(parent);
        Path path = made(parent, TIME.format(now) + "-" + Long.toUnsignedString(seed));
        point(root.resolve("latest"), root.relativize(path));
        return new RunDirectory(path);
    }

    /**
     * Creates a directory, with a number appended if the name is taken. Two runs with one seed may begin in the same
     * second.
     */
    private static Path made(Path parent, String name) throws IOException {
        for (int number = 1; ; number++) {
            try {
                return Files.createDirectory(parent.resolve(number == 1 ? name : name + "-" + number));
            } catch (FileAlreadyExistsException e) {
                // Try the next number.
            }
        }
    }

    public Path history() {
        return path.resolve("history.jsonl");
    }

    public Path faults() {
        return path.resolve("faults.jsonl");
    }

    public Path status() {
        return path.resolve("status.jsonl");
    }

    /** Returns the file with the starts, signals and exits of the nodes' processes. */
    public Path processes() {
        return path.resolve("processes.jsonl");
    }

    /** Returns the file with the times of the fsyncs on the nodes' simulated disks. */
    public Path fsyncs() {
        return path.resolve("fsyncs.json");
    }

    public Path links() {
        return path.resolve("links.jsonl");
    }

    public Path run() {
        return path.resolve("run.json");
    }

    /** Returns the file with the scenario as it was run. */
    public Path scenario() {
        return path.resolve("scenario.yaml");
    }

    /** Returns the file with the requests that the healthy cluster served, and the load that it sustained. */
    public Path baseline() {
        return path.resolve("baseline.json");
    }

    /** Returns the copy of the system file, which is absent for other kinds of system. */
    public Path system() {
        return path.resolve("system.yaml");
    }

    /** Returns the file that names the system's factory class, which is absent for other kinds of system. */
    public Path systemClass() {
        return path.resolve("system-class.txt");
    }

    /** Returns the file with the nodes' hosts, which is absent if they ran on this machine. */
    public Path hosts() {
        return path.resolve("hosts.yaml");
    }

    /** Returns the file with the options that named the run's Compose project, one on each line. */
    public Path compose() {
        return path.resolve("compose.txt");
    }

    public Path verdict() {
        return path.resolve("verdict.json");
    }

    public Path suite() {
        return path.resolve("suite.json");
    }

    public Path junit() {
        return path.resolve("junit.xml");
    }

    /**
     * Returns the capture of the packets between the nodes, for Wireshark or tcpdump. It exists only if they were
     * captured.
     */
    public Path packets() {
        return path.resolve("packets.pcap");
    }

    public Path nodes() {
        return path.resolve("nodes");
    }

    /** Deletes the nodes' data and keeps their logs. Call it for a run that ended as expected. */
    public void forgetData() throws IOException {
        if (!Files.isDirectory(nodes())) {
            return;
        }
        PrivateDirectory.discard(path);
        try (Stream<Path> homes = Files.list(nodes())) {
            for (Path home : homes.toList()) {
                // Faults that damage files keep copies beside them.
                for (String name : List.of("data", "data.whole", "data.saved")) {
                    Trees.remove(home.resolve(name));
                }
            }
        }
    }

    /** Deletes a directory with any number of runs, and what their nodes have left in private directories. */
    public static void delete(Path runs) throws IOException {
        PrivateDirectory.discard(runs);
        Trees.remove(runs);
    }

    private static void point(Path link, Path target) throws IOException {
        Path fresh = link.resolveSibling(".latest-" + ProcessHandle.current().pid());
        Files.deleteIfExists(fresh);
        Files.createSymbolicLink(fresh, target);
        AtomicFiles.move(fresh, link);
    }
}
