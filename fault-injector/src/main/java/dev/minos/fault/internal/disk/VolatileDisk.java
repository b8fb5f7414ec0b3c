package dev.minos.fault.internal.disk;

import dev.minos.fault.Disk;
import dev.minos.fault.internal.disk.fuse.Content;
import dev.minos.fault.internal.disk.fuse.Inode;
import dev.minos.fault.internal.disk.fuse.Operations;
import dev.minos.fault.internal.disk.fuse.Refusal;
import dev.minos.fault.internal.disk.fuse.Session;
import dev.minos.fault.internal.disk.fuse.Steps;
import dev.minos.fault.internal.disk.fuse.SyncCalls;
import dev.minos.fault.internal.disk.fuse.Tree;
import dev.minos.fault.internal.disk.fuse.Troubles;
import dev.minos.fault.internal.disk.fuse.WholeDiskSync;
import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.linux.FileProbe;
import dev.minos.fault.internal.linux.FuseMount;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.fault.internal.support.DiskSteps;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A disk in this process: a file system mounted over a node's directory, in the testbed's own mount namespace. Safe for
 * use by many threads.
 *
 * <p><b>Bytes</b>: what has been written to a file since its last fsync (or fdatasync, or a write with O_DSYNC) is lost
 * in a power failure. Pages that a process wrote through a shared mapping count as written as soon as the kernel hands
 * them over, which it does on msync, fsync and at the end of the process. As a kernel's flusher would, the disk makes a
 * file durable by itself once 64 MiB of it are unsynced.
 *
 * <p><b>Names</b>: see {@link Tree}.
 *
 * <p><b>A power failure</b> unmounts, so that nothing is left in the kernel's caches, discards the unsynced data, and
 * mounts again. sync(2) and syncfs(2) arrive through {@link SyncCalls}.
 */
public final class VolatileDisk implements Disk {
    /**
     * The maximum number of changed files that are compared after a power failure. Reading them all would keep a node
     * down for long.
     */
    private static final int MOST_COMPARED = 8;

    /**
     * The number of bytes that are compared in each file. Reading a preallocated log of 64 MiB to its end would keep a
     * node down for seconds.
     */
    private static final int COMPARED_BYTES = 4 << 20;

    private final Path directory;
    private final Path store;
    private final Tree tree;
    private final Troubles troubles;
    private final Operations operations;
    private final Steps steps;
    private final WholeDiskSync wholeSync;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Inode probe;
    private final Content probeBytes;
    private Session session;

    private @Nullable PathMatcher holding;
    /** The file whose fsync is blocked. */
    private @Nullable Inode victim;

    /** The paths that the last power failure changed. */
    private Set<String> lastUnsynced = Set.of();

    private boolean open = true;
    private Content.Strike strikeOfHeld = Content.Strike.ONE_PAGE;
    private volatile @Nullable String syncObstacle = Disk.super.syncObstacle();

    private VolatileDisk(Path directory, Path store, long seed) throws IOException {
        this.directory = directory;
        this.store = store;
        Inode root = new Inode(Tree.ROOT, Inode.DIRECTORY | 0755, null, null);
        root.user = (Integer) Files.getAttribute(directory, "unix:uid");
        root.group = (Integer) Files.getAttribute(directory, "unix:gid");
        this.tree = new Tree(store, root);
        this.troubles = new Troubles(seed);
        this.probeBytes = new Content(store.resolve("probe"));
        this.probe = new Inode(Operations.PROBE, Inode.FILE | 0666, probeBytes, null);
        this.steps = new Steps(tree, lock);
        this.operations = new Operations(tree, troubles, probe, steps);
        this.wholeSync = new WholeDiskSync(directory.toRealPath(), lock, tree, troubles, operations);
        this.session = mount();
    }

    private Session mount() throws IOException {
        Session started = Session.start(directory, lock, changed, operations, new Session.Fsyncs() {
            @Override
            public boolean holds(Inode inode) throws IOException {
                return isHeld(inode);
            }

            @Override
            public Duration delay(Inode inode) {
                return troubles.fsyncDelay(inode == probe);
            }
        });
        wholeSync.mounted();
        return started;
    }

    /**
     * Mounts an empty disk over an empty directory, which is created if absent.
     *
     * @param store a sibling directory that does not exist yet, for the durable data; deleted when the disk is closed
     * @param seed determines which requests fail under a fault
     */
    public static VolatileDisk over(Path directory, Path store, long seed) throws IOException {
        String obstacle = obstacle();
        if (obstacle != null) {
            throw new IOException(obstacle);
        }
        if (!NamespaceTestbed.inside()) {
            throw new IOException("Minos is not running inside its namespaces");
        }
        VolatileDisk disk = mounted(directory, store, seed);
        disk.syncObstacle = SyncCalls.deliverTo(disk.wholeSync);
        return disk;
    }

    /** Mounts an empty disk in the current mount namespace. The caller must ensure that nothing stays mounted. */
    static VolatileDisk mounted(Path directory, Path store, long seed) throws IOException {
        Files.createDirectories(directory);
        try (var entries = Files.newDirectoryStream(directory)) {
            if (entries.iterator().hasNext()) {
                throw new IOException(directory + " is not empty");
            }
        }
        Files.createDirectory(store);
        return new VolatileDisk(directory.toAbsolutePath(), store.toAbsolutePath(), seed);
    }

    /**
     * Returns why such disks are unavailable here, with a remedy, or null if they are available inside the testbed's
     * namespaces.
     */
    public static @Nullable String obstacle() {
        Path device = Path.of(FuseMount.DEVICE);
        if (!Files.exists(device)) {
            return FuseMount.DEVICE + " is missing: modprobe fuse, or give the container --device " + FuseMount.DEVICE;
        }
        if (!Files.isReadable(device) || !Files.isWritable(device)) {
            return FuseMount.DEVICE + " cannot be opened: chmod 0666 " + FuseMount.DEVICE + ", as root on the host";
        }
        return NamespaceTestbed.obstacle();
    }

    @Override
    public boolean observe(@Nullable Observer observer) {
        operations.observe(observer);
        return true;
    }

    @Override
    public DiskSteps steps() {
        return steps;
    }

    @Override
    public @Nullable String syncObstacle() {
        return syncObstacle;
    }

    @Override
    public String unsupportedCalls() {
        return locked(operations::unsupportedCalls);
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public void impose(DiskTrouble trouble) {
        change(() -> troubles.add(trouble));
    }

    @Override
    public void lift(DiskTrouble trouble) {
        change(() -> troubles.remove(trouble));
    }

    @Override
    public Collection<DiskTrouble> troubles() {
        return locked(() -> troubles.inForce());
    }

    @Override
    public synchronized Look look() throws IOException {
        int[] errnos = FileProbe.writeReadAndSync(directory.resolve(Operations.PROBE_NAME));
        if (Arrays.stream(errnos).anyMatch(errno -> errno != 0 && errno != Refusal.EIO && errno != Refusal.ENOSPC)) {
            throw new IOException(
                    "cannot probe " + directory + ": write, read and fsync gave the errnos " + Arrays.toString(errnos));
        }
        // The caller's own time includes scheduling, which can exceed a short delay.
        Duration took = operations.takeProbeTime();
        return new Look(errnos[0], errnos[1], errnos[2], took == null ? Duration.ZERO : took);
    }

    @Override
    public synchronized Loss powerFailure() throws IOException {
        return fail(null);
    }

    @Override
    public synchronized Loss tornPowerFailure(long seed) throws IOException {
        return fail(new Random(seed));
    }

    private Loss fail(@Nullable Random random) throws IOException {
        wholeSync.unmounted();
        session.end();
        lastUnsynced = steps.unsynced();
        Loss loss = locked(() -> random == null ? drop() : tear(random));
        session = mount();
        return loss;
    }

    private Loss drop() throws IOException {
        int files = 0;
        int pages = 0;
        for (Inode inode : tree.all()) {
            Content content = inode.content;
            if (content != null && content.isVolatile()) {
                files++;
                pages += content.drop();
            }
        }
        letGo();
        return new Loss(files, pages, tree.drop(), null, false);
    }

    private Loss tear(Random random) throws IOException {
        Inode ofStep = steps.takeTorn();
        victim = victim == null ? ofStep : victim;
        Content.Strike strike = ofStep == null ? strikeOfHeld : Content.Strike.SECTORS_OR_APPEND;
        String torn = null;
        boolean isInsideSector = false;
        int files = 0;
        int pages = 0;
        boolean namesAreThere = random.nextBoolean() || (victim != null && !tree.isDurable(victim));
        SortedMap<Long, Inode> inOrder = new TreeMap<>();
        tree.all().forEach(inode -> inOrder.put(inode.number, inode));
        for (Inode inode : inOrder.values()) {
            Content content = inode.content;
            if (content != null && content.isVolatile()) {
                boolean struck = inode.equals(victim);
                files++;
                pages += content.volatilePages();
                Content.Torn half = content.tear(random, struck ? strike : Content.Strike.NONE);
                if (half != null) {
                    isInsideSector = half.isInsideSector() && !half.isAppend();
                    torn = tree.path(inode) + ", write of bytes " + half.from() + " to " + half.to() + " torn at byte "
                            + half.at() + (isInsideSector ? " inside a sector" : "");
                }
            }
        }
        letGo();
        if (namesAreThere) {
            tree.commit();
        }
        return new Loss(files, pages, tree.drop(), torn, isInsideSector);
    }

    private void letGo() {
        holding = null;
        victim = null;
    }

    /**
     * Returns whether an fsync of this file must block. The first to block is one whose file matches and has data to
     * write; after it, all block. The caller holds the lock.
     */
    private boolean isHeld(Inode inode) throws IOException {
        PathMatcher matcher = holding;
        if (matcher == null || inode == probe) {
            return false;
        }
        Content content = inode.content;
        if (victim == null
                && content != null
                && matcher.matches(Tree.hostPath(tree.path(inode)))
                && content.canBeTorn(strikeOfHeld)) {
            victim = inode;
        }
        return victim != null;
    }

    @Override
    public boolean isUsed() {
        return locked(() -> !tree.files().isEmpty());
    }

    @Override
    public boolean holdFsync(String glob, Duration patience) throws IOException {
        return hold(glob, patience, Content.Strike.ONE_PAGE);
    }

    @Override
    public boolean holdFsyncOfSectors(String glob, Duration patience) throws IOException {
        return hold(glob, patience, Content.Strike.SECTORS);
    }

    private boolean hold(String glob, Duration patience, Content.Strike strike) throws IOException {
        lock.lock();
        try {
            strikeOfHeld = strike;
            holding = FileSystems.getDefault().getPathMatcher("glob:" + glob);
            long left = patience.toNanos();
            while (victim == null && left > 0) {
                left = changed.awaitNanos(left);
            }
            return victim != null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for an fsync", e);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void releaseFsync() {
        change(() -> {
            letGo();
            session.release();
        });
    }

    @Override
    public void sync() throws IOException {
        lock.lock();
        try {
            tree.sync();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public synchronized boolean showsOnlyWhatIsDurable() throws IOException {
        Map<Path, Long> sizes = new HashMap<>();
        Map<Path, Content> sample = new HashMap<>();
        lock.lock();
        try {
            for (Map.Entry<String, Inode> file : tree.files().entrySet()) {
                Content content = file.getValue().content;
                if (content == null || content.isVolatile()) {
                    return false;
                }
                Path path = Tree.hostPath(file.getKey());
                sizes.put(path, content.size());
                if (lastUnsynced.contains(file.getKey()) && sample.size() < MOST_COMPARED) {
                    sample.put(path, content);
                }
            }
        } finally {
            lock.unlock();
        }
        for (Map.Entry<Path, Content> file : sample.entrySet()) {
            byte[] durable = locked(() -> file.getValue().head(COMPARED_BYTES));
            if (!Arrays.equals(durable, FileProbe.head(directory.resolve(file.getKey()), durable.length))) {
                return false;
            }
        }
        return sizes.equals(FileProbe.sizes(directory));
    }

    @Override
    public long met(DiskTrouble trouble) {
        return locked(() -> troubles.met(trouble));
    }

    @Override
    public String counters() {
        return locked(() -> troubles.counters());
    }

    @Override
    public synchronized void close() throws IOException {
        if (!open) {
            return;
        }
        open = false;
        SyncCalls.forget(wholeSync);
        releaseFsync();
        session.end();
        lock.lock();
        try {
            tree.moveTo(directory);
            tree.close();
            probeBytes.delete();
            Files.deleteIfExists(store);
        } finally {
            lock.unlock();
        }
    }

    private interface Access<T, E extends Exception> {
        T get() throws E;
    }

    private <T, E extends Exception> T locked(Access<T, E> access) throws E {
        lock.lock();
        try {
            return access.get();
        } finally {
            lock.unlock();
        }
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
        } finally {
            lock.unlock();
        }
    }
}
