package dev.minos.kv.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client whose endpoints belong to different clusters uses only one of them. */
final class TwoClustersTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofSeconds(2);

    private final List<Member> started = new ArrayList<>();

    /** Every key has the name of the member's cluster as its value. */
    private final class Member {
        final FakeNode node = new FakeNode().then(this::respond);
        final List<String> served = new CopyOnWriteArrayList<>();
        final int members;
        volatile String cluster;
        volatile boolean checksHeader = true;
        volatile FakeNode.@Nullable Reply instead;

        Member(String cluster, int members) throws IOException {
            this.cluster = cluster;
            this.members = members;
            started.add(this);
        }

        private void respond(HttpExchange exchange) throws IOException {
            String expected = exchange.getRequestHeaders().getFirst("Minos-Cluster");
            String path = exchange.getRequestURI().getPath();
            FakeNode.Reply other = instead;
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            if (checksHeader && expected != null && !expected.equals(cluster)) {
                exchange.getResponseHeaders().set("Minos-Cluster", cluster);
                send(exchange, 503, "{'error':'wrong_cluster','message':'refused','definite':true}");
            } else if (path.equals("/status")) {
                String name = cluster.equals("unknown") ? "null" : "'" + cluster + "'";
                String list = String.join(",", Collections.nCopies(members, "{}"));
                send(exchange, 200, "{'cluster':" + name + ",'members':[" + list + "]}");
            } else if (other != null) {
                other.to(exchange);
            } else if (path.equals("/watch")) {
                exchange.getResponseHeaders().set("Minos-Cluster", cluster);
                send(exchange, 200, "id: 1.0\n\n");
            } else {
                served.add(exchange.getRequestMethod());
                send(exchange, 200, cluster);
            }
        }
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.replace('\'', '"').getBytes(UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    private static KvClient client(Duration deadline, Member... members) {
        return KvClient.builder(
                        Stream.of(members).map(member -> member.node.address()).toArray(String[]::new))
                .deadline(deadline)
                .build();
    }

    private static String read(KvClient client) {
        return client.get("k").orElseThrow().value().text();
    }

    @AfterEach
    void stop() {
        started.forEach(member -> member.node.close());
    }

    /** Nodes of older releases do not check the header. */
    @ParameterizedTest
    @CsvSource({"0,true", "1,true", "2,true", "0,false"})
    void theMajorityOfTheEndpointsDecides(int position, boolean checksHeader) throws IOException {
        Member founder = new Member("empty", 1);
        List<Member> all = new ArrayList<>(List.of(new Member("real", 3), new Member("real", 3)));
        all.add(position, founder);
        all.forEach(member -> member.checksHeader = checksHeader);
        try (KvClient client = client(LONG, all.toArray(Member[]::new))) {
            try (Watch watch = client.watch("")) {
                assertEquals("1.0@real", watch.bookmark());
            }
            assertEquals("real", read(client));
            assertEquals("real", client.cluster().status().cluster());
            client.put("k", "v");
            assertEquals(List.of(), founder.served);
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT) // waits for a deadline
    void aTieFailsDefinitelyAndNamesBothClusters() throws IOException {
        Member first = new Member("empty", 1);
        Member second = new Member("real", 3);
        first.checksHeader = false;
        try (KvClient client = client(SHORT, first, second)) {
            String message = String.valueOf(assertThrows(UnavailableException.class, () -> client.put("k", "v"))
                    .getMessage());
            assertTrue(message.contains(first.node.address() + " is in cluster empty"), message);
            assertTrue(message.contains(second.node.address() + " is in cluster real"), message);
            assertEquals(List.of(), first.served);
            assertEquals(List.of(), second.served);

            first.cluster = "real";
            assertEquals("real", read(client));
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT) // waits for a deadline
    void aNewClusterIsFollowedOnlyOnceEveryEndpointIsInIt() throws IOException {
        Member first = new Member("old", 3);
        Member second = new Member("old", 3);
        Member third = new Member("old", 3);
        try (KvClient client = client(SHORT, first, second, third)) {
            assertEquals("old", read(client));
            first.cluster = "new";
            second.cluster = "new";
            assertEquals("old", read(client));
            third.cluster = "new";
            assertEquals("new", read(client));
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT) // waits for a deadline
    void anIndeterminateWriteIsNotRepeatedInANewCluster() throws IOException {
        Member first = new Member("old", 2);
        Member second = new Member("old", 2);
        first.instead = exchange -> {
            first.cluster = "new";
            second.cluster = "new";
            first.instead = null;
        };
        try (KvClient client = client(SHORT, first, second)) {
            assertThrows(UnknownOutcomeException.class, () -> client.put("k", "v"));
            assertEquals(List.of(), first.served);
            assertEquals(List.of(), second.served);
            assertEquals("new", read(client));
        }
    }

    @Test
    void aSingleEndpointIsNotSurveyedAndItsLeaderMustBeInItsCluster() throws IOException {
        Member follower = new Member("real", 3);
        Member leader = new Member("real", 3);
        follower.instead = exchange -> {
            exchange.getResponseHeaders().set("Minos-Cluster", "real");
            exchange.getResponseHeaders().set("Location", leader.node.address() + "/key/k");
            send(exchange, 307, "{'error':'not_leader','message':'elsewhere','definite':true}");
        };
        try (KvClient client = client(LONG, follower)) {
            assertEquals("real", read(client));
            assertEquals(1, follower.node.asked.size());
            leader.cluster = "empty";
            follower.instead = null;
            assertEquals("real", read(client));
            follower.cluster = "restored";
            assertEquals("restored", read(client));
        }
    }

    /** A cluster of format 1 has no identity until it is upgraded. */
    @ParameterizedTest
    @CsvSource({"real", "unknown"})
    void theEndpointsAreSurveyedOnlyOnce(String cluster) throws IOException {
        Member first = new Member(cluster, 2);
        try (KvClient client = client(LONG, first, new Member(cluster, 2))) {
            for (int i = 0; i < 3; i++) {
                assertEquals(cluster, read(client));
            }
            assertEquals(1 + 3, first.node.asked.size());
            started.forEach(member -> member.cluster = "real");
            assertEquals("real", read(client));
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT) // waits for the end of a survey
    void aHangingEndpointDoesNotCostAWholeAttempt() throws IOException {
        Member member = new Member("real", 3);
        try (FakeNode hanging = new FakeNode();
                KvClient client = KvClient.builder(hanging.address(), member.node.address())
                        .attemptTimeout(Duration.ofHours(1))
                        .deadline(LONG)
                        .build()) {
            hanging.then(exchange -> {
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException closed) {
                    Thread.currentThread().interrupt();
                }
            });
            assertEquals("real", read(client));
        }
    }
}
