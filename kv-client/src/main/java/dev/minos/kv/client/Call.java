package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.Connections;
import dev.minos.kv.client.internal.call.Endpoints;
import dev.minos.kv.client.internal.call.ExpectedCluster;
import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * One request until it has its answer or its deadline is over: follows the leader, and tries again at other nodes. That
 * is safe for every request that comes here, because reads change nothing and writes carry an idempotency key.
 *
 * <p>Attempts follow one another, so its fields are written by one thread at a time, each after the one before has
 * handed over through a future.
 */
final class Call {
    private static final int MOST_HOPS = 3;
    /** With less than this part of its time an attempt would only make a definite outcome unknown. */
    private static final int WORTH_A_TRY = 10;

    private static final Duration GRACE = Duration.ofMillis(100);
    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    private final Connections http;
    private final Endpoints endpoints;
    private final ExpectedCluster expected;
    private final Duration attempt;
    private final Need need;
    private final long deadlineNanos;
    private final long leastNanos;
    private final CompletableFuture<Answer> result = new CompletableFuture<>();
    private final Set<URI> untrusted = new HashSet<>();
    /** Who sent this call to the node that it asks now. */
    private @Nullable URI sender;

    private String cluster = ExpectedCluster.UNKNOWN;
    private boolean mayHaveHappened;
    private int failures;
    private String lastTrouble = "no node responded";

    /**
     * What is asked.
     *
     * @param at the request for a node
     * @param key the one it is about, null when it is about several
     * @param what in words, for the sentence of a failure
     */
    record Need(
            Function<URI, HttpRequest.Builder> at,
            Effect effect,
            Wanted wanted,
            @Nullable Bytes key,
            String what) {
        /** Whether it changes something. */
        enum Effect {
            READS,
            /** Extends a lease, which does no harm when it happens twice or unknown to the caller. */
            EXTENDS,
            WRITES
        }

        /** Who can answer. */
        enum Wanted {
            LEADER,
            ANY
        }
    }

    Call(AsyncKvClient client, Duration attempt, Duration deadline, Need need) {
        this.http = client.http();
        this.endpoints = client.endpoints();
        this.expected = client.expected();
        this.attempt = attempt;
        this.need = need;
        this.deadlineNanos = System.nanoTime() + deadline.toNanos();
        this.leastNanos = Math.min(attempt.toNanos(), deadline.toNanos()) / WORTH_A_TRY;
    }

    /** The client's own threads, later: those that an application shares may all be busy with its work. */
    static Executor after(Connections http, Duration pause) {
        return CompletableFuture.delayedExecutor(pause.toNanos(), TimeUnit.NANOSECONDS, http.executor());
    }

    /** Fails with a {@link KvException} only. */
    CompletableFuture<Answer> begin() {
        sendAfterSurvey(
                () -> need.wanted() == Need.Wanted.LEADER ? endpoints.leaderFirst(need.key()) : endpoints.nearest());
        return result;
    }

    private void sendAfterSurvey(Supplier<URI> origin) {
        expected.surveyed(Duration.ofNanos(deadlineNanos - System.nanoTime()))
                .thenRun(() -> send(origin.get(), 0))
                .exceptionally(bug -> {
                    result.completeExceptionally(bug);
                    return null;
                });
    }

    private void send(URI origin, int hops) {
        long leftNanos = deadlineNanos - System.nanoTime();
        if (leftNanos <= (failures == 0 ? 0 : leastNanos) || result.isDone()) {
            giveUp();
            return;
        }
        // A write that may have happened in one cluster is never repeated in another.
        if (need.effect() == Need.Effect.READS || !mayHaveHappened || cluster.equals(ExpectedCluster.UNKNOWN)) {
            cluster = expected.current();
        }
        if (expected.excludes(origin, cluster)) {
            lastTrouble = origin + " was skipped";
            tryAgain(origin);
            return;
        }
        HttpRequest request = expected.restrict(need.at().apply(origin), cluster)
                .timeout(Duration.ofNanos(Math.min(leftNanos, attempt.toNanos())))
                .build();
        CompletableFuture<HttpResponse<byte[]>> exchange =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray());
        // The request's own time ends when the headers are there, and a link may fail behind them.
        // It ends first, since it knows whether there was a connection.
        long enoughNanos = leftNanos + GRACE.toNanos();
        exchange.copy().orTimeout(enoughNanos, TimeUnit.NANOSECONDS).whenComplete((response, failure) -> {
            exchange.cancel(true);
            try {
                if (failure == null) {
                    answered(origin, hops, Answer.of(response));
                } else {
                    unanswered(origin, failure);
                }
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
    }

    private void answered(URI origin, int hops, Answer answer) {
        expected.heard(origin, answer.headers());
        switch (answer.meaning(need.effect())) {
            case RESULT -> {
                remember(origin, answer);
                result.complete(answer);
            }
            case REDIRECT -> redirected(origin, hops, answer);
            case TRY_AGAIN -> {
                mayHaveHappened |= !answer.isDefinite();
                lastTrouble = origin + " responded: " + answer.message();
                tryAgain(origin);
            }
            case REJECTED ->
                result.completeExceptionally(
                        new RequestRefusedException(answer.status(), answer.error(), answer.message()));
            case FINAL -> refused(answer);
        }
    }

    private void remember(URI origin, Answer answer) {
        Bytes key = need.key();
        if (need.wanted() != Need.Wanted.LEADER) {
            return;
        }
        if (key != null && answer.headers().firstValue("Minos-Group").isPresent()) {
            endpoints.leads(origin, key);
        } else {
            endpoints.leads(origin);
        }
    }

    private void redirected(URI origin, int hops, Answer answer) {
        URI location = answer.location();
        if (location == null || !origin.getScheme().equals(location.getScheme()) || location.getHost() == null) {
            // A token must not travel in the clear because one node says so.
            lastTrouble = origin + " redirects to " + location + ", which is not a node address with the same scheme";
            giveUp();
            return;
        }
        URI leader = Endpoints.originOf(location);
        lastTrouble = origin + " reports " + leader + " as the leader, which did not respond";
        if (hops < MOST_HOPS) {
            endpoints.leads(leader);
            sender = origin;
            send(leader, hops + 1);
        } else {
            tryAgain(origin);
        }
    }

    private void refused(Answer answer) {
        boolean unknown = need.effect() == Need.Effect.WRITES && (mayHaveHappened || !answer.isDefinite());
        result.completeExceptionally(
                unknown
                        ? new UnknownOutcomeException(need.what() + " may have taken effect: " + answer.message())
                        : new RequestRefusedException(answer.status(), answer.error(), answer.message()));
    }

    private void unanswered(URI origin, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        mayHaveHappened |= !Connections.isUnsent(cause);
        lastTrouble = origin + ": " + trouble(cause);
        if (cause instanceof SSLException
                && !isCut(cause)
                && untrusted.add(origin)
                && untrusted.size() >= endpoints.size()) {
            giveUp();
            return;
        }
        tryAgain(origin);
    }

    /** A connection that ends amid the handshake, as one to a balancer without a node does: the next one may not. */
    private static boolean isCut(Throwable handshake) {
        return handshake.getCause() instanceof EOFException || handshake.getCause() instanceof SocketException;
    }

    static String trouble(Throwable cause) {
        if (cause instanceof HttpConnectTimeoutException) {
            return "connect timed out";
        }
        if (cause instanceof HttpTimeoutException) {
            return "request timed out";
        }
        if (cause instanceof ConnectException || cause instanceof UnresolvedAddressException) {
            return "connection failed";
        }
        String message = cause.getMessage();
        return cause instanceof SSLException
                ? "TLS: " + message
                : message == null ? cause.getClass().getSimpleName() : message;
    }

    /** A round through all nodes without a pause, then pauses that grow: an election takes most of a second. */
    private void tryAgain(URI origin) {
        URI next = next(origin);
        failures++;
        if (failures < endpoints.size()) {
            sendAfterSurvey(() -> next);
            return;
        }
        int round = failures / endpoints.size();
        long longest = Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(round, 5));
        long pause = ThreadLocalRandom.current().nextLong(longest / 2, longest + 1);
        long left = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
        if (left <= 0) {
            giveUp();
            return;
        }
        after(http, Duration.ofMillis(Math.min(pause, left))).execute(() -> sendAfterSurvey(() -> next));
    }

    /**
     * A leader that cannot be reached where the others say that it is may be one of the nodes that this client was told: it
     * goes on behind the one that sent it away, not with that one again.
     */
    private URI next(URI origin) {
        URI next = endpoints.after(origin);
        URI away = sender;
        sender = null;
        URI behind = away == null ? next : endpoints.behind(away);
        return behind.equals(origin) ? next : behind;
    }

    private void giveUp() {
        lastTrouble += expected.conflict(cluster);
        KvException outcome;
        if (need.effect() == Need.Effect.READS) {
            outcome = new UnavailableException(need.what() + " timed out; last error: " + lastTrouble);
        } else if (mayHaveHappened) {
            outcome = new UnknownOutcomeException(
                    need.what() + " may or may not have taken effect; last error: " + lastTrouble);
        } else {
            outcome = new UnavailableException(need.what() + " did not take effect; last error: " + lastTrouble);
        }
        result.completeExceptionally(outcome);
    }
}
