package dev.minos.testing.harness;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A linearizable store without versions: all nodes serve reads, writes, deletes, compare-and-sets and range scans from one
 * map. A subclass that overrides {@link #serve} misbehaves in its own way. Safe for many threads.
 */
public class MapStore extends FakeSystem {
    private final NavigableMap<String, String> data = new ConcurrentSkipListMap<>();

    public MapStore(int nodes) {
        super("map", nodes);
    }

    /** The map itself, which a test may change. */
    public final NavigableMap<String, String> data() {
        return data;
    }

    @Override
    protected synchronized Reply serve(String node, Request request) {
        String key = request.key();
        if (request instanceof Request.Read) {
            return Reply.ok(data.get(key), -1, null);
        } else if (request instanceof Request.Page page) {
            return scan(page);
        } else if (request instanceof Request.Write write) {
            data.put(key, write.value());
        } else if (request instanceof Request.Delete) {
            data.remove(key);
        } else if (request instanceof Request.Cas cas) {
            if (!Objects.equals(cas.expected(), data.get(key))) {
                return Reply.mismatch(null, -1, null);
            }
            data.put(key, cas.value());
        } else {
            return Reply.unsupported(request);
        }
        return Reply.ok(null, -1, null);
    }

    private Reply scan(Request.Page page) {
        List<Reply.Item> items = data.tailMap(Objects.requireNonNullElse(page.after(), ""), false).entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(page.key()))
                .map(entry -> new Reply.Item(entry.getKey(), entry.getValue(), -1))
                .toList();
        boolean hasMore = items.size() > page.limit();
        return Reply.page(new Reply.Page(hasMore ? items.subList(0, page.limit()) : items, hasMore), -1, null);
    }
}
