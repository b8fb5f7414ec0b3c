package dev.minos.fault.internal.disk.fuse;

import dev.minos.fault.internal.support.FileStep;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A file, directory, symbolic link, socket or pipe. The disk's lock guards it. Owner, mode and times are durable at once. */
public final class Inode {
    static final int KIND = 0xf000;
    public static final int DIRECTORY = 0x4000;
    public static final int FILE = 0x8000;
    static final int LINK = 0xa000;

    public final long number;
    public final @Nullable Content content;
    final @Nullable String target;
    /** Names of a directory as processes see them; empty for anything else. */
    final SortedMap<String, Long> entries = new TreeMap<>();
    /** The names as a power failure would leave them. */
    final SortedMap<String, Long> durableEntries = new TreeMap<>();

    /** The names as a power failure of a strict disk would leave them: as of this directory's own fsync. */
    final SortedMap<String, Long> syncedEntries = new TreeMap<>();

    final ExtendedAttributes attributes = new ExtendedAttributes();

    /** The context of its next step. */
    volatile String lastStep = FileStep.START;

    volatile String lastRead = FileStep.START;

    int mode;
    public int user;
    public int group;
    long accessedNanos;
    long modifiedNanos;
    long changedNanos;
    /** How many names it has. */
    int links;
    /** Each links to it as {@code ..}. */
    int subdirectories;
    /** How often the kernel has been told its number and has not forgotten it (FUSE_FORGET). */
    long lookups;
    /** How often it is open for reading and writing, as it is while a shared mapping can change it. */
    int mappable;
    /** Where it is, for globs and for people: its directory, and its name there. */
    long parent;

    String name = "";

    private Map.Entry<String, String> lastPath = Map.entry("", FileStep.masked(""));

    public Inode(long number, int mode, @Nullable Content content, @Nullable String target) {
        this.number = number;
        this.mode = mode;
        this.content = content;
        this.target = target;
    }

    /** Masks a path. A file is written under the same one thousands of times, so the latest is kept. */
    String masked(String path) {
        if (!path.equals(lastPath.getKey())) {
            lastPath = Map.entry(path, FileStep.masked(path));
        }
        return lastPath.getValue();
    }

    void modified() {
        modifiedNanos = now();
        changedNanos = modifiedNanos;
    }

    static long now() {
        return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
    }

    boolean isDirectory() {
        return (mode & KIND) == DIRECTORY;
    }

    Content bytes() throws Refusal {
        if (content == null) {
            throw new Refusal(isDirectory() ? Refusal.EISDIR : Refusal.EINVAL);
        }
        return content;
    }

    long size() {
        if (content != null) {
            return content.size();
        }
        return target != null ? target.length() : isDirectory() ? Content.PAGE_BYTES : 0;
    }

    /** The type as directory entries have it. */
    int kind() {
        return (mode & KIND) >> 12;
    }
}
