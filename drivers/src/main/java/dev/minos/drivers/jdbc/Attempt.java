package dev.minos.drivers.jdbc;

import dev.minos.drivers.jdbc.ErrorRules.Stage;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One request on one connection. The connection's thread runs its statements, and the client's thread may abandon it. The
 * two agree on one lock whether COMMIT is sent, so a request that was abandoned before its COMMIT never commits.
 */
final class Attempt {
    private final Mode mode;
    private final List<Sent> sent = new ArrayList<>();
    private Stage stage = Stage.CONNECTING;
    private boolean isAbandoned;
    private boolean hasBegun;

    private record Sent(Sql sql, Map<String, ?> values) {}

    Attempt(Mode mode) {
        this.mode = mode;
    }

    static SQLException timeout() {
        return new SQLException("timeout", "08006");
    }

    /** Nothing is sent after this. */
    synchronized void abandon() {
        isAbandoned = true;
    }

    synchronized Stage stage() {
        return stage;
    }

    /** @throws SQLException if the attempt was abandoned */
    synchronized void enter(Stage next) throws SQLException {
        if (isAbandoned) {
            throw timeout();
        }
        stage = next;
        hasBegun = true;
    }

    /** False if the connection's thread has not even tried to connect for it. */
    synchronized boolean hasBegun() {
        return hasBegun;
    }

    /** File and line of the last statement; null before the first. */
    synchronized @Nullable String location() {
        return sent.isEmpty() ? null : sent.get(sent.size() - 1).sql.location();
    }

    /** The statements so far, with their parameters. */
    synchronized String statements() {
        return sent.stream().map(one -> one.sql.shown(one.values)).collect(Collectors.joining("; "))
                + (stage == Stage.COMMITTING && !mode.autocommit() ? "; COMMIT" : "");
    }

    private synchronized void note(Sql sql, Map<String, ?> values) throws SQLException {
        enter(stage);
        sent.add(new Sent(sql, values));
    }

    /** Runs statements without parameters, and ignores their results. */
    void execute(Connection connection, List<Sql> statements) throws SQLException {
        for (Sql sql : statements) {
            note(sql, Map.of());
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql.text());
            }
        }
    }

    /** The rows as text, with null for NULL. */
    List<List<@Nullable String>> query(Connection connection, Sql sql, Map<String, ?> values) throws SQLException {
        note(sql, values);
        try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
            sql.bind(statement, values);
            try (ResultSet results = statement.executeQuery()) {
                int columns = results.getMetaData().getColumnCount();
                List<List<@Nullable String>> rows = new ArrayList<>();
                while (results.next()) {
                    List<@Nullable String> row = new ArrayList<>();
                    for (int column = 1; column <= columns; column++) {
                        row.add(results.getString(column));
                    }
                    rows.add(row);
                }
                return rows;
            }
        }
    }

    /** The first column of each row, without NULLs. */
    List<String> column(Connection connection, Sql sql, Map<String, ?> values) throws SQLException {
        return query(connection, sql, values).stream()
                .flatMap(row -> Stream.ofNullable(row.get(0)))
                .toList();
    }

    /** Runs the statements in order until one changes or returns a row; returns whether one did. */
    boolean update(Connection connection, List<Sql> alternatives, Map<String, ?> values) throws SQLException {
        for (Sql sql : alternatives) {
            note(sql, values);
            try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
                sql.bind(statement, values);
                if (statement.execute() ? statement.getResultSet().next() : statement.getUpdateCount() != 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Runs the statements of an unconditional write as {@link #update} does, and throws if none changes a row. */
    void write(Connection connection, List<Sql> alternatives, Map<String, ?> values) throws SQLException {
        if (!update(connection, alternatives, values)) {
            throw new SQLException("the statement changed no row");
        }
    }
}
