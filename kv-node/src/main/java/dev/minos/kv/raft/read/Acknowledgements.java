package dev.minos.kv.raft.read;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * For each follower, when this node sent the newest request for which the follower accepted it as the leader. Ratis keeps
 * such a time too, but also counts the replies that reject the leader. Any thread.
 */
public final class Acknowledgements {
    private final Map<RaftPeerId, Long> sentNanos = new ConcurrentHashMap<>();

    /**
     * Returns when the request was sent, if the reply counts.
     *
     * @param requests the call ids of the appender that got the reply, with the times at which it built them
     */
    public OptionalLong replied(RaftPeerId follower, long term, Timeline requests, AppendEntriesReplyProto reply) {
        // A follower checks its log only after it has recognised the leader.
        boolean accepts = reply.getResult() == AppendResult.SUCCESS || reply.getResult() == AppendResult.INCONSISTENCY;
        OptionalLong sent = accepts && reply.getTerm() <= term
                ? requests.reach(reply.getServerReply().getCallId())
                : OptionalLong.empty();
        sent.ifPresent(nanos -> sentNanos.merge(follower, nanos, Timeline::later));
        return sent;
    }

    public OptionalLong newest(RaftPeerId follower) {
        Long sent = sentNanos.get(follower);
        return sent == null ? OptionalLong.empty() : OptionalLong.of(sent);
    }

    /** The followers that have acknowledged a request of at most this age, newest first. */
    public List<RaftPeerId> within(Duration age) {
        return since(System.nanoTime() - age.toNanos()).stream()
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The followers whose time is later than this one, newest first. */
    public List<Map.Entry<RaftPeerId, Long>> since(long nanos) {
        return sentNanos.entrySet().stream()
                .filter(sent -> sent.getValue() - nanos > 0)
                .sorted(Comparator.comparingLong(sent -> nanos - sent.getValue()))
                .toList();
    }
}
