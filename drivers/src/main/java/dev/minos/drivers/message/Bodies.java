package dev.minos.drivers.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.Logs;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns requests into message bodies, and the bodies of responses into replies. */
public record Bodies(Notation notation) {
    /**
     * A response, interpreted.
     *
     * @param rule what decided the reply, such as {@code read_ok} or {@code error 20}; null if the protocol does not
     *     explain the response
     */
    public record Reading(Reply reply, @Nullable String rule) {}

    /** The body without its {@code msg_id}; null if the protocol has no such request. */
    public @Nullable ObjectNode of(Request request) {
        if (request instanceof Transaction transaction) {
            return transaction(transaction);
        }
        ObjectNode body = Json.body(request.f());
        if (request instanceof Logs.Poll poll) {
            body.putObject("offsets").put(notation.key(poll.key()).asText(), poll.offset());
            return body;
        }
        body.set("key", notation.key(request.key()));
        if (request instanceof Request.Write || request instanceof Request.Append) {
            body.set("value", notation.value(String.valueOf(request.argument())));
        } else if (request instanceof Logs.Send send) {
            body.put("msg", send.message());
        } else if (request instanceof Request.Cas cas) {
            String expected = cas.expected();
            body.set("from", expected == null ? body.nullNode() : notation.value(expected));
            body.set("to", notation.value(cas.value()));
            if (expected == null) {
                body.put("create_if_not_exists", true);
            }
        } else if (!(request instanceof Request.Read || request instanceof Request.Delete)) {
            return null;
        }
        return body;
    }

    private ObjectNode transaction(Transaction transaction) {
        ObjectNode body = Json.body(Transaction.F);
        ArrayNode steps = body.putArray("txn");
        for (Transaction.Step step : transaction.steps()) {
            ArrayNode sent = steps.addArray().add(nameOf(step)).add(notation.key(step.key()));
            if (transaction.valueSize().pads() && !step.isRead() && step.kind() != Transaction.Kind.ADD) {
                sent.add(transaction.valueSize().padded(step.key(), step.value()));
            } else {
                sent.add(step.isRead() ? null : step.value());
            }
        }
        return body;
    }

    private static String nameOf(Transaction.Step step) {
        return switch (step.kind()) {
            case READ, READ_LIST -> "r";
            case WRITE -> "w";
            case APPEND -> "append";
            case ADD -> "add";
        };
    }

    /** Whatever is not known to mean success or a definite failure is indeterminate. */
    public Reading read(Request request, JsonNode body, String node) {
        String type = body.path("type").asText();
        if (type.equals("error")) {
            return error(request, body, node);
        }
        if (!type.equals(request.f() + "_ok")) {
            return malformed(request, "its type must be " + request.f() + "_ok or error");
        }
        if (request instanceof Transaction transaction) {
            List<@Nullable Object> results = results(transaction, body.path("txn"));
            return results == null
                    ? malformed(request, "'txn' must repeat the steps of the request, with the values of its reads")
                    : new Reading(Reply.data(results, node), type);
        }
        if (request instanceof Logs.Send) {
            Long offset = Json.whole(body.path("offset"));
            return offset == null || offset < 0
                    ? malformed(request, "'offset' must be an integer from 0")
                    : new Reading(Reply.data(offset, node), type);
        }
        if (request instanceof Logs.Poll) {
            List<Object> log =
                    log(body.path("msgs"), notation.key(request.key()).asText());
            return log == null
                    ? malformed(request, "'msgs' must have a list of [offset, message] for the key, and no other key")
                    : new Reading(Reply.data(log, node), type);
        }
        if (!(request instanceof Request.Read)) {
            return new Reading(Reply.ok(null, -1, node), type);
        }
        JsonNode value = body.get("value");
        return value == null
                ? malformed(request, "it has no 'value' (null for an absent key)")
                : new Reading(Reply.ok(value.isNull() ? null : notation.valueOf(value), -1, node), type);
    }

    private static Reading error(Request request, JsonNode body, String node) {
        Long number = Json.whole(body.path("code"));
        if (number == null) {
            return malformed(request, "an error needs a number as its 'code'");
        }
        ErrorCode code = ErrorCode.of(number).orElse(null);
        String name = "error " + number + (code == null ? "" : " (" + code.text() + ")");
        String text = body.path("text").asText("");
        String error = text.isEmpty() ? name : name + ": " + Excerpt.of(text);
        return new Reading(
                code == null ? ErrorCode.indeterminate(request, error) : code.reply(request, error, node), name);
    }

    private static Reading malformed(Request request, String why) {
        return new Reading(ErrorCode.indeterminate(request, "malformed response: " + why), null);
    }

    /** Null if it is malformed. An empty log may be null or left out. */
    private static @Nullable List<Object> log(JsonNode logs, String key) {
        if (!logs.isObject()
                || logs.size() > (logs.has(key) ? 1 : 0)
                || (logs.hasNonNull(key) && !logs.get(key).isArray())) {
            return null;
        }
        List<Object> log = new ArrayList<>();
        for (JsonNode entry : logs.path(key)) {
            Long offset = Json.whole(entry.path(0));
            if (offset == null || entry.size() != 2) {
                return null;
            }
            log.add(List.of(offset, element(entry.get(1))));
        }
        return log;
    }

    /** Null unless each step is repeated in its place: a read must never be attributed to another key. */
    private @Nullable List<@Nullable Object> results(Transaction transaction, JsonNode steps) {
        if (!steps.isArray() || steps.size() != transaction.steps().size()) {
            return null;
        }
        List<@Nullable Object> results = new ArrayList<>();
        for (Transaction.Step step : transaction.steps()) {
            JsonNode done = steps.get(results.size());
            if (done.size() != 3
                    || !done.path(0).asText().equals(nameOf(step))
                    || !plain(done.path(1)).equals(plain(notation.key(step.key())))) {
                return null;
            }
            results.add(step.isRead() ? stored(done.path(2)) : null);
        }
        return results;
    }

    private static String plain(JsonNode key) {
        return Objects.toString(Json.whole(key), key.asText());
    }

    /** Anything but numbers and lists is kept as JSON text, for the checker to report. */
    private static @Nullable Object stored(JsonNode json) {
        if (json.isNull()) {
            return null;
        }
        if (!json.isArray()) {
            return element(json);
        }
        List<Object> elements = new ArrayList<>();
        json.forEach(element -> elements.add(element(element)));
        return elements;
    }

    private static Object element(JsonNode json) {
        Long number = Json.whole(json);
        return number == null ? json.toString() : number;
    }
}
