package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.Endpoints;
import dev.minos.kv.client.internal.call.Exchange;
import dev.minos.kv.client.internal.call.ExpectedCluster;
import dev.minos.kv.client.internal.call.Head;
import dev.minos.kv.client.internal.call.Lanes;
import dev.minos.kv.client.internal.call.Request;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One request until it has its answer or its deadline is over: follows the leader, and tries again at other nodes. That
 * is safe for every request that comes here, because reads change nothing and writes carry an idempotency key.
 *
 * <p>While a node is silent, the next one is asked too, and the first result counts. A node has one attempt at a time. A call
 * fails only when no attempt is open, because an open one may still succeed.
 *
 * <p>The thread that {@linkplain #run runs} the call makes the attempts. Only an attempt beside a silent one takes another
 * thread, and its result frees the first by closing that one's connection. Each {@link #step} holds the lock.
 */
final class Call {
    private static final int MOST_HOPS = 3;
    /** With less than this part of its time an attempt would only make a definite outcome unknown. */
    private static final int WORTH_A_TRY = 10;

    private static final Duration GRACE = Duration.ofMillis(100);
    /** How long a node may be silent before the next is asked, unless a quarter of an attempt is less. */
    private static final Duration SILENCE = Duration.ofMillis(500);

    /** A larger body may still be on its way, and a copy for another node would slow it down. */
    private static final long SMALL_BODY_BYTES = 64 << 10;

    /** How soon a call that pauses notices that its client is closed. */
    private static final long CLOSE_CHECK_MILLIS = 100;

    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    private final ClientContext context;
    private final Endpoints endpoints;
    private final ExpectedCluster expected;
    private final Duration attempt;
    private final Need need;
    private final long deadlineNanos;
    private final long leastNanos;
    private final long silenceNanos;
    private final CompletableFuture<Answer> result = new CompletableFuture<>();
    private final Set<URI> untrusted = new HashSet<>();
    private final Map<URI, Attempt> open = new HashMap<>();

    /** Null once it has ended or was passed over. */
    private @Nullable Attempt latest;

    /** The attempt of the thread that runs the call; null while that thread is free. */
    private @Nullable Attempt own;

    private Request request;

    /** Once set, no further attempt begins, and this is the outcome unless an open one has a result. */
    private @Nullable Supplier<KvException> lastResort;

    /** Completes the result. */
    private @Nullable Runnable end;
    /** Who sent this call to the node that it asks now. */
    private @Nullable URI sender;

    private String cluster = ExpectedCluster.UNKNOWN;
    private boolean mayHaveHappened;
    private int failures;
    private String lastTrouble = "no node responded";

    private record Attempt(URI origin, int hops, Exchange exchange) {}

    /**
     * What is asked.
     *
     * @param key the one it is about, null when it is about several
     * @param what in words, for the sentence of a failure
     */
    record Need(
            Request request,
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

    Call(ClientContext context, Duration attempt, Duration deadline, Need need) {
        this.context = context;
        this.endpoints = context.endpoints;
        this.expected = context.expected;
        this.request = context.settings.authorize(need.request());
        this.attempt = attempt;
        this.need = need;
        this.deadlineNanos = System.nanoTime() + deadline.toNanos();
        this.leastNanos = Math.min(attempt.toNanos(), deadline.toNanos()) / WORTH_A_TRY;
        this.silenceNanos = Math.min(SILENCE.toNanos(), Math.min(attempt.toNanos(), deadline.toNanos()) / 4);
    }

    /** Fails with a {@link KvException} only. */
    CompletableFuture<Answer> result() {
        return result;
    }

    long leftNanos() {
        return deadlineNanos - System.nanoTime();
    }

    /** Completes the result on this thread. */
    void run() {
        // Behind a long queue, calls would otherwise be sent just before their deadline, and all end as indeterminate.
        if (leftNanos() < 2 * silenceNanos) {
            abort("it waited behind too many other calls of this client");
        }
        Lanes.Lane lane = need.effect() == Need.Effect.READS ? null : context.lanes.take();
        step(() -> begin(lane));
        for (Attempt next = awaitOwn(); next != null; next = awaitOwn()) {
            perform(next);
        }
        if (lane != null) {
            context.lanes.giveBack(lane);
        }
        Objects.requireNonNull(end).run();
    }

    private void begin(Lanes.@Nullable Lane lane) {
        request = request.with("Idempotency-Key", lane == null ? null : lane.nextKey());
        sendAfterSurvey(
                () -> need.wanted() == Need.Wanted.LEADER ? endpoints.leaderFirst(need.key()) : endpoints.nearest());
    }

    /** Returns the next attempt for the thread that runs the call, or null when the call has ended. */
    private synchronized @Nullable Attempt awaitOwn() {
        while (end == null) {
            if (Thread.currentThread().isInterrupted()) {
                abort("the caller was interrupted");
            } else if (context.http.isClosed()) {
                abort("the client was closed");
            } else if (own != null) {
                return own;
            } else {
                try {
                    wait(CLOSE_CHECK_MILLIS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
        return null;
    }

    private synchronized void abort(String why) {
        for (Attempt each : open.values()) {
            each.exchange().close();
            mayHaveHappened |= each.exchange().mayHaveArrived();
        }
        open.clear();
        lastTrouble = why;
        step(this::giveUp);
    }

    private void sendAfterSurvey(Supplier<URI> origin) {
        expected.surveyed(Duration.ofNanos(leftNanos())).thenRun(() -> step(() -> send(origin.get(), 0)));
    }

    private synchronized void step(Runnable step) {
        if (end != null) {
            return;
        }
        try {
            step.run();
        } catch (RuntimeException bug) {
            end = () -> result.completeExceptionally(bug);
        }
        if (end == null && lastResort != null && open.isEmpty()) {
            KvException failure = lastResort.get();
            end = () -> result.completeExceptionally(failure);
        }
        if (end != null) {
            open.values().forEach(each -> each.exchange().close());
        }
        notifyAll();
    }

    private void send(URI origin, int hops) {
        if (lastResort != null || leftNanos() <= (failures == 0 ? 0 : leastNanos)) {
            giveUp();
            return;
        }
        if (open.containsKey(origin)) {
            // Its response is still awaited, and a second request would only add to its load.
            moveOn(next(origin, endpoints.behind(origin)));
            return;
        }
        // A write that may have happened in one cluster is never repeated in another.
        boolean isUnsent = !mayHaveHappened && open.isEmpty();
        if (need.effect() == Need.Effect.READS || isUnsent || cluster.equals(ExpectedCluster.UNKNOWN)) {
            cluster = expected.current();
        }
        if (expected.excludes(origin, cluster)) {
            lastTrouble = origin + " was skipped";
            tryAgain(origin);
            return;
        }
        Attempt sent = new Attempt(origin, hops, context.http.exchange(origin, expected.restrict(request, cluster)));
        open.put(origin, sent);
        latest = sent;
        if (own == null) {
            own = sent;
        } else {
            context.threads.execute(() -> perform(sent));
        }
    }

    /** Blocks until the attempt has ended. It runs outside the lock. */
    private void perform(Attempt sent) {
        Future<?> silence = need.request().bodyBytes() > SMALL_BODY_BYTES
                ? CompletableFuture.completedFuture(null)
                : context.threads.after(Duration.ofNanos(silenceNanos), () -> step(() -> passOver(sent)));
        try {
            Head head = sent.exchange().send(Duration.ofNanos(Math.min(leftNanos(), attempt.toNanos())));
            Answer answer = Answer.of(head, sent.exchange().readAll(GRACE.plusNanos(leftNanos())));
            step(() -> answered(sent, answer, ended(sent)));
        } catch (IOException | RuntimeException e) {
            // Neither an interrupt nor the client's end is the node's fault; awaitOwn reports them.
            if (!Thread.currentThread().isInterrupted() && !context.http.isClosed()) {
                step(() -> unanswered(sent, e, ended(sent)));
            }
        } finally {
            silence.cancel(false);
            sent.exchange().close();
        }
    }

    /** Asks the next node while this one is silent. Its response still counts if it comes first. */
    private void passOver(Attempt silent) {
        if (silent.equals(latest) && endpoints.size() > open.size()) {
            latest = null;
            moveOn(next(silent.origin(), endpoints.behind(silent.origin())));
        }
    }

    /** Returns whether it was the latest attempt. Only that leads to another, so that a call has one sequence of attempts. */
    private boolean ended(Attempt ended) {
        open.remove(ended.origin());
        if (ended.equals(own)) {
            own = null;
        }
        boolean isLatest = ended.equals(latest);
        if (isLatest) {
            latest = null;
        }
        return isLatest;
    }

    private void answered(Attempt ended, Answer answer, boolean isLatest) {
        URI origin = ended.origin();
        expected.heard(origin, answer.headers());
        switch (answer.meaning(need.effect())) {
            case RESULT -> {
                if (isLatest) {
                    // The next call does not begin with the nodes that were slower.
                    for (URI slower : open.keySet()) {
                        endpoints.failed(slower, "it was silent while " + origin + " responded");
                        endpoints.after(slower);
                    }
                }
                endpoints.served(origin);
                remember(origin, answer);
                end = () -> result.complete(answer);
            }
            case REDIRECT -> {
                if (isLatest) {
                    redirected(origin, ended.hops(), answer);
                }
            }
            case TRY_AGAIN -> {
                mayHaveHappened |= !answer.isDefinite();
                lastTrouble = origin + " responded: " + answer.message();
                endpoints.failed(origin, answer.message());
                if (isLatest) {
                    tryAgain(origin);
                }
            }
            case REJECTED ->
                end = () -> result.completeExceptionally(
                        new RequestRefusedException(answer.status(), answer.error(), answer.message()));
            case FINAL -> {
                mayHaveHappened |= !answer.isDefinite();
                lastResort = () -> refusal(answer);
            }
        }
    }

    private void remember(URI origin, Answer answer) {
        Bytes key = need.key();
        if (need.wanted() != Need.Wanted.LEADER) {
            return;
        }
        if (key != null && answer.headers().header("Minos-Group").isPresent()) {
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

    private KvException refusal(Answer answer) {
        return need.effect() == Need.Effect.WRITES && mayHaveHappened
                ? new UnknownOutcomeException(need.what() + " may have taken effect: " + answer.message())
                : new RequestRefusedException(answer.status(), answer.error(), answer.message());
    }

    private void unanswered(Attempt ended, Exception failure, boolean isLatest) {
        URI origin = ended.origin();
        String trouble = ended.exchange().trouble(failure);
        mayHaveHappened |= ended.exchange().mayHaveArrived();
        lastTrouble = origin + ": " + trouble;
        endpoints.failed(origin, trouble);
        if (Exchange.isRejection(failure) && untrusted.add(origin) && untrusted.size() >= endpoints.size()) {
            giveUp();
        }
        if (isLatest) {
            tryAgain(origin);
        } else {
            endpoints.after(origin);
        }
    }

    private void tryAgain(URI origin) {
        moveOn(next(origin, endpoints.after(origin)));
    }

    /** A round through all nodes without a pause, then pauses that grow: an election takes most of a second. */
    private void moveOn(URI candidate) {
        if (lastResort != null) {
            return;
        }
        URI next = notAwaited(candidate);
        failures++;
        if (failures < endpoints.size()) {
            context.threads.after(Duration.ZERO, () -> sendAfterSurvey(() -> next));
            return;
        }
        int round = failures / endpoints.size();
        long longest = Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(round, 5));
        long pause = ThreadLocalRandom.current().nextLong(longest / 2, longest + 1);
        long left = TimeUnit.NANOSECONDS.toMillis(leftNanos());
        if (left <= 0) {
            giveUp();
            return;
        }
        context.threads.after(Duration.ofMillis(Math.min(pause, left)), () -> sendAfterSurvey(() -> next));
    }

    /** The first node from this one on that has no open attempt, if there is any. */
    private URI notAwaited(URI first) {
        URI origin = first;
        for (int i = 0; i < open.size() && open.containsKey(origin); i++) {
            origin = endpoints.behind(origin);
        }
        return origin;
    }

    /**
     * A leader that cannot be reached where the others say that it is may be one of the nodes that this client was told: it
     * goes on behind the one that sent it away, not with that one again.
     */
    private URI next(URI origin, URI next) {
        URI away = sender;
        sender = null;
        URI behind = away == null ? next : endpoints.behind(away);
        return behind.equals(origin) ? next : behind;
    }

    private void giveUp() {
        if (lastResort == null) {
            lastResort = this::failure;
        }
    }

    private KvException failure() {
        String trouble = "; last error: " + lastTrouble + expected.conflict(cluster);
        if (need.effect() == Need.Effect.READS) {
            return new UnavailableException(need.what() + " timed out" + trouble);
        }
        return mayHaveHappened
                ? new UnknownOutcomeException(need.what() + " may or may not have taken effect" + trouble)
                : new UnavailableException(need.what() + " did not take effect" + trouble);
    }
}
