package dev.minos.system.described.internal.redis;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.described.internal.driver.DriverClient;
import dev.minos.system.described.internal.driver.UnexplainedTally;
import dev.minos.system.internal.preflight.Exchange;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A client of one server. It sends each request once. */
record RedisClient(
        RedisDriver driver, Links links, String prefix, String node, Duration timeout, UnexplainedTally unexplained)
        implements DriverClient {
    @Override
    public Completion attempt(Request request) {
        Commands commands = driver.requests().of(request);
        if (commands == null) {
            return Completion.unsupported(request, node);
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        Conversation conversation;
        try {
            conversation = new Conversation(links.server(node, deadline), driver.errors(), deadline);
        } catch (IOException e) {
            return Completion.notSent(request, node, commands.location(), e);
        }
        try {
            Reply reply = new Operations(conversation, commands, prefix, node).run(request);
            return attempt(
                    request,
                    commands,
                    conversation,
                    Exchange.Rule.implied(commands.location(), request, reply, "nil"),
                    reply);
        } catch (Conversation.Stop stop) {
            if (stop.rule() == null && conversation.isComplete()) {
                unexplained.add(Exchange.nameOf(request), Exchange.Response.NO_STATUS, conversation.received());
            }
            return attempt(request, commands, conversation, stop.rule(), conversation.outcome(request, stop, node));
        } finally {
            conversation.end();
        }
    }

    private Completion attempt(
            Request request, Commands commands, Conversation conversation, Exchange.@Nullable Rule rule, Reply reply) {
        return new Completion(reply, () -> {
            Exchange.Response response = conversation.isComplete()
                    ? Exchange.Response.of(conversation.received())
                    : Exchange.Response.none(String.valueOf(reply.error()));
            return new Exchange(request, node, commands.location(), conversation.sent(), response, rule, reply);
        });
    }

    @Override
    public void close() {
        links.close();
    }
}
