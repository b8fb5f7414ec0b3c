package dev.minos.kv.raft.storage;

import dev.minos.kv.store.Position;
import dev.minos.kv.support.Daemons;
import dev.minos.kv.support.DurableFiles;
import dev.minos.kv.support.RareWarning;
import dev.minos.kv.support.Reasons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * How far this replica has applied its log, in a file of its own that is mapped into memory: every applied entry is
 * noted for the price of two stores, and the note outlives {@code kill -9}. It is never ahead of the log on the disk
 * (Ratis commits nothing that it has not flushed), so a log that ends before it has lost its end.
 *
 * <p>The file is synced a second after it has changed, so after a power failure the note may be that old, which only makes it
 * say less. The thread that applies sets it.
 *
 * <p>The first eight bytes hold the index. The next eight hold the term, mixed with the first, because builds before 0.4.0
 * update only the index.
 */
public final class AppliedMark {
    private static final String NAME = "applied";
    private static final int BYTES = 2 * Long.BYTES;
    private static final long INDEX_BITS = 48;
    private static final long INDEX_MASK = (1L << INDEX_BITS) - 1;

    private static final Executor SOON = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Daemons.BLOCKING);

    private final RareWarning unsynced = new RareWarning(AppliedMark.class, "the file 'applied' cannot be synced");
    private final AtomicBoolean awaitsSync = new AtomicBoolean();
    private final MappedByteBuffer file;
    private final Position atStart;
    private long index;

    private AppliedMark(MappedByteBuffer file, long index) {
        this.file = file;
        this.index = index;
        this.atStart = new Position(file.getLong(Long.BYTES) ^ encode(index), index);
    }

    /** Makes the file's name durable, unless it exists. */
    static void create(Path group) throws IOException {
        if (!exists(group)) {
            DurableFiles.replace(group.resolve(NAME), NAME + ".new", new byte[BYTES]);
        }
    }

    static boolean exists(Path group) {
        return Files.exists(group.resolve(NAME));
    }

    /** @param group the group's directory, which exists */
    public static AppliedMark open(Path group) throws IOException {
        long index = read(group);
        try (FileChannel channel = FileChannel.open(
                group.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (channel.size() < BYTES) {
                // Written, not only mapped: a disk that is full says so here, and not by a signal later.
                int kept = index < 0 ? 0 : Long.BYTES;
                channel.write(ByteBuffer.allocate(BYTES - kept), kept);
            }
            return new AppliedMark(channel.map(FileChannel.MapMode.READ_WRITE, 0, BYTES), index);
        }
    }

    /** The index in a group's directory; -1 where there is none, or none that can be trusted. */
    static long read(Path group) throws IOException {
        Path file = group.resolve(NAME);
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory, and must be a file" + LogCheck.ADVICE);
        }
        if (!Files.exists(file) || Files.size(file) < Long.BYTES) {
            return -1;
        }
        long stored = ByteBuffer.wrap(Files.readAllBytes(file)).getLong();
        long index = (stored & INDEX_MASK) - 1;
        return stored == encode(index) ? index : -1;
    }

    /** What the previous process had applied. If it did not note the term, this has an arbitrary one. */
    public Position atStart() {
        return atStart;
    }

    /**
     * Returns the position that the previous process had applied if it noted the term, and otherwise the start of the
     * log. A term that was not noted has bits of the checksum.
     */
    public Position certainAtStart() {
        return atStart.term() >>> INDEX_BITS == 0 ? atStart : Position.START;
    }

    public void advance(Position applied) {
        if (applied.index() > index) {
            index = applied.index();
            // Eight aligned bytes: the processor stores them at once, so that a kill leaves the old or the new.
            file.putLong(0, encode(index));
            file.putLong(Long.BYTES, applied.term() ^ encode(index));
            if (awaitsSync.compareAndSet(false, true)) {
                SOON.execute(this::sync);
            }
        }
    }

    /** One at a time, so that a hung disk holds two threads at most. */
    private synchronized void sync() {
        awaitsSync.set(false);
        try {
            file.force();
        } catch (UncheckedIOException e) {
            unsynced.log(Reasons.ofRootCause(e));
        }
    }

    /** A zeroed file means -1; above the index there is a checksum of it. */
    private static long encode(long index) {
        long bits = index + 1;
        return ((bits * 0x9E3779B97F4A7C15L) >>> INDEX_BITS << INDEX_BITS) | (bits & INDEX_MASK);
    }
}
