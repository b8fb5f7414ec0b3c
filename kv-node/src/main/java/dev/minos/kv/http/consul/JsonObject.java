package dev.minos.kv.http.consul;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.ServerJson;
import dev.minos.kv.http.request.Target;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An object in a request body, read as Consul reads it: names in any case, null like an absent field, unknown fields
 * ignored. A value of the wrong type is a {@link BadRequestException}.
 */
final class JsonObject {
    /** A tiny value takes many times its size on the heap. */
    private static final int MOST_VALUES = 4000;

    private final Map<String, Object> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** A JsonObject, List, String, BigDecimal or Boolean; null for an empty body too. */
    static @Nullable Object parse(byte[] body) {
        ServerJson.Reading<Optional<Object>> reading = json -> {
            json.disable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
            return Optional.ofNullable(json.nextToken() == null ? null : value(json, new int[1]));
        };
        return ServerJson.read(body, reading).orElse(null);
    }

    private static @Nullable Object value(JsonParser json, int[] count) throws IOException {
        if (++count[0] > MOST_VALUES) {
            throw new BadRequestException(413, "the body has more than " + MOST_VALUES + " JSON values");
        }
        JsonToken token = json.currentToken();
        if (token == JsonToken.START_OBJECT) {
            JsonObject object = new JsonObject();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                boolean isBytes = json.nextToken() == JsonToken.START_ARRAY && name.equalsIgnoreCase("Value");
                Object value = isBytes ? base64(json) : value(json, count);
                if (value != null) {
                    object.fields.put(name, value);
                }
            }
            return object;
        }
        if (token == JsonToken.START_ARRAY) {
            List<@Nullable Object> array = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                array.add(value(json, count));
            }
            return array;
        }
        if (token.isNumeric()) {
            return json.getDecimalValue();
        }
        return token == JsonToken.VALUE_NULL ? null : token.isBoolean() ? json.getBooleanValue() : json.getText();
    }

    /** Go reads bytes from an array of numbers as well as from Base64. */
    private static String base64(JsonParser json) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (!json.hasToken(JsonToken.VALUE_NUMBER_INT) || json.getIntValue() < 0 || json.getIntValue() > 255) {
                throw new BadRequestException("a Value must be Base64 or an array of numbers from 0 to 255");
            }
            bytes.write(json.getIntValue());
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    static JsonObject of(@Nullable Object value, String what) {
        return as(JsonObject.class, value, new JsonObject(), what + " must be a JSON object");
    }

    static List<?> list(@Nullable Object value, String what) {
        return as(List.class, value, List.of(), what + " must be a JSON array");
    }

    private static <T> T as(Class<T> type, @Nullable Object value, T absent, String message) {
        if (value != null && !type.isInstance(value)) {
            throw new BadRequestException(message);
        }
        return value == null ? absent : type.cast(value);
    }

    @Nullable
    Object get(String name) {
        return fields.get(name);
    }

    /** Empty if it is absent. */
    String text(String name) {
        return as(String.class, get(name), "", name + " must be a string");
    }

    /** 0 if it is absent. */
    BigDecimal number(String name) {
        return as(BigDecimal.class, get(name), BigDecimal.ZERO, name + " must be a number");
    }

    long unsigned(String name) {
        return Target.unsigned(number(name).toString(), name);
    }
}
