package dev.minos.kv.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.kv.interop.Endpoint.Answer;
import dev.minos.kv.interop.Endpoint.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * Sends each request to Consul and to a node, and fails at the first difference. Every difference that it tolerates is
 * listed in docs/reference/consul-api.md. One thread.
 */
final class Comparison {
    private static final List<String> HEADERS =
            List.of("X-Consul-Index", "X-Consul-KnownLeader", "X-Consul-LastContact");

    private final Endpoint consul;
    private final Endpoint node;
    private final Correspondence pairs = new Correspondence();
    private final Map<String, Answer> lastAnswers = new HashMap<>();
    private final List<String> transcript = new ArrayList<>();

    record Answers(Answer consul, Answer node) {}

    Comparison(Endpoint consul, Endpoint node) {
        this.consul = consul;
        this.node = node;
    }

    Answers send(Call call) {
        return compare(call, node.start(pairs.forNode(call)), consul.start(pairs.forConsul(call)));
    }

    /** Repeats a read at the node as a blocking query. Consul's own misses the deletion of a shorter prefix. */
    CompletableFuture<Answer> block(Call read, Answers since, Duration wait) {
        Call plain = Call.get(pairs.forNode(read).target().replace("index=0", "other=0"));
        return node.start(plain.with("index=" + since.node().index() + "&wait=" + wait.toMillis() + "ms"));
    }

    /** Compares the answer to a blocking query with Consul's answer to the plain read. */
    void finish(Call read, CompletableFuture<Answer> blocked) {
        transcript.add("as a blocking query:");
        compare(read, blocked, consul.start(pairs.forConsul(read)));
    }

    private Answers compare(Call call, CompletableFuture<Answer> actual, CompletableFuture<Answer> expected) {
        transcript.add(call.toString());
        Answers answers = new Answers(expected.join(), actual.join());
        transcript.add("  consul: " + answers.consul() + "\n  node:   " + answers.node());
        compareAnswers(call, answers.consul(), answers.node());
        return answers;
    }

    /** The latest requests, with both answers. */
    String recent() {
        return String.join("\n", transcript.subList(Math.max(0, transcript.size() - 12), transcript.size()));
    }

    private void compareAnswers(Call call, Answer expected, Answer actual) {
        if (expected.status() == 500 && expected.body().startsWith("invalid session")) {
            // Libraries look for these words.
            assertEquals(500, actual.status(), "status");
            assertTrue(actual.body().contains(pairs.withNodeSessions(expected.body())), "message");
        } else if (expected.status() == 500) {
            assertTrue(actual.status() == 400 || actual.status() == 500, "status");
        } else {
            assertEquals(expected.status(), actual.status(), "status");
            if (expected.status() == 200 || expected.status() == 404 || expected.status() == 409) {
                compareHeaders(call, expected, actual);
                compareBodies(call, expected, actual);
            }
        }
    }

    private void compareHeaders(Call call, Answer expected, Answer actual) {
        for (String name : HEADERS) {
            assertTrue(
                    expected.headers().firstValue(name).isEmpty()
                            || actual.headers().firstValue(name).isPresent(),
                    name + " is missing");
        }
        if (expected.index() > 0) {
            checkIndex(call, actual);
        }
    }

    /** What a blocking query relies on. Consul's own value can miss a delete, so it is no reference. */
    private void checkIndex(Call call, Answer answer) {
        assertTrue(answer.index() > 0, "the index is positive");
        answer.json()
                .forEach(entry -> assertTrue(
                        entry.path("ModifyIndex").asLong() <= answer.index(), "the index covers every entry"));
        Answer last = lastAnswers.put(call.target(), answer);
        if (last != null) {
            boolean changed = last.status() != answer.status() || !last.body().equals(answer.body());
            assertTrue(answer.index() >= last.index() + (changed ? 1 : 0), "the index after " + last);
        }
    }

    private void compareBodies(Call call, Answer expected, Answer actual) {
        JsonNode wanted = expected.json();
        JsonNode got = actual.json();
        if (!expected.isJson()) {
            assertEquals(pairs.withNodeSessions(expected.body()), actual.body(), "body");
        } else if (call.target().equals("/v1/session/create")) {
            pairs.pairSessions(wanted.path("ID").asText(), got.path("ID").asText());
        } else if (call.target().startsWith("/v1/session/") && wanted.isArray()) {
            pairs.assertCorresponds("", sessions(wanted, pairs::withNodeSessions), sessions(got, id -> id));
        } else if (call.target().startsWith("/v1/txn")) {
            if (expected.body().contains("due to lock delay")) {
                keepOnlyLockDelays(got.path("Errors"));
            }
            ignoreUnstoredIndexes(wanted.path("Results"), got.path("Results"));
            pairs.assertCorresponds("", transaction(wanted), transaction(got));
        } else {
            pairs.assertCorresponds("", wanted, got);
        }
    }

    /** Consul looks for lock delays first, and then reports no other error. */
    private static void keepOnlyLockDelays(JsonNode errors) {
        for (Iterator<JsonNode> each = errors.iterator(); each.hasNext(); ) {
            if (!each.next().path("What").asText().contains("due to lock delay")) {
                each.remove();
            }
        }
    }

    /** For a write that changes nothing, Consul reports a new index and stores the old one. The next read shows that. */
    private void ignoreUnstoredIndexes(JsonNode wanted, JsonNode got) {
        for (int i = 0; i < wanted.size(); i++) {
            if (wanted.path(i).path("KV") instanceof ObjectNode expected
                    && got.path(i).path("KV") instanceof ObjectNode actual
                    && pairs.isNewOnlyAtConsul(
                            expected.path("ModifyIndex").asLong(),
                            actual.path("ModifyIndex").asLong())) {
                expected.remove("ModifyIndex");
                actual.remove("ModifyIndex");
            }
        }
    }

    /** In the order of the node's ids. */
    private static JsonNode sessions(JsonNode list, UnaryOperator<String> nodeId) {
        List<JsonNode> sorted = new ArrayList<>();
        list.forEach(sorted::add);
        sorted.sort(
                Comparator.comparing(session -> nodeId.apply(session.path("ID").asText())));
        return list instanceof ArrayNode array ? array.removeAll().addAll(sorted) : list;
    }

    /** Without the wording of errors, and the copies of headers. */
    private static JsonNode transaction(JsonNode body) {
        body.path("Errors").forEach(error -> ((ObjectNode) error).remove("What"));
        return body instanceof ObjectNode object ? object.retain("Results", "Errors") : body;
    }
}
