package dev.minos.drivers.zookeeper;

import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.drivers.zookeeper.ZooKeeperDriver.Barrier;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Sends;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/**
 * A client with one session at one server. It keeps the session after a timeout, as an application would, and opens a new
 * one at the same server once the connection is lost.
 */
final class ZooKeeperClient implements DriverClient {
    private final ZooKeeperDriver driver;
    private final Layout layout;
    private final Sessions sessions;
    private final String node;
    private final Duration timeout;
    private final UnexplainedTally unexplained;
    private @Nullable ZooKeeperSession session;
    /** Whether the last request got all its responses. A session responds in order, so none is in flight then. */
    private boolean isIdle;

    ZooKeeperClient(
            ZooKeeperDriver driver,
            Layout layout,
            Sessions sessions,
            String node,
            Duration timeout,
            UnexplainedTally unexplained) {
        this.driver = driver;
        this.layout = layout;
        this.sessions = sessions;
        this.node = node;
        this.timeout = timeout;
        this.unexplained = unexplained;
    }

    private boolean supports(Request request) {
        String mode = request.mode();
        return ZooKeeperOperations.supports(request)
                && (mode == null || driver.barriers().containsKey(mode));
    }

    @Override
    public Completion attempt(Request request) {
        if (!supports(request)) {
            return Completion.unsupported(request, node);
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        isIdle = false;
        boolean isEarlierSession = session != null && !session.isLost();
        ZooKeeperSession current;
        Calls calls;
        try {
            current = session();
            calls = new Calls(current.await(deadline), driver.errors(), deadline);
        } catch (IOException e) {
            return isEarlierSession && e.getCause() instanceof TimeoutException
                    ? Completion.failed(
                            request, node, driver.location(), Sends.withheld("its session was still opening"))
                    : Completion.notSent(request, node, driver.location(), e);
        }
        try {
            String mode = request.mode();
            Barrier barrier = mode == null ? Barrier.NOTHING : driver.barriers().getOrDefault(mode, Barrier.NOTHING);
            Reply reply = new ZooKeeperOperations(calls, layout, node).run(request, barrier);
            isIdle = true;
            return answered(request, calls, Exchange.Rule.implied(driver.location(), request, reply, "NONODE"), reply);
        } catch (Calls.Stop stop) {
            if (ZooKeeperErrors.isSilence(stop.code()) && stop.code() != Code.REQUESTTIMEOUT) {
                current.lose();
            }
            return stopped(request, calls, stop);
        }
    }

    private Completion stopped(Request request, Calls calls, Calls.Stop stop) {
        boolean isSilence = ZooKeeperErrors.isSilence(stop.code());
        String reason = String.valueOf(stop.getMessage());
        String responder = isSilence ? null : node;
        Reply reply = calls.mayHaveChanged() ? Reply.info(reason, responder) : Reply.fail(reason, responder);
        if (isSilence) {
            Exchange.Response none = Exchange.Response.none(reason);
            return new Completion(
                    reply, () -> new Exchange(request, node, driver.location(), calls.sent(), none, null, reply));
        }
        Exchange.Rule rule = driver.errors().ruleFor(stop.code());
        if (rule == null) {
            unexplained.add(Exchange.nameOf(request), Exchange.Response.NO_STATUS, reason);
        }
        return answered(request, calls, rule, reply);
    }

    private Completion answered(Request request, Calls calls, Exchange.@Nullable Rule rule, Reply reply) {
        return new Completion(reply, () -> {
            Exchange.Response response = Exchange.Response.of(calls.received());
            return new Exchange(request, node, driver.location(), calls.sent(), response, rule, reply);
        });
    }

    private ZooKeeperSession session() throws IOException {
        if (session != null && session.isLost()) {
            close();
        }
        if (session == null) {
            session = sessions.open(node);
        }
        return session;
    }

    @Override
    public void close() {
        if (session != null && isIdle && !session.isLost()) {
            sessions.release(node, session);
        } else if (session != null) {
            sessions.discard(session);
        }
        session = null;
    }
}
