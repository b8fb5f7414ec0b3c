package dev.minos.drivers.jdbc;

import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.jdbc.ErrorRules.Stage;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.Sends;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A client of one node, with a connection for each mode that it uses. Belongs to one thread. */
final class JdbcClient implements DriverClient {
    private final JdbcDriver driver;
    private final Nodes nodes;
    private final String node;
    private final Duration timeout;
    private final UnexplainedTally unexplained;
    private final UnansweredWrites unanswered;
    private final Map<Mode, Link> links = new HashMap<>();

    private record Result(
            Attempt attempt, Reply reply, @Nullable SQLException error) {}

    JdbcClient(
            JdbcDriver driver,
            Nodes nodes,
            String node,
            Duration timeout,
            UnexplainedTally unexplained,
            UnansweredWrites unanswered) {
        this.driver = driver;
        this.nodes = nodes;
        this.node = node;
        this.timeout = timeout;
        this.unexplained = unexplained;
        this.unanswered = unanswered;
    }

    @Override
    public Completion attempt(Request request) {
        Result result = send(request);
        if (result == null) {
            return Completion.unsupported(request, node);
        }
        SQLException error = result.error;
        if (error != null
                && result.attempt.stage() != Stage.CONNECTING
                && !(error instanceof ErrorRules.NegativeSum)
                && !ErrorRules.isSilence(error)
                && driver.errors().ruleFor(request, result.attempt.stage(), error) == null) {
            unexplained.add(Exchange.nameOf(request), Exchange.Response.NO_STATUS, driver.text(error));
        }
        return new Completion(result.reply, () -> exchange(request, result));
    }

    private Exchange exchange(Request request, Result result) {
        Database database = driver.database();
        String location = Objects.requireNonNullElse(result.attempt.location(), database.location());
        String sent = database.shown(nodes.values(node)) + " " + database.masked(result.attempt.statements());
        return new Exchange(
                request,
                node,
                location,
                sent.strip().replaceAll("\\s+", " "),
                response(result),
                rule(request, result, location),
                result.reply);
    }

    private Exchange.Response response(Result result) {
        SQLException error = result.error;
        if (error != null) {
            String text = driver.text(error);
            return ErrorRules.isSilence(error) ? Exchange.Response.none(text) : Exchange.Response.of(text);
        }
        return Exchange.Response.of(result.reply.outcome() == Outcome.OK ? "committed" : "no row changed");
    }

    private Exchange.@Nullable Rule rule(Request request, Result result, String location) {
        if (result.error == null) {
            String means = result.reply.outcome() == Outcome.OK ? "ok" : "mismatch";
            return new Exchange.Rule(location, "no error", means);
        }
        ErrorRules.Rule rule = driver.errors().ruleFor(request, result.attempt.stage(), result.error);
        return rule == null ? null : rule.shown();
    }

    /** Null if the file does not describe the request. */
    private @Nullable Result send(Request request) {
        Mode mode = request.mode() == null ? Mode.AUTOCOMMIT : driver.settings().get(request.mode());
        if (mode == null) {
            return null;
        }
        Attempt attempt = new Attempt(mode);
        Link.Work<Reply> work = work(request, attempt);
        if (work == null) {
            return null;
        }
        Link link = links.computeIfAbsent(mode, its -> new Link(driver.database(), nodes.values(node), its, timeout));
        try {
            long nanos = System.nanoTime();
            if (request.changes() && !unanswered.admit(nanos)) {
                throw new SQLException("the node has left the last writes unanswered", "08001");
            }
            Reply reply = request.changes() && unanswered.isLimiting()
                    ? link.run(attempt, work, UnansweredWrites.LONGEST_GAP, () -> unanswered.ended(nanos))
                    : link.run(attempt, work);
            // A delete that finds no row waits for no standby.
            if (request.changes() && reply.outcome() == Outcome.OK && !(request instanceof Request.Delete)) {
                unanswered.clear();
            }
            return new Result(attempt, reply, null);
        } catch (SQLException e) {
            if (request.changes() && attempt.stage() != Stage.CONNECTING && ErrorRules.isSilence(e)) {
                unanswered.add();
            }
            Reply reply = attempt.hasBegun()
                    ? driver.errors().reply(request, attempt.stage(), e, driver.text(e), node)
                    : Reply.fail(Sends.withheld(driver.text(e)), null);
            return new Result(attempt, reply, e);
        }
    }

    private Link.@Nullable Work<Reply> work(Request request, Attempt attempt) {
        if (request instanceof Transaction transaction) {
            TransactionStatements statements = driver.transactions();
            return statements == null || !statements.describes(transaction)
                    ? null
                    : connection ->
                            Reply.data(statements.run(transaction, nodes.keyPrefix(), connection, attempt), node);
        }
        KeyStatements requests = driver.requests();
        return requests == null ? null : requests.work(request, nodes.keyPrefix(), node, attempt);
    }

    @Override
    public void close() {
        links.values().forEach(Link::close);
    }
}
