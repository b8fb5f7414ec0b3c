package dev.minos.drivers.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.message.ErrorCode;
import dev.minos.drivers.message.Json;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/** Something that nodes can send requests to by name. One thread calls all services. */
interface MaelstromService {
    /** The body of the response, without {@code in_reply_to}. */
    ObjectNode handle(String sender, JsonNode request);

    static Map<String, MaelstromService> all(SplittableRandom random) {
        return Map.of(
                "lin-kv",
                linearizableKv(),
                "seq-kv",
                new SequentialKv(random.split()),
                "lww-kv",
                new LastWriteWinsKv(random.split()),
                "lin-tso",
                timestamps());
    }

    private static MaelstromService linearizableKv() {
        Map<JsonNode, JsonNode> values = new HashMap<>();
        return (sender, request) -> {
            JsonNode key = KvStep.key(request);
            KvStep step = KvStep.of(request, values.get(key));
            if (step.written() != null) {
                values.put(key, step.written());
            }
            return step.response();
        };
    }

    private static MaelstromService timestamps() {
        AtomicLong next = new AtomicLong();
        return (sender, request) -> request.path("type").asText().equals("ts")
                ? Json.body("ts_ok").put("ts", next.getAndIncrement())
                : ErrorCode.NOT_SUPPORTED.body("this service supports only ts");
    }
}
