package dev.minos.fault.disk.internal;

import dev.minos.fault.Disk;
import dev.minos.fault.internal.support.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Looks at a disk as any process does, and from another process than the testbed's. A process that waits for an answer of a
 * file system cannot be killed before it comes; one that would have to give that answer itself would never end.
 */
public final class DiskObserver {
    private static final String TRY = """
            export LC_ALL=C
            try() { said=$("$@" 2>&1); echo "$?" $said; }
            """;
    private static final String WRITE_AND_READ = """
            try dd if=/dev/zero of="$0" bs=4096 count=1 conv=notrunc,nocreat status=none
            try dd if="$0" of=/dev/null bs=4096 count=1 status=none""";
    private static final String FSYNC = "try sync \"$0\"";
    private static final String SIZES = "find \"$0\" -type f -printf '%s %P\\0'";
    private static final String SUM = "head -c " + Content.SUMMED_BYTES + " \"$0\" | md5sum";

    /** A slow fsync may be given any delay, and a disk may hold much. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final int EIO = 5;
    private static final int ENOSPC = 28;

    private DiskObserver() {}

    /** What a write, a read and an fsync of the file meet. */
    public static Disk.Look look(Path file) throws IOException {
        List<String> writeAndRead = tried(WRITE_AND_READ, file);
        long begin = System.nanoTime();
        List<String> fsync = tried(FSYNC, file);
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        return new Disk.Look(errno(writeAndRead.get(0)), errno(writeAndRead.get(1)), errno(fsync.get(0)), took);
    }

    /** A line for each of the commands: its exit code and its message. */
    private static List<String> tried(String commands, Path file) throws IOException {
        String said = shell(TRY + commands, file);
        List<String> lines = said.lines().toList();
        if (lines.size() != commands.lines().count()) {
            throw new IOException(file + " cannot be probed: " + said);
        }
        return lines;
    }

    private static String shell(String script, Path path) throws IOException {
        Commands.Result result = Commands.runPiped(List.of("/bin/sh", "-c", script, path.toString()), PATIENCE);
        if (result.code() != 0) {
            throw new IOException(path + " cannot be read: " + result.complaint());
        }
        return result.out();
    }

    private static int errno(String line) throws IOException {
        if (line.startsWith("0")) {
            return 0;
        }
        if (line.endsWith("Input/output error")) {
            return EIO;
        }
        if (line.endsWith("No space left on device")) {
            return ENOSPC;
        }
        throw new IOException("cannot probe the disk: " + line);
    }

    /** The size of each file under the directory, by its path there. */
    public static SortedMap<String, Long> sizes(Path directory) throws IOException {
        SortedMap<String, Long> sizes = new TreeMap<>();
        for (String line : shell(SIZES, directory).split("\0", -1)) {
            if (!line.isBlank()) {
                String[] parts = line.split(" ", 2);
                sizes.put(parts[1], Long.valueOf(parts[0]));
            }
        }
        return sizes;
    }

    /** See {@link Content#checksum}. */
    public static String checksum(Path file) throws IOException {
        return shell(SUM, file).split(" ", 2)[0];
    }
}
