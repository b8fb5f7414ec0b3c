package dev.minos.kv.http.handler;

import dev.minos.kv.http.access.Reads;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.ClientTimeouts;
import dev.minos.kv.http.request.Level;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.raft.GroupBackups;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.support.Daemons;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import io.undertow.util.Methods;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xnio.IoUtils;
import org.xnio.XnioExecutor;

/**
 * Streams a backup from any node. It begins like a consistent read of every group, so it holds each write that was
 * acknowledged before the request. A stale backup skips that step, and is marked. Each backup has its own thread, which
 * blocks at the client's pace.
 */
final class BackupHandler {
    private static final Logger log = LoggerFactory.getLogger(BackupHandler.class);

    /** Each keeps files on disk that compaction has replaced. */
    private static final int AT_ONCE = 2;

    private static final HttpString POSSIBLY_STALE = new HttpString("Minos-Possibly-Stale");

    private final RaftNode raft;
    private final Replies replies;
    private final Reads reads;
    private final Semaphore slots = new Semaphore(AT_ONCE);

    BackupHandler(RaftNode raft, Replies replies, Reads reads) {
        this.raft = raft;
        this.replies = replies;
        this.reads = reads;
    }

    void get(HttpServerExchange exchange, Target target) {
        Level level = Level.parse(target.text("level")) == Level.STALE ? Level.STALE : Level.CONSISTENT;
        String lack = level == Level.STALE ? lackOfData() : null;
        if (lack != null) {
            replies.mark(exchange, raft.groups());
            String message = raft.id() + " " + lack + "; is its volume mounted? Otherwise, back up another node";
            Replies.sendError(exchange, 503, "not_ready", message, true);
            return;
        }
        exchange.putAttachment(Replies.ADVICE, "without a quorum, use /backup?level=stale");
        reads.atAll(level, exchange, () -> {
            exchange.removeAttachment(Replies.ADVICE);
            if (!slots.tryAcquire()) {
                Replies.bad(
                        exchange, new BadRequestException(503, "this node is already sending " + AT_ONCE + " backups"));
                return;
            }
            Daemons.start("minos-backup", () -> send(exchange, level));
        });
    }

    /**
     * Why this node's stores must not pass for the cluster's, or null. A new node becomes a member of a group only after it
     * has caught up. Without a quorum, nothing shows that the cluster is as empty as this node.
     */
    private @Nullable String lackOfData() {
        if (raft.groups().stream().anyMatch(group -> group.appliedIndex() < 0) || !raft.isMember()) {
            return "has not received the cluster's data yet, or is not a member";
        }
        return raft.groups().stream().anyMatch(BackupHandler::hasKeys) ? null : "holds no keys";
    }

    private static boolean hasKeys(KvGroup group) {
        return Boolean.TRUE.equals(
                group.read(store -> !store.page(new byte[0], null, 1, 0).items().isEmpty()));
    }

    private void send(HttpServerExchange exchange, Level level) {
        boolean hasBegun = false;
        try (GroupBackups frozen = GroupBackups.freeze(raft)) {
            hasBegun = true;
            replies.mark(exchange, raft.groups());
            exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, "application/octet-stream");
            exchange.getResponseHeaders().put(Headers.CONTENT_DISPOSITION, "attachment; filename=\"minos.backup\"");
            if (level == Level.STALE) {
                exchange.getResponseHeaders().put(POSSIBLY_STALE, "true");
            }
            exchange.startBlocking();
            if (!exchange.getRequestMethod().equals(Methods.HEAD)) {
                write(frozen, level, new TimedOutput(exchange));
            }
            withTimeout(exchange, exchange.getOutputStream()::close);
        } catch (IOException | RuntimeException e) {
            log.atWarn().addKeyValue("reason", e.toString()).log("a backup was not completed");
            if (hasBegun) {
                // Without its last chunk and its checksum the client cannot take it for complete.
                IoUtils.safeClose(exchange.getConnection());
            } else {
                replies.readFailed(exchange, raft.groups().get(0), e);
            }
        } finally {
            slots.release();
        }
    }

    private static void write(GroupBackups frozen, Level level, OutputStream out) throws IOException {
        if (level == Level.STALE) {
            frozen.writePossiblyStaleTo(out);
        } else {
            frozen.writeTo(out);
        }
    }

    private interface Write {
        void run() throws IOException;
    }

    /** Closes the connection of a client that stops reading. */
    private static void withTimeout(HttpServerExchange exchange, Write write) throws IOException {
        XnioExecutor.Key timeout = exchange.getIoThread()
                .executeAfter(
                        () -> IoUtils.safeClose(exchange.getConnection()),
                        ClientTimeouts.LONGEST.toSeconds(),
                        TimeUnit.SECONDS);
        try {
            write.run();
        } finally {
            timeout.remove();
        }
    }

    private static final class TimedOutput extends FilterOutputStream {
        private final HttpServerExchange exchange;

        TimedOutput(HttpServerExchange exchange) {
            super(exchange.getOutputStream());
            this.exchange = exchange;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            OutputStream body = out;
            withTimeout(exchange, () -> body.write(bytes, offset, length));
        }

        @Override
        public void flush() throws IOException {
            withTimeout(exchange, out::flush);
        }
    }
}
