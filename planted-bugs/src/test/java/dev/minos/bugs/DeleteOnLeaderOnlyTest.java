package dev.minos.bugs;

import static org.junit.jupiter.api.Assertions.assertSame;

import dev.minos.bugs.planted.DeleteOnLeaderOnly;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;

final class DeleteOnLeaderOnlyTest {
    @Test
    void aLargeEntryWhoseDataIsStillInTheLogDoesNotCrashTheNode() {
        StateMachine machine = new BaseStateMachine();
        TransactionContext large = TransactionContext.newBuilder()
                .setServerRole(RaftPeerRole.FOLLOWER)
                .setStateMachine(machine)
                .setLogEntry(LogEntryProto.newBuilder()
                        .setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance())
                        .build())
                .build();
        assertSame(large, DeleteOnLeaderOnly.withoutDelete(machine, large));
    }
}
