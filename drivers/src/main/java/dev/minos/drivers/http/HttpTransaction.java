package dev.minos.drivers.http;

import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Kind;
import dev.minos.system.Transaction.Step;
import dev.minos.system.internal.spi.StoredNumbers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One transaction, in one of two forms. Belongs to one thread.
 *
 * <ul>
 *   <li>With the part {@code unchanged} it is optimistic: the keys are read first, the steps run here, and one request
 *       writes each changed key if all keys that were read are unchanged. Only that request can be indeterminate.
 *   <li>Otherwise one request carries all steps, and its response has an item for each.
 * </ul>
 */
final class HttpTransaction {
    static final String UNCHANGED = "unchanged";
    static final String ABSENT = "absent";
    static final String READ = "read";
    static final String READ_LIST = "read-list";
    static final String WRITE = "write";

    private static final Pattern BETWEEN_ELEMENTS = Pattern.compile("[\\[\\],\\s]+");

    private final Transaction transaction;
    private final RequestTemplate ask;
    private final RequestTemplate read;
    private final String prefix;
    private final Transport transport;

    /** What each key holds as far as this transaction has read or written it. */
    private final Map<String, @Nullable String> values = new HashMap<>();

    private final List<String> guards = new ArrayList<>();

    /** @param read the read of one key in the transaction's mode */
    HttpTransaction(
            Transaction transaction, RequestTemplate ask, RequestTemplate read, String prefix, Transport transport) {
        this.transaction = transaction;
        this.ask = ask;
        this.read = read;
        this.prefix = prefix;
        this.transport = transport;
    }

    /** The last request, with the reply to the whole transaction; null if the file has no part for one of the steps. */
    Transport.@Nullable Call run() {
        Transport.Call call = ask.parts().containsKey(UNCHANGED) ? optimistic() : inOneRequest();
        return call != null && call.reply().outcome() == Outcome.INFO && !transaction.changes()
                ? call.asDefiniteFailure()
                : call;
    }

    private Transport.@Nullable Call inOneRequest() {
        List<Step> steps = transaction.steps();
        if (!steps.stream().allMatch(step -> ask.parts().containsKey(partOf(step)))) {
            return null;
        }
        List<String> parts = steps.stream()
                .map(step -> part(
                        partOf(step),
                        step.key(),
                        "value",
                        transaction.valueSize().padded(step.key(), step.value())))
                .toList();
        return send(transaction, parts, (body, reply) -> {
            List<Body> items = steps.stream().anyMatch(Step::isRead) ? items(body, steps.size()) : List.of();
            List<@Nullable Object> results = new ArrayList<>();
            for (int i = 0; i < steps.size(); i++) {
                Step step = steps.get(i);
                results.add(step.isRead() ? decoded(step, ask.requireItems().valueOf(items.get(i))) : null);
            }
            return Reply.data(results, reply.node());
        });
    }

    private String partOf(Step step) {
        return switch (step.kind()) {
            case READ -> READ;
            case READ_LIST -> ask.parts().containsKey(READ_LIST) ? READ_LIST : READ;
            case WRITE -> WRITE;
            case APPEND -> "append";
            case ADD -> "add";
        };
    }

    private Transport.Call optimistic() {
        List<String> needed = transaction.steps().stream()
                .filter(step -> step.kind() != Kind.WRITE)
                .map(Step::key)
                .distinct()
                .toList();
        boolean isSnapshot = ask.parts().containsKey(READ);
        Transport.Call fetched = needed.isEmpty() ? null : isSnapshot ? readTogether(needed) : readEach(needed);
        if (fetched != null && !fetched.isOk()) {
            return fetched.asDefiniteFailure();
        }
        List<@Nullable Object> results = new ArrayList<>();
        for (Step step : transaction.steps()) {
            results.add(step.isRead() ? decoded(step, values.get(step.key())) : null);
            Reply abort = step.isRead()
                    ? null
                    : change(step, fetched == null ? null : fetched.reply().node());
            if (abort != null) {
                return Objects.requireNonNull(fetched).with(abort);
            }
        }
        if (fetched != null && isSnapshot && !transaction.changes()) {
            return fetched.with(Reply.data(results, fetched.reply().node()));
        }
        List<String> parts = new ArrayList<>(ask.uses("guards") ? List.of() : guards);
        transaction.steps().stream()
                .filter(step -> !step.isRead())
                .map(Step::key)
                .distinct()
                .forEach(key -> parts.add(part(WRITE, key, "value", Objects.requireNonNull(values.get(key)))));
        return send(transaction, parts, (body, reply) -> Reply.data(results, reply.node()));
    }

    private Transport.Call readTogether(List<String> keys) {
        Transaction reads = new Transaction(keys.stream().map(Step::read).toList(), transaction.mode());
        return send(
                reads, keys.stream().map(key -> part(READ, key, "value", "")).toList(), (body, reply) -> {
                    List<Body> items = items(body, keys.size());
                    for (int i = 0; i < keys.size(); i++) {
                        String value = ask.requireItems().valueOf(items.get(i));
                        remember(
                                keys.get(i),
                                value,
                                value == null ? 0 : ask.requireItems().versionOf(items.get(i)));
                    }
                    return reply;
                });
    }

    private Transport.Call readEach(List<String> keys) {
        Transport.Call call = readOne(keys.get(0));
        for (int i = 1; i < keys.size() && call.isOk(); i++) {
            call = readOne(keys.get(i));
        }
        return call;
    }

    private Transport.Call readOne(String key) {
        Request request = new Request.Read(key, transaction.mode());
        Transport.Call call = transport.call(request, read, Map.of("key", prefix + key), (body, reply) -> {
            if (reply.value() != null && reply.version() < 0) {
                throw new IllegalArgumentException("no version, which a transaction needs");
            }
            return reply;
        });
        if (call.isOk()) {
            remember(key, call.reply().value(), call.reply().version());
        }
        return call;
    }

    private void remember(String key, @Nullable String value, long version) {
        values.put(key, value);
        String name = value == null && ask.parts().containsKey(ABSENT) ? ABSENT : UNCHANGED;
        guards.add(part(name, key, "version", Long.toString(value == null ? 0 : version)));
    }

    /** Applies a step to the values here. Returns null, or the reply that aborts the transaction. */
    private @Nullable Reply change(Step step, @Nullable String node) {
        String before = values.get(step.key());
        long number = step.value();
        if (step.kind() == Kind.ADD) {
            if (!(StoredNumbers.number(
                            before == null ? "0" : transaction.valueSize().plain(before))
                    instanceof Long old)) {
                return Reply.fail("not a number", node);
            }
            number += old;
            if (number < 0) {
                return Reply.mismatch(null, -1, node);
            }
        }
        values.put(
                step.key(),
                (step.kind() == Kind.APPEND && before != null ? before + "," : "")
                        + transaction.valueSize().padded(step.key(), number));
        return null;
    }

    private String part(String name, String key, String placeholder, String value) {
        return Objects.requireNonNull(ask.parts().get(name)).fill(Map.of("key", prefix + key, placeholder, value));
    }

    private Transport.Call send(Transaction sent, List<String> parts, Transport.Success success) {
        Map<String, String> filled = Map.of(
                "key", prefix + sent.key(), "steps", String.join(",", parts), "guards", String.join(",", guards));
        return transport.call(sent, ask, filled, success);
    }

    private List<Body> items(Body body, int expected) {
        List<Body> items = ask.requireItems().in(body);
        if (items.size() != expected) {
            throw new IllegalArgumentException(
                    items.size() + " items at '" + ask.requireItems().at() + "' for " + expected + " steps");
        }
        return items;
    }

    private static @Nullable Object decoded(Step step, @Nullable String value) {
        return StoredNumbers.result(
                step, value, list -> BETWEEN_ELEMENTS.splitAsStream(list).filter(text -> !text.isEmpty()));
    }
}
