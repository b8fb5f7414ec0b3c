package dev.minos.kv;

import dev.minos.kv.raft.Ending;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.startup.AddressChange;
import dev.minos.kv.startup.DataDirectory;
import dev.minos.kv.startup.ExitCode;
import dev.minos.kv.startup.Joining;
import dev.minos.kv.startup.NodeParts;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A whole node in this process: its store, its Raft server and its HTTP server. One thread starts and closes it. */
public final class KvNode implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(KvNode.class);

    private final NodeConfig config;
    private final NodeParts parts;
    private final RaftNode raft;

    private KvNode(NodeConfig config, NodeParts parts) {
        this.config = config;
        this.parts = parts;
        this.raft = parts.raft();
    }

    /**
     * Starts a node; when this returns it listens, though it may not know a leader yet.
     *
     * @param ending notified when the node cannot continue
     * @throws StartException with the reason in one sentence; nothing is left running
     */
    public static KvNode start(NodeConfig config, Ending ending) throws StartException {
        return start(config, config.self(), ending);
    }

    /** @param self this node with the addresses to listen on; the configuration has the advertised ones */
    static KvNode start(NodeConfig config, Peer self, Ending ending) throws StartException {
        return new KvNode(config, NodeParts.start(config, self, ending));
    }

    RaftNode raft() {
        return raft;
    }

    /** Returns the address on which the node listens for HTTP. */
    public InetSocketAddress http() {
        return parts.httpAddress();
    }

    /**
     * Joins the cluster that {@code --join} names, unless this node is already a member.
     *
     * @throws StartException if the cluster rejects the node, or sends nothing for a minute
     */
    void join() throws StartException, IOException, InterruptedException {
        new AddressChange(config, parts.data(), parts.peers()).announce(raft);
        DataDirectory data = parts.data();
        if (config.join().isEmpty()) {
            if (data.isJoining() && data.holdsData()) {
                log.atWarn()
                        .addKeyValue("id", config.self().id())
                        .log("this node was removed from its cluster, or has not finished joining it: it serves nothing"
                                + " until it joins with --join");
            }
        } else if (data.isJoining() || !data.isJoined()) {
            if (raft.isAlone()) {
                requireOwnCluster();
                return;
            }
            new Joining(
                            config.self(),
                            config.join(),
                            parts.peers(),
                            parts.data().groups(),
                            newcomer(),
                            Joining.Pauses.REAL)
                    .run();
            parts.data().markJoined();
            log.atInfo().addKeyValue("id", config.self().id()).log("joined the cluster");
        }
    }

    /**
     * Throws unless this node is the last member of the cluster that it is to join. Such a member has no other to ask,
     * and the only copy of the data.
     */
    private void requireOwnCluster() throws StartException {
        boolean namesAnother = config.join().stream()
                .map(address -> parts.peers()
                        .identity(Peer.hostAndPort(address))
                        .handle((answer, unreachable) -> answer == null ? null : answer.cluster())
                        .join())
                .anyMatch(theirs -> theirs != null && !theirs.equals(raft.clusterId()));
        if (namesAnother || !parts.data().hasHadOthers()) {
            String why = "--join: " + config.self().id() + " already forms its own cluster, with data in "
                    + config.data() + "; start it without --join, or with another, empty directory to join";
            throw new StartException(ExitCode.DATA, why, new IllegalStateException(why));
        }
    }

    private Joining.Newcomer newcomer() {
        return new Joining.Newcomer() {
            @Override
            public long received() {
                return raft.progress() + parts.data().bytes();
            }

            @Override
            public boolean isMember() {
                return raft.isMember();
            }
        };
    }

    /** Transfers the leadership, then stops in reverse order: requests first, then Raft, then the store. */
    @Override
    public void close() throws IOException {
        log.atInfo().addKeyValue("id", config.self().id()).log("stopping");
        raft.handOver();
        parts.close();
    }

    /** The failure of a node's start, with its reason in one sentence and its exit code. */
    public static final class StartException extends Exception {
        private static final long serialVersionUID = 1;

        private final ExitCode code;

        public StartException(ExitCode code, String message, Throwable cause) {
            super(message, cause);
            this.code = code;
        }

        ExitCode code() {
            return code;
        }
    }
}
