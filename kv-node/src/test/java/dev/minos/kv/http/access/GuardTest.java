package dev.minos.kv.http.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.fixture.SampleCommands;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.security.Grant;
import dev.minos.kv.security.Scope;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.txn.Transaction;
import java.util.List;
import java.util.Set;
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

    @Test
    void aTokenWithPrefixesMaySendOnlyCommandsWithinThem() {
        Set<String> ofLeases = Set.of("grant", "keep-alive", "revoke", "consul-renew");
        Set<String> ofKeys =
                Set.of("write", "write-lease", "write-flags", "txn", "txn-flags", "delete-prefix", "consul");
        SampleCommands.byName(null).forEach((name, command) -> {
            assertEquals(ofLeases.contains(name) || ofKeys.contains(name), passes(SampleCommands.KEY, command), name);
            assertEquals(ofLeases.contains(name), passes((byte) 'x', command), name);
        });
    }

    private static boolean passes(byte prefix, Command command) {
        try {
            Guard.requireKeys(new Grant("app", Set.of(Scope.WRITE), List.of(new byte[] {prefix})), command);
            return true;
        } catch (BadRequestException forbidden) {
            return false;
        }
    }
}
