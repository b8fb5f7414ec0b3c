import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jgroups.JChannel;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.REDIRECT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/**
 * Shows without Minos, and without sockets, that a read makes an isolated leader of jgroups-raft acknowledge a write.
 * With the argument {@code no-read}, it leaves the read out. See docs/findings/jgroups-raft-lost-writes.md.
 * It polls for the appended entry and for a leader, so that it needs no listener.
 */
final class ReadCommits {
    private static final List<String> NAMES = List.of("A", "B", "C");

    private record Node(RAFT raft, DISCARD link, ReplicatedStateMachine<String, String> map) {}

    public static void main(String[] args) throws Exception {
        List<Node> nodes = List.of(start("A"), start("B"), start("C"));
        Node leader = awaitLeader(nodes);
        leader.map().put("key", "old");

        leader.link().discardAll(true);
        long appended = leader.raft().lastAppended();
        CompletableFuture<Boolean> write = new CompletableFuture<>();
        new Thread(() -> write.complete(succeeds(() -> leader.map().put("key", "new")))).start();
        while (leader.raft().lastAppended() == appended) {
            Thread.sleep(1);
        }
        if (!List.of(args).contains("no-read")) {
            succeeds(() -> leader.map().get("another key"));
        }
        System.out.println("The isolated leader acknowledged the write: " + write.get(10, TimeUnit.SECONDS));

        Node next = awaitLeader(nodes.stream().filter(node -> node != leader).toList());
        next.map().put("another key", "any");
        System.out.println("The next leader reads: " + next.map().get("key"));
        System.exit(0);
    }

    private static Node start(String name) throws Exception {
        RAFT raft = new RAFT().members(NAMES).raftId(name).logClass(InMemoryLog.class.getName());
        DISCARD link = new DISCARD();
        JChannel channel = new JChannel(
                new SHARED_LOOPBACK().setValue("bind_addr", InetAddress.getLoopbackAddress()),
                link,
                new SHARED_LOOPBACK_PING(),
                new FD_ALL3().setInterval(500).setTimeout(2000),
                new NAKACK2(),
                new UNICAST3(),
                new GMS().setJoinTimeout(500).printLocalAddress(false),
                new ELECTION(),
                raft,
                new REDIRECT());
        channel.getProtocolStack().getTransport().getDiagnosticsHandler().setEnabled(false);
        ReplicatedStateMachine<String, String> map = new ReplicatedStateMachine<>(channel.name(name));
        map.timeout(1000).allowDirtyReads(false);
        channel.connect("example");
        return new Node(raft, link, map);
    }

    private static Node awaitLeader(List<Node> nodes) throws InterruptedException {
        for (int attempt = 0; attempt < 300; attempt++) {
            Thread.sleep(100);
            for (Node node : nodes) {
                if (node.raft().isLeader()) {
                    return node;
                }
            }
        }
        throw new IllegalStateException("No leader was elected within 30 s.");
    }

    private static boolean succeeds(Callable<?> request) {
        try {
            request.call();
            return true;
        } catch (Exception e) {
            return false;
        }
    }
}
