package dev.minos.drivers.redis;

import dev.minos.drivers.redis.Conversation.Stop;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends the commands of a request and interprets their responses.
 *
 * @param prefix stands before every key
 * @param node the one that the conversation is with
 */
record RedisOperations(Conversation conversation, Commands commands, String prefix, String node) {
    Reply run(Request request) throws Stop {
        String key = prefix + request.key();
        if (request instanceof Request.Read) {
            return Reply.ok(value(response("key", Map.of("key", key))), -1, node);
        }
        if (request instanceof Request.Write || request instanceof Request.Append) {
            Object response = response("value", Map.of("key", key, "value", String.valueOf(request.argument())));
            if (response == null) {
                // That is how SET says that a condition did not hold.
                throw Conversation.unexpected(null, "OK or a number");
            }
            return ok(-1);
        }
        if (request instanceof Request.Cas cas) {
            return cas(key, cas);
        }
        if (request instanceof Request.Page page) {
            return page(page, response("prefix", Map.of("prefix", key)));
        }
        if (request instanceof Request.Acquire acquire) {
            String ttl = Long.toString(acquire.ttl().toMillis());
            return acquired(response("ttl-ms", Map.of("key", key, "value", acquire.owner(), "ttl-ms", ttl)));
        }
        if (request instanceof Request.Release release) {
            return conditional(response("version", Map.of("key", key, "version", Long.toString(release.version()))));
        }
        if (request instanceof Transaction transaction) {
            return new RedisTransaction(conversation, prefix, node).run(transaction, commands.fill(Map.of()));
        }
        conversation.send(commands.fill(Map.of("key", key)));
        return ok(-1);
    }

    /** Sends all commands, and returns the response to the last one that uses the placeholder. */
    private @Nullable Object response(String placeholder, Map<String, String> values) throws Stop {
        return conversation.send(commands.fill(values)).get(commands.lastUsing(placeholder));
    }

    private Reply cas(String key, Request.Cas cas) throws Stop {
        Map<String, String> values =
                Map.of("key", key, "value", cas.value(), "expected", Objects.requireNonNullElse(cas.expected(), ""));
        if (commands.uses("expected")) {
            return conditional(response("expected", values));
        }
        if (!commands.readsUnderWatch()) {
            return conditional(response("value", values));
        }
        List<RedisCommand> all = commands.fill(values);
        int multi = commands.indexOf("MULTI");
        String current = value(conversation.send(all.subList(0, multi)).get(multi - 1));
        if (!Objects.equals(current, cas.expected())) {
            return Reply.mismatch(new Reply.Actual(current), -1, node);
        }
        conversation.send(all.subList(multi, all.size()));
        return ok(-1);
    }

    private Reply conditional(@Nullable Object response) throws Stop {
        if ("OK".equals(response) || Long.valueOf(1).equals(response)) {
            return ok(-1);
        }
        if (response == null || Long.valueOf(0).equals(response)) {
            return Reply.mismatch(null, -1, node);
        }
        throw Conversation.unexpected(response, "OK or 1 for success, or nil or 0 for a mismatch");
    }

    private Reply acquired(@Nullable Object response) throws Stop {
        if (response instanceof Long token && token > 0) {
            return ok(token);
        }
        if (response == null || Long.valueOf(0).equals(response)) {
            return Reply.mismatch(null, -1, node);
        }
        throw Conversation.unexpected(response, "a fencing token above 0, or nil or 0 if the key exists");
    }

    /** Redis keeps no order of keys, so the command returns all with the prefix and the page is cut here. */
    private Reply page(Request.Page page, @Nullable Object response) throws Stop {
        if (!(response instanceof List<?> flat) || flat.size() % 2 != 0) {
            throw Conversation.unexpected(response, "a list of keys, each followed by its value");
        }
        TreeMap<String, String> all = new TreeMap<>();
        for (int i = 0; i < flat.size(); i += 2) {
            if (!(flat.get(i) instanceof String key)
                    || !key.startsWith(prefix)
                    || !(flat.get(i + 1) instanceof String value)) {
                throw Conversation.unexpected(response, "keys with the prefix, each followed by its value");
            }
            all.put(key.substring(prefix.length()), value);
        }
        String after = page.after();
        List<Reply.Item> items = new ArrayList<>();
        (after == null ? all : all.tailMap(after, false))
                .forEach((key, value) -> items.add(new Reply.Item(key, value, -1)));
        boolean more = items.size() > page.limit();
        return Reply.page(new Reply.Page(more ? items.subList(0, page.limit()) : items, more), -1, node);
    }

    private Reply ok(long version) {
        return Reply.ok(null, version, node);
    }

    static @Nullable String value(@Nullable Object response) throws Stop {
        if (response == null || response instanceof String || response instanceof Long) {
            return Objects.toString(response, null);
        }
        throw Conversation.unexpected(response, "a string or nil");
    }
}
