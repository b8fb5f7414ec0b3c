package dev.minos.kv.raft.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.raft.internal.read.ReadIndex;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.Test;

final class ObservedLeaderTest {
    private final List<String> noted = new ArrayList<>();
    private long match = -1;

    private final FollowerInfo follower = fake(FollowerInfo.class, (self, method, arguments) -> {
        assertEquals("updateMatchIndex", method.getName());
        long before = match;
        match = Math.max(match, (Long) arguments[0]);
        return match > before;
    });
    private final LogAppender appender = fake(LogAppender.class, (self, method, arguments) -> follower);
    private final LeaderState leader = fake(LeaderState.class, (self, method, arguments) -> {
        noted.add(method.getName());
        return null;
    });

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void reply(AppendResult result, long committed) {
        new ObservedLeader(leader, new ReadIndex(), reply -> {})
                .onAppendEntriesReply(
                        appender,
                        AppendEntriesReplyProto.newBuilder()
                                .setResult(result)
                                .setFollowerCommit(committed)
                                .build());
    }

    @Test
    void whoRefusesEntriesThatItHasCommittedHasThem() {
        reply(AppendResult.INCONSISTENCY, 20);
        assertEquals(20, match);
        assertEquals(List.of("onAppendEntriesReply", "onFollowerSuccessAppendEntries"), noted);
        reply(AppendResult.INCONSISTENCY, 20);
        assertEquals(3, noted.size());
    }

    /** A later leader may have committed something else there meanwhile. */
    @Test
    void otherRepliesSayNothingOfWhatThisLeaderHas() {
        reply(AppendResult.SUCCESS, 20);
        reply(AppendResult.NOT_LEADER, 20);
        assertEquals(-1, match);
        assertEquals(List.of("onAppendEntriesReply", "onAppendEntriesReply"), noted);
    }
}
