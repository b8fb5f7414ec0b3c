package dev.minos.fault.internal.disk.fuse;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names of a file system. The disk's lock guards it.
 *
 * <p>As in ext4, XFS and Btrfs, changes of names (create, rename, link, remove) go into one journal, in order; an fsync of
 * any file or directory commits all of them up to now, and a power failure undoes those after the last commit. Names that
 * are committed say nothing of bytes: a new file that was never fsynced itself comes back empty.
 *
 * <p>POSIX promises less: a change is durable only after an fsync of its own directory. The tree keeps that state too, so
 * that each power failure can choose. A rename is atomic in both.
 */
public final class Tree {
    public static final long ROOT = 1;

    private final Path store;
    private final Map<Long, Inode> inodes = new HashMap<>();
    private final Set<Inode> uncommitted = new LinkedHashSet<>();

    /** The directories that have changed since their own fsync. */
    private final Set<Inode> unsynced = new HashSet<>();

    /** Those of them between which something was renamed. An fsync of one counts for all. */
    private final Set<Inode> tied = new HashSet<>();
    /** Numbers below are the root's and those of files that are not in the tree. */
    private long next = 16;

    /** @param store an empty directory of the host for the durable bytes */
    public Tree(Path store, Inode root) {
        this.store = store;
        root.links = 2;
        inodes.put(ROOT, root);
    }

    Inode get(long number) throws Refusal {
        Inode inode = inodes.get(number);
        if (inode == null) {
            throw new Refusal(Refusal.ENOENT);
        }
        return inode;
    }

    @Nullable
    Inode find(long number) {
        return inodes.get(number);
    }

    Inode directory(long number) throws Refusal {
        Inode inode = get(number);
        if (!inode.isDirectory()) {
            throw new Refusal(Refusal.ENOTDIR);
        }
        return inode;
    }

    Inode child(long directory, String name) throws Refusal {
        Long number = directory(directory).entries.get(name);
        if (number == null) {
            throw new Refusal(Refusal.ENOENT);
        }
        return get(number);
    }

    public Iterable<Inode> all() {
        return List.copyOf(inodes.values());
    }

    /** A new file or directory, or with a target a symbolic link. */
    Inode create(long directory, String name, int mode, @Nullable String target) throws Refusal, IOException {
        Inode parent = directory(directory);
        if (parent.entries.containsKey(name)) {
            throw new Refusal(Refusal.EEXIST);
        }
        Inode made = unnamed(mode, target);
        enter(parent, name, made);
        return made;
    }

    /** An inode that no directory holds yet, as with O_TMPFILE. */
    Inode unnamed(int mode, @Nullable String target) throws IOException {
        long number = next++;
        boolean file = (mode & Inode.KIND) == Inode.FILE;
        Content content = file ? new Content(store.resolve(String.valueOf(number))) : null;
        Inode made = new Inode(number, mode, content, target);
        made.name = "#" + number;
        inodes.put(number, made);
        made.links = made.isDirectory() ? 1 : 0;
        return made;
    }

    void link(long number, long directory, String name) throws Refusal {
        Inode parent = directory(directory);
        if (parent.entries.containsKey(name)) {
            throw new Refusal(Refusal.EEXIST);
        }
        enter(parent, name, get(number));
    }

    private void enter(Inode directory, String name, Inode child) {
        directory.entries.put(name, child.number);
        child.parent = directory.number;
        child.name = name;
        child.lastStep = directory.lastStep;
        changed(directory, child, 1);
    }

    private void leave(Inode directory, String name, Inode child) {
        directory.entries.remove(name);
        changed(directory, child, -1);
    }

    private void changed(Inode directory, Inode child, int links) {
        child.links += links;
        directory.subdirectories += child.isDirectory() ? links : 0;
        directory.modified();
        child.changedNanos = directory.changedNanos;
        uncommitted.add(directory);
        unsynced.add(directory);
    }

    void removeFile(long directory, String name) throws Refusal, IOException {
        Inode child = child(directory, name);
        if (child.isDirectory()) {
            throw new Refusal(Refusal.EISDIR);
        }
        leave(directory(directory), name, child);
        forgetIfUnused(child);
    }

    void removeDirectory(long directory, String name) throws Refusal, IOException {
        Inode child = child(directory, name);
        if (!child.isDirectory()) {
            throw new Refusal(Refusal.ENOTDIR);
        }
        if (!child.entries.isEmpty()) {
            throw new Refusal(Refusal.ENOTEMPTY);
        }
        leave(directory(directory), name, child);
        child.links--;
        forgetIfUnused(child);
    }

    void rename(long directory, String name, long toDirectory, String toName) throws Refusal, IOException {
        Inode child = child(directory, name);
        Inode to = directory(toDirectory);
        Long replaced = to.entries.get(toName);
        if (replaced != null && replaced == child.number) {
            return;
        }
        if (replaced != null && get(replaced).isDirectory()) {
            removeDirectory(toDirectory, toName);
        } else if (replaced != null) {
            removeFile(toDirectory, toName);
        }
        leave(directory(directory), name, child);
        enter(to, toName, child);
        if (directory != toDirectory) {
            tied.addAll(List.of(directory(directory), to));
        }
    }

    /** Swaps two names atomically (RENAME_EXCHANGE). */
    void exchange(long directory, String name, long toDirectory, String toName) throws Refusal, IOException {
        Inode other = child(toDirectory, toName);
        leave(directory(toDirectory), toName, other);
        rename(directory, name, toDirectory, toName);
        enter(directory(directory), name, other);
    }

    void looked(Inode inode) {
        inode.lookups++;
    }

    void forget(long number, long count) throws IOException {
        Inode inode = inodes.get(number);
        if (inode != null) {
            inode.lookups -= count;
            forgetIfUnused(inode);
        }
    }

    /** The bytes of a file that nobody can reach any more go, unless a power failure could bring its name back. */
    private void forgetIfUnused(Inode inode) throws IOException {
        if (inode.links <= 0
                && inode.lookups <= 0
                && uncommitted.isEmpty()
                && unsynced.stream().noneMatch(directory -> directory.syncedEntries.containsValue(inode.number))) {
            remove(inode);
        }
    }

    private void remove(Inode inode) throws IOException {
        inodes.remove(inode.number);
        uncommitted.remove(inode);
        unsynced.remove(inode);
        tied.remove(inode);
        if (inode.content != null) {
            inode.content.delete();
        }
    }

    /** Whether its name, as it was last called, would be there after a power failure. */
    public boolean isDurable(Inode inode) {
        Inode directory = find(inode.parent);
        Long number = directory == null ? null : directory.durableEntries.get(inode.name);
        return directory != null
                && number != null
                && number == inode.number
                && (directory.number == ROOT || isDurable(directory));
    }

    /** All names and truncations are durable as they are now: they are in one journal. */
    public void commit() throws IOException {
        for (Inode inode : inodes.values()) {
            inode.attributes.commit();
            if (inode.content != null) {
                inode.content.applyCut();
            }
        }
        if (uncommitted.isEmpty()) {
            return;
        }
        uncommitted.forEach(directory -> replace(directory.durableEntries, directory.entries));
        uncommitted.clear();
        for (Inode inode : all()) {
            if (inode.links <= 0) {
                forgetIfUnused(inode);
            }
        }
    }

    /** Makes all bytes and names durable. */
    public void sync() throws IOException {
        for (Inode inode : all()) {
            if (inode.content != null) {
                inode.content.sync();
            }
        }
        commit();
        settle();
    }

    /** An fsync of this file or directory. */
    void commit(Inode synced) throws IOException {
        for (Inode directory : tied.contains(synced) ? List.copyOf(tied) : List.of(synced)) {
            tied.remove(directory);
            if (unsynced.remove(directory)) {
                replace(directory.syncedEntries, directory.entries);
                uncommitted.add(directory);
            }
        }
        commit();
    }

    /** What is committed is durable on a strict disk too. */
    public void settle() {
        unsynced.forEach(directory -> replace(directory.syncedEntries, directory.durableEntries));
        unsynced.retainAll(uncommitted);
        tied.retainAll(uncommitted);
    }

    /** Takes back what only the journal has made durable, and returns those paths. */
    Set<String> uncommit() {
        Set<String> paths = new TreeSet<>();
        for (Inode directory : unsynced) {
            paths.addAll(notDurable(directory, directory.syncedEntries));
            replace(directory.durableEntries, directory.syncedEntries);
        }
        uncommitted.addAll(unsynced);
        return paths;
    }

    /** The paths whose bytes or names are not durable. */
    Set<String> volatilePaths() {
        SortedMap<String, Inode> files = files();
        files.values().removeIf(file -> file.content == null || !file.content.isVolatile());
        Set<String> paths = new TreeSet<>(files.keySet());
        uncommitted.forEach(directory -> paths.addAll(notDurable(directory, directory.entries)));
        return paths;
    }

    private List<String> notDurable(Inode directory, Map<String, Long> entries) {
        return Stream.concat(entries.keySet().stream(), directory.durableEntries.keySet().stream())
                .filter(name -> !Objects.equals(entries.get(name), directory.durableEntries.get(name)))
                .map(name -> path(directory, name))
                .toList();
    }

    private static void replace(Map<String, Long> entries, Map<String, Long> others) {
        entries.clear();
        entries.putAll(others);
    }

    String path(Inode directory, String name) {
        return directory.number == ROOT ? name : path(directory) + "/" + name;
    }

    /** The power has failed: names are as they were committed. Returns how many directories had changed since. */
    public int drop() throws IOException {
        int changed = uncommitted.size();
        uncommitted.forEach(directory -> replace(directory.entries, directory.durableEntries));
        uncommitted.clear();
        settle();
        inodes.values().forEach(inode -> {
            inode.links = inode.isDirectory() ? 1 : 0;
            inode.lookups = 0;
            inode.mappable = 0;
            inode.subdirectories = 0;
            inode.attributes.drop();
        });
        root().links++;
        Set<Long> reached = new HashSet<>();
        Deque<Inode> open = new ArrayDeque<>(List.of(root()));
        while (!open.isEmpty()) {
            Inode directory = open.pop();
            reached.add(directory.number);
            for (Map.Entry<String, Long> entry : directory.entries.entrySet()) {
                Inode child = known(entry.getValue());
                child.links++;
                child.parent = directory.number;
                child.name = entry.getKey();
                if (child.isDirectory()) {
                    directory.subdirectories++;
                    open.push(child);
                } else {
                    reached.add(child.number);
                }
            }
        }
        for (Inode inode : all()) {
            if (!reached.contains(inode.number)) {
                remove(inode);
            }
        }
        return changed;
    }

    private Inode root() {
        return known(ROOT);
    }

    private Inode known(long number) {
        Inode inode = inodes.get(number);
        if (inode == null) {
            throw new IllegalStateException("there is no inode " + number);
        }
        return inode;
    }

    /** The path below the root, as it was last called. */
    public String path(Inode inode) {
        List<String> names = new ArrayList<>();
        for (Inode at = inode; at != null && at.number != ROOT; at = inodes.get(at.parent)) {
            names.add(0, at.name);
        }
        return String.join("/", names);
    }

    /** Every regular file by its path below the root, all names of a file with several. */
    public SortedMap<String, Inode> files() {
        SortedMap<String, Inode> files = new TreeMap<>();
        files(root(), "", files);
        return files;
    }

    private void files(Inode directory, String prefix, SortedMap<String, Inode> files) {
        directory.entries.forEach((name, number) -> {
            Inode child = known(number);
            if (child.isDirectory()) {
                files(child, prefix + name + "/", files);
            } else if (child.content != null) {
                files.put(prefix + name, child);
            }
        });
    }

    /** Writes all but sockets and pipes into a directory of the host. The tree is of no use afterwards. */
    public void moveTo(Path place) throws IOException {
        moveTo(root(), place, new HashMap<>());
    }

    private void moveTo(Inode directory, Path place, Map<Long, Path> moved) throws IOException {
        for (Map.Entry<String, Long> entry : directory.entries.entrySet()) {
            Inode child = known(entry.getValue());
            Path path = place.resolve(hostPath(entry.getKey()));
            Path before = child.content == null ? null : moved.putIfAbsent(child.number, path);
            if (before != null) {
                Files.createLink(path, before);
            } else if (child.isDirectory()) {
                Files.createDirectories(path);
                moveTo(child, path, moved);
            } else if (child.target != null) {
                Files.createSymbolicLink(path, hostPath(child.target));
            } else if (child.content != null) {
                child.content.moveTo(path);
            }
        }
    }

    /** Names are bytes, which only a URI can give to a path in every locale. */
    public static Path hostPath(String bytes) {
        String escaped = HexFormat.of().withPrefix("%").formatHex(bytes.getBytes(StandardCharsets.ISO_8859_1));
        Path path = Path.of(URI.create("file://" + ("/" + escaped).replaceAll("(/|%2f)+", "/")));
        return bytes.startsWith("/") ? path : path.subpath(0, path.getNameCount());
    }

    public void close() throws IOException {
        for (Inode inode : all()) {
            if (inode.content != null) {
                inode.content.delete();
            }
        }
    }
}
