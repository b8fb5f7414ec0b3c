package dev.minos.drivers.http;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One range scan. The client applies the start and the limit only if the request cannot pass them to the store, and it
 * never sorts: order, bounds and length are what the workload checks.
 */
record RangeScan(Request.Page page, RequestTemplate ask, String keyPrefix) {
    /** The placeholders for the keys with a prefix: {@code from} is inclusive, {@code to} exclusive. */
    static Map<String, String> bounds(String prefix) {
        int last = prefix.length() - 1;
        return Map.of(
                "prefix", prefix,
                "from", last < 0 ? "\0" : prefix,
                "to",
                        last < 0
                                ? Character.toString(Character.MAX_CODE_POINT)
                                : prefix.substring(0, last) + (char) (prefix.charAt(last) + 1));
    }

    Transport.Call run(Transport transport) {
        Map<String, String> values = new HashMap<>(bounds(keyPrefix + page.key()));
        String after = page.after() == null ? "" : keyPrefix + page.after();
        values.put("key", keyPrefix + page.key());
        values.put("after", after);
        if (page.after() != null && page.after().compareTo(page.key()) >= 0) {
            values.put("from", after + "\0");
        }
        // Without a pointer to it, one more key shows whether more follow.
        values.put("limit", Integer.toString(page.limit() + (ask.requireItems().more() == null ? 1 : 0)));
        return transport.call(page, ask, values, this::read);
    }

    private Reply read(Body body, Reply byRule) {
        Items items = ask.requireItems();
        String skipped = ask.uses("from", "after") ? null : page.after();
        List<Reply.Item> keys = items.in(body).stream()
                .map(item ->
                        new Reply.Item(items.keyOf(item, keyPrefix), items.requireValue(item), items.versionOf(item)))
                .filter(item -> skipped == null || item.key().compareTo(skipped) > 0)
                .toList();
        boolean more = items.more() != null
                && body.at(items.more()).filter("true"::equals).isPresent();
        boolean isCut = ask.uses("limit")
                ? items.more() == null && keys.size() == page.limit() + 1
                : keys.size() > page.limit();
        Reply.Page shown = new Reply.Page(isCut ? keys.subList(0, page.limit()) : keys, more || isCut);
        return Reply.page(shown, items.version() == null ? -1 : byRule.version(), byRule.node());
    }
}
