package dev.minos.fault.internal.disk.fuse;

import dev.minos.fault.internal.linux.FileProbe;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A write that was refused in whole or in part, and whose reply waits until its bytes have left the page cache. The kernel
 * copies them there before it asks the disk. The session's thread uses it.
 *
 * <p>A probe evicts the file's pages, in order, by opening it. If the write's last page was not cached, the writer keeps
 * it locked and the probe blocks there. The kernel never shows that page, so the reply is then due as well.
 * FUSE_NOTIFY_INVAL_INODE would block in the same place while it holds the device, and a killed Minos would never end.
 */
final class RefusedWrite {
    /** Other locks block a thread too, but only for a moment. */
    private static final int BLOCKED_CHECKS = 3;

    final Reply reply;
    private final long file;
    private final long from;
    private final long to;
    private final AtomicInteger thread = new AtomicInteger();
    private final Future<?> eviction;
    private int blocked;

    RefusedWrite(Path root, Request write, Reply reply) {
        this.reply = reply.copy();
        this.file = write.node();
        this.from = write.longNumber(8);
        this.to = from + write.number(16);
        this.eviction = FileProbe.startOpening(root.resolve(Operations.BY_NUMBER + file), thread);
    }

    /** Removes the refused bytes from mapped pages that the kernel writes back before it evicts them. */
    void undoIn(Request writeback, Content accepted) throws IOException {
        long offset = writeback.longNumber(8);
        long start = Math.max(from, offset);
        long end = Math.min(to, offset + writeback.number(16));
        if (writeback.node() == file && start < end) {
            ByteBuffer overlap = writeback.data(40 + (int) (start - offset), (int) (end - start));
            accepted.read(start, overlap);
        }
    }

    /** The probe may have been blocked by this request, and not by the writer. */
    void served(Request request) {
        if (request.node() == file && request.movesPages()) {
            blocked = 0;
        }
    }

    /** To be called at intervals, while no request is waiting. */
    boolean isDue() {
        blocked = isBlocked() ? blocked + 1 : 0;
        return eviction.isDone() || blocked >= BLOCKED_CHECKS;
    }

    private boolean isBlocked() {
        try {
            return Files.readString(Path.of("/proc/self/task/" + thread.get() + "/stat"))
                    .contains(") D ");
        } catch (IOException notRunning) {
            return false;
        }
    }
}
