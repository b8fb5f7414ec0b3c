package dev.minos.drivers.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;

/** How the keys and register values of a workload are written in messages. */
public interface Notation {
    JsonNode key(String key);

    JsonNode value(String value);

    /** The value that a read returned. One that {@link #value} never made must not equal any that was written. */
    String valueOf(JsonNode json);

    /** Keys and values are strings, and every key starts with the prefix. */
    static Notation strings(String keyPrefix) {
        return new Notation() {
            @Override
            public JsonNode key(String key) {
                return TextNode.valueOf(keyPrefix + key);
            }

            @Override
            public JsonNode value(String value) {
                return TextNode.valueOf(value);
            }

            @Override
            public String valueOf(JsonNode json) {
                return json.isTextual() ? json.textValue() : json.toString();
            }
        };
    }
}
