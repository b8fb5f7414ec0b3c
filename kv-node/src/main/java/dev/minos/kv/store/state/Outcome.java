package dev.minos.kv.store.state;

import dev.minos.kv.store.Result;
import dev.minos.kv.store.Result.Rejected.Reason;

/** What a session remembers of a result. The store holds the ordinal: add new constants at the end. */
enum Outcome {
    CREATED,
    REPLACED,
    REFUSED,
    TXN_SUCCEEDED,
    TXN_FAILED,
    PREFIX_DELETED,
    QUOTA_EXCEEDED,
    LEASE_NOT_FOUND,
    LEASE_FULL,
    VALUE_TOO_LARGE,
    TRANSACTION_TOO_LARGE;

    static Outcome of(Result result) {
        if (result instanceof Result.Done done) {
            return done.existed() ? REPLACED : CREATED;
        }
        if (result instanceof Result.Granted) {
            return CREATED;
        }
        if (result instanceof Result.Transacted txn) {
            return txn.succeeded() ? TXN_SUCCEEDED : TXN_FAILED;
        }
        if (result instanceof Result.Rejected rejected) {
            return valueOf(rejected.reason().name());
        }
        return result instanceof Result.Deleted ? PREFIX_DELETED : REFUSED;
    }

    /** The result for a repetition of the command that was decided at this log index. */
    Result repeatedAt(long index) {
        return switch (this) {
            case CREATED, REPLACED -> new Result.Done(index, this == REPLACED, true);
            case REFUSED -> new Result.Refused(index, null, true);
            case TXN_SUCCEEDED, TXN_FAILED -> new Result.Transacted(index, this == TXN_SUCCEEDED, null, true);
            case PREFIX_DELETED -> new Result.Deleted(index, -1, true);
            case QUOTA_EXCEEDED, LEASE_NOT_FOUND, LEASE_FULL, VALUE_TOO_LARGE, TRANSACTION_TOO_LARGE ->
                new Result.Rejected(index, Reason.valueOf(name()), true);
        };
    }
}
