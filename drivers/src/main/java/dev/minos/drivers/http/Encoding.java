package dev.minos.drivers.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** How a value is written in an answer. */
public enum Encoding {
    /** As it is. */
    PLAIN,
    /** Followed by a line break, which is no part of the value. */
    LINE,
    BASE64,
    /** JSON within the text: a string with its quotes, for example; null is that of an absent key. */
    JSON;

    /** The value, null that of an absent key; an {@link IllegalArgumentException} when it is not written like that. */
    @Nullable
    String decode(String written) {
        return switch (this) {
            case PLAIN -> written;
            case LINE -> written.replaceFirst("\\r?\\n\\z", "");
            case BASE64 -> new String(Base64.getDecoder().decode(written), StandardCharsets.UTF_8);
            case JSON -> fromJson(written);
        };
    }

    private static @Nullable String fromJson(String written) {
        try {
            JsonNode json = Body.JSON.readTree(written);
            if (json.isMissingNode()) {
                throw new IllegalArgumentException("'" + written + "' is not JSON");
            }
            return json.isNull() ? null : json.isValueNode() ? json.asText() : json.toString();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("'" + written + "' is not JSON", e);
        }
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
