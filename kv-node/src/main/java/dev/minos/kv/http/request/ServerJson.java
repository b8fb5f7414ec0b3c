package dev.minos.kv.http.request;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.minos.kv.body.Encoding;
import dev.minos.kv.body.JsonBody;
import dev.minos.kv.body.Utf8;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** JSON in and out of plain maps and lists. Jackson's streams alone start much faster than its data binding. */
public final class ServerJson {
    /** Field names are keys of users, which a table of canonical names would keep on the heap. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private static final int MOST_FIELDS = 100;

    /** Reads one JSON value, starting before its first token. */
    public interface Reading<T> {
        T from(JsonParser json) throws IOException;
    }

    private ServerJson() {}

    /** For small objects; a response goes through {@code Replies.sendJson}, which makes no encoded copy. */
    public static byte[] bytes(Map<String, ?> object) {
        return JsonBody.of(object).toArray();
    }

    /**
     * Parses a request body.
     *
     * @throws BadRequestException if it is not valid text, is not JSON, repeats a field or continues after the value
     */
    public static <T> T read(byte[] body, Reading<T> reading) {
        requireText(body);
        try (JsonParser json = FACTORY.createParser(body)) {
            T value = reading.from(json);
            if (json.nextToken() != null) {
                throw new BadRequestException("the body has data after its JSON object");
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new BadRequestException("the body is not valid JSON: " + e.getOriginalMessage());
        } catch (IOException e) {
            throw new BadRequestException("the body is not valid JSON: " + e.getMessage());
        }
    }

    /** Jackson accepts or replaces malformed text, and takes a zero among the first bytes for UTF-16 or UTF-32. */
    private static void requireText(byte[] body) {
        int offset = Utf8.firstMalformed(body);
        if (offset >= 0) {
            throw new BadRequestException("the body is not valid UTF-8 at byte " + offset);
        }
        if (body.length > 1 && (body[0] == 0 || body[1] == 0)) {
            throw new BadRequestException("the body is not JSON in UTF-8");
        }
    }

    /** An object of strings that has only the known fields. */
    public static Map<String, String> fields(byte[] body, Collection<String> known) {
        Map<String, String> fields = new LinkedHashMap<>();
        readStrings(body, MOST_FIELDS, name -> requireKnown(name, known), fields);
        return fields;
    }

    /** @throws BadRequestException which names the nearest known field, or all of them */
    static void requireKnown(String field, Collection<String> known) {
        if (!known.contains(field)) {
            String shown = Names.shortened(field);
            throw new BadRequestException("unknown field \"" + shown + "\"." + Names.hint(shown, known));
        }
    }

    /** Keys and their values. */
    public static Map<String, String> batch(byte[] body, int mostKeys) {
        Map<String, String> batch = new LinkedHashMap<>();
        int count = readStrings(body, mostKeys, name -> {}, batch);
        if (count > mostKeys) {
            throw new BadRequestException(413, "the body sets " + count + " keys; the limit is " + mostKeys);
        }
        return batch;
    }

    /** Returns the number of fields. Those after {@code most} are only counted: a tiny field takes 20 times its size. */
    private static int readStrings(byte[] body, int most, Consumer<String> check, Map<String, String> into) {
        return read(body, json -> {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new BadRequestException("the body must be a JSON object like {\"key\":\"value\"}");
            }
            int count = 0;
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                check.accept(name);
                if (json.nextToken() != JsonToken.VALUE_STRING) {
                    throw new BadRequestException(
                            "the value of \"" + Names.shortened(name) + "\" must be a JSON string");
                }
                if (++count <= most) {
                    into.put(name, json.getText());
                } else {
                    json.disable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
                }
            }
            return count;
        });
    }

    /** Bytes as a JSON string where they are UTF-8, else in Base64 under a name that says so. They are not copied. */
    public static void put(Map<String, Object> object, String name, byte[] bytes) {
        if (Utf8.isValid(bytes)) {
            object.put(name, new JsonBody.Stored(bytes, Encoding.JSON_STRING));
        } else {
            object.put(name + "Base64", new JsonBody.Stored(bytes, Encoding.BASE64));
        }
    }

    /** Bytes for a sentence, in quotes. */
    public static String quoted(byte[] bytes) {
        String text = text(bytes);
        return text != null
                ? '"' + text + '"'
                : "(Base64) " + Base64.getEncoder().encodeToString(bytes);
    }

    /** UTF-8; half a surrogate pair has none, and is refused rather than stored as something else. */
    public static byte[] utf8(String text) {
        try {
            ByteBuffer bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(copy);
            return copy;
        } catch (CharacterCodingException e) {
            throw new BadRequestException("the body contains an unpaired surrogate, which UTF-8 cannot encode");
        }
    }

    /** The text of UTF-8 bytes, null where they are none. */
    public static @Nullable String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }
}
