package dev.minos.drivers.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.message.ErrorCode;
import dev.minos.drivers.message.Json;
import org.jspecify.annotations.Nullable;

/**
 * What a request to a key-value service does to one value. Keys and values are any JSON; a missing field is null.
 *
 * @param written the key's new value; null if the request changes nothing
 */
record KvStep(ObjectNode response, @Nullable JsonNode written) {
    static JsonNode key(JsonNode request) {
        return field(request, "key");
    }

    /** @param current null if the key is absent */
    static KvStep of(JsonNode request, @Nullable JsonNode current) {
        return switch (request.path("type").asText()) {
            case "read" ->
                current == null ? absent() : new KvStep(Json.body("read_ok").set("value", current), null);
            case "write" -> new KvStep(Json.body("write_ok"), field(request, "value"));
            case "cas" -> cas(request, current);
            default -> new KvStep(ErrorCode.NOT_SUPPORTED.body("this service supports read, write and cas"), null);
        };
    }

    private static KvStep cas(JsonNode request, @Nullable JsonNode current) {
        JsonNode from = field(request, "from");
        if (current == null && !request.path("create_if_not_exists").asBoolean()) {
            return absent();
        }
        if (current != null && !current.equals(from)) {
            return new KvStep(ErrorCode.PRECONDITION_FAILED.body("expected " + from + ", but found " + current), null);
        }
        return new KvStep(Json.body("cas_ok"), field(request, "to"));
    }

    private static KvStep absent() {
        return new KvStep(ErrorCode.KEY_DOES_NOT_EXIST.body("key does not exist"), null);
    }

    private static JsonNode field(JsonNode request, String name) {
        return request.has(name) ? request.get(name) : NullNode.getInstance();
    }
}
