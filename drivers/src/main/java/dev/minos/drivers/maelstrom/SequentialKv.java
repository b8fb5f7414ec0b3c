package dev.minos.drivers.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * {@code seq-kv}: sequentially consistent and no more. Changes form one order. A request that changes nothing is served
 * from a random recent state, but never from one older than its sender has seen.
 */
final class SequentialKv implements MaelstromService {
    /** By how many changes a response can be behind. */
    private static final int MAX_LAG = 32;

    private final SplittableRandom random;
    private final Map<JsonNode, NavigableMap<Long, JsonNode>> versions = new HashMap<>();
    private final Map<String, Long> seen = new HashMap<>();
    private long latest;

    SequentialKv(SplittableRandom random) {
        this.random = random;
    }

    @Override
    public ObjectNode handle(String sender, JsonNode request) {
        JsonNode key = KvStep.key(request);
        long state = random.nextLong(Math.max(seen.getOrDefault(sender, 0L), latest - MAX_LAG), latest + 1);
        KvStep step = KvStep.of(request, valueAt(key, state));
        if (step.written() != null) {
            step = KvStep.of(request, valueAt(key, latest));
            JsonNode written = step.written();
            if (written != null) {
                store(key, written);
            }
            state = latest;
        }
        seen.put(sender, state);
        return step.response();
    }

    private @Nullable JsonNode valueAt(JsonNode key, long state) {
        NavigableMap<Long, JsonNode> values = versions.get(key);
        Map.Entry<Long, JsonNode> version = values == null ? null : values.floorEntry(state);
        return version == null ? null : version.getValue();
    }

    private void store(JsonNode key, JsonNode value) {
        NavigableMap<Long, JsonNode> values = versions.computeIfAbsent(key, unused -> new TreeMap<>());
        values.put(++latest, value);
        Long oldestNeeded = values.floorKey(latest - MAX_LAG);
        if (oldestNeeded != null) {
            values.headMap(oldestNeeded).clear();
        }
    }
}
