package dev.minos.kv.store;

import dev.minos.kv.store.consul.Answer;
import dev.minos.kv.store.txn.OperationResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of an applied command. */
public sealed interface Result {
    /** The log index at which the command was applied. */
    long index();

    /** Whether this is the remembered result of an earlier attempt with the same session and sequence. */
    default boolean repeated() {
        return false;
    }

    /**
     * The command took effect.
     *
     * @param index the log index at which it did, which is an earlier one when this is a repetition
     * @param existed whether the key of the first change held a value before
     * @param repeated whether it had taken effect before, for the same session and sequence
     */
    record Done(long index, boolean existed, boolean repeated) implements Result {}

    /** The result of each of several writes, in their order. */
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

    /** The answer to a {@link Command.Consul}. */
    record Consul(long index, Answer answer) implements Result {}

    /**
     * A lease was granted.
     *
     * @param number see {@link LeaseState#id}
     */
    record Granted(long index, long number, boolean repeated) implements Result {}

    /** A lease was extended. */
    record KeptAlive(long index, long ttlMillis) implements Result {}

    /** The command could not be executed in the current state; nothing changed. */
    record Rejected(long index, Reason reason, boolean repeated) implements Result {
        /** The reason for a rejection. */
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

    /** The session's sequence number is unusable for this write; nothing changed now. */
    record BadSequence(long index, Problem problem) implements Result {
        /** What is wrong with it. */
        public enum Problem {
            /** Too old: the store no longer records whether it was applied. */
            TOO_OLD,
            /** It was used for another write. */
            REUSED
        }
    }
}
