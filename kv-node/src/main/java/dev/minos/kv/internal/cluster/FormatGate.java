package dev.minos.kv.internal.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;

/**
 * Decides, on the leader of group 0, when the cluster may commit its identity and so begin to use format 2. Any thread.
 *
 * <p>A member confirms format 2 in its replies to appends. Its directory has that format by then, which a format 1 build
 * refuses, so the confirmation holds while the member is down. A cluster that is being founded does not wait for members
 * that have never replied: if one turns out to run format 1, it is shut out by the {@link Stamp} until it is upgraded.
 */
public final class FormatGate {
    private final ClusterIdentity identity;

    /** The leader's term in which each member confirmed. Under another leader the id may have passed to another disk. */
    private final Map<String, Long> confirmed = new HashMap<>();

    private int oldJoins;
    private boolean closed;

    public FormatGate(ClusterIdentity identity) {
        this.identity = identity;
    }

    public void replied(String member, long term, AppendEntriesReplyProto reply) {
        if (identity.id() != null) {
            return;
        }
        if (Stamp.isConfirmed(reply)) {
            synchronized (this) {
                confirmed.put(member, term);
            }
        } else {
            identity.endFounding();
            synchronized (this) {
                confirmed.remove(member);
            }
        }
    }

    /** The members that are not known to run format 2. */
    public synchronized List<String> awaited(Collection<String> others, long term) {
        return identity.record().isFounding()
                ? List.of()
                : others.stream()
                        .filter(member -> confirmed.getOrDefault(member, -1L) != term)
                        .sorted()
                        .toList();
    }

    /** Whether the identity may be proposed now. Once it may, no format 1 build is added here any more. */
    public synchronized boolean tryClose(Collection<String> others, long term) {
        boolean isReady = oldJoins == 0 && awaited(others, term).isEmpty();
        closed |= isReady;
        return isReady;
    }

    /** Whether a format 1 build may be added; if so, the gate stays open until {@link #endOldJoin}. */
    public synchronized boolean beginOldJoin(String member) {
        if (closed || identity.id() != null) {
            return false;
        }
        confirmed.remove(member);
        oldJoins++;
        return true;
    }

    public synchronized void endOldJoin() {
        oldJoins--;
    }
}
