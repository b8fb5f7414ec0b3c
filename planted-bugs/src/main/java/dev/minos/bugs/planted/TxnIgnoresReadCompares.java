package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.txn.Transaction;
import java.util.Arrays;
import java.util.List;
import net.bytebuddy.asm.Advice;

/** Only write conflicts are detected, as under snapshot isolation, so write skew gets through. */
public final class TxnIgnoresReadCompares extends PlantedBug {
    public TxnIgnoresReadCompares() {
        super(
                "A transaction ignores the compares of keys that it does not write",
                Place.of("dev.minos.kv.raft.KvGroup", "write", 1),
                Hunt.by("txn-registers.yaml").showing("G2-item"));
    }

    /** The command with only the compares of keys that it writes. */
    public static Command withoutReadCompares(Command.Txn txn) {
        Transaction whole = txn.transaction();
        List<Transaction.Compare> kept = whole.compares().stream()
                .filter(compare -> whole.success().stream()
                        .anyMatch(op -> op.kind() != Transaction.Kind.GET && Arrays.equals(op.key(), compare.key())))
                .toList();
        return new Command.Txn(
                new Transaction(kept, whole.success(), whole.failure()), txn.maxValueBytes(), txn.session());
    }

    @Advice.OnMethodEnter
    @SuppressWarnings("UnusedVariable") // what is assigned to it becomes the argument
    static void begin(@Advice.Argument(value = 0, readOnly = false) Command command) {
        if (command instanceof Command.Txn txn) {
            command = withoutReadCompares(txn);
        }
    }
}
