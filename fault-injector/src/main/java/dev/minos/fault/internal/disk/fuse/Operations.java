package dev.minos.fault.internal.disk.fuse;

import dev.minos.fault.Disk;
import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.FileStep;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What each request of the kernel means (linux/fuse.h, version 7.31). The disk's lock guards it. Whatever is not here is
 * answered with ENOSYS, and the kernel does it in its own way: locks are its own, copies become reads and writes,
 * and a seek finds no holes.
 */
public final class Operations {
    /** A file that is found under its name but never listed; every trouble applies to it, whatever its glob. */
    public static final long PROBE = 2;

    public static final String PROBE_NAME = ".minos-probe";

    /** A probe finds any file under this prefix and its number, even a deleted one. */
    static final String BY_NUMBER = PROBE_NAME + "-";

    private static final int DIRECT_IO = 1;
    private static final int KEEP_CACHE = 1 << 1;
    /**
     * A file that is closed needs no answer. Otherwise a testbed that is killed while it looks at its own disk would never
     * end: the kernel closes that file first, waits for the answer, and only then closes the device that it would come from.
     */
    private static final int NO_FLUSH = 1 << 5;

    private static final int O_RDWR = 2;
    private static final int O_DSYNC = 0x1000;
    private static final int WRITEBACK_PAGES = 16_384;
    private static final int MOST_NAME_BYTES = 255;
    private static final int KEEP_SIZE = 1;
    private static final int PUNCH_HOLE = 2;
    private static final int ZERO_RANGE = 16;
    /** Without it, the kernel asks for an extended attribute before each write. */
    private static final int HANDLE_KILLPRIV_V2 = 1 << 28;

    private static final int INIT_WANTED =
            HANDLE_KILLPRIV_V2 | 1 /* async read */ | 1 << 5 /* big writes */ | 1 << 22 /* max pages */;

    private final Tree tree;
    private final Troubles troubles;
    private final Inode probe;
    private final Steps steps;
    private final Listings listings;
    private final Set<String> unsupported = new TreeSet<>();
    /** For each open file, by its handle: how many failed fsyncs it has reported, or were before its time. */
    private final Map<Long, Long> reported = new HashMap<>();

    final SyncfsErrors syncfsErrors = new SyncfsErrors();

    private long handles;
    private long probeArrivedNanos;
    private volatile @Nullable Duration probeTook;
    private volatile Disk.@Nullable Observer observer;

    public Operations(Tree tree, Troubles troubles, Inode probe, Steps steps) {
        this.steps = steps;
        this.tree = tree;
        this.listings = new Listings(tree);
        this.troubles = troubles;
        this.probe = probe;
    }

    public void observe(Disk.@Nullable Observer other) {
        observer = other;
    }

    void refused(Refusal refusal) {
        if (refusal.unsupported != null) {
            unsupported.add(refusal.unsupported);
        }
    }

    void unsupported(String call) {
        unsupported.add(call);
    }

    public String unsupportedCalls() {
        return String.join(", ", unsupported);
    }

    /** @param inode the file, or the directory whose names change */
    private record Change(String operation, Inode inode, String path) {}

    /** Null if the request is no step. The kernel writes mapped pages back on its own behalf. */
    private @Nullable Change change(Request q) throws Refusal {
        return switch (q.node() == PROBE ? 0 : q.opcode()) {
            case 4 -> (q.number(0) & 1 << 3) == 0 ? null : ofFile("truncate", q);
            case 8, 35 -> ofName("create", q.node(), q.name(16));
            case 9 -> ofName("create", q.node(), q.name(8));
            case 10, 11 -> ofName("delete", q.node(), q.name(0));
            case 12 -> ofName("rename", q.longNumber(0), q.nameAfter(8));
            case 45 -> ofName("rename", q.longNumber(0), q.nameAfter(16));
            case 16 -> q.isWriteback() ? null : ofFile("write", q);
            case 20, 30 -> ofFile("fsync", q);
            default -> null;
        };
    }

    private Change ofFile(String operation, Request q) throws Refusal {
        return new Change(operation, inode(q.node()), tree.path(inode(q.node())));
    }

    private Change ofName(String operation, long directory, String name) throws Refusal {
        return new Change(operation, inode(directory), tree.path(inode(directory), name));
    }

    /** Announces a step and waits while it is held. Refuses it if a fault has struck there. */
    void before(Request q, BooleanSupplier isKilled) throws Refusal, IOException {
        if (q.opcode() == 15 && q.node() != PROBE && !q.isProbe()) {
            steps.read(inode(q.node()), q.longNumber(8), q.number(16), isKilled);
        }
        Change change = change(q);
        if (change == null) {
            return;
        }
        FileStep step = steps.begin(change.operation(), change.path(), change.inode());
        boolean isFsync = change.operation().equals("fsync");
        if (isFsync) {
            report(change, step);
        }
        DiskSteps.Fate fate = steps.await(isKilled);
        if (fate == DiskSteps.Fate.TEAR && change.operation().equals("write")) {
            change.inode().bytes().write(q.longNumber(8), q.data(40, q.number(16)));
        } else if (fate == DiskSteps.Fate.ERROR && isFsync && !change.inode().isDirectory()) {
            failFsync(change.inode().bytes(), q);
        }
        if (fate != null) {
            throw new Refusal(Refusal.EIO);
        }
    }

    /** Reports a change of a name to the observer, and waits while that holds it. */
    void after(Request q, BooleanSupplier isKilled) throws Refusal {
        Change change = change(q);
        if (change != null && change.inode().isDirectory()) {
            report(change, new FileStep(change.operation(), FileStep.masked(change.path()), ""));
            steps.await(isKilled);
        }
    }

    private void report(Change change, FileStep step) {
        Disk.Observer current = observer;
        if (current != null) {
            steps.hold(step, change.inode(), current.sees(change.operation(), change.path()));
        }
    }

    /** Puts the answer into the reply, which is begun. */
    void answer(Request q, Reply r) throws Refusal, IOException {
        switch (q.opcode()) {
            case 1 -> look(q, r);
            case 3 -> r.attributesOnly(inode(q.node()));
            case 4 -> setAttributes(q, r);
            case 5 -> readLink(q, r);
            case 6 -> made(q, r, tree.create(q.node(), room(q.name(0)), Inode.LINK | 0777, q.nameAfter(0)));
            case 8 -> made(q, r, tree.create(q.node(), room(q.name(16)), q.number(0), null));
            case 9 -> made(q, r, tree.create(q.node(), room(q.name(8)), Inode.DIRECTORY | q.number(0), null));
            case 10 -> tree.removeFile(q.node(), q.name(0));
            case 11 -> tree.removeDirectory(q.node(), q.name(0));
            case 12 -> tree.rename(q.node(), q.name(8), q.longNumber(0), q.nameAfter(8));
            case 13 -> link(q, r);
            case 14 -> open(inode(q.node()), q, r);
            case 15 -> read(q, r);
            case 16 -> write(q, r);
            case 17 -> statistics(r);
            case 18 -> release(inode(q.node()), q.longNumber(0));
            case 21 -> inode(q.node()).attributes.set(q);
            case 22 -> inode(q.node()).attributes.get(q, r);
            case 23 -> inode(q.node()).attributes.list(q, r);
            case 24 -> inode(q.node()).attributes.remove(q.name(0));
            case 26 -> initialise(q, r);
            case 27 -> openDirectory(q, r);
            case 28 -> listings.read(q, r);
            case 29 -> releaseDirectory(q.longNumber(0));
            case 35, 51 -> create(q, r);
            case 38 -> {} // destroy
            case 39 -> throw ioctl(q.number(12));
            case 43 -> allocate(q);
            case 45 -> renameMaybe(q);
            default -> throw new Refusal(Refusal.ENOSYS);
        }
    }

    /** Requests that are not answered at all. */
    boolean forgets(Request q) throws IOException {
        if (q.opcode() == 2) {
            tree.forget(q.node(), q.longNumber(0));
            return true;
        }
        if (q.opcode() == 42) {
            for (int i = 0; i < q.number(0); i++) {
                tree.forget(q.longNumber(8 + 16 * i), q.longNumber(16 + 16 * i));
            }
            return true;
        }
        return false;
    }

    Inode inode(long number) throws Refusal {
        return number == PROBE ? probe : tree.get(number);
    }

    private void initialise(Request q, Reply r) throws Refusal {
        if (q.number(0) != 7) {
            throw new Refusal(Refusal.EINVAL);
        }
        syncfsErrors.mounted();
        ByteBuffer data = r.data();
        data.putInt(7).putInt(31).putInt(q.number(8)).putInt(q.number(12) & INIT_WANTED);
        data.putShort((short) 16)
                .putShort((short) 12)
                .putInt(Request.MOST_DATA_BYTES)
                .putInt(1);
        data.putShort((short) (Request.MOST_DATA_BYTES / Content.PAGE_BYTES)).putShort((short) 0);
        for (int i = 0; i < 8; i++) {
            data.putInt(0);
        }
    }

    private void look(Request q, Reply r) throws Refusal {
        long directory = q.node();
        String name = q.name(0);
        if (directory == Tree.ROOT && name.equals(PROBE_NAME)) {
            r.entry(probe, Reply.Names.ASK_EACH_TIME);
            return;
        }
        if (name.length() > MOST_NAME_BYTES) {
            throw new Refusal(Refusal.ENAMETOOLONG);
        }
        Inode child = q.isProbe() && name.startsWith(BY_NUMBER)
                ? tree.get(Long.parseLong(name.substring(BY_NUMBER.length())))
                : tree.child(directory, name);
        tree.looked(child);
        r.entry(child, Reply.Names.KNOWN_TO_ALL);
    }

    private String room(String name) throws Refusal {
        troubles.needRoom(false);
        return name;
    }

    private void made(Request q, Reply r, Inode made) {
        made.user = q.user();
        made.group = q.group();
        made.modified();
        made.accessedNanos = made.modifiedNanos;
        tree.looked(made);
        r.entry(made, Reply.Names.KNOWN_TO_ALL);
    }

    private void create(Request q, Reply r) throws Refusal, IOException {
        int mode = Inode.FILE | (q.number(4) & ~Inode.KIND);
        String name = room(q.name(16));
        Inode file = q.opcode() == 35 ? tree.create(q.node(), name, mode, null) : tree.unnamed(mode, null);
        made(q, r, file);
        open(file, q, r);
    }

    /** Type 'f' is that of file systems. Others, such as the question for a terminal, fail on any file. */
    private static Refusal ioctl(int command) {
        return new Refusal(
                Refusal.ENOTTY, (command >> 8 & 0xff) == 'f' ? "ioctl(2) 0x" + Integer.toHexString(command) : null);
    }

    private void link(Request q, Reply r) throws Refusal {
        tree.link(q.longNumber(0), q.node(), room(q.name(8)));
        Inode linked = tree.get(q.longNumber(0));
        tree.looked(linked);
        r.entry(linked, Reply.Names.KNOWN_TO_ALL);
    }

    private void renameMaybe(Request q) throws Refusal, IOException {
        int flags = q.number(8);
        boolean replaces = tree.directory(q.longNumber(0)).entries.containsKey(q.nameAfter(16));
        if (flags == 1 && replaces) {
            throw new Refusal(Refusal.EEXIST);
        }
        switch (flags) {
            case 0, 1 -> tree.rename(q.node(), q.name(16), q.longNumber(0), q.nameAfter(16));
            case 2 -> tree.exchange(q.node(), q.name(16), q.longNumber(0), q.nameAfter(16));
            default -> throw new Refusal(Refusal.EINVAL, "renameat2(2) with RENAME_WHITEOUT");
        }
    }

    private void readLink(Request q, Reply r) throws Refusal {
        String target = tree.get(q.node()).target;
        if (target == null) {
            throw new Refusal(Refusal.EINVAL);
        }
        r.text(target);
    }

    /** struct fuse_setattr_in; the bits of {@code valid} say what is to be set. */
    private void setAttributes(Request q, Reply r) throws Refusal {
        Inode inode = inode(q.node());
        int valid = q.number(0);
        long now = Inode.now();
        if ((valid & 1 << 3) != 0) {
            inode.bytes().resize(q.longNumber(16));
            inode.modifiedNanos = now;
        }
        if ((valid & 1) != 0) {
            inode.mode = (inode.mode & Inode.KIND) | (q.number(68) & ~Inode.KIND);
        }
        if ((valid & 1 << 1) != 0) {
            inode.user = q.number(76);
        }
        if ((valid & 1 << 2) != 0) {
            inode.group = q.number(80);
        }
        if ((valid & 1 << 4) != 0) {
            inode.accessedNanos = (valid & 1 << 7) != 0 ? now : nanos(q.longNumber(32), q.number(56));
        }
        if ((valid & 1 << 5) != 0) {
            inode.modifiedNanos = (valid & 1 << 8) != 0 ? now : nanos(q.longNumber(40), q.number(60));
        }
        inode.changedNanos = now;
        r.attributesOnly(inode);
    }

    /**
     * A probe never fills the page cache, and empties it only by opening for writing, as for a {@link RefusedWrite}. The
     * handle's lowest bit is what the release subtracts from {@code mappable}.
     */
    private void open(Inode file, Request q, Reply r) throws Refusal {
        int writable = (q.number(0) & O_RDWR) == 0 ? 0 : 1;
        long handle = (++handles << 1) | writable;
        reported.put(handle, file.bytes().failedFsyncs());
        syncfsErrors.opened(handle, file.number);
        file.mappable += writable;
        // The kernel may evict a page at any time, and a cached one would hide a read error.
        boolean evicts = q.isProbe() ? writable == 1 : troubles.failsReads();
        int cache = evicts ? 0 : KEEP_CACHE;
        r.opened(handle, NO_FLUSH | cache | (file == probe || q.isProbe() ? DIRECT_IO : 0));
    }

    private void openDirectory(Request q, Reply r) {
        long handle = ++handles << 1;
        syncfsErrors.opened(handle, q.node());
        r.opened(handle, 0);
    }

    private void releaseDirectory(long handle) {
        listings.release(handle);
        syncfsErrors.released(handle);
    }

    private void release(Inode file, long handle) {
        syncfsErrors.released(handle);
        reported.remove(handle);
        file.mappable -= (int) (handle & 1);
    }

    private void read(Request q, Reply r) throws Refusal, IOException {
        Inode inode = inode(q.node());
        troubles.reads += q.isProbe() ? 0 : 1;
        if ((inode == probe || !q.isProbe()) && fails(inode, DiskTrouble.Operation.READ)) {
            throw new Refusal(Refusal.EIO);
        }
        ByteBuffer data = r.data();
        data.limit(data.position() + q.number(16));
        inode.bytes().read(q.longNumber(8), data);
        data.limit(data.capacity());
    }

    private void write(Request q, Reply r) throws Refusal, IOException {
        troubles.writes += q.node() == PROBE ? 0 : 1;
        Inode inode = inode(q.node());
        Content content = inode.bytes();
        long offset = q.longNumber(8);
        int length = q.number(16);
        if (fails(inode, DiskTrouble.Operation.WRITE)) {
            if (q.isWriteback()) {
                content.write(offset, q.data(40, length));
                content.forsake(offset, length);
            }
            throw new Refusal(Refusal.EIO);
        }
        length = fitting(inode, offset, length);
        content.write(offset, q.data(40, length));
        inode.modified();
        boolean synced = (q.number(32) & O_DSYNC) != 0 && q.isWriteCall();
        if (synced || content.volatilePages() > WRITEBACK_PAGES) {
            content.sync();
        }
        r.data().putInt(length).putInt(0);
    }

    /**
     * How many bytes of a write have room. Like a copy-on-write file system, a full disk refuses an append that fits in
     * the file's last block, because a brief fault would otherwise never reach a store with small records.
     */
    private int fitting(Inode file, long offset, int length) throws Refusal {
        long room = file == probe ? 0 : file.bytes().allocated() - offset;
        if ((file == probe || offset >= file.bytes().claimed()) && troubles.lacksRoom(file == probe)) {
            throw new Refusal(Refusal.ENOSPC);
        }
        return room < length && troubles.lacksRoom(file == probe) ? (int) room : length;
    }

    private boolean fails(Inode inode, DiskTrouble.Operation operation) {
        return troubles.any() && troubles.fails(operation, inode == probe ? null : tree.path(inode));
    }

    private void failFsync(Content content, Request fsync) {
        long before = content.failedFsyncs();
        content.forsake();
        reported.put(fsync.longNumber(0), content.failedFsyncs());
        if (content.failedFsyncs() > before && fsync.node() != PROBE) {
            syncfsErrors.fsyncFailed(fsync.thread());
        }
    }

    /** Completes an fsync. As on Linux, it fails once if the fsync of another descriptor has lost pages of the file. */
    void makeDurable(Inode inode, long handle) throws Refusal, IOException {
        if (inode == probe) {
            probeTook = Duration.ofNanos(System.nanoTime() - probeArrivedNanos);
        }
        if (inode.content != null) {
            long failures = inode.content.failedFsyncs();
            Long known = reported.replace(handle, failures);
            if (known != null && known < failures) {
                throw new Refusal(Refusal.EIO);
            }
            inode.content.sync();
        }
        if (inode != probe) {
            tree.commit(inode);
        }
    }

    /** How long the disk kept the latest fsync of the probe waiting; null if none has succeeded since the last call. */
    public @Nullable Duration takeProbeTime() {
        Duration took = probeTook;
        probeTook = null;
        return took;
    }

    /** An fsync; {@link #makeDurable} is still to be done. */
    Inode fsync(Request q) throws Refusal {
        troubles.fsyncs += q.node() == PROBE ? 0 : 1;
        Inode inode = inode(q.node());
        if (inode == probe) {
            probeArrivedNanos = System.nanoTime();
        }
        if (fails(inode, DiskTrouble.Operation.FSYNC)) {
            if (inode.content != null) {
                failFsync(inode.content, q);
            }
            throw new Refusal(Refusal.EIO);
        }
        return inode;
    }

    private void allocate(Request q) throws Refusal, IOException {
        int mode = q.number(24);
        if ((mode & ~(KEEP_SIZE | PUNCH_HOLE | ZERO_RANGE)) != 0) {
            throw new Refusal(Refusal.EOPNOTSUPP, "fallocate(2) with mode " + mode);
        }
        Content content = inode(q.node()).bytes();
        long end = q.longNumber(8) + q.longNumber(16);
        if ((mode & PUNCH_HOLE) == 0) {
            if (end > content.allocated()) {
                troubles.needRoom(false);
            }
            content.reserve(end);
        }
        if ((mode & (PUNCH_HOLE | ZERO_RANGE)) != 0) {
            content.zero(q.longNumber(8), end, WRITEBACK_PAGES);
        }
        if ((mode & KEEP_SIZE) == 0 && end > content.size()) {
            content.resize(end);
        }
        inode(q.node()).modified();
    }

    /** struct fuse_kstatfs: 64 GiB, of which half is free, or nothing. */
    private void statistics(Reply r) {
        long blocks = 1L << 24;
        long free = troubles.reportsFull() ? 0 : blocks / 2;
        ByteBuffer data = r.data();
        data.putLong(blocks).putLong(free).putLong(free).putLong(1 << 20).putLong(free == 0 ? 0 : 1 << 19);
        data.putInt(Content.PAGE_BYTES)
                .putInt(MOST_NAME_BYTES)
                .putInt(Content.PAGE_BYTES)
                .putInt(0);
        for (int i = 0; i < 6; i++) {
            data.putInt(0);
        }
    }

    private static long nanos(long seconds, int nanos) {
        return seconds * 1_000_000_000L + nanos;
    }
}
