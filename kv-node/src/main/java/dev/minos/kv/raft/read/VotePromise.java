package dev.minos.kv.raft.read;

import dev.minos.kv.cluster.Envelopes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.jspecify.annotations.Nullable;

/**
 * A follower's side of the {@link ReadLease}: after a leader's request, no vote leaves this node for a time that it states in its
 * reply. That includes its vote for itself, which a candidate uses by asking for the others. A vote is delayed rather than
 * refused, because its term keeps the old leader from renewing the promise. So an election needs no further round.
 *
 * <p>Only a leader can end the promises early. When it hands over, its successor says so in its requests. Any thread.
 */
public final class VotePromise {
    private static final int NANOS_FIELD = 19_795;
    private static final int HANDED_OVER_FIELD = 19_796;

    private final Duration length;
    private final UnknownFieldSet statement;
    private final LongSupplier nanoTime;
    private final AtomicLong endNanos;
    private volatile @Nullable TermIndexProto handedOverAt;

    public VotePromise(Duration length, LongSupplier nanoTime) {
        this.length = length;
        this.statement = UnknownFieldSet.newBuilder()
                .addField(
                        NANOS_FIELD,
                        UnknownFieldSet.Field.newBuilder()
                                .addVarint(length.toNanos())
                                .build())
                .build();
        this.nanoTime = nanoTime;
        this.endNanos = new AtomicLong(nanoTime.getAsLong());
    }

    /** Call it before a leader's request can be accepted, and at a restart, since the last process may just have promised. */
    public void renew() {
        endNanos.accumulateAndGet(nanoTime.getAsLong() + length.toNanos(), Timeline::later);
    }

    public AppendEntriesReplyProto state(AppendEntriesReplyProto reply) {
        return reply.toBuilder().setUnknownFields(statement).build();
    }

    /** Zero for a build before 0.8.0, which votes at any time. */
    static long statedNanos(AppendEntriesReplyProto reply) {
        List<Long> stated = reply.getUnknownFields().getField(NANOS_FIELD).getVarintList();
        return stated.isEmpty() ? 0 : stated.get(0);
    }

    /** The leader with this last entry has given its lease up, and asks this node to campaign. */
    public void handedOver(TermIndexProto leadersLast) {
        handedOverAt = leadersLast;
    }

    /** Marks this node's request if it is of the one election that the leader has asked for. */
    public RequestVoteRequestProto mark(RequestVoteRequestProto own) {
        TermIndexProto last = own.getCandidateLastEntry();
        return last.equals(handedOverAt) && !own.getPreVote() && own.getCandidateTerm() == last.getTerm() + 1
                ? own.toBuilder()
                        .setUnknownFields(Envelopes.field(HANDED_OVER_FIELD, ByteString.EMPTY))
                        .build()
                : own;
    }

    /** How long this node's vote in an election must wait. Call it once the node has taken that election's term. */
    public long delayNanos(RequestVoteRequestProto election) {
        return Envelopes.fieldIn(election, HANDED_OVER_FIELD) != null
                ? 0
                : Math.max(0, endNanos.get() - nanoTime.getAsLong());
    }
}
