package dev.minos.drivers.http;

import dev.minos.drivers.driver.HttpExchange;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.RequestNumbers;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Sends;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends described requests to one node and follows its redirects, which mean that the request had no effect. A response
 * that no rule explains is indeterminate, unless the request changes nothing. Belongs to one thread.
 */
final class Transport implements AutoCloseable {
    private static final int MOST_REDIRECTS = 3;

    private final HttpApi api;
    private final Map<String, InetSocketAddress> nodes;
    private final String home;
    private final Duration timeout;
    private final Map<InetSocketAddress, HttpExchange> exchanges = new HashMap<>();
    private final RequestNumbers numbers = new RequestNumbers();
    private @Nullable UnexplainedTally unexplained;
    private BiFunction<String, Integer, InetSocketAddress> resolver = InetSocketAddress::new;
    private Predicate<String> isRunning = node -> true;

    Transport(HttpApi api, Map<String, InetSocketAddress> nodes, String home, Duration timeout) {
        this.api = api;
        this.nodes = Map.copyOf(nodes);
        this.home = home;
        this.timeout = timeout;
    }

    void resolveWith(Nodes cluster) {
        resolver = cluster::resolve;
        isRunning = cluster::isRunning;
    }

    Duration timeout() {
        return timeout;
    }

    void countIn(UnexplainedTally tally) {
        unexplained = tally;
    }

    /** Makes the reply to a response that means {@code ok}; throws IllegalArgumentException if it is unreadable. */
    interface Success {
        Success AS_RULED = (body, reply) -> reply;

        Reply read(Body body, Reply byRule);
    }

    /** One HTTP request as it is about to be sent, or was sent last. */
    record Hop(RequestTemplate ask, Map<String, String> values, InetSocketAddress target, String path) {}

    /** The last hop of a request, and its outcome. */
    record Call(
            Hop hop, Exchange.Response response, @Nullable ResponseRule rule, Reply reply) {
        boolean isOk() {
            return reply.outcome() == Outcome.OK;
        }

        Call with(Reply other) {
            return new Call(hop, response, rule, other);
        }

        /**
         * Turns the outcome of a preparatory request into a definite failure of the request that it prepares, which was
         * never sent.
         */
        Call asDefiniteFailure() {
            return with(Reply.fail(String.valueOf(reply.error()), reply.node()));
        }

        /**
         * Returns a definite failure for the request that this one prepares. It is never a mismatch, which a history
         * takes for an observation of the key.
         */
        Call notSent(String why) {
            return with(Reply.fail(Sends.notSent(why), reply.node()));
        }
    }

    /** A request whose response is read for a value, and whose own effect no history records. */
    record Query(String f, String key) implements Request {
        @Override
        public boolean changes() {
            return false;
        }
    }

    Call call(Request request, RequestTemplate ask, Map<String, String> values, Success success) {
        Map<String, String> all = new HashMap<>(values);
        if (ask.before() != null) {
            Call first =
                    call(new Query("before " + request.f(), request.key()), ask.before(), values, Success.AS_RULED);
            String value = first.reply().value();
            if (!first.isOk() || value == null) {
                return first.notSent(Objects.requireNonNullElse(first.reply().error(), "no value"));
            }
            all.put("before", value);
        }
        InetSocketAddress target = Objects.requireNonNull(nodes.get(home), home);
        all.putAll(numbers.next(request));
        Call call = send(
                RequestNumbers.plain(request),
                new Hop(ask, all, target, ask.path().fill(all)),
                success);
        numbers.ended(request, call.reply());
        return call;
    }

    /** Returns a call as the preflight shows it. */
    Exchange shown(Request request, Call call) {
        Hop hop = call.hop();
        ResponseRule rule = call.rule();
        return new Exchange(
                request,
                home,
                hop.ask().location(),
                hop.ask().shown(api.url(hop.target(), hop.path()), hop.values()),
                call.response(),
                rule == null ? null : rule.shown(),
                call.reply());
    }

    private Call send(Request request, Hop first, Success success) {
        Hop hop = first;
        for (int redirects = 0; redirects <= MOST_REDIRECTS; redirects++) {
            HttpExchange.Answer answer;
            try {
                answer = exchanges
                        .computeIfAbsent(hop.target(), target -> api.exchange(target, timeout))
                        .send(hop.ask().request(hop.path(), hop.values()));
            } catch (HttpExchange.NotSentException e) {
                return unanswered(hop, Reply.fail(Sends.notSent(HttpExchange.reason(e)), null));
            } catch (IOException e) {
                return unanswered(hop, undecided(request, HttpExchange.reason(e), null));
            }
            if (answer.endsWithConnection() && !isRunning.test(nameOf(hop.target()))) {
                return unanswered(hop, undecided(request, "connection closed", null));
            }
            Body body = Body.of(answer, hop.values());
            ResponseRule rule = hop.ask().ruleFor(answer, body);
            Redirect redirect = Redirect.of(answer, new Redirect(hop.target(), hop.path()), rule, resolver);
            if (redirect == null) {
                String version = rule == null ? null : rule.versionText(answer, body);
                Exchange.Response response = new Exchange.Response(answer.status(), answer.body(), version);
                String node = nameOf(hop.target());
                if (rule == null || rule.means() == ResponseRule.Meaning.REDIRECT) {
                    countUnexplained(request, response);
                    String error = Excerpt.ofError(answer.status(), answer.body());
                    return new Call(hop, response, null, undecided(request, error, node));
                }
                try {
                    Reply reply = rule.reply(request, answer, body, node);
                    boolean isDone = rule.means() == ResponseRule.Meaning.OK && reply.outcome() == Outcome.OK;
                    return new Call(hop, response, rule, isDone ? success.read(body, reply) : reply);
                } catch (IllegalArgumentException e) {
                    countUnexplained(request, response);
                    String error = ResponseRule.UNREADABLE + e.getMessage();
                    return new Call(hop, response, rule, undecided(request, error, node));
                }
            }
            if (redirects < MOST_REDIRECTS) {
                Sends.redirected("HTTP " + answer.status(), nameOf(hop.target()));
            }
            hop = new Hop(hop.ask(), hop.values(), redirect.target(), redirect.path());
        }
        return unanswered(hop, Reply.fail("too many redirects", home));
    }

    private void countUnexplained(Request request, Exchange.Response response) {
        if (unexplained != null && response.arrived()) {
            unexplained.add(Exchange.nameOf(request), response.status(), response.body());
        }
    }

    private static Call unanswered(Hop hop, Reply reply) {
        return new Call(hop, Exchange.Response.none(String.valueOf(reply.error())), null, reply);
    }

    private String nameOf(InetSocketAddress address) {
        return nodes.entrySet().stream()
                .filter(node -> node.getValue().equals(address))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(home);
    }

    private static Reply undecided(Request request, String reason, @Nullable String responder) {
        return request.changes() ? Reply.info(reason, responder) : Reply.fail(reason, responder);
    }

    @Override
    public void close() {
        exchanges.values().forEach(HttpExchange::close);
    }
}
