package dev.minos.kv.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.kv.interop.Endpoint.Call;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Pairs Consul's indexes and session ids with the node's. Indexes differ in value, so they must agree in order: two are
 * equal, or one is lower, at the node exactly when that holds at Consul.
 */
final class Correspondence {
    private static final Pattern INDEX = Pattern.compile("<index (\\d+)>");
    private static final Pattern SESSION = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final TreeMap<Long, Long> indexes = new TreeMap<>();
    private final Map<String, String> sessions = new HashMap<>();

    /** Stands for one of Consul's indexes in a request. */
    static String index(long index) {
        return "<index " + index + ">";
    }

    Call forConsul(Call call) {
        return map(call, text -> fill(text, index -> index));
    }

    Call forNode(Call call) {
        return map(call, text -> withNodeSessions(fill(text, index -> indexes.getOrDefault(index, -1L))));
    }

    private static Call map(Call call, UnaryOperator<String> change) {
        return new Call(call.method(), change.apply(call.target()), change.apply(call.body()));
    }

    private static String fill(String text, LongUnaryOperator value) {
        return INDEX.matcher(text)
                .replaceAll(index -> Long.toString(value.applyAsLong(Long.parseLong(index.group(1)))));
    }

    String withNodeSessions(String text) {
        return SESSION.matcher(text).replaceAll(id -> sessions.getOrDefault(id.group(), id.group()));
    }

    void pairSessions(String consul, String node) {
        assertTrue(SESSION.matcher(node).matches(), "a session id is a UUID");
        assertTrue(!sessions.containsValue(node), "a session id is new");
        sessions.put(consul, node);
    }

    void assertCorresponds(String path, JsonNode consul, JsonNode node) {
        assertEquals(consul.getNodeType(), node.getNodeType(), path);
        if (consul.isObject()) {
            assertEquals(fields(consul), fields(node), path);
            fields(consul).forEach(name -> assertCorresponds(path + "/" + name, consul.path(name), node.path(name)));
        } else if (consul.isArray()) {
            assertEquals(consul.size(), node.size(), "length of " + path);
            for (int i = 0; i < consul.size(); i++) {
                assertCorresponds(path + "/" + i, consul.path(i), node.path(i));
            }
        } else if (path.endsWith("/CreateIndex") || path.endsWith("/ModifyIndex")) {
            pairIndexes(path, consul.asLong(), node.asLong());
        } else {
            assertEquals(withNodeSessions(consul.asText()), node.asText(), path);
        }
    }

    /** Call it before the answer's indexes are paired. */
    boolean isNewOnlyAtConsul(long consul, long node) {
        return !indexes.containsKey(consul) && indexes.containsValue(node);
    }

    private void pairIndexes(String path, long consul, long node) {
        assertEquals(indexes.computeIfAbsent(consul, unused -> node), node, path + " of Consul is " + consul);
        Map.Entry<Long, Long> lower = indexes.lowerEntry(consul);
        Map.Entry<Long, Long> higher = indexes.higherEntry(consul);
        assertTrue(
                node > (lower == null ? 0 : lower.getValue()) && (higher == null || node < higher.getValue()),
                () -> path + ": " + consul + "=" + node + " is not between " + lower + " and " + higher);
    }

    private static Set<String> fields(JsonNode object) {
        Set<String> names = new TreeSet<>();
        object.fieldNames().forEachRemaining(names::add);
        return names;
    }
}
