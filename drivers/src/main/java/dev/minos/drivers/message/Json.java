package dev.minos.drivers.message;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/** JSON as programs write it. Numbers keep all their digits. */
public final class Json {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private Json() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** A message body of this type. */
    public static ObjectNode body(String type) {
        return object().put("type", type);
    }

    /** Strings, numbers, lists and maps as JSON. */
    public static JsonNode of(@Nullable Object value) {
        return MAPPER.valueToTree(value);
    }

    /** Null unless the line is exactly one JSON object. */
    public static @Nullable ObjectNode parse(String line) {
        try {
            return MAPPER.readTree(line) instanceof ObjectNode object ? object : null;
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    /** Compact, in UTF-8. */
    public static byte[] bytes(JsonNode json) {
        try {
            return MAPPER.writeValueAsBytes(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }

    /** Null unless it is a whole number. Languages with one type of number may write 3 as 3.0. */
    public static @Nullable Long whole(JsonNode json) {
        return json.isNumber() && json.canConvertToLong() && json.canConvertToExactIntegral() ? json.longValue() : null;
    }

    /** Returns whether the line begins with a whole JSON object, whatever follows it. */
    public static boolean beginsWithObject(String line) {
        try {
            return MAPPER.reader()
                    .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(line)
                    .isObject();
        } catch (JsonProcessingException e) {
            return false;
        }
    }
}
