package dev.minos.drivers.jdbc;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.yaml.YamlMap;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The statements under {@code requests}. A list is empty if the file leaves its request out. */
record KeyStatements(
        Sql read,
        List<Sql> write,
        List<Sql> cas,
        List<Sql> delete,
        @Nullable Sql range) {
    private static final List<String> KEY = List.of("key");
    /** Keys are printable ASCII, and a column may accept nothing but ASCII. */
    private static final String AFTER_ALL_KEYS = "\177";

    static KeyStatements read(YamlMap file) {
        YamlMap yaml = file.map("requests").allowing(List.of("read", "write", "cas", "delete", "range"));
        return new KeyStatements(
                Sql.one(yaml, "read", KEY),
                Sql.all(yaml, "write", List.of("key", "value")),
                yaml.has("cas") ? List.of(Sql.one(yaml, "cas", List.of("key", "expected", "value"))) : List.of(),
                yaml.has("delete") ? List.of(Sql.one(yaml, "delete", KEY)) : List.of(),
                yaml.has("range") ? Sql.one(yaml, "range", List.of("prefix", "end", "after", "limit")) : null);
    }

    /** The statements of a request; null if the file does not describe it. */
    Link.@Nullable Work<Reply> work(Request request, String prefix, String node, Attempt attempt) {
        String key = prefix + request.key();
        Reply done = Reply.ok(null, -1, node);
        if (request instanceof Request.Read) {
            return connection -> {
                List<String> rows = attempt.column(connection, read, Map.of("key", key));
                return Reply.ok(rows.isEmpty() ? null : String.join(",", rows), -1, node);
            };
        }
        if (request instanceof Request.Write put) {
            return connection -> {
                attempt.write(connection, write, Map.of("key", key, "value", put.value()));
                return done;
            };
        }
        if (request instanceof Request.Cas swap && swap.expected() != null && !cas.isEmpty()) {
            Map<String, String> values = Map.of("key", key, "expected", swap.expected(), "value", swap.value());
            return connection -> attempt.update(connection, cas, values) ? done : Reply.mismatch(null, -1, node);
        }
        if (request instanceof Request.Delete && !delete.isEmpty()) {
            return connection -> {
                attempt.update(connection, delete, Map.of("key", key));
                return done;
            };
        }
        Sql scan = range;
        if (request instanceof Request.Page page && scan != null) {
            return connection ->
                    Reply.page(page(attempt.query(connection, scan, bounds(page, prefix)), page, prefix), -1, node);
        }
        return null;
    }

    /** One row more than the page holds shows whether others follow. */
    private static Map<String, Object> bounds(Request.Page page, String prefix) {
        String start = prefix + page.key();
        int last = start.length() - 1;
        String end = last < 0 ? AFTER_ALL_KEYS : start.substring(0, last) + (char) (start.charAt(last) + 1);
        String after = page.after() == null ? "" : prefix + page.after();
        return Map.of("prefix", start, "end", end, "after", after, "limit", page.limit() + 1L);
    }

    private static Reply.Page page(List<List<@Nullable String>> rows, Request.Page page, String prefix)
            throws SQLException {
        List<Reply.Item> items = new ArrayList<>();
        for (List<@Nullable String> row : rows.subList(0, Math.min(rows.size(), page.limit()))) {
            if (row.size() != 2) {
                throw new SQLException("'range' must return two columns, the key and the value");
            }
            String key = String.valueOf(row.get(0));
            items.add(new Reply.Item(
                    key.startsWith(prefix) ? key.substring(prefix.length()) : key, String.valueOf(row.get(1)), -1));
        }
        return new Reply.Page(items, rows.size() > page.limit());
    }
}
