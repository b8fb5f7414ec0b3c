package dev.minos.kv.raft.group;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;

/**
 * Keeps the data of large entries out of a follower's transactions. Ratis keeps a transaction until its entry has been applied,
 * so a follower that catches up would otherwise hold all unapplied entries on the heap, and run out of memory.
 */
final class LargeEntries {
    private static final int HELD_BYTES = 4 << 10;
    /** Marks a transaction whose entry is to be taken from the log. */
    private static final Object IN_LOG = new Object();

    private LargeEntries() {}

    static TransactionContext transaction(StateMachine machine, LogEntryProto entry, RaftPeerRole role) {
        boolean held = entry.getStateMachineLogEntry().getLogData().size() <= HELD_BYTES;
        return TransactionContext.newBuilder()
                .setStateMachine(machine)
                .setServerRole(role)
                .setLogEntry(held ? entry : withoutData(entry))
                .build()
                // The builder drops it.
                .setStateMachineContext(held ? null : IN_LOG);
    }

    /** If not, the entry must be read from the log again. */
    static boolean holdsData(TransactionContext transaction) {
        return transaction.getStateMachineContext() != IN_LOG;
    }

    private static LogEntryProto withoutData(LogEntryProto entry) {
        StateMachineLogEntryProto whole = entry.getStateMachineLogEntry();
        return LogEntryProto.newBuilder()
                .setTerm(entry.getTerm())
                .setIndex(entry.getIndex())
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(whole.getClientId())
                        .setCallId(whole.getCallId())
                        .setType(whole.getType()))
                .build();
    }
}
