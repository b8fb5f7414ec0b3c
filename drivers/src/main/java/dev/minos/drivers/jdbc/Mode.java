package dev.minos.drivers.jdbc;

import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.ModeReader;
import dev.minos.system.Guarantee;
import dev.minos.yaml.YamlMap;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How the connections of one mode are prepared.
 *
 * @param autocommit whether each statement commits by itself
 * @param claim for transactions; null if the mode's guarantee applies
 */
record Mode(
        Level isolation,
        List<Sql> session,
        boolean autocommit,
        @Nullable Guarantee claim) {
    private static final String CLAIM = "transaction-guarantee";

    /** For writes of single keys, the status and the set-up. */
    static final Mode AUTOCOMMIT = new Mode(Level.DEFAULT, List.of(), true, null);

    enum Level {
        READ_UNCOMMITTED(Connection.TRANSACTION_READ_UNCOMMITTED),
        READ_COMMITTED(Connection.TRANSACTION_READ_COMMITTED),
        REPEATABLE_READ(Connection.TRANSACTION_REPEATABLE_READ),
        SERIALIZABLE(Connection.TRANSACTION_SERIALIZABLE),
        /** Whatever the server or the session statements choose. */
        DEFAULT(Connection.TRANSACTION_NONE);

        private final int constant;

        Level(int constant) {
            this.constant = constant;
        }

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        void apply(Connection connection) throws SQLException {
            if (this != DEFAULT) {
                connection.setTransactionIsolation(constant);
            }
        }
    }

    static Mode read(YamlMap modes, String name) {
        YamlMap yaml = modes.map(name).allowing(Fields.concat(ModeReader.KEYS, List.of("isolation", "session", CLAIM)));
        Level named = Arrays.stream(Level.values())
                .filter(level -> level.text().equals(name))
                .findFirst()
                .orElse(null);
        return new Mode(
                Fields.word(yaml, "isolation", Level.values(), Level::text, named),
                Sql.optional(yaml, "session"),
                false,
                yaml.has(CLAIM) ? Fields.word(yaml, CLAIM, Guarantee.values(), Guarantee::text, null) : null);
    }
}
