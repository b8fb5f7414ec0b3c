package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.txn.Transaction;
import net.bytebuddy.asm.Advice;

/** The client is told that its transaction had no effect, and others read what it wrote. */
public final class TxnAbortedWrites extends PlantedBug {
    public TxnAbortedWrites() {
        super(
                "A transaction whose compare fails reports the failure but still applies its writes",
                Place.of("dev.minos.kv.raft.KvGroup", "write", 1),
                Hunt.by("txn-appends.yaml").showing("G1a"));
    }

    /** The command with the same operations in both branches. */
    public static Command inBothBranches(Command.Txn txn) {
        Transaction sent = txn.transaction();
        return new Command.Txn(
                new Transaction(sent.compares(), sent.success(), sent.success()), txn.maxValueBytes(), txn.session());
    }

    @Advice.OnMethodEnter
    @SuppressWarnings("UnusedVariable") // what is assigned to it becomes the argument
    static void begin(@Advice.Argument(value = 0, readOnly = false) Command command) {
        if (command instanceof Command.Txn txn && txn.transaction().failure().isEmpty()) {
            command = inBothBranches(txn);
        }
    }
}
