package dev.minos.drivers.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.message.ErrorCode;
import dev.minos.drivers.message.Json;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Any request of Maelstrom's protocol. The data of a successful reply is the body of the response, as values that a
 * history can hold. As in Maelstrom, a malformed response leaves the outcome unknown and does not end the run.
 *
 * @param f the type of the message
 * @param fields the rest of its body: strings, numbers, lists and maps
 * @param result the one field that its response adds to those of every response; null if it only acknowledges
 */
public record Rpc(
        String f,
        Map<String, ?> fields,
        boolean changes,
        @Nullable Field result) implements Request {
    /** How the error of a malformed response begins. */
    public static final String MALFORMED = "malformed response: ";

    private static final double EXACT_BELOW = 0x1p53;
    private static final List<String> OF_EVERY_RESPONSE = List.of("type", "in_reply_to", "msg_id");

    /** @param shape completes "must be" */
    public record Field(String name, String shape, Predicate<@Nullable Object> fits) {
        public static Field any(String name) {
            return new Field(name, "present", value -> true);
        }
    }

    @Override
    public String key() {
        return "";
    }

    @Override
    public List<String> keys() {
        return List.of();
    }

    /** The value of {@link #result}; null also if the request did not succeed. */
    public @Nullable Object resultOf(Reply reply) {
        return result != null && reply.data() instanceof Map<?, ?> body ? body.get(result.name()) : null;
    }

    ObjectNode body() {
        ObjectNode body = Json.body(f);
        fields.forEach((name, value) -> body.set(name, Json.of(value)));
        return body;
    }

    /** @param response any but an error */
    Reply reply(JsonNode response, String node) {
        Map<String, @Nullable Object> body = map(response);
        String mistake = mistake(body);
        return mistake == null ? Reply.data(body, node) : ErrorCode.indeterminate(this, MALFORMED + mistake);
    }

    private @Nullable String mistake(Map<String, @Nullable Object> body) {
        String type = f + "_ok";
        if (!type.equals(body.get("type"))) {
            return "its type must be " + type + " or error, not " + Excerpt.of(String.valueOf(body.get("type")));
        }
        if (result != null && !(body.containsKey(result.name()) && result.fits().test(body.get(result.name())))) {
            return "'" + result.name() + "' must be " + result.shape() + " in " + type;
        }
        return body.keySet().stream()
                .filter(name -> !OF_EVERY_RESPONSE.contains(name) && (result == null || !name.equals(result.name())))
                .findFirst()
                .map(name -> type + " must not have the field '" + Excerpt.of(name) + "'")
                .orElse(null);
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
