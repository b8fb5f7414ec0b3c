package dev.minos.kv.interop;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.minos.kv.interop.Endpoint.Call;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Random requests for a few keys under one prefix. They name Consul's indexes and sessions; {@link Correspondence}
 * translates them for the node. No answer depends on time: a TTL is an hour, and a lock delay is none or a minute.
 */
final class RandomCalls {
    private static final String UNKNOWN_SESSION = "00000000-0000-0000-0000-00000000abcd";
    private static final List<String> KEYS = List.of(
            "a", "ab", "a/", "a/b", "a/b/c", "a/c", "a-b", "b", "b/é", "b/\uD83D\uDE00", "b/\uFF5E", "c d+%?#&;=\"");
    private static final List<String> PREFIXES = List.of("", "", "a", "a/", "a/b", "b", "b/", "c d", "none");
    private static final List<String> VALUES = List.of("", "v", "v", "w", "\0\u00ff\n\u0080", "{\"json\": 1}");
    private static final List<String> FLAGS = List.of("0", "1", "9223372036854775808", "18446744073709551615");
    private static final List<String> VERBS = List.of(
            "set",
            "set",
            "cas",
            "lock",
            "unlock",
            "get",
            "get-tree",
            "check-index",
            "check-session",
            "check-not-exists",
            "delete",
            "delete-cas",
            "delete-tree");

    private final SplittableRandom random;
    private final String root;
    private final List<String> keys = new ArrayList<>();
    private final List<String> sessions = new ArrayList<>();
    private final List<Long> indexes = new ArrayList<>();
    private JsonNode entries = JsonNodeFactory.instance.arrayNode();

    RandomCalls(long seed, String root) {
        this.random = new SplittableRandom(seed);
        this.root = root;
        IntStream.range(0, 7).forEach(i -> keys.add(root + pick(KEYS)));
    }

    /** Later requests refer to these entries, so that many conditions hold. */
    void observe(JsonNode current) {
        entries = current;
        current.forEach(entry -> indexes.add(entry.path("ModifyIndex").asLong()));
    }

    void addSession(String id) {
        sessions.add(id);
    }

    List<String> sessions() {
        return List.copyOf(sessions);
    }

    boolean oneIn(int n) {
        return random.nextInt(n) == 0;
    }

    Call read() {
        Call call = Call.get(
                switch (random.nextInt(8)) {
                    case 0, 1, 2 -> path(pick(keys));
                    case 3 -> path(pick(keys)) + "?raw";
                    case 4, 5 -> path(prefix()) + pick("?recurse", "?recurse=true", "?recurse&raw");
                    default ->
                        path(prefix()) + "?keys"
                                + pick("", "&separator=/", "&separator=%2Fb", "&separator=", "&recurse");
                });
        return oneIn(2) ? call : call.with(pick("consistent", "stale", "consistent=1", "dc=dc1", "index=0", "other=1"));
    }

    Call sessionRead() {
        return Call.get(
                "/v1/session/" + pick("info/" + session(), "info/" + session(), "list", "node/n1", "node/none"));
    }

    Call write() {
        String key = pick(keys);
        return switch (sessions.isEmpty() ? 0 : random.nextInt(24)) {
            case 0, 1 -> createSession();
            case 2 -> new Call("PUT", "/v1/session/destroy/" + holder(key), "");
            case 3 -> new Call("PUT", "/v1/session/renew/" + session(), "");
            case 4, 5, 6 -> put(key);
            case 7, 8 -> put(key).with("cas=" + index(key));
            case 9, 10, 11, 12 -> put(key).with("acquire=" + holder(key));
            case 13, 14 -> put(key).with("release=" + holder(key));
            case 15 -> new Call("DELETE", oneIn(2) ? path(key) : path(prefix()) + "?recurse", "");
            case 16 -> new Call("DELETE", path(key) + "?cas=" + index(key), "");
            case 17 -> invalid(key);
            default -> transaction();
        };
    }

    private Call put(String key) {
        Call put = new Call("PUT", path(key), pick(VALUES));
        return oneIn(3) ? put.with("flags=" + pick(FLAGS)) : put;
    }

    private Call createSession() {
        String body = pick("{\"Name\":\"n\",", "{\"name\":\"\\u00e9\",", "{\"Other\":1,", "{")
                + pick("\"TTL\":\"1h\",", "\"ttl\":\"3600s\",", "\"TTL\":\"\",", "")
                + pick("\"Behavior\":\"delete\",", "\"behavior\":\"release\",", "")
                + pick("\"Checks\":[],", "\"Checks\":[\"serfHealth\"],", "")
                + "\"LockDelay\":" + pick("\"0s\"", "\"0s\"", "\"0ms\"", "\"1m\"", "60", "60000000000") + "}";
        return new Call("PUT", "/v1/session/create", body);
    }

    private Call transaction() {
        String operations = IntStream.range(0, oneIn(20) ? 0 : random.nextInt(1, 5))
                .mapToObj(i -> operation())
                .collect(Collectors.joining(",", "[", "]"));
        return new Call("PUT", "/v1/txn" + pick("", "", "?consistent", "?stale"), operations);
    }

    private String operation() {
        String verb = pick(VERBS);
        String key = verb.endsWith("-tree") ? prefix() : pick(keys);
        return "{\"KV\":{\"Verb\":\"%s\",\"Key\":%s,\"Value\":\"%s\",\"Flags\":%s,\"Index\":%s,\"Session\":\"%s\"}}"
                .formatted(
                        verb,
                        new String(
                                JsonNodeFactory.instance
                                        .textNode(key)
                                        .toString()
                                        .getBytes(UTF_8),
                                ISO_8859_1),
                        Base64.getEncoder().encodeToString(pick(VALUES).getBytes(ISO_8859_1)),
                        oneIn(3) ? pick(FLAGS) : "0",
                        index(key),
                        verb.endsWith("lock") || (verb.equals("check-session") && !oneIn(4)) ? holder(key) : "");
    }

    private Call invalid(String key) {
        return pick(List.of(
                Call.get("/v1/kv/"),
                Call.get(path(key) + pick("?stale&consistent", "?index=x", "?index=1&wait=5", "?dc=other")),
                put(key).with(pick("cas=x", "cas=-1", "acquire=", "release=", "cas=0&acquire=" + session())),
                new Call("PUT", path(key) + pick("?flags=-1", "?flags=18446744073709551616"), ""),
                new Call(pick("PUT", "DELETE"), "/v1/kv/", ""),
                new Call("DELETE", path(key) + "?recurse&cas=1", ""),
                new Call("POST", path(key), ""),
                new Call(
                        "PUT", "/v1/txn", pick("{", "", "[{\"KV\":{\"Verb\":\"set\",\"Key\":\"k\",\"Value\":\"!\"}}]")),
                new Call(
                        "PUT",
                        "/v1/session/create",
                        pick(
                                "{",
                                "{\"TTL\":\"x\"}",
                                "{\"TTL\":\"25h\"}",
                                "{\"Behavior\":\"x\"}",
                                "{\"Checks\":[\"web\"]}")),
                new Call("PUT", "/v1/session/" + pick("renew/", "destroy/"), "")));
    }

    /** Usually the key's index, otherwise 0 or an index that some key has had. */
    private String index(String key) {
        long index = oneIn(3) && !indexes.isEmpty()
                ? pick(indexes)
                : entry(key).path("ModifyIndex").asLong();
        return index == 0 || oneIn(6) ? "0" : Correspondence.index(index);
    }

    private String holder(String key) {
        JsonNode holder = entry(key).path("Session");
        return holder.isTextual() && !oneIn(3) ? holder.asText() : session();
    }

    /** One of the latest sessions, which may have been destroyed. */
    private String session() {
        return sessions.isEmpty() || oneIn(20)
                ? UNKNOWN_SESSION
                : pick(sessions.subList(Math.max(0, sessions.size() - 3), sessions.size()));
    }

    private JsonNode entry(String key) {
        for (JsonNode entry : entries) {
            if (entry.path("Key").asText().equals(key)) {
                return entry;
            }
        }
        return JsonNodeFactory.instance.missingNode();
    }

    private String prefix() {
        return root + pick(PREFIXES);
    }

    /** Some libraries encode the slashes of a key. */
    private String path(String key) {
        String encoded = URLEncoder.encode(key, UTF_8).replace("+", "%20");
        return "/v1/kv/" + (oneIn(4) ? encoded : encoded.replace("%2F", "/").replace("%2B", "+"));
    }

    private String pick(String... choices) {
        return pick(List.of(choices));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
