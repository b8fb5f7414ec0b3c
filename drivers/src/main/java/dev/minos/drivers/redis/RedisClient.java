package dev.minos.drivers.redis;

import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.RequestNumbers;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Sends;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A client of one server. It sends a request again only where a redirect points. It remembers no redirect, so it shares its
 * server's view of the cluster, and stays with a primary that has been cut off for as long as that one serves.
 */
record RedisClient(
        RedisDriver driver,
        Links links,
        String prefix,
        String node,
        Duration timeout,
        UnexplainedTally unexplained,
        RequestNumbers numbers)
        implements DriverClient {
    /** Nodes that disagree about a slot redirect in a circle. */
    private static final int MAX_REDIRECTS = 5;

    @Override
    public Completion attempt(Request request) {
        Request plain = RequestNumbers.plain(request);
        Commands commands = driver.requests().of(plain);
        if (commands == null
                || (request instanceof Request.Once
                        && !driver.repeatableWrites().contains(request.f()))) {
            return Completion.unsupported(request, node);
        }
        Completion completion = attempt(plain, commands.with(numbers.next(request)));
        numbers.ended(request, completion.reply());
        return completion;
    }

    private Completion attempt(Request request, Commands commands) {
        long deadline = System.nanoTime() + timeout.toNanos();
        String server = node;
        RedisRedirect redirect = null;
        for (int redirects = 0; ; redirects++) {
            Conversation conversation;
            try {
                conversation = new Conversation(links.server(server, deadline), driver.errors(), deadline, redirect);
            } catch (IOException e) {
                return Completion.notSent(request, node, commands.location(), e);
            }
            Completion completion = attempt(request, commands, conversation, server);
            redirect = conversation.redirect(request);
            String next = redirect == null ? null : links.destination(server, redirect);
            if (redirect == null || next == null || redirects == MAX_REDIRECTS || System.nanoTime() - deadline >= 0) {
                return completion;
            }
            Sends.redirected(redirect.isAsk() ? "ASK" : "MOVED", server);
            server = next;
        }
    }

    private Completion attempt(Request request, Commands commands, Conversation conversation, String server) {
        try {
            Reply reply = new RedisOperations(conversation, commands, prefix, server).run(request);
            Exchange.Rule rule = Exchange.Rule.implied(commands.location(), request, reply, "nil");
            return completion(request, commands, conversation, rule, reply);
        } catch (Conversation.Stop stop) {
            if (stop.rule() == null && conversation.isComplete()) {
                unexplained.add(Exchange.nameOf(request), Exchange.Response.NO_STATUS, conversation.received());
            }
            return completion(
                    request, commands, conversation, stop.rule(), conversation.outcome(request, stop, server));
        } finally {
            conversation.end();
        }
    }

    private Completion completion(
            Request request, Commands commands, Conversation conversation, Exchange.@Nullable Rule rule, Reply reply) {
        return new Completion(reply, () -> {
            Exchange.Response response = conversation.isComplete()
                    ? Exchange.Response.of(conversation.received())
                    : Exchange.Response.none(String.valueOf(reply.error()));
            String detour =
                    reply.node() == null || node.equals(reply.node()) ? "" : " (redirected to " + reply.node() + ")";
            return new Exchange(
                    request, node, commands.location(), conversation.sent() + detour, response, rule, reply);
        });
    }

    @Override
    public void close() {
        links.close();
    }
}
