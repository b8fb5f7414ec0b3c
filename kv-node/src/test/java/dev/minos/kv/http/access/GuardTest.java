package dev.minos.kv.http.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.txn.Transaction;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GuardTest {
    /** Otherwise a revocation that was checked before this entry would delete keys outside its token's prefixes. */
    @Test
    void keysThatASharedEntryAttachesToALeaseAreSeen() {
        Change written = new Change(new byte[] {1}, new byte[0], Change.NEVER, 7);
        Change transacted = new Change(new byte[] {2}, new byte[0], Change.NEVER, 7);
        Transaction transaction = new Transaction(
                List.of(), List.of(), List.of(new Transaction.Operation(Transaction.Kind.PUT, transacted)));
        Command shared = new Command.Shared(List.of(
                new Command.KeepAlive(7, 0),
                new Command.Write(List.of(written), List.of(), null),
                new Command.Txn(transaction, 1, null)));

        assertEquals(List.of(written, transacted), Guard.changesOf(shared));
    }
}
