package dev.minos.fault.internal.disk.fuse;

import dev.minos.fault.internal.linux.FuseMount;
import dev.minos.fault.internal.linux.LinuxException;
import dev.minos.fault.internal.linux.Poll;
import dev.minos.fault.internal.support.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One mount, from its beginning to its end. A thread of its own reads requests and answers them, one after the other; only
 * an fsync or a {@link RefusedWrite} may be answered later. It may be used by many threads.
 */
public final class Session {
    private static final Duration IDLE = Duration.ofMillis(500);
    private static final Duration GLANCE = Duration.ofMillis(20);
    private static final Duration EVICTION_CHECK = Duration.ofMillis(1);
    private static final Duration CLOSING = Duration.ofSeconds(10);
    private static final long SIGKILL = 1 << 8;
    private static final int FSYNC = 20;
    private static final int FSYNC_DIRECTORY = 30;
    private static final int INTERRUPT = 36;

    /** Asked, under the lock, of each fsync that is to succeed: what becomes of it. */
    public interface Fsyncs {
        /** Whether it stands still from now on. */
        boolean holds(Inode inode) throws IOException;

        /** How much longer it takes. */
        Duration delay(Inode inode);
    }

    private final Path root;
    private final FuseMount mount;
    private final ReentrantLock lock;
    private final Condition changed;
    private final Operations operations;
    private final Fsyncs fsyncs;
    /** An fsync that is not answered yet, and which thread stands there for it. */
    private record Waiting(Inode inode, long handle, int thread, boolean held) {}

    /** By the number of their request. */
    private final Map<Long, Waiting> unanswered = new HashMap<>();

    private final List<RefusedWrite> refused = new ArrayList<>();
    private long checkedNanos = System.nanoTime();

    private final Reply lateReply = new Reply(64);
    private final Thread thread;
    private final ScheduledExecutorService later;
    private volatile boolean open = true;
    private volatile @Nullable Exception failure;

    private Session(
            Path root, FuseMount mount, ReentrantLock lock, Condition changed, Operations operations, Fsyncs fsyncs) {
        this.root = root;
        this.mount = mount;
        this.lock = lock;
        this.changed = changed;
        this.operations = operations;
        this.fsyncs = fsyncs;
        this.thread = Threads.daemon("minos-disk", this::run);
        this.later = Executors.newSingleThreadScheduledExecutor(Threads.named("minos-disk-late"));
    }

    public static Session start(
            Path target, ReentrantLock lock, Condition changed, Operations operations, Fsyncs fsyncs)
            throws IOException {
        Session session = new Session(target, FuseMount.over(target), lock, changed, operations, fsyncs);
        session.thread.start();
        return session;
    }

    private void run() {
        Request request = new Request();
        Reply reply = new Reply(Request.MOST_DATA_BYTES);
        Poll poll = new Poll(mount.device());
        try {
            while (open) {
                if (receive(request)) {
                    handle(request, reply);
                } else {
                    answerRefusedWrites();
                    Duration pause = letGoOfTheKilled() ? GLANCE : IDLE;
                    poll.await(refused.isEmpty() ? pause : EVICTION_CHECK);
                }
            }
        } catch (LinuxException e) {
            // The mount has ended. Linux gives the second code if that happens while a request is being read.
            if (e.errno() != Refusal.ENODEV && e.errno() != Refusal.ECONNABORTED) {
                failure = e;
            }
        } catch (IOException | RuntimeException e) {
            failure = e;
        } finally {
            mount.close();
        }
    }

    /** A request whose caller has given up meanwhile is told as ENOENT. */
    private boolean receive(Request request) throws IOException {
        while (true) {
            try {
                return mount.device().read(request.empty()) > 0;
            } catch (LinuxException e) {
                if (e.errno() != Refusal.ENOENT) {
                    throw e;
                }
            }
        }
    }

    private void handle(Request request, Reply reply) throws IOException {
        boolean answered;
        lock.lock();
        try {
            answered = answers(request, reply);
        } catch (Refusal e) {
            operations.refused(e);
            reply.refused(request.unique(), e.errno());
            answered = true;
        } finally {
            lock.unlock();
        }
        if (request.isWriteCall() && request.node() != Operations.PROBE && reply.written() < request.number(16)) {
            refused.add(new RefusedWrite(root, request, reply));
        } else if (answered) {
            send(reply);
        }
    }

    private void answerRefusedWrites() throws IOException {
        if (refused.isEmpty() || System.nanoTime() - checkedNanos < EVICTION_CHECK.toNanos()) {
            return;
        }
        for (RefusedWrite write : List.copyOf(refused)) {
            if (write.isDue()) {
                refused.remove(write);
                send(write.reply);
            }
        }
        checkedNanos = System.nanoTime();
    }

    private boolean answers(Request request, Reply reply) throws Refusal, IOException {
        if (request.opcode() == INTERRUPT || operations.forgets(request)) {
            return false;
        }
        if (request.opcode() == FSYNC && request.node() != Operations.PROBE && request.isProbe()) {
            // Its only purpose was to make the kernel hand over the mapped pages.
            reply.to(request.unique());
            return true;
        }
        for (RefusedWrite write : refused) {
            write.served(request);
            if (request.isWriteback()) {
                write.undoIn(request, operations.inode(request.node()).bytes());
            }
        }
        BooleanSupplier isKilled = () -> isKilled(request.thread());
        operations.before(request, isKilled);
        reply.to(request.unique());
        if (request.opcode() == FSYNC || request.opcode() == FSYNC_DIRECTORY) {
            return answersFsync(operations.fsync(request), request);
        }
        operations.answer(request, reply);
        operations.after(request, isKilled);
        return true;
    }

    private boolean answersFsync(Inode inode, Request request) throws Refusal, IOException {
        long unique = request.unique();
        long handle = request.longNumber(0);
        if (fsyncs.holds(inode)) {
            unanswered.put(unique, new Waiting(inode, handle, request.thread(), true));
            changed.signalAll();
            return false;
        }
        Duration delay = fsyncs.delay(inode);
        if (!delay.isZero()) {
            unanswered.put(unique, new Waiting(inode, handle, request.thread(), false));
            var unused = later.schedule(() -> finish(unique), delay.toNanos(), TimeUnit.NANOSECONDS);
            return false;
        }
        operations.makeDurable(inode, handle);
        return true;
    }

    /** Does what a late fsync had to do and answers it; nothing when its caller is dead. */
    private void finish(long unique) {
        lock.lock();
        try {
            Waiting waiting = unanswered.remove(unique);
            if (waiting != null && open) {
                try {
                    operations.makeDurable(waiting.inode(), waiting.handle());
                    send(lateReply.to(unique));
                } catch (Refusal e) {
                    send(lateReply.refused(unique, e.errno()));
                }
            }
        } catch (IOException e) {
            failure = e;
        } finally {
            lock.unlock();
        }
    }

    /** Lets the held fsyncs succeed. */
    public void release() {
        lock.lock();
        try {
            List.copyOf(unanswered.entrySet()).stream()
                    .filter(entry -> entry.getValue().held())
                    .forEach(entry -> finish(entry.getKey()));
        } finally {
            lock.unlock();
        }
    }

    /**
     * A killed thread dies only once its request is answered. The kernel tells of any signal (FUSE_INTERRUPT), only once, and
     * not of which: a thread that is merely stopped must go on waiting. Returns whether there is anybody to look after.
     */
    private boolean letGoOfTheKilled() throws IOException {
        lock.lock();
        try {
            for (Map.Entry<Long, Waiting> entry : List.copyOf(unanswered.entrySet())) {
                if (isKilled(entry.getValue().thread())) {
                    unanswered.remove(entry.getKey());
                    send(lateReply.refused(entry.getKey(), Refusal.EINTR));
                }
            }
            return !unanswered.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Whether SIGKILL is pending for the thread. */
    private static boolean isKilled(int thread) {
        try {
            return Files.readAllLines(Path.of("/proc/" + thread + "/status")).stream()
                    .filter(line -> line.startsWith("SigPnd:") || line.startsWith("ShdPnd:"))
                    .anyMatch(line -> (Long.parseUnsignedLong(line.substring(7).strip(), 16) & SIGKILL) != 0);
        } catch (IOException gone) {
            return true;
        }
    }

    private void send(Reply reply) throws IOException {
        try {
            if (!mount.device().write(reply.finished())) {
                throw new IOException("the kernel rejected a FUSE reply");
            }
        } catch (LinuxException e) {
            if (e.errno() != Refusal.ENOENT) { // the caller has given up
                throw e;
            }
        }
    }

    /** Unmounts and stops serving; remaining requests fail. The lock must be free: there are requests until then. */
    public void end() throws IOException {
        mount.unmount();
        // The device need not end: a mount namespace that was created meanwhile has a copy of the mount.
        open = false;
        later.shutdownNow();
        Threads.join(thread, CLOSING);
        if (thread.isAlive()) {
            throw new IOException("the file system did not stop");
        }
        Exception why = failure;
        if (why != null) {
            throw new IOException("the file system failed: " + why, why);
        }
    }
}
