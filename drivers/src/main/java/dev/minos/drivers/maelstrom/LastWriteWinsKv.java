package dev.minos.drivers.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * {@code lww-kv}: two replicas with a Lamport clock each. A request goes to either, and now and then one passes its writes
 * to the other, where the higher timestamp wins. Reads can be stale and go back in time, and acknowledged writes can be lost.
 */
final class LastWriteWinsKv implements MaelstromService {
    private static final int REQUESTS_PER_EXCHANGE = 4;

    private final SplittableRandom random;
    private final List<Replica> replicas = List.of(new Replica(), new Replica());

    /** @param timestamp unique: its lowest bit is the replica */
    private record Version(long timestamp, JsonNode value) {}

    private static final class Replica {
        final Map<JsonNode, Version> values = new HashMap<>();
        final Map<JsonNode, Version> unsent = new HashMap<>();
        long clock;
    }

    LastWriteWinsKv(SplittableRandom random) {
        this.random = random;
    }

    @Override
    public ObjectNode handle(String sender, JsonNode request) {
        if (random.nextInt(REQUESTS_PER_EXCHANGE) == 0) {
            int from = random.nextInt(2);
            pass(replicas.get(from), replicas.get(1 - from));
        }
        int number = random.nextInt(2);
        Replica replica = replicas.get(number);
        JsonNode key = KvStep.key(request);
        Version current = replica.values.get(key);
        KvStep step = KvStep.of(request, current == null ? null : current.value());
        JsonNode written = step.written();
        if (written != null) {
            Version version = new Version(2 * ++replica.clock + number, written);
            replica.values.put(key, version);
            replica.unsent.put(key, version);
        }
        return step.response();
    }

    private static void pass(Replica from, Replica to) {
        from.unsent.forEach((key, version) ->
                to.values.merge(key, version, (own, other) -> own.timestamp() > other.timestamp() ? own : other));
        from.unsent.clear();
        to.clock = Math.max(to.clock, from.clock);
    }
}
