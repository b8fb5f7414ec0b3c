package dev.minos.drivers;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A map that misbehaves at the writes which a script names. {@link StandInServer} gives it a protocol. Thread-safe. */
final class StandIn implements AutoCloseable {
    private static final int EARLY_WRITES = 5;

    private final List<Step> script;
    private final Map<String, String> values = new HashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    private int writes;
    private long pausedUntilNanos = System.nanoTime();
    private long servesSinceNanos;
    private long recoveredNanos;
    private boolean isDead;
    private boolean breaksOff;

    enum Behaviour {
        SERVE,
        /** Every request waits until the pause has ended. */
        PAUSE,
        REFUSE,
        /** The write takes effect at once, and its response is late. */
        ANSWER_LATE,
        NEVER_ANSWER,
        /** The write takes effect, but the response is a redirect, or a refusal in a protocol without redirects. */
        REDIRECT_AFTER_EFFECT,
        /** The write takes effect. The response to the next read breaks off, in HTTP after its status line. */
        BREAK_OFF,
        /** No request gets a response any more. */
        DIE
    }

    record Step(Behaviour behaviour, long millis) {}

    /** How a request ends; {@code SERVE}, {@code REFUSE}, {@code NEVER_ANSWER}, {@code REDIRECT_AFTER_EFFECT} or {@code BREAK_OFF}. */
    record Response(Behaviour kind, @Nullable String value) {}

    /** @param script one step for each write after the first few */
    StandIn(List<Step> script) {
        this.script = script;
    }

    /** A read if the value is null. It returns when the response is due. */
    Response serve(String key, @Nullable String value) throws InterruptedException {
        Step step = value == null ? new Step(Behaviour.SERVE, 0) : nextStep();
        closed.await(pausedNanos(), TimeUnit.NANOSECONDS);
        Response response = apply(step.behaviour(), key, value);
        if (step.behaviour() == Behaviour.ANSWER_LATE) {
            closed.await(step.millis(), TimeUnit.MILLISECONDS);
        }
        return response;
    }

    private synchronized Step nextStep() {
        int at = writes++ - EARLY_WRITES;
        long now = System.nanoTime();
        recoveredNanos = at == script.size() ? now : recoveredNanos;
        if (at < 0 || at >= script.size()) {
            return new Step(Behaviour.SERVE, 0);
        }
        Step step = script.get(at);
        servesSinceNanos = now;
        isDead |= step.behaviour() == Behaviour.DIE;
        if (step.behaviour() == Behaviour.PAUSE) {
            pausedUntilNanos = now + TimeUnit.MILLISECONDS.toNanos(step.millis());
        }
        return step;
    }

    private synchronized long pausedNanos() {
        return pausedUntilNanos - System.nanoTime();
    }

    private synchronized Response apply(Behaviour behaviour, String key, @Nullable String value) {
        if (isDead || behaviour == Behaviour.NEVER_ANSWER || behaviour == Behaviour.REFUSE) {
            return new Response(isDead ? Behaviour.NEVER_ANSWER : behaviour, null);
        }
        if (value != null) {
            values.put(key, value);
            breaksOff |= behaviour == Behaviour.BREAK_OFF;
        } else if (breaksOff) {
            breaksOff = false;
            return new Response(Behaviour.BREAK_OFF, values.get(key));
        }
        return new Response(
                behaviour == Behaviour.REDIRECT_AFTER_EFFECT ? behaviour : Behaviour.SERVE, values.get(key));
    }

    /** The time from the last step of the script to the next write. */
    synchronized Duration recovery() {
        if (recoveredNanos == 0) {
            throw new IllegalStateException("no write has followed the script");
        }
        return Duration.ofNanos(recoveredNanos - servesSinceNanos);
    }

    void awaitClose() throws InterruptedException {
        closed.await();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
