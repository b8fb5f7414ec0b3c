package dev.minos.drivers.jdbc;

import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Step;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.yaml.YamlMap;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The statements under {@code transactions}. A file may describe only numbers, or only lists.
 *
 * @param location file and line
 */
record TransactionStatements(
        String location, @Nullable Pair numbers, @Nullable Pair lists) {
    private static final Pattern SEPARATOR = Pattern.compile("[\\s,\\[\\]{}\"]+");

    /** The query for a key, and the statements that change it. */
    record Pair(Sql read, List<Sql> change) {}

    static TransactionStatements read(YamlMap file) {
        YamlMap yaml = file.map("transactions").allowing(List.of("read", "write", "read-list", "append"));
        if (yaml.keys().isEmpty()) {
            throw file.mistake("transactions", "Give 'read' and 'write', or 'read-list' and 'append', or all four.");
        }
        return new TransactionStatements(
                file.location("transactions"), pair(yaml, "read", "write"), pair(yaml, "read-list", "append"));
    }

    private static @Nullable Pair pair(YamlMap yaml, String read, String change) {
        return yaml.has(read) || yaml.has(change)
                ? new Pair(Sql.one(yaml, read, List.of("key")), Sql.all(yaml, change, List.of("key", "value")))
                : null;
    }

    boolean describes(Transaction transaction) {
        return transaction.steps().stream().allMatch(step -> pair(step) != null);
    }

    private @Nullable Pair pair(Step step) {
        return switch (step.kind()) {
            case READ, WRITE, ADD -> numbers;
            case READ_LIST, APPEND -> lists;
        };
    }

    /** Returns one result for each step. */
    List<@Nullable Object> run(Transaction transaction, String prefix, Connection connection, Attempt attempt)
            throws SQLException {
        List<@Nullable Object> results = new ArrayList<>();
        ValueSize size = transaction.valueSize();
        for (Step step : transaction.steps()) {
            Pair pair = Objects.requireNonNull(pair(step));
            String key = prefix + step.key();
            if (step.isRead()) {
                List<String> rows = attempt.column(connection, pair.read, Map.of("key", key));
                results.add(step.kind() == Transaction.Kind.READ ? number(rows) : list(rows));
                continue;
            }
            long value = step.kind() == Transaction.Kind.ADD
                    ? sum(number(attempt.column(connection, pair.read, Map.of("key", key))), step.value(), size)
                    : step.value();
            Object stored = size.pads() ? size.padded(step.key(), value) : value;
            attempt.write(connection, pair.change, Map.of("key", key, "value", stored));
            results.add(null);
        }
        return results;
    }

    private static long sum(@Nullable Object stored, long amount, ValueSize size) throws SQLException {
        Object current = stored instanceof String text ? element(size.plain(text)) : stored;
        if (current != null && !(current instanceof Long)) {
            throw new SQLException("cannot add to '" + current + "', which is not a number");
        }
        long sum = (current == null ? 0 : (Long) current) + amount;
        if (sum < 0) {
            throw new ErrorRules.NegativeSum();
        }
        return sum;
    }

    /** Several rows for one key are no number, so the checker reports them. */
    static @Nullable Object number(List<String> rows) {
        return rows.isEmpty() ? null : element(String.join(",", rows));
    }

    /**
     * A row holds one element, or several: separated by commas or spaces, or as an SQL or JSON array. PostgreSQL's driver
     * quotes the elements once a statement has run five times.
     */
    static @Nullable List<Object> list(List<String> rows) {
        return rows.isEmpty()
                ? null
                : rows.stream()
                        .flatMap(SEPARATOR::splitAsStream)
                        .filter(text -> !text.isEmpty())
                        .map(TransactionStatements::element)
                        .toList();
    }

    private static Object element(String text) {
        try {
            return new BigDecimal(text.strip()).longValueExact();
        } catch (NumberFormatException | ArithmeticException e) {
            return text;
        }
    }
}
