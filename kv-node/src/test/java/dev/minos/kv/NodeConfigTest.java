package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.raft.Peer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The host names of members. No name is looked up. */
final class NodeConfigTest {
    private static final InetSocketAddress PLAIN = new InetSocketAddress("127.0.0.1", 1);
    private static final Peer SELF = new Peer("n1", PLAIN, PLAIN);

    @ParameterizedTest
    @ValueSource(strings = {"kv_1", "shop_kv_1.internal", "kv.1a"})
    void aClusterRefusesAHostThatItsMembersCannotConnectTo(String host) throws UnknownHostException {
        InetSocketAddress named = named(host);
        for (List<Peer> peers : List.of(
                List.of(SELF, new Peer("n2", named, PLAIN)),
                List.of(SELF, new Peer("n2", PLAIN, named)),
                List.of(SELF, new Peer("n2", PLAIN, PLAIN, named, Peer.Part.VOTER)),
                List.of(new Peer("n1", named, PLAIN), new Peer("n2", PLAIN, PLAIN)))) {
            Exception refusal = assertThrows(IllegalArgumentException.class, () -> config(peers));
            assertTrue(String.valueOf(refusal.getMessage()).contains(host), refusal.getMessage());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv-1", "1kv", "kv-1.shop.svc.", "10.0.0.1", "::1"})
    void aClusterTakesOtherHosts(String host) throws UnknownHostException {
        List<Peer> peers = List.of(SELF, new Peer("n2", named(host), named(host)));
        assertEquals(peers, config(peers).peers());
    }

    @Test
    void aNodeAloneMayHaveAnUnderscore() throws UnknownHostException {
        List<Peer> peers = List.of(new Peer("n1", named("kv_1"), named("kv_1")));
        assertEquals(peers, config(peers).peers());
    }

    private static InetSocketAddress named(String host) throws UnknownHostException {
        return new InetSocketAddress(InetAddress.getByAddress(host, new byte[] {127, 0, 0, 1}), 2);
    }

    /** The default configuration of the first of these peers. */
    private static NodeConfig config(List<Peer> peers) {
        CommandLine line = NodeMain.commandLine();
        line.parseArgs("--id", "n1", "--data", "unused");
        NodeConfig usual = line.<NodeMain>getCommand().config();
        return new NodeConfig(
                peers.get(0),
                peers,
                usual.join(),
                usual.data(),
                usual.groups(),
                usual.cacheBytes(),
                usual.electionMin(),
                usual.electionMax(),
                usual.consistentReads(),
                usual.snapshotEvery(),
                usual.segmentBytes(),
                usual.writeTimeout(),
                usual.limits(),
                usual.storeLimits(),
                usual.failpoints(),
                usual.security(),
                usual.onFollower(),
                usual.leaderLease());
    }
}
