package dev.minos.kv.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;

/**
 * Decides, on the leader of group 0, when the cluster may begin to use a newer format: format 2 by committing its identity,
 * later ones by saying so in its stamps. Any thread.
 *
 * <p>A member confirms its format in its replies to appends. Its directory has that format by then, which older builds
 * refuse, so the confirmation holds while the member is down. A cluster that is being founded does not wait for members
 * that have never replied: if one turns out to run an older build, it is shut out by the {@link Stamp} until it is upgraded.
 * No request needs a format after 3, so those always wait for every member.
 */
public final class FormatGate {
    private final ClusterIdentity identity;
    private final Map<String, Confirmation> confirmed = new HashMap<>();

    private int oldJoins;
    /** Builds of older formats are not added any more. */
    private int required = 1;

    /** @param term of the leader. Under another leader the member's id may have passed to another disk. */
    private record Confirmation(int format, long term) {}

    public FormatGate(ClusterIdentity identity) {
        this.identity = identity;
    }

    public void replied(String member, long term, AppendEntriesReplyProto reply) {
        if (identity.format() == BuildVersion.FORMAT) {
            return;
        }
        int format = Stamp.confirmedFormat(reply);
        identity.useFormat(Stamp.confirmedUse(reply));
        if (format == 1 && identity.id() == null) {
            identity.endFounding();
        }
        synchronized (this) {
            confirmed.put(member, new Confirmation(format, term));
        }
    }

    /** The members that are not known to support a format. */
    public synchronized List<String> awaited(int format, Collection<String> others, long term) {
        boolean isFounding =
                format <= 3 && identity.id() == null && identity.record().isFounding();
        return others.stream()
                .filter(member -> {
                    Confirmation last = confirmed.get(member);
                    return last == null ? !isFounding : last.format() < format || (last.term() != term && !isFounding);
                })
                .sorted()
                .toList();
    }

    /** Whether the cluster may begin to use a format now. Once it may, no older build is added here any more. */
    public synchronized boolean tryClose(int format, Collection<String> others, long term) {
        boolean isReady = oldJoins == 0 && awaited(format, others, term).isEmpty();
        if (isReady) {
            required = Math.max(required, format);
        }
        return isReady;
    }

    /** Whether a build of an older format may be added; if so, the gate stays open until {@link #endOldJoin}. */
    public synchronized boolean beginOldJoin(String member, int format) {
        if (format < Math.max(required, Math.max(identity.usedFormat(), identity.format()))) {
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
