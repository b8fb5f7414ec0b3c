package dev.minos.kv.store.txn;

import dev.minos.kv.store.Change;
import dev.minos.kv.store.Condition;
import java.util.List;
import java.util.stream.Stream;

/** Compares, then one of two lists of operations: {@code success} if every compare holds, otherwise {@code failure}. */
public record Transaction(List<Compare> compares, List<Operation> success, List<Operation> failure) {
    public Transaction {
        compares = List.copyOf(compares);
        success = List.copyOf(success);
        failure = List.copyOf(failure);
    }

    /** A condition on the state of one key before the transaction. */
    public record Compare(byte[] key, Condition condition) {}

    /** The log stores a kind as its ordinal: add new ones at the end. */
    public enum Kind {
        GET,
        PUT,
        DELETE,
        APPEND
    }

    /** @param change the key; for a put also the value and its lifetime; for an append the suffix */
    public record Operation(Kind kind, Change change) {
        public byte[] key() {
            return change.key();
        }
    }

    private Stream<Operation> operations() {
        return Stream.concat(success.stream(), failure.stream());
    }

    /** Every key that is named, whichever branch runs. */
    public List<byte[]> keys() {
        return Stream.concat(compares.stream().map(Compare::key), operations().map(Operation::key))
                .toList();
    }

    /** What the operations of both branches name. */
    public List<Change> changes() {
        return operations().map(Operation::change).toList();
    }
}
