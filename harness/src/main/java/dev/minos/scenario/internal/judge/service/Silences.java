package dev.minos.scenario.internal.judge.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The times in which Minos asked nothing that could have shown whether the store serves one kind of request. It takes
 * operations in the order of their completions. An instance belongs to one thread.
 */
final class Silences {
    /** The pause of a client at the lowest rate. The failures before and after such a pause stand for it. */
    private static final long PACE_NANOS = Duration.ofMillis(1500).toNanos();

    private final List<Silence> ended = new ArrayList<>();
    private long askedUntilNanos;
    private boolean isWithholding;
    private long longestWithheldNanos;

    private record Silence(long fromNanos, long toNanos) {
        long within(long from, long to) {
            return Math.max(0, Math.min(to, toNanos) - Math.max(from, fromNanos));
        }
    }

    Silences(long begunNanos) {
        this.askedUntilNanos = begunNanos;
    }

    /**
     * Takes the next completion. A request of another kind counts if it failed, since it has kept its client from
     * sending one of this kind.
     */
    void completed(Completion operation, boolean isOwnKind) {
        if (operation.isWithheld()) {
            isWithholding |= isOwnKind;
            return;
        }
        if (!isOwnKind && (operation.isServed() || isWithholding)) {
            return;
        }
        long invoked = operation.invokedNanos();
        for (int i = ended.size() - 1; i >= 0 && ended.get(i).toNanos > invoked; i--) {
            ended.set(i, new Silence(ended.get(i).fromNanos, invoked));
        }
        long nanos = invoked - askedUntilNanos;
        if (nanos > (isWithholding && operation.isServed() ? 0 : PACE_NANOS)) {
            ended.add(new Silence(askedUntilNanos, invoked));
            longestWithheldNanos = Math.max(longestWithheldNanos, isWithholding && nanos > PACE_NANOS ? nanos : 0);
        }
        askedUntilNanos = Math.max(askedUntilNanos, operation.position());
        isWithholding = false;
    }

    /** Returns how much of this time was silent. */
    long within(long fromNanos, long toNanos) {
        boolean isSilentNow = isWithholding || toNanos - askedUntilNanos > PACE_NANOS;
        return ended.stream().mapToLong(one -> one.within(fromNanos, toNanos)).sum()
                + (isSilentNow ? new Silence(askedUntilNanos, toNanos).within(fromNanos, toNanos) : 0);
    }

    /**
     * Returns the longest silence in which a client withheld requests, or 0 if none was longer than a client's pause.
     */
    long longestWithheldNanos() {
        return longestWithheldNanos;
    }

    /** Discards the silences that have ended. No question about the time so far may follow. */
    void forget() {
        ended.clear();
    }
}
