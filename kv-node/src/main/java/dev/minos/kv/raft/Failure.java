package dev.minos.kv.raft;

import dev.minos.kv.raft.group.Proposal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.exceptions.AlreadyClosedException;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.NotReplicatedException;
import org.apache.ratis.protocol.exceptions.RaftRetryFailureException;
import org.apache.ratis.protocol.exceptions.ReadException;
import org.apache.ratis.protocol.exceptions.ReadIndexException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.slf4j.LoggerFactory;

/**
 * What an exception implies for the request that caused it. This is the only place that decides whether a failed write
 * definitely had no effect; in doubt the write is indeterminate, which is always correct.
 *
 * @param reason the error code for the client
 */
public record Failure(Effect effect, Reason reason, String message) {
    /** The effect of the request. */
    public enum Effect {
        HAPPENED,
        DEFINITELY_NOT,
        UNKNOWN
    }

    /** The error codes of the HTTP API. */
    public enum Reason {
        NOT_LEADER,
        LEADER_NOT_READY,
        NOT_READY,
        OVERLOADED,
        TIMEOUT,
        LEADERSHIP_LOST,
        REFUSED_BY_STORE,
        INTERNAL
    }

    /**
     * Classifies the exception of a write that was submitted to Raft.
     *
     * <p>The mark decides most cases: an exception that Ratis returned for a command which it had not begun to append
     * proves that the command is in no log. After that, a lost leadership proves nothing: the entry may be on a
     * majority already, and the next leader will keep it.
     *
     * @param mayBeInLog {@code Proposal.mayBeInLog} at the time of the exception
     */
    public static Failure ofWrite(Throwable failure, boolean mayBeInLog) {
        Throwable cause = unwrap(failure);
        if (isTimeout(cause)) {
            // Whoever waited has given up; the request itself may still be on its way to the log.
            return new Failure(Effect.UNKNOWN, Reason.TIMEOUT, "timed out: the write may or may not have taken effect");
        }
        if (cause instanceof NotReplicatedException) {
            return new Failure(Effect.HAPPENED, Reason.INTERNAL, "committed, but not on every member");
        }
        return mayBeInLog
                ? new Failure(Effect.UNKNOWN, reason(cause, true), text(cause))
                : new Failure(Effect.DEFINITELY_NOT, reason(cause, false), text(cause));
    }

    /** Classifies the exception of a read. A read has no effect, so its failures are always definite. */
    public static Failure ofRead(Throwable failure) {
        Throwable cause = unwrap(failure);
        if (cause instanceof WriteFailedException && cause.getCause() != null) {
            cause = unwrap(cause.getCause()); // the entry by which a read through the log is confirmed
        }
        if (isTimeout(cause)) {
            return new Failure(Effect.DEFINITELY_NOT, Reason.TIMEOUT, "no majority confirmed the read in time");
        }
        return new Failure(Effect.DEFINITELY_NOT, reason(cause, false), text(cause));
    }

    /** Whether the request definitely had no effect. */
    public boolean definite() {
        return effect == Effect.DEFINITELY_NOT;
    }

    private static Reason reason(Throwable cause, boolean mayBeInLog) {
        if (cause instanceof NotLeaderException || cause instanceof NotLeadingException) {
            return mayBeInLog ? Reason.LEADERSHIP_LOST : Reason.NOT_LEADER;
        }
        if (cause instanceof LeaderNotReadyException || cause instanceof LeaderSteppingDownException) {
            return Reason.LEADER_NOT_READY;
        }
        if (cause instanceof ResourceUnavailableException) {
            return Reason.OVERLOADED;
        }
        if (cause instanceof ServerNotReadyException
                || cause instanceof GroupMismatchException
                || cause instanceof AlreadyClosedException
                || cause instanceof GroupClosedException
                || cause instanceof Proposal.OutdatedException
                || cause instanceof RejectedExecutionException
                || cause instanceof UnconfirmedReadException
                || cause instanceof ConnectException
                || cause instanceof ReadException
                || cause instanceof ReadIndexException) {
            return Reason.NOT_READY;
        }
        if (!(cause instanceof IOException)) {
            // Network failures are expected. For any other, the client's one line would be the only trace.
            LoggerFactory.getLogger(Failure.class).warn("a request failed with an unexpected exception", cause);
        }
        return cause instanceof StateMachineException ? Reason.REFUSED_BY_STORE : Reason.INTERNAL;
    }

    private static boolean isTimeout(Throwable cause) {
        return cause instanceof TimeoutException
                || cause instanceof TimeoutIOException
                || cause instanceof HttpTimeoutException
                || cause instanceof RaftRetryFailureException
                || cause instanceof InterruptedIOException
                || cause instanceof InterruptedException;
    }

    private static String text(Throwable cause) {
        String message = cause.getMessage();
        // Ratis appends its own name of the group to the id of each member.
        return message == null ? cause.getClass().getSimpleName() : message.replaceAll("@group-\\p{XDigit}+", "");
    }

    public static Throwable unwrap(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
