package dev.minos.drivers.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.drivers.preflight.Exchange;
import dev.minos.system.NodeStatus;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.testing.Await;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The client's node, n2, names no leader, and n1 is down unless it leads. */
final class PrimaryClientTest {
    private static final Request WRITE = new Request.Write("k", "v");

    private final List<String> sent = new ArrayList<>();
    private volatile String leader = "n1";

    private NodeStatus status(String node) throws IOException {
        boolean leads = node.equals(leader);
        if (node.equals("n1") && !leads) {
            throw new IOException("refused");
        }
        return new NodeStatus(node, leads ? "leader" : "follower", leads ? node : null, 0, 0, 0, true);
    }

    private DriverClient open(String node) {
        return new DriverClient() {
            @Override
            public Completion attempt(Request request) {
                sent.add(node);
                Reply reply = node.equals(leader) ? Reply.ok(null, -1, node) : Reply.fail("a replica", node);
                return new Completion(reply, () -> Exchange.unsupported(request, node));
            }

            @Override
            public void close() {}
        };
    }

    private PrimaryClient client() {
        Routing routing = Routing.read(YamlMap.parse("t.yaml", "strong: {at: primary}\nweak: {role: other}"));
        PrimaryClient.Finder finder = new Primaries().finder(this::status, List.of("n1", "n2", "n3"), "n2");
        return new PrimaryClient(routing, "n2", Duration.ofSeconds(30), finder, this::open);
    }

    @Test
    void writesAndModesAtThePrimaryFollowAFailover() {
        try (PrimaryClient client = client()) {
            client.execute(WRITE);
            client.execute(new Request.Read("k", "strong"));
            client.execute(new Request.Read("k", "weak"));
            assertEquals(List.of("n1", "n1", "n2"), sent);
            leader = "n3";
            Await.until("a write at n3", () -> "n3".equals(client.execute(WRITE).node()));
        }
    }

    @Test
    void nothingIsSentWithoutAPrimary() {
        leader = "none";
        try (PrimaryClient client = client()) {
            assertEquals(
                    Reply.fail("not sent: no primary: no node says that it is the leader", null),
                    client.execute(WRITE));
            assertEquals(List.of(), sent);
        }
    }
}
