package dev.minos.drivers.jdbc;

import dev.minos.drivers.jdbc.ErrorRules.Stage;
import dev.minos.fault.internal.support.Threads;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A connection in one mode, with a thread of its own: JDBC has no time limit that every driver keeps against a paused
 * server. It connects when it is first used, and again after a failure that leaves the connection in doubt. Belongs to
 * one thread.
 */
final class Link implements AutoCloseable {
    /** Requests wait behind a connection that is being opened, so that a paused server does not collect hundreds. */
    private static final long CONNECT_PATIENCE_NANOS = Duration.ofSeconds(10).toNanos();

    private final Database database;
    private final Map<String, String> node;
    private final Mode mode;
    private final Duration timeout;
    private @Nullable Worker worker;

    /** Statements that end with a result. */
    interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    Link(Database database, Map<String, String> node, Mode mode, Duration timeout) {
        this.database = database;
        this.node = node;
        this.mode = mode;
        this.timeout = timeout;
    }

    /** Runs the work and commits it, within the time limit. After an exception, the attempt's stage is final. */
    <T> T run(Attempt attempt, Work<T> work) throws SQLException {
        return run(attempt, work, Duration.ZERO, () -> {});
    }

    /**
     * @param linger how long the connection still waits for the server after the time limit
     * @param whenEnded runs on the connection's thread when that waits no more
     */
    <T> T run(Attempt attempt, Work<T> work, Duration linger, Runnable whenEnded) throws SQLException {
        Worker current = worker == null ? new Worker() : worker;
        worker = current;
        Future<T> result = current.thread.submit(() -> {
            try {
                return current.run(attempt, work, linger);
            } finally {
                whenEnded.run();
            }
        });
        try {
            return result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SQLException error ? error : new SQLException(e.getCause());
        } catch (TimeoutException | InterruptedException e) {
            attempt.abandon();
            if (attempt.stage() != Stage.CONNECTING || System.nanoTime() - current.idleNanos > CONNECT_PATIENCE_NANOS) {
                close();
            }
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw Attempt.timeout();
        }
    }

    /** Does not wait for the server. */
    @Override
    public void close() {
        if (worker != null) {
            worker.thread.execute(worker::disconnect);
            worker.thread.shutdown();
            worker = null;
        }
    }

    /** Only its thread uses its connection. */
    private final class Worker {
        final ExecutorService thread = Executors.newSingleThreadExecutor(Threads.named("jdbc-" + node.get("id")));
        /** When the thread was last seen between two requests. */
        volatile long idleNanos = System.nanoTime();

        private @Nullable Connection connection;
        private Duration lingering = Duration.ZERO;

        <T> T run(Attempt attempt, Work<T> work, Duration linger) throws SQLException {
            idleNanos = System.nanoTime();
            attempt.enter(Stage.CONNECTING);
            Connection open = connection == null ? connect(attempt) : connection;
            attempt.enter(mode.autocommit() ? Stage.COMMITTING : Stage.BEFORE_COMMIT);
            try {
                if (!linger.equals(lingering)) {
                    limitWaiting(open, linger);
                }
                T result = work.run(open);
                if (!mode.autocommit()) {
                    attempt.enter(Stage.COMMITTING);
                    open.commit();
                }
                return result;
            } catch (SQLException | RuntimeException e) {
                boolean isLost = e instanceof SQLException error && ErrorRules.isSilence(error);
                if (isLost || !rollBack(open, attempt)) {
                    disconnect();
                }
                throw e;
            }
        }

        private Connection connect(Attempt attempt) throws SQLException {
            Connection open = database.connect(node);
            connection = open;
            try {
                limitWaiting(open, Duration.ZERO);
                open.setAutoCommit(true);
                mode.isolation().apply(open);
                attempt.execute(open, database.session());
                attempt.execute(open, mode.session());
                open.setAutoCommit(mode.autocommit());
                return open;
            } catch (SQLException | RuntimeException e) {
                disconnect();
                throw e;
            }
        }

        /** Frees this thread, and the locks of its transaction, soon after the client has given up. */
        private void limitWaiting(Connection open, Duration linger) throws SQLException {
            lingering = linger;
            long millis = timeout.plus(linger).toMillis() + 100;
            try {
                open.setNetworkTimeout(Runnable::run, (int) Math.min(Integer.MAX_VALUE, millis));
            } catch (SQLFeatureNotSupportedException e) {
                // The thread then waits until the server responds.
            }
        }

        /** Returns whether the connection can serve another request. */
        private boolean rollBack(Connection open, Attempt attempt) {
            try {
                if (!mode.autocommit()) {
                    open.clearWarnings();
                    open.rollback();
                    if (open.getWarnings() != null && attempt.stage() == Stage.BEFORE_COMMIT) {
                        attempt.enter(Stage.NOT_ROLLED_BACK);
                    }
                }
                return !open.isClosed();
            } catch (SQLException e) {
                return false;
            }
        }

        /** Some drivers commit when they are closed, so a connection that cannot roll back is aborted instead. */
        void disconnect() {
            Connection open = connection;
            connection = null;
            if (open == null) {
                return;
            }
            try {
                if (!open.getAutoCommit()) {
                    open.rollback();
                }
                open.close();
            } catch (SQLException e) {
                abort(open);
            }
        }

        private void abort(Connection open) {
            try {
                open.abort(Runnable::run);
            } catch (SQLException e) {
                // It is never used again, so its transaction cannot commit.
            }
        }
    }
}
