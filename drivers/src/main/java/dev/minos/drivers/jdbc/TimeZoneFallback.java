package dev.minos.drivers.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/**
 * Connects to a PostgreSQL that has no time zone files, such as conda-forge's 12.3. pgJDBC always sends the JVM's default
 * zone and has no setting for it, and such a server knows only GMT. After that refusal, and only then, the default zone
 * is GMT while a connection is opened. Thread-safe.
 */
final class TimeZoneFallback {
    private static final String INVALID_PARAMETER = "22023";

    private static int connecting;
    private static @Nullable TimeZone original;

    private volatile boolean wasRefused;

    interface Opener {
        Connection open() throws SQLException;
    }

    Connection connect(Opener opener) throws SQLException {
        if (!wasRefused) {
            try {
                return opener.open();
            } catch (SQLException e) {
                if (!INVALID_PARAMETER.equals(e.getSQLState())
                        || !String.valueOf(e.getMessage()).contains("TimeZone")) {
                    throw e;
                }
                wasRefused = true;
            }
        }
        enter();
        try {
            return opener.open();
        } finally {
            leave();
        }
    }

    private static synchronized void enter() {
        if (connecting++ == 0) {
            original = TimeZone.getDefault();
            TimeZone.setDefault(TimeZone.getTimeZone("GMT"));
        }
    }

    private static synchronized void leave() {
        if (--connecting == 0) {
            TimeZone.setDefault(original);
        }
    }
}
