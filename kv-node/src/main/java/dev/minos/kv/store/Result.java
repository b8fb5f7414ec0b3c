package dev.minos.kv.store;

import dev.minos.kv.store.internal.txn.OperationResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What became of a command that was applied. */
public sealed interface Result {
    /** The log index at which the command was applied. */
    long index();

    /** Whether this is the remembered result of an earlier attempt with the same session and sequence. */
    default boolean repeated() {
        return false;
    }

    /**
     * It happened.
     *
     * @param index where it happened, which is earlier than now when this is a repetition
     * @param existed whether the key of the first change held a value before
     * @param repeated whether it had happened before, for the same session and sequence
     */
    record Done(long index, boolean existed, boolean repeated) implements Result {}

    /** What became of each of several writes, in their order. */
    record Each(long index, List<Result> results) implements Result {
        public Each {
            results = List.copyOf(results);
        }
    }

    /**
     * A condition did not hold; nothing changed.
     *
     * @param actual what the key held instead, null where it is absent; null, too, when this is a repetition
     * @param repeated whether it had been refused before, for the same session and sequence
     */
    record Refused(long index, @Nullable Entry actual, boolean repeated) implements Result {}

    /**
     * A transaction ran one of its branches.
     *
     * @param succeeded whether every compare held
     * @param results null when they are large, or this is a repetition: {@link Store#results} has them then
     */
    record Transacted(
            long index, boolean succeeded, @Nullable List<OperationResult> results, boolean repeated)
            implements Result {}

    /**
     * The keys with a prefix were removed.
     *
     * @param keys how many; -1 for a repetition so late that the number has been dropped
     */
    record Deleted(long index, long keys, boolean repeated) implements Result {}

    /** A lease was extended. */
    record KeptAlive(long index, long ttlMillis) implements Result {}

    /** The command could not be carried out in the state that it met; nothing changed. */
    record Rejected(long index, Reason reason, boolean repeated) implements Result {
        /** Why. */
        public enum Reason {
            QUOTA_EXCEEDED,
            LEASE_NOT_FOUND,
            /** The lease would have more than {@link LeaseState#MAX_KEYS} keys. */
            LEASE_FULL,
            /** An append would make a value larger than allowed. */
            VALUE_TOO_LARGE,
            /** The transaction would read or write too many bytes. */
            TRANSACTION_TOO_LARGE
        }
    }

    /** The session's sequence number says nothing about this write; nothing changed now. */
    record BadSequence(long index, Problem problem) implements Result {
        /** What is wrong with it. */
        public enum Problem {
            /** So far back that nobody remembers whether it happened. */
            TOO_OLD,
            /** It was used for another write. */
            REUSED
        }
    }
}
