package dev.minos.scenario.internal.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.scenario.internal.result.AnomalyText;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files outside the data directories that nodes may have written: those in their working directories, and those that they
 * have open or mapped for writing.
 *
 * @param names for messages, by the file's real path
 */
record OutsideFiles(Map<Path, String> names) {
    private static final Pattern SHARED_MAPPING = Pattern.compile("\\S+ .w.s \\S+ \\S+ \\S+ +(/.*)");
    /** The cluster is new, so its records are near the start of a file, however large that was allocated. */
    private static final int BYTES_READ = 16 << 20;

    /** To be called while the nodes are paused. */
    static OutsideFiles of(Cluster cluster, List<String> nodes) throws IOException {
        Map<Path, String> names = new TreeMap<>();
        List<Path> exempt = new ArrayList<>(List.of(Path.of("/proc"), Path.of("/sys")));
        for (String node : nodes) {
            NodeProcess process = cluster.process(node);
            Path data = cluster.directory(node).toRealPath();
            Path home = Objects.requireNonNull(data.getParent());
            exempt.addAll(List.of(data, home.resolve(process.log().getFileName())));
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
        return new OutsideFiles(names);
    }

    /** The permissions of a descriptor's link are those with which it was opened. */
    private static List<Path> openForWriting(long pid) {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> links = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            for (Path link : links.toList()) {
                if (Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                        .contains(PosixFilePermission.OWNER_WRITE)) {
                    files.add(Files.readSymbolicLink(link));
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

    /** Changes the last digit of the mark wherever a file has it, and returns the names of those files. */
    List<String> alter(long mark) throws IOException {
        String text = String.valueOf(mark);
        List<String> altered = new ArrayList<>();
        for (Map.Entry<Path, String> name : names.entrySet()) {
            if (!Files.exists(name.getKey())) {
                continue;
            }
            try (RandomAccessFile file = new RandomAccessFile(name.getKey().toFile(), "rw")) {
                byte[] bytes = new byte[(int) Math.min(file.length(), BYTES_READ)];
                file.readFully(bytes);
                String content = new String(bytes, ISO_8859_1);
                for (int at = content.indexOf(text); at >= 0; at = content.indexOf(text, at + 1)) {
                    file.seek(at + text.length() - 1);
                    file.write(text.charAt(text.length() - 1) ^ 1);
                }
                if (content.contains(text)) {
                    altered.add(name.getValue());
                }
            }
        }
        return altered;
    }
}
