package dev.minos.kv.raft.storage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;

final class TransfersTest {
    private final Transfers transfers = new Transfers();
    private Timestamp answered = Timestamp.currentTime();

    private final FollowerInfo follower = (FollowerInfo) Proxy.newProxyInstance(
            FollowerInfo.class.getClassLoader(),
            new Class<?>[] {FollowerInfo.class},
            (self, method, arguments) -> switch (method.getName()) {
                case "getLastRpcResponseTime" -> answered;
                case "getMatchIndex" -> 5L;
                case "hashCode" -> 1;
                case "equals" -> self == arguments[0];
                default -> throw new UnsupportedOperationException(method.getName());
            });

    private void send() {
        transfers
                .noting(follower, List.of(InstallSnapshotRequestProto.getDefaultInstance()))
                .forEach(chunk -> {});
    }

    @Test
    void aFollowerThatAnswersIsWaitedForAndOneThatIsDownIsNot() {
        assertFalse(transfers.areUnderWay(1000));
        answered = Timestamp.currentTime().addTimeMs(-500);
        send();
        assertFalse(transfers.areUnderWay(1000));
        answered = Timestamp.currentTime();
        assertTrue(transfers.areUnderWay(1000));
        // Down again, and tried again.
        answered = Timestamp.currentTime().addTimeMs(-500);
        send();
        assertFalse(transfers.areUnderWay(1000));
    }
}
