package dev.minos.drivers.process;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.RequestNumbers;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.message.Bodies;
import dev.minos.drivers.message.ErrorCode;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.drivers.preflight.Exchange.Response;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes each request to a client program, in a new session after a crash or a timeout. Belongs to one thread. */
final class ProcessClient implements DriverClient {
    private final ProcessDriver driver;
    private final Programs programs;
    private final Bodies bodies;
    private final String node;
    private final Duration timeout;
    private final UnexplainedTally unexplained;
    private final RequestNumbers numbers = new RequestNumbers();
    private @Nullable ProcessSession session;

    ProcessClient(
            ProcessDriver driver,
            Programs programs,
            Bodies bodies,
            String node,
            Duration timeout,
            UnexplainedTally unexplained) {
        this.driver = driver;
        this.programs = programs;
        this.bodies = bodies;
        this.node = node;
        this.timeout = timeout;
        this.unexplained = unexplained;
    }

    @Override
    public Completion attempt(Request request) {
        Completion completion = driver.numbersRequests()
                ? attempt(RequestNumbers.plain(request), numbers.next(request))
                : attempt(request, Map.of());
        numbers.ended(request, completion.reply());
        return completion;
    }

    private Completion attempt(Request request, Map<String, String> fields) {
        ObjectNode body = driver.accepts(request) ? bodies.of(request) : null;
        if (body == null) {
            return Completion.unsupported(request, node);
        }
        fields.forEach((name, number) -> body.put(name.replace('-', '_'), Long.parseLong(number)));
        if (request.mode() != null) {
            body.put("mode", request.mode());
        }
        try {
            ObjectNode response = call(body);
            Bodies.Reading reading = bodies.read(request, response, node);
            String rule = reading.rule();
            if (rule == null) {
                count(request, reading.reply().error() + ": " + response);
            }
            Exchange.Rule shown =
                    rule == null ? null : new Exchange.Rule(driver.location(), rule, meaning(request, reading.reply()));
            // The preflight then skips what a program for transactions alone leaves out.
            Reply reply = ErrorCode.NOT_SUPPORTED.isIn(response) ? Reply.unsupported(request) : reading.reply();
            return attempt(request, body, () -> Response.of(response.toString()), shown, reply);
        } catch (ProgramException e) {
            if (e.kind() == ProgramException.Kind.EXITED || e.kind() == ProgramException.Kind.BROKEN) {
                count(request, e.summary());
            }
            Reply reply = e.wasSent() ? ErrorCode.indeterminate(request, e.reason()) : Reply.fail(e.reason(), null);
            return attempt(request, body, () -> Response.none(e.summary()), null, reply);
        }
    }

    ObjectNode call(ObjectNode body) throws ProgramException {
        if (session != null && !session.isUsable()) {
            close();
            // The last idle session serves the statuses. Without it, no client could find the primary meanwhile.
            session = programs.take(node, 1);
        }
        if (session == null) {
            session = programs.take(node, 0);
        }
        return session.call(body, timeout);
    }

    private void count(Request request, String example) {
        unexplained.add(Exchange.nameOf(request), Response.NO_STATUS, example);
    }

    private Completion attempt(
            Request request, ObjectNode sent, Supplier<Response> response, Exchange.@Nullable Rule rule, Reply reply) {
        return new Completion(
                reply,
                () -> new Exchange(request, node, driver.location(), sent.toString(), response.get(), rule, reply));
    }

    /** In the words of the HTTP driver's {@code means}, which the preflight knows. */
    private static String meaning(Request request, Reply reply) {
        if (reply.outcome() == Outcome.OK) {
            return request instanceof Request.Read && reply.value() == null ? "absent" : "ok";
        }
        if (reply.decided()) {
            return reply.refusal() == null ? "mismatch" : "absent";
        }
        return reply.outcome() == Outcome.FAIL ? "fail" : "unknown";
    }

    @Override
    public void close() {
        if (session != null) {
            programs.release(node, session);
            session = null;
        }
    }
}
