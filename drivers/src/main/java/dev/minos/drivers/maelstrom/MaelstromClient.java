package dev.minos.drivers.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.message.Bodies;
import dev.minos.drivers.message.ErrorCode;
import dev.minos.drivers.message.Json;
import dev.minos.drivers.message.Notation;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.Sends;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Sends each request to one node, and accepts its response from any. Belongs to one thread. */
final class MaelstromClient implements SystemClient {
    private static final Pattern KEY = Pattern.compile("k\\d{1,9}");
    private static final Bodies BODIES = new Bodies(new Integers());

    private final Router router;
    private final String node;
    private final Duration timeout;
    private final UnexplainedTally unexplained;
    private final Supplier<@Nullable String> obstacle;
    private final Consumer<String> onMistake;
    private final String name;
    private long lastId;
    private volatile @Nullable Call call;

    private record Call(long id, String f, CompletableFuture<JsonNode> response) {}

    /** Programs expect integers: the key {@code k7} is 7, and the value {@code "12"} is 12. */
    private record Integers() implements Notation {
        @Override
        public JsonNode key(String key) {
            return value(key.substring(1));
        }

        @Override
        public JsonNode value(String value) {
            return LongNode.valueOf(Long.parseLong(value));
        }

        @Override
        public String valueOf(JsonNode json) {
            return Objects.toString(Json.whole(json), json.toString());
        }
    }

    /**
     * @param obstacle why no request can be sent at the moment, or null
     * @param onMistake is told of a response that breaks the protocol, in words that complete "Node n0"
     */
    MaelstromClient(
            Router router,
            String node,
            Duration timeout,
            UnexplainedTally unexplained,
            Supplier<@Nullable String> obstacle,
            Consumer<String> onMistake) {
        this.onMistake = onMistake;
        this.obstacle = obstacle;
        this.router = router;
        this.node = node;
        this.timeout = timeout;
        this.unexplained = unexplained;
        this.name = router.openClient(this::received);
    }

    /** A response to an earlier request is ignored. */
    private void received(Message message) {
        Call current = call;
        if (current == null) {
            return;
        }
        Long id = Json.whole(message.body().path("in_reply_to"));
        if (id == null) {
            count(current.f(), "no 'in_reply_to'", message.body());
        } else if (id == current.id()) {
            current.response().complete(message.body());
        }
    }

    @Override
    public Reply execute(Request request) {
        // The harness also writes keys of its own, which a program could not tell from a workload's.
        boolean isKnown = request.keys().stream().allMatch(KEY.asMatchPredicate());
        ObjectNode body = request instanceof Rpc rpc ? rpc.body() : isKnown ? BODIES.of(request) : null;
        if (body == null) {
            return Reply.unsupported(request);
        }
        String why = obstacle.get();
        if (why != null) {
            return Reply.fail(Sends.notSent(why), null);
        }
        Call current = new Call(++lastId, request.f(), new CompletableFuture<>());
        call = current;
        router.fromClient(name, node, body.put("msg_id", current.id()));
        try {
            JsonNode response = current.response().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return reply(request, response);
        } catch (TimeoutException | ExecutionException e) {
            return ErrorCode.indeterminate(request, "timeout");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ErrorCode.indeterminate(request, "interrupted");
        }
    }

    /** An error without a code is only counted: Maelstrom's Go library leaves out the code 0. */
    private Reply reply(Request request, JsonNode response) {
        boolean isError = response.path("type").asText().equals("error");
        if (request instanceof Rpc rpc && !isError) {
            return rpc.reply(response, node);
        }
        Bodies.Reading reading = BODIES.read(request, response, node);
        if (isError) {
            if (reading.rule() == null) {
                count(request.f(), String.valueOf(reading.reply().error()), response);
            }
            return reading.reply();
        }
        String mistake = reading.rule() == null ? reading.reply().error() : wrongValue(request, response);
        if (mistake == null) {
            return reading.reply();
        }
        onMistake.accept("responded to " + request.f() + " with " + Excerpt.of(response.toString()) + ", a " + mistake);
        return ErrorCode.indeterminate(request, mistake);
    }

    /** Null if each value that was read has the type in which it was written. */
    private static @Nullable String wrongValue(Request request, JsonNode response) {
        if (!(request instanceof Transaction transaction)) {
            return request instanceof Request.Read ? wrongValue(response.path("value"), false) : null;
        }
        for (int i = 0; i < transaction.steps().size(); i++) {
            Transaction.Step step = transaction.steps().get(i);
            JsonNode value = response.path("txn").path(i).path(2);
            String mistake = step.isRead() ? wrongValue(value, step.kind() == Transaction.Kind.READ_LIST) : null;
            if (mistake != null) {
                return mistake;
            }
        }
        return null;
    }

    private static @Nullable String wrongValue(JsonNode value, boolean isList) {
        boolean fits = isList
                ? value.isArray() && IntStream.range(0, value.size()).allMatch(i -> Json.whole(value.get(i)) != null)
                : Json.whole(value) != null;
        return fits || value.isNull()
                ? null
                : "malformed response: a read returns " + (isList ? "a list of integers" : "an integer")
                        + " or null, not " + Excerpt.of(value.toString());
    }

    private void count(String f, String why, JsonNode body) {
        unexplained.add(f, Exchange.Response.NO_STATUS, why + ": " + body);
    }

    @Override
    public void close() {
        router.closeClient(name);
    }
}
