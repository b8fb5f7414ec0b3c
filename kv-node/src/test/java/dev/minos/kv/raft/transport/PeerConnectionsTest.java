package dev.minos.kv.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.PeerProxyMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PeerConnectionsTest {
    private static final RaftPeerId MEMBER = RaftPeerId.valueOf("n2");

    private final List<String> events = new ArrayList<>();
    private final PeerProxyMap<Closeable> ratis = new PeerProxyMap<>("n1", peer -> {
        events.add("open " + peer.getAddress());
        return () -> events.add("close " + peer.getAddress());
    });
    private final PeerConnections connections = new PeerConnections(ratis);

    @BeforeEach
    void readTheFirstAddressInTheLog() {
        ratis.addRaftPeers(
                List.of(RaftPeer.newBuilder().setId(MEMBER).setAddress("old:1").build()));
    }

    private void call(String presentAddress) throws IOException {
        connections.use(MEMBER, presentAddress);
        ratis.getProxy(MEMBER);
    }

    @Test
    void aConnectionThatWasMadeBeforeThePresentAddressWasKnownIsReplacedOnce() throws IOException {
        ratis.getProxy(MEMBER);
        call("new:1");
        call("new:1");
        assertEquals(List.of("open old:1", "close old:1", "open new:1"), events);
    }

    @Test
    void aMemberIsFollowedBackToItsFirstAddress() throws IOException {
        call("new:1");
        call("old:1");
        assertEquals(List.of("open new:1", "close new:1", "open old:1"), events);
    }
}
