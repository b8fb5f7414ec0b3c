import java.util.Objects;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/** One node of the replicated map of jgroups-raft. Arguments: name, host, HTTP port, and NAME@HOST[PORT],... */
final class JGroupsNode extends KeyValue {
    private final Replica map;
    private final RAFT raft;

    private JGroupsNode(JChannel channel) {
        map = new Replica(channel);
        map.timeout(5000).allowDirtyReads(Boolean.getBoolean("dirtyReads"));
        raft = channel.getProtocolStack().findProtocol(RAFT.class);
    }

    /** The library switches to local reads only for all of a node's requests at once. */
    private static final class Replica extends ReplicatedStateMachine<String, String> {
        Replica(JChannel channel) {
            super(channel);
        }

        String getLocally(String key) {
            synchronized (this.map) {
                return this.map.get(key);
            }
        }
    }

    public static void main(String[] args) {
        System.setProperty("members", args[3].replaceAll("@[^,]*", ""));
        System.setProperty("hosts", args[3].replaceAll("[^,]*@", ""));
        try {
            join(args[0]).serve(args[1], args[2]);
        } catch (Exception e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    /** The others reject a restarted node as a duplicate until they have removed its old process from their view. */
    private static JGroupsNode join(String name) throws Exception {
        while (true) {
            JChannel channel = new JChannel("stack.xml").name(name);
            JGroupsNode node = new JGroupsNode(channel);
            try {
                channel.connect("minos");
                return node;
            } catch (Exception e) {
                if (!isDuplicate(e)) {
                    throw e;
                }
                System.err.println("The join was rejected as a duplicate, and is repeated.");
                // A failed join closes the Raft log, and only a new channel opens it again.
                channel.close();
                Thread.sleep(500);
            }
        }
    }

    private static boolean isDuplicate(Throwable e) {
        return e != null && (String.valueOf(e.getMessage()).contains("duplicate members") || isDuplicate(e.getCause()));
    }

    @Override
    String read(String key, String mode) throws Exception {
        return "stale".equals(mode) ? map.getLocally(key) : map.get(key);
    }

    @Override
    void write(String key, String value) throws Exception {
        map.put(key, value);
    }

    @Override
    void delete(String key) throws Exception {
        map.remove(key);
    }

    @Override
    String leader() {
        return Objects.toString(raft.leader(), "");
    }
}
