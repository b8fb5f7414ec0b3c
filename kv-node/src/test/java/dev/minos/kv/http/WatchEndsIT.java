package dev.minos.kv.http;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.fixture.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The event {@code end} of a watch. A node sends 100 changes at a time, and scans 512. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
final class WatchEndsIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    private TestCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = TestCluster.embedded(directory, 1, "--groups", "3");
    }

    @AfterAll
    void stop() throws Exception {
        cluster.close();
    }

    @Test
    void aBatchAPrefixDeleteAndAnExpiryEachHaveOneEnd() throws Exception {
        BlockingQueue<String> watch = cluster.watch("n1", "prefix=a/&ends=true&after=0");
        write("a/{t}/", 1000);
        assertEquals(1000, untilEnd(watch).size());
        cluster.acknowledged("DELETE", "/key?prefix=a/%7Bt%7D/", "");
        assertEquals(1000, untilEnd(watch).size());

        String granted =
                cluster.acknowledged("POST", "/lease?ttl=1s&key=%7Bt%7D", "").body();
        String put = "{\"op\":\"put\",\"key\":\"a/{t}/%d\",\"value\":\"v\",\"lease\":"
                + JSON.readTree(granted).path("lease") + "}";
        String puts = IntStream.range(0, 3).mapToObj(put::formatted).collect(joining(",", "{\"success\":[", "]}"));
        cluster.acknowledged("POST", "/txn", puts);
        assertEquals(3, untilEnd(watch).size());
        assertEquals(
                List.of("expire", "expire", "expire"),
                untilEnd(watch).stream().map(event -> event.split(" ", 3)[1]).toList());
    }

    @Test
    void theEndComesAlthoughTheRestOfTheTransactionConcernsOtherKeys() throws Exception {
        BlockingQueue<String> watch = cluster.watch("n1", "prefix=b/%7Bt%7D/1000&ends=true&after=0");
        for (int round = 0; round < 3; round++) {
            write("b/{t}/", 1000);
            assertEquals(1, untilEnd(watch).size());
        }
    }

    @Test
    void aWatchThatResumesWithinATransactionGetsTheRestAndTheEnd() throws Exception {
        write("c/{t}/", 300);
        List<String> events = untilEnd(cluster.watch("n1", "prefix=c/&ends=true&after=0"));
        for (int seen : List.of(1, 150, 300)) {
            String id = events.get(seen - 1).split(" ", 2)[0];
            assertEquals(
                    300 - seen,
                    untilEnd(cluster.watch("n1", "prefix=c/&ends=true", "Last-Event-ID", id))
                            .size());
        }
    }

    @Test
    void theTransactionsOfSeveralGroupsDoNotInterleave() throws Exception {
        for (int tag = 0; tag < 12; tag++) {
            write("d/{" + tag + "}/", 130);
        }
        BlockingQueue<String> watch = cluster.watch("n1", "prefix=d/&ends=true&after=0");
        List<Integer> groups = new ArrayList<>();
        for (int tag = 0; tag < 12; tag++) {
            List<String> events = untilEnd(watch);
            Set<String> entries = new TreeSet<>();
            for (String event : events) {
                entries.add(data(event).path("group") + "/" + data(event).path("version"));
            }
            assertEquals(List.of(130, 1), List.of(events.size(), entries.size()), entries.toString());
            groups.add(data(events.get(0)).path("group").asInt());
        }
        assertTrue(Set.copyOf(groups.subList(0, 4)).size() > 1, "the groups take turns: " + groups);
    }

    @Test
    void aWatchThatDoesNotAskGetsNoSuchEvent() throws Exception {
        BlockingQueue<String> watch = cluster.watch("n1", "prefix=e/&after=0");
        for (String key : List.of("e/1", "e/2")) {
            cluster.put(key, "v");
            assertTrue(next(watch).contains(" put {\"key\":\"" + key));
        }
        assertEquals(400, cluster.get("n1", "/watch?ends=yes").statusCode());
    }

    private void write(String prefix, int keys) {
        String body = IntStream.range(1000, 1000 + keys)
                .mapToObj(i -> "\"" + prefix + i + "\":\"v\"")
                .collect(joining(",", "{", "}"));
        cluster.acknowledged("POST", "/key", body);
    }

    private static JsonNode data(String event) throws Exception {
        return JSON.readTree(event.split(" ", 3)[2]);
    }

    private static List<String> untilEnd(BlockingQueue<String> watch) throws InterruptedException {
        List<String> events = new ArrayList<>();
        for (String event = next(watch); !event.endsWith(" end {}"); event = next(watch)) {
            events.add(event);
        }
        return events;
    }

    private static String next(BlockingQueue<String> watch) throws InterruptedException {
        String event = String.valueOf(watch.poll(30, TimeUnit.SECONDS));
        assertTrue(event.endsWith("}"), event);
        return event;
    }
}
