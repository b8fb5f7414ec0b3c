package dev.minos.testbed.minos;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Kind;
import dev.minos.system.Transaction.Step;
import dev.minos.system.internal.spi.StoredNumbers;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link Transaction} on Minos' own nodes. Belongs to one thread. All writes go into one {@code POST /txn}; the
 * reads take one of three forms:
 *
 * <ul>
 *   <li>Atomic, in mode {@code consistent}: they are in the same request.
 *   <li>Optimistic, in mode {@code consistent}: they come first, one request each, and the commit compares their versions.
 *   <li>Unvalidated, in the other modes: they come first, and nothing is compared. This gives read committed.
 * </ul>
 *
 * A read of a key that the transaction has already written is always part of the commit.
 */
final class MinosTransaction {
    private static final String VALIDATED_MODE = "consistent";
    private static final String SEPARATOR = ",";

    private final Transaction transaction;
    private final Function<Request, Reply> client;
    private final boolean validates;
    private final boolean readsFirst;

    private final ObjectNode body = MinosClient.JSON.createObjectNode();
    private final ArrayNode compares = body.putArray("compare");
    private final ArrayNode operations = body.putArray("success");
    private final @Nullable Object[] results;
    /** By step, the position of its {@code get} among the operations. */
    private final Map<Integer, Integer> gets = new HashMap<>();
    /** What each key holds as far as this transaction has read or put it. */
    private final Map<String, @Nullable String> values = new HashMap<>();

    private final Set<String> written = new HashSet<>();
    private @Nullable String node;

    /** The request {@code POST /txn}. The value of a successful reply is the body of the response. */
    record Commit(String key, String body, boolean changes) implements Request {
        @Override
        public String f() {
            return Transaction.F;
        }
    }

    /** The form of a {@code consistent} transaction for which both are possible. */
    enum Form {
        ATOMIC,
        OPTIMISTIC
    }

    MinosTransaction(Transaction transaction, Form form, Function<Request, Reply> client) {
        this.transaction = transaction;
        this.client = client;
        this.validates = transaction.mode().equals(VALIDATED_MODE);
        this.readsFirst = !validates || (form == Form.OPTIMISTIC && transaction.changes());
        this.results = new Object[transaction.steps().size()];
    }

    Reply run() {
        for (int i = 0; i < results.length; i++) {
            Reply failure = prepare(i, transaction.steps().get(i));
            if (failure != null) {
                return failure;
            }
        }
        if (operations.isEmpty()) {
            return Reply.data(Arrays.asList(results), node);
        }
        Reply reply = client.apply(new Commit(transaction.key(), body.toString(), transaction.changes()));
        node = reply.node();
        return switch (reply.outcome()) {
            case OK -> committed(String.valueOf(reply.value()));
            case FAIL -> reply;
            case INFO -> unknown(String.valueOf(reply.error()));
        };
    }

    /** Performs a step or adds it to the commit. Returns null, or a failure, which is definite: nothing is written yet. */
    private @Nullable Reply prepare(int index, Step step) {
        boolean isEarlyRead = step.isRead() && readsFirst && !written.contains(step.key());
        if ((isEarlyRead || step.kind() == Kind.ADD) && !values.containsKey(step.key())) {
            Reply read = client.apply(new Request.Read(step.key(), transaction.mode()));
            if (read.outcome() != Outcome.OK) {
                return Reply.fail(String.valueOf(read.error()), read.node());
            }
            remember(step.key(), read);
        }
        if (isEarlyRead) {
            results[index] = decoded(step, values.get(step.key()));
        } else if (step.isRead()) {
            gets.put(index, operations.size());
            operations.addObject().put("op", "get").put("key", step.key());
        } else if (step.kind() == Kind.APPEND) {
            write("append", step.key(), transaction.valueSize().padded(step.key(), step.value()) + SEPARATOR);
        } else if (step.kind() == Kind.WRITE) {
            put(step.key(), step.value());
        } else {
            return add(step);
        }
        return null;
    }

    private void remember(String key, Reply read) {
        node = read.node();
        values.put(key, read.value());
        if (validates && read.value() == null) {
            compares.addObject().put("key", key).put("absent", true);
        } else if (validates) {
            compares.addObject().put("key", key).put("version", read.version());
        }
    }

    private @Nullable Reply add(Step step) {
        String value = values.get(step.key());
        if (!(StoredNumbers.number(value == null ? "0" : transaction.valueSize().plain(value))
                instanceof Long before)) {
            return Reply.fail("not a number", node);
        }
        if (before + step.value() < 0) {
            return Reply.mismatch(null, -1, node);
        }
        put(step.key(), before + step.value());
        return null;
    }

    private void put(String key, long value) {
        String text = transaction.valueSize().padded(key, value);
        values.put(key, text);
        write("put", key, text);
    }

    private void write(String op, String key, String value) {
        written.add(key);
        operations.addObject().put("op", op).put("key", key).put("value", value);
    }

    /** The {@code failure} branch is empty, so a transaction whose compare fails has no effect. */
    private Reply committed(String response) {
        JsonNode json;
        try {
            json = MinosClient.JSON.readTree(response);
        } catch (JsonProcessingException e) {
            return unknown("unreadable response");
        }
        if (!json.path("succeeded").isBoolean()) {
            return unknown("unreadable response");
        }
        if (!json.path("succeeded").asBoolean()) {
            return Reply.mismatch(null, -1, node);
        }
        for (Map.Entry<Integer, Integer> get : gets.entrySet()) {
            JsonNode value = json.path("results").path(get.getValue()).path("value");
            if (!value.isTextual() && !value.isNull()) {
                return unknown("committed without its results");
            }
            results[get.getKey()] = decoded(transaction.steps().get(get.getKey()), value.textValue());
        }
        return Reply.data(Arrays.asList(results), node);
    }

    private Reply unknown(String error) {
        return transaction.changes() ? Reply.info(error, node) : Reply.fail(error, node);
    }

    private static @Nullable Object decoded(Step read, @Nullable String value) {
        return StoredNumbers.result(read, value, list -> Arrays.stream(list.split(SEPARATOR)));
    }
}
