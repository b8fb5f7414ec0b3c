package dev.minos.drivers.jdbc;

import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.system.NodeStatus;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Asks nodes whether they serve and lead, over connections that stay open. Thread-safe. */
final class JdbcStatus implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    /** A user or a database may still be on its way to a node. */
    private static final long MISTAKE_PATIENCE_NANOS = Duration.ofSeconds(5).toNanos();
    /** The SQLSTATE classes of a wrong password, an unknown database and a wrong statement, and H2's states for an unknown database. */
    private static final List<String> MISTAKES = List.of("28", "3D", "42", "90013", "90146", "90149");

    private static final Set<String> TRUE = Set.of("t", "true", "1", "on", "yes");

    private final JdbcDriver driver;
    private final Nodes nodes;
    private final Map<String, Queue<Link>> idle = new ConcurrentHashMap<>();
    private final Map<String, Trouble> troubles = new ConcurrentHashMap<>();
    /** A node says only whether it leads; the others are taken to follow the last one that did. */
    private final AtomicReference<@Nullable String> leader = new AtomicReference<>();

    private volatile boolean isClosed;

    /** The queries under {@code status}. */
    record Queries(@Nullable Sql ready, @Nullable Sql leads) {
        static Queries read(YamlMap file) {
            if (!file.has("status")) {
                return new Queries(null, null);
            }
            YamlMap yaml = file.map("status").allowing(List.of("ready", "leads"));
            return new Queries(
                    yaml.has("ready") ? Sql.one(yaml, "ready", List.of()) : null,
                    yaml.has("leads") ? Sql.one(yaml, "leads", List.of()) : null);
        }
    }

    private record Answer(boolean ready, boolean leads) {}

    private record Trouble(String location, String text, boolean isMistake, long sinceNanos) {}

    JdbcStatus(JdbcDriver driver, Nodes nodes) {
        this.driver = driver;
        this.nodes = nodes;
    }

    NodeStatus ask(String node) throws IOException {
        Queue<Link> links = idle.computeIfAbsent(node, unused -> new ConcurrentLinkedQueue<>());
        Link link = Objects.requireNonNullElseGet(
                links.poll(), () -> new Link(driver.database(), nodes.values(node), Mode.AUTOCOMMIT, PATIENCE));
        Answer answer = new Answer(false, false);
        try {
            answer = ask(node, link);
        } finally {
            links.add(link);
            if (isClosed) {
                close();
            }
            if (answer.leads) {
                leader.set(node);
            } else {
                leader.updateAndGet(last -> node.equals(last) ? null : last);
            }
        }
        String otherwise = driver.status().leads == null ? "unknown" : "follower";
        return new NodeStatus(
                node, answer.leads ? "leader" : otherwise, answer.leads ? node : leader.get(), 0, 0, 0, answer.ready);
    }

    private Answer ask(String node, Link link) throws IOException {
        long start = System.nanoTime();
        for (int attempts = 1; ; attempts++) {
            Attempt attempt = new Attempt(Mode.AUTOCOMMIT);
            try {
                Answer answer = link.run(attempt, connection -> answer(connection, attempt));
                troubles.remove(node);
                return answer;
            } catch (SQLException e) {
                // A connection from before a restart fails at once, and says nothing about the node.
                if (attempts > 1
                        || attempt.stage() == ErrorRules.Stage.CONNECTING
                        || System.nanoTime() - start > PATIENCE.toNanos() / 2) {
                    throw new IOException(note(node, attempt, e), e);
                }
            }
        }
    }

    private Answer answer(Connection connection, Attempt attempt) throws SQLException {
        Sql ready = driver.status().ready;
        Sql leads = driver.status().leads;
        if (ready == null && leads == null && !connection.isValid(0)) {
            throw new SQLException("the connection is lost", "08006");
        }
        return new Answer(
                ready == null || isTrue(attempt.column(connection, ready, Map.of())),
                leads != null && isTrue(attempt.column(connection, leads, Map.of())));
    }

    private static boolean isTrue(List<String> rows) {
        return !rows.isEmpty() && TRUE.contains(rows.get(0).toLowerCase(Locale.ROOT));
    }

    private String note(String node, Attempt attempt, SQLException error) {
        Trouble trouble = new Trouble(
                Objects.requireNonNullElse(attempt.location(), driver.database().location()),
                driver.text(error),
                MISTAKES.stream().anyMatch(String.valueOf(error.getSQLState())::startsWith),
                System.nanoTime());
        troubles.merge(node, trouble, (old, next) -> old.isMistake && next.isMistake ? old : next);
        return trouble.text;
    }

    void requireFit(List<String> started) throws DescriptionMismatchException {
        for (String node : started) {
            Trouble trouble = troubles.get(node);
            if (trouble != null
                    && trouble.isMistake
                    && System.nanoTime() - trouble.sinceNanos > MISTAKE_PATIENCE_NANOS) {
                throw new DescriptionMismatchException(trouble.location + ": " + node + " rejects the connection to "
                        + driver.database().shown(nodes.values(node)) + " or a statement on it: " + trouble.text);
            }
        }
    }

    String explain(List<String> started) {
        StringBuilder lines = new StringBuilder();
        for (String node : started) {
            Trouble trouble = troubles.get(node);
            if (trouble != null) {
                lines.append("\n" + trouble.location + ": " + node + " at "
                        + driver.database().shown(nodes.values(node)) + ": " + trouble.text);
            }
        }
        Sql leads = driver.status().leads;
        if (lines.isEmpty() && leads != null && leader.get() == null) {
            lines.append("\n" + leads.location() + ": 'leads' is true at no node.");
        }
        return lines.toString();
    }

    @Override
    public void close() {
        isClosed = true;
        for (Queue<Link> links : idle.values()) {
            for (Link link = links.poll(); link != null; link = links.poll()) {
                link.close();
            }
        }
    }
}
