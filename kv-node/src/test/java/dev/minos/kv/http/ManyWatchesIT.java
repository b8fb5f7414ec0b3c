package dev.minos.kv.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches sleep through the changes of other keys, and miss none of their own. */
final class ManyWatchesIT {
    @TempDir
    Path directory;

    @Test
    void eachWatchGetsExactlyTheChangesWithItsPrefix() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 1, "--watch-history", "1000")) {
            cluster.start();
            Map<String, BlockingQueue<String>> watches = new LinkedHashMap<>();
            for (int i = 1; i < 16; i++) {
                String prefix = Integer.toBinaryString(i);
                watches.put(prefix, cluster.watch("n1", "after=0&prefix=" + prefix));
            }
            List<String> written = new ArrayList<>();
            for (int number : new Random(1).ints(200, 1, 64).toArray()) {
                written.add(Integer.toBinaryString(number));
                cluster.put(Integer.toBinaryString(number), "v");
            }
            for (var watch : watches.entrySet()) {
                for (String key : written) {
                    if (key.startsWith(watch.getKey())) {
                        assertNext(key, watch.getValue());
                    }
                }
            }

            // The keys of these entries share no prefix, so only the position of the waiting watches gets them past.
            for (int i = 0; i < 60; i++) {
                transact(
                        cluster,
                        IntStream.range(0, 20)
                                .mapToObj(key -> "" + (char) ('a' + key))
                                .toList());
            }
            assertEquals(410, cluster.get("n1", "/watch?after=0").statusCode());
            cluster.put("1111-last", "v");
            for (String prefix : List.of("1", "11", "111", "1111")) {
                assertNext("1111-last", Objects.requireNonNull(watches.get(prefix)));
            }

            BlockingQueue<String> ahead = cluster.watch("n1", "after=" + (cluster.applied("n1") + 2) + ".0");
            cluster.put("before", "v");
            transact(cluster, List.of("seen", "rest"));
            assertNext("rest", ahead);
        }
    }

    private static void transact(TestCluster cluster, List<String> keys) {
        cluster.acknowledged(
                "POST",
                "/txn",
                keys.stream()
                        .map(key -> "{\"op\":\"put\",\"key\":\"" + key + "\",\"value\":\"v\"}")
                        .collect(Collectors.joining(",", "{\"success\":[", "]}")));
    }

    private static void assertNext(String key, BlockingQueue<String> events) throws InterruptedException {
        String event = events.poll(30, TimeUnit.SECONDS);
        assertTrue(event != null && event.contains("\"key\":\"" + key + "\""), key + " expected: " + event);
    }
}
