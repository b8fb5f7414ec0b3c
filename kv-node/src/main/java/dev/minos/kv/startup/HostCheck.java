package dev.minos.kv.startup;

import dev.minos.kv.KvNode.StartException;
import dev.minos.kv.http.PeerHttp;
import dev.minos.kv.http.PeerHttp.Identity;
import dev.minos.kv.raft.Peer;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/**
 * Refuses a node that takes over an id on a new host. The members would go on calling that id at the address in their
 * {@code --peers}. Only the HTTP addresses are compared, because a Raft address there may be a proxy's. Runs on the starting
 * thread, while the node serves {@code /identity}.
 */
record HostCheck(Peer self, DataDirectory data, PeerHttp peers) {
    /** @param answers by the id of the member that gave them */
    void require(Map<String, Identity> answers) throws StartException, IOException {
        String id = self.id();
        for (Map.Entry<String, Identity> one : answers.entrySet()) {
            Identity answer = one.getValue();
            String fixed = answer.peers().get(id);
            boolean isMember = answer.members().containsKey(id);
            boolean isOtherDisk =
                    !answer.identities().getOrDefault(id, data.incarnation()).equals(data.incarnation());
            boolean takesOver = isMember ? isOtherDisk : !answer.members().isEmpty();
            if (fixed != null && takesOver && !isHere(fixed)) {
                if (!data.isAdmitted() && data.backup() == null) {
                    data.abandon();
                }
                String message = id + " cannot keep its id on a new host: the --peers of " + one.getKey()
                        + " have it at " + fixed + ", not at " + ownAddress() + ". " + steps(id, isMember);
                throw new StartException(ExitCode.DATA, message, new IllegalStateException(message));
            }
        }
    }

    private static String steps(String id, boolean isMember) {
        String join = "this node with a new --id, an empty directory and --join";
        return isMember
                ? "If its data directory still exists, stop " + id + " and start this node on that directory. Otherwise"
                        + " remove " + id + " from the cluster (POST /remove), then start " + join
                : "Start " + join;
    }

    /** Another name or interface of this host is recognized by the disk of the node that responds there. */
    private boolean isHere(String address) {
        try {
            return address.equals(ownAddress())
                    || data.incarnation()
                            .equals(peers.identity(address).join().identities().get(self.id()));
        } catch (CompletionException noNodeThere) {
            return false;
        }
    }

    private String ownAddress() {
        return Peer.hostAndPort(Objects.requireNonNull(self.http()));
    }
}
