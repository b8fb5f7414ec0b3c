package dev.minos.kv.http.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.kv.body.Body;
import dev.minos.kv.body.Encoding;
import dev.minos.kv.body.JsonBody;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.http.response.Responses;
import dev.minos.kv.http.response.Responses.Response;
import dev.minos.kv.store.Attributes;
import dev.minos.kv.store.Entry;
import dev.minos.kv.store.consul.LockSession;
import io.undertow.server.HttpServerExchange;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The bodies of Consul's responses. */
final class Answers {
    /** What an entry takes in a response, besides its key and value. */
    private static final int ENTRY_BYTES = 224;

    /** The check that clients name by default. */
    static final String NODE_CHECK = "serfHealth";

    private Answers() {}

    /** @param value as {@link JsonBody#ofValue} */
    static Response json(int status, Object value) {
        return new Response(status, "application/json", JsonBody.ofValue(value));
    }

    static void send(HttpServerExchange exchange, Object value) {
        Responses.send(exchange, json(200, value));
    }

    static Response notFound() {
        return new Response(404, Replies.PLAIN_TEXT, Body.of(new byte[0]));
    }

    /** Bytes that are not UTF-8 become U+FFFD, as in Consul. */
    static String name(byte[] key) {
        return new String(key, UTF_8);
    }

    /** The most that a key takes in JSON, where a byte may become an escape or U+FFFD. */
    static long nameBytes(byte[] key) {
        long bytes = 0;
        for (byte each : key) {
            bytes += each < 0 ? 3 : each < ' ' ? 6 : each == '"' || each == '\\' ? 2 : 1;
        }
        return bytes;
    }

    static long entryBytes(byte[] key, int valueBytes) {
        return ENTRY_BYTES + nameBytes(key) + valueBytes * 4L / 3;
    }

    static Map<String, Object> entry(byte[] key, Entry entry) {
        Attributes attributes = Attributes.of(entry);
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("LockIndex", attributes.lockIndex());
        json.put("Key", name(key));
        json.put("Flags", new BigInteger(Long.toUnsignedString(attributes.flags())));
        json.put("Value", entry.value().length == 0 ? null : new JsonBody.Stored(entry.value(), Encoding.BASE64));
        if (attributes.session() != null) {
            json.put("Session", attributes.session());
        }
        json.put("CreateIndex", attributes.createIndex());
        json.put("ModifyIndex", entry.version());
        return json;
    }

    static Map<String, Object> session(LockSession session) {
        LockSession.Terms terms = session.terms();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("ID", session.id());
        json.put("Name", terms.name());
        json.put("Node", terms.node());
        json.put("LockDelay", terms.lockDelayNanos());
        json.put("Behavior", terms.deletes() ? "delete" : "release");
        json.put("TTL", terms.ttl());
        json.put("NodeChecks", terms.hasNodeCheck() ? List.of(NODE_CHECK) : List.of());
        json.put("ServiceChecks", null);
        json.put("CreateIndex", session.createIndex());
        json.put("ModifyIndex", session.createIndex());
        return json;
    }
}
