package dev.minos.system.internal.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.message.ErrorCode;
import dev.minos.system.internal.message.Json;
import dev.minos.system.internal.preflight.Excerpt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Any request of Maelstrom's protocol. The data of a successful reply is the body of the response, as values that a
 * history can hold. As in Maelstrom, a malformed response leaves the outcome unknown and does not end the run.
 *
 * @param f the type of the message
 * @param fields the rest of its body: strings, numbers, lists and maps
 */
public record Rpc(String f, Map<String, ?> fields, boolean changes) implements Request {
    /** How the error of a malformed response begins. */
    public static final String MALFORMED = "malformed response: ";

    private static final double EXACT_BELOW = 0x1p53;

    @Override
    public String key() {
        return "";
    }

    @Override
    public List<String> keys() {
        return List.of();
    }

    /** A field of the response; null if it is null or absent, or if the request did not succeed. */
    public static @Nullable Object field(Reply reply, String name) {
        return reply.data() instanceof Map<?, ?> body ? body.get(name) : null;
    }

    /** What replaces a successful reply whose body breaks a rule, such as "'offset' must be an integer". */
    public Reply malformed(String rule) {
        return ErrorCode.indeterminate(this, MALFORMED + Excerpt.of(rule));
    }

    ObjectNode body() {
        ObjectNode body = Json.body(f);
        fields.forEach((name, value) -> body.set(name, Json.of(value)));
        return body;
    }

    /** @param response any but an error */
    Reply reply(JsonNode response, String node) {
        return response.path("type").asText().equals(f + "_ok")
                ? Reply.data(map(response), node)
                : malformed("its type must be " + f + "_ok or error, not " + response.get("type"));
    }

    private static Map<String, @Nullable Object> map(JsonNode json) {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        json.properties().forEach(field -> map.put(field.getKey(), value(field.getValue())));
        return map;
    }

    private static @Nullable Object value(JsonNode json) {
        if (json.isArray()) {
            List<@Nullable Object> list = new ArrayList<>(json.size());
            json.forEach(element -> list.add(value(element)));
            return list;
        }
        if (json.isNumber()) {
            return number(json);
        }
        return json.isObject() ? map(json) : json.isBoolean() ? (Object) json.booleanValue() : json.textValue();
    }

    /** Integers keep all their digits. Other numbers are doubles, as in Maelstrom, except that 3.0 is 3. */
    private static Object number(JsonNode json) {
        if (json.isIntegralNumber()) {
            return json.canConvertToLong() ? (Object) json.longValue() : json.bigIntegerValue();
        }
        double number = json.doubleValue();
        if (number == Math.rint(number) && Math.abs(number) < EXACT_BELOW) {
            return (long) number;
        }
        return Double.isFinite(number) ? (Object) number : json.toString();
    }
}
