package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Private stand-ins for the host paths that a project could write: a data directory starts empty, and anything else is
 * copied. The originals are only read. One thread at a time uses it.
 */
final class HostFiles {
    private static final long MAX_COPY_BYTES = 256 << 20;
    private static final long MAX_TEXT_BYTES = 1 << 20;
    private static final int MAX_FILES = 20_000;
    private static final int MAX_SEARCHED_FILES = 100;
    private static final Pattern DATA =
            Pattern.compile("(?i)/var/lib/.*|.*/[^/]*(data|datalog|storage|wal|logs?)[-_]?\\d*/?|(/bitnami)?/data/.*");
    /** Files of a store, as opposed to programs, keys and configuration. */
    private static final Pattern STORED = Pattern.compile(
            ".*\\.(wal|snap|rdb|aof|sst|db|wt|ibd|sqlite)|db|nodes[-_\\d]*\\.conf|PG_VERSION|raft-meta|(log|snapshot)\\.[0-9a-f]+");

    private static final Pattern PROGRAM =
            Pattern.compile(".*\\.(sh|py|rb|pl|php|lua|[cm]?js|ts|go|rs|java|jar|exs?)|(Docker|Container|Make)file");

    private final ProjectLayout layout;
    private final Path directory;
    private final UnaryOperator<String> rewrite;
    /** By original; none lies within another. */
    private final Map<Path, Path> copies = new LinkedHashMap<>();

    /** The originals whose copies lack their modes, children first: a mode may forbid further writes. */
    private final SortedSet<Path> copied = new TreeSet<>(Comparator.reverseOrder());

    /** The files that must still be given to another user, each with its {@code UID:GID}. */
    final Map<Path, String> owners = new LinkedHashMap<>();

    private final List<String> notes = new ArrayList<>();

    /** @param rewrite applied to text files; null if no text changes */
    HostFiles(ProjectLayout layout, Path directory, @Nullable UnaryOperator<String> rewrite) throws IOException {
        this.layout = layout;
        this.directory = directory;
        this.rewrite = rewrite == null ? UnaryOperator.identity() : rewrite;
        SortedSet<Path> sources = new TreeSet<>();
        for (ObjectNode mount : binds().toList()) {
            Path source = source(mount);
            // The engine would create a missing one.
            if (!source.startsWith("/dev")
                    && (!mount.path("read_only").asBoolean()
                            || !Files.exists(source)
                            || (rewrite != null && changes(source)))) {
                sources.add(source);
            }
        }
        for (Path source : sources) {
            if (copies.keySet().stream().noneMatch(source::startsWith)) {
                Path copy = this.directory.resolve("mount" + copies.size());
                copies.put(source, copy);
                fill(source);
                String without = files(source).stream()
                        .filter(HostFiles::isStored)
                        .findFirst()
                        .map(file -> " without stored data such as " + source.relativize(file))
                        .orElse("");
                List<Path> kept = isData(source)
                        ? named(source).stream().map(source::relativize).toList()
                        : List.of();
                String emptied = kept.isEmpty() ? "an empty directory" : "a directory with only " + kept;
                notes.add(source + " is replaced by " + (isData(source) ? emptied : "a copy" + without));
            }
        }
        for (Path source : binds().map(HostFiles::source).toList()) {
            if (!Files.exists(standIn(source), LinkOption.NOFOLLOW_LINKS)) {
                fill(source);
            }
        }
        settle();
    }

    private Stream<ObjectNode> binds() {
        return layout.file().services().stream()
                .flatMap(service -> service.mounts().stream())
                .filter(mount -> mount.path("type").asText().equals("bind"));
    }

    private static Path source(ObjectNode mount) {
        return Path.of(mount.path("source").asText());
    }

    /** The path to mount instead; the same if it needs no stand-in. */
    Path standIn(Path source) {
        return copies.entrySet().stream()
                .filter(entry -> source.startsWith(entry.getKey()))
                .map(entry -> entry.getValue().resolve(entry.getKey().relativize(source)))
                .findFirst()
                .orElse(source);
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    static boolean isDataPath(String target) {
        return DATA.matcher(target).matches();
    }

    private boolean isData(Path source) throws IOException {
        if (!Files.isDirectory(source)) {
            return !Files.exists(source);
        }
        List<ObjectNode> writable = binds().filter(mount ->
                        source(mount).equals(source) && !mount.path("read_only").asBoolean())
                .toList();
        if (writable.stream().anyMatch(mount -> isDataPath(mount.path("target").asText()))) {
            return true;
        }
        if (writable.isEmpty() || isSourceTree(source)) {
            return false;
        }
        // A directory that only a container's user can read was written by a container.
        List<Path> files = files(source);
        return !Files.isReadable(source)
                || (files.stream().anyMatch(HostFiles::isStored)
                        && files.stream().noneMatch(file -> is(PROGRAM, file)));
    }

    private boolean isSourceTree(Path source) {
        return layout.file().file().toAbsolutePath().normalize().startsWith(source);
    }

    private static boolean isStored(Path file) {
        return is(STORED, file);
    }

    private static boolean is(Pattern kind, Path file) {
        return kind.matcher(String.valueOf(file.getFileName())).matches() && !Files.isDirectory(file);
    }

    /** Puts a stand-in back as it was at the start. */
    void reset(Path source, ForEach.Work<Path> empty) throws IOException {
        requireNoLink(standIn(source));
        if (Files.isDirectory(standIn(source), LinkOption.NOFOLLOW_LINKS)
                && standIn(source).startsWith(directory)) {
            empty.on(standIn(source));
        }
        fill(source);
        settle();
    }

    private void fill(Path source) throws IOException {
        requireNoLink(standIn(source));
        boolean isData = isData(source);
        copy(source, true);
        long bytes = 0;
        List<Path> files = isData ? named(source) : files(source);
        for (Path file : files) {
            if (!isStored(file)) {
                bytes += Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) ? Files.size(file) : 0;
                if (bytes > MAX_COPY_BYTES || files.size() == MAX_FILES) {
                    throw new SystemFileException(layout.file().file() + ": " + source
                            + " is mounted writable and is too large to copy. Mount it with ':ro', or use a volume.");
                }
                copy(file, false);
            }
        }
    }

    /** A link in a copy may lead back to the user's files, and the engine would follow it. */
    private void requireNoLink(Path copy) throws IOException {
        for (Path part = copy;
                part != null && part.startsWith(directory) && !part.equals(directory);
                part = part.getParent()) {
            if (Files.isSymbolicLink(part)) {
                throw new SystemFileException(layout.file().file() + ": A mount leads through the link '"
                        + part.getFileName() + "' inside another mount. Mount the link's target instead.");
            }
        }
    }

    /** The configuration in a data directory: the files that a service's command or variables name, or such a file does. */
    private List<Path> named(Path source) throws IOException {
        List<Path> files = Roles.where(files(source), file -> Files.isRegularFile(file) && !isStored(file));
        Set<Path> named = new TreeSet<>();
        for (Service service : layout.file().services()) {
            for (ObjectNode mount :
                    Roles.where(service.mounts(), one -> source(one).equals(source))) {
                Path target = Path.of(mount.path("target").asText());
                List<String> texts =
                        new ArrayList<>(List.of(layout.roles.part(service).startup().own));
                for (int i = 0; i < texts.size(); i++) {
                    // A relative path may start in any working directory.
                    List<Path> paths = Stream.of(texts.get(i).split("(?m)^\\s*#.*|\\becho [^;&|>\\n]*|[^\\w./-]"))
                            .map(word -> Path.of(word.replaceFirst("^(\\.\\./)+", ""))
                                    .normalize())
                            .distinct()
                            .toList();
                    for (Path file : files) {
                        if (Roles.any(paths, target.resolve(source.relativize(file))::endsWith) && named.add(file)) {
                            texts.add(text(file));
                        }
                    }
                }
            }
        }
        return List.copyOf(named);
    }

    private void copy(Path original, boolean isMounted) throws IOException {
        Path copy = standIn(original);
        if (!copy.startsWith(directory)) {
            return;
        }
        if (!Files.exists(Objects.requireNonNull(copy.getParent()))) {
            copy(Objects.requireNonNull(original.getParent()), true);
        }
        if (!isMounted && Files.isSymbolicLink(original)) {
            Files.createSymbolicLink(copy, Files.readSymbolicLink(original));
            if (binds().anyMatch(mount -> source(mount).startsWith(original))) {
                requireNoLink(copy);
            }
            return;
        }
        if (Files.isRegularFile(original)) {
            if (!Files.isReadable(original)) {
                throw new SystemFileException(layout.file().file() + ": " + original
                        + " is mounted writable, and this user may not read it to make a copy. Mount it with ':ro'.");
            }
            Files.copy(original, copy, StandardCopyOption.REPLACE_EXISTING);
            if (changes(original)) {
                Files.delete(copy);
                Files.writeString(copy, rewrite.apply(text(original)), StandardCharsets.ISO_8859_1);
            }
        } else if (Files.isDirectory(original) || isMounted) {
            Files.createDirectories(copy);
        } else {
            return;
        }
        copied.add(original);
    }

    private void settle() throws IOException {
        for (Path original : copied) {
            imitate(original, standIn(original));
        }
        copied.clear();
    }

    /** Gives a copy the mode and owner of its original, or those with which the engine creates a missing directory. */
    void imitate(Path original, Path copy) throws IOException {
        boolean exists = Files.exists(original);
        String owner = exists ? owner(original) : "0:0";
        if (!owner.equals(owner(copy))) {
            owners.put(copy, owner);
        }
        Files.setAttribute(copy, "unix:mode", exists ? Files.getAttribute(original, "unix:mode") : 0755);
    }

    static String owner(Path file) throws IOException {
        return Files.getAttribute(file, "unix:uid") + ":" + Files.getAttribute(file, "unix:gid");
    }

    private boolean changes(Path source) throws IOException {
        for (Path file : Files.isDirectory(source) ? files(source) : List.of(source)) {
            String text = text(file);
            if (!text.equals(rewrite.apply(text))) {
                return true;
            }
        }
        return false;
    }

    /** The start scripts and configuration that a service mounts, to search in. */
    static String mountedText(Service service) {
        StringBuilder text = new StringBuilder();
        for (ObjectNode mount : service.mounts()) {
            if (mount.path("type").asText().equals("bind")
                    && !isDataPath(mount.path("target").asText())) {
                List<Path> files = Files.isDirectory(source(mount)) ? files(source(mount)) : List.of(source(mount));
                for (Path file : files.subList(0, Math.min(files.size(), MAX_SEARCHED_FILES))) {
                    try {
                        text.append(text(file)).append('\n');
                    } catch (IOException e) {
                        // It has gone meanwhile.
                    }
                }
            }
        }
        return text.toString();
    }

    /** Empty for anything but a small text file. */
    private static String text(Path file) throws IOException {
        if (!Files.isRegularFile(file)
                || !Files.isReadable(file)
                || Files.size(file) > MAX_TEXT_BYTES
                || file.startsWith("/proc")
                || file.startsWith("/sys")) {
            return "";
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return text.indexOf(0) < 0 ? text : "";
    }

    /** What can be read below a directory, parents first. The user's running store may change it meanwhile. */
    private static List<Path> files(Path root) {
        List<Path> found = new ArrayList<>(List.of(root));
        for (int i = 0; i < found.size() && found.size() <= MAX_FILES; i++) {
            File[] children = i > 0 && Files.isSymbolicLink(found.get(i))
                    ? null
                    : found.get(i).toFile().listFiles();
            Stream.ofNullable(children).flatMap(Stream::of).map(File::toPath).forEach(found::add);
        }
        return found.subList(1, Math.min(found.size(), MAX_FILES + 1));
    }
}
