package dev.minos.kv.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.NotLeaderException;

/** Sends membership changes and leadership transfers to this node's Ratis server. */
final class AdminRequests {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private AdminRequests() {}

    interface Call {
        CompletableFuture<RaftClientReply> send() throws IOException;
    }

    /** Sends the request, and fails the future if Ratis throws or replies with an exception. */
    static CompletableFuture<Void> send(Call call) {
        CompletableFuture<RaftClientReply> reply;
        try {
            reply = call.send();
        } catch (IOException | RuntimeException e) {
            reply = CompletableFuture.failedFuture(e);
        }
        return reply.thenCompose(answer -> {
            if (answer.isSuccess()) {
                return CompletableFuture.completedFuture(null);
            }
            return answer.getException() instanceof NotLeaderException
                    ? CompletableFuture.failedFuture(new NotLeadingException("this node is not the leader"))
                    : CompletableFuture.failedFuture(answer.getException());
        });
    }

    /** Returns a copy of the future that times out after ten seconds. The change itself continues. */
    static <T> CompletableFuture<T> timed(CompletableFuture<T> change) {
        return change.copy().orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
