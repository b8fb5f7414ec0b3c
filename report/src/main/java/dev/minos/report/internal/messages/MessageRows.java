package dev.minos.report.internal.messages;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.report.internal.html.Formats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Turns the lines of {@code messages.jsonl}, in their order, into rows. A response gets the operation and keys of its request. */
final class MessageRows {
    private static final int BODY_LENGTH = 6_000;
    private static final int NAME_LENGTH = 40;
    private static final int MAX_KEYS = 32;
    private static final int MAX_REQUESTS = 50_000;

    /** By sender and {@code msg_id}, oldest first. */
    private final Map<String, Request> requests = new LinkedHashMap<>();

    private record Request(long operation, List<String> keys) {}

    /**
     * @param operation the index of the operation that it belongs to, or -1
     * @param note what was unusual; it starts with "dropped", "duplicate" or "delayed" if the message was
     */
    record Row(
            long sentMicros,
            long tookMicros,
            String from,
            String to,
            String type,
            long operation,
            List<String> keys,
            String note,
            String body) {}

    Row of(JsonNode line) {
        JsonNode body = line.path("body");
        String src = name(line.path("src"));
        String dest = name(line.path("dest"));
        Set<String> keys = new LinkedHashSet<>();
        addKeys(body, keys);
        // A node that forwards a request under the client's name leaves its msg_id too.
        Request request = body.has("in_reply_to")
                ? requests.get(dest + " " + name(body.path("in_reply_to")))
                : line.has("sender") ? requests.get(src + " " + name(body.path("msg_id"))) : null;
        if (request != null) {
            keys.addAll(request.keys());
        }
        long operation = line.path("operation").asLong(request == null ? -1 : request.operation());
        List<String> its = List.copyOf(keys);
        if (body.has("msg_id") && !body.has("in_reply_to") && (operation >= 0 || !its.isEmpty())) {
            requests.put(src + " " + name(body.path("msg_id")), new Request(operation, its));
            if (requests.size() > MAX_REQUESTS) {
                requests.remove(requests.keySet().iterator().next());
            }
        }
        long sent = line.path("sent").asLong() / 1000;
        return new Row(
                sent,
                line.path("time").asLong() / 1000 - sent,
                line.has("sender") ? name(line.path("sender")) : src,
                dest,
                name(body.path("type")),
                operation,
                its,
                note(line),
                cut(body.toString(), BODY_LENGTH));
    }

    /** The keys in Maelstrom's requests and responses, also where a node has wrapped one in a message of its own. */
    private static void addKeys(JsonNode json, Set<String> keys) {
        add(json.path("key"), keys);
        json.path("keys").forEach(key -> add(key, keys));
        json.path("txn").forEach(step -> add(step.path(1), keys));
        for (String byKey : List.of("offsets", "msgs")) {
            json.path(byKey).fieldNames().forEachRemaining(key -> add(cut(key, NAME_LENGTH), keys));
        }
        for (JsonNode inner : json) {
            if (inner.isContainerNode()) {
                addKeys(inner, keys);
            }
        }
    }

    private static void add(JsonNode key, Set<String> keys) {
        if (key.isValueNode()) {
            add(name(key), keys);
        }
    }

    private static void add(String key, Set<String> keys) {
        if (keys.size() < MAX_KEYS) {
            keys.add(key);
        }
    }

    private static String note(JsonNode line) {
        List<String> notes = new ArrayList<>();
        if (line.has("dropped")) {
            notes.add("dropped (" + name(line.path("dropped")) + ")");
        }
        if (line.has("duplicate")) {
            notes.add("duplicate");
        }
        if (line.has("delayed")) {
            notes.add("delayed " + Formats.duration(line.path("delayed").asLong()));
        }
        if (line.has("sender")) {
            notes.add("sent as " + name(line.path("src")));
        }
        if (line.has("shortened")) {
            notes.add("shortened from " + Formats.count(line.path("shortened").asLong(), "byte"));
        }
        return String.join(", ", notes);
    }

    private static String name(JsonNode json) {
        return cut(json.asText(), NAME_LENGTH);
    }

    private static String cut(String text, int length) {
        return text.length() <= length
                ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length) + "…";
    }
}
