package dev.minos.kv.client.internal.call;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Entry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The little JSON that the interface speaks, as maps, lists, strings, longs and booleans. */
public final class ClientJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private ClientJson() {}

    public static byte[] object(Map<Bytes, Bytes> texts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json = FACTORY.createGenerator(out)) {
            json.writeStartObject();
            for (Map.Entry<Bytes, Bytes> field : texts.entrySet()) {
                json.writeStringField(field.getKey().text(), field.getValue().text());
            }
            json.writeEndObject();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out.toByteArray();
    }

    /** An object of maps, lists, numbers, booleans, strings and {@link Bytes}, which are written as {@link #bytes} reads them. */
    public static byte[] write(Map<String, ?> object) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json = FACTORY.createGenerator(out)) {
            write(object, json);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out.toByteArray();
    }

    private static void write(Object value, JsonGenerator json) throws IOException {
        if (value instanceof Map<?, ?> object) {
            json.writeStartObject();
            // In a fixed order, so that the same request has the same bytes.
            for (Map.Entry<?, ?> field : new TreeMap<>(object).entrySet()) {
                if (field.getValue() instanceof Bytes bytes && needsBase64(bytes)) {
                    json.writeBinaryField(field.getKey() + "Base64", bytes.toArray());
                } else {
                    json.writeFieldName(field.getKey().toString());
                    write(field.getValue(), json);
                }
            }
            json.writeEndObject();
        } else if (value instanceof List<?> array) {
            json.writeStartArray();
            for (Object element : array) {
                write(element, json);
            }
            json.writeEndArray();
        } else if (value instanceof Long number) {
            json.writeNumber(number);
        } else if (value instanceof Boolean flag) {
            json.writeBoolean(flag);
        } else {
            json.writeString(value.toString());
        }
    }

    /** Also for text that escaping would make larger than its Base64, and so perhaps too large for a request. */
    private static boolean needsBase64(Bytes bytes) {
        if (!bytes.isText()) {
            return true;
        }
        long growth = 0;
        for (byte b : bytes.toArray()) {
            growth += b >= 0 && b < ' ' ? 5 : b == '"' || b == '\\' ? 1 : 0;
        }
        return growth > bytes.size() / 3;
    }

    /** The fields of an object. */
    public static Map<String, @Nullable Object> read(byte[] text) throws IOException {
        try (JsonParser json = FACTORY.createParser(text)) {
            json.nextToken();
            if (value(json) instanceof Map<?, ?> object) {
                Map<String, @Nullable Object> fields = new LinkedHashMap<>();
                object.forEach((name, value) -> fields.put(String.valueOf(name), value));
                return fields;
            }
        }
        throw new IOException("not a JSON object");
    }

    private static @Nullable Object value(JsonParser json) throws IOException {
        JsonToken token = json.currentToken();
        if (token == JsonToken.START_OBJECT) {
            Map<String, @Nullable Object> object = new LinkedHashMap<>();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                json.nextToken();
                object.put(name, value(json));
            }
            return object;
        }
        if (token == JsonToken.START_ARRAY) {
            List<@Nullable Object> array = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                array.add(value(json));
            }
            return array;
        }
        if (token == JsonToken.VALUE_NUMBER_INT) {
            return json.getLongValue();
        }
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        if (token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE) {
            return json.getBooleanValue();
        }
        if (token == null) {
            throw new IOException("unexpected end of JSON");
        }
        return json.getText();
    }

    /** Bytes that stand as text under their name, or in Base64 under their name with "Base64" behind; null for neither. */
    public static @Nullable Bytes bytes(Map<?, ?> object, String name) {
        if (object.get(name) instanceof String text) {
            return Bytes.of(text);
        }
        return object.get(name + "Base64") instanceof String base64
                ? Bytes.of(Base64.getDecoder().decode(base64))
                : null;
    }

    /** The objects in the array of this name. */
    public static List<Map<?, ?>> objects(Map<?, ?> object, String name) {
        List<Map<?, ?>> objects = new ArrayList<>();
        if (object.get(name) instanceof List<?> array) {
            for (Object element : array) {
                if (element instanceof Map<?, ?> item) {
                    objects.add(item);
                }
            }
        }
        return objects;
    }

    /** A key with its value; null where the object lacks one of them. */
    public static @Nullable Entry entry(Map<?, ?> object) {
        Bytes key = bytes(object, "key");
        Bytes value = bytes(object, "value");
        Instant expires = object.get("expires") instanceof String time ? Instant.parse(time) : null;
        long flags = object.get("flags") instanceof String number ? Long.parseUnsignedLong(number) : 0;
        return key == null || value == null
                ? null
                : new Entry(key, value, number(object, "version"), expires, number(object, "lease"), flags);
    }

    public static long number(Map<?, ?> object, String name) {
        return object.get(name) instanceof Long number ? number : 0;
    }
}
