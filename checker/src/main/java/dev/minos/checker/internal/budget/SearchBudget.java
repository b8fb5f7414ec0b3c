package dev.minos.checker.internal.budget;

import dev.minos.checker.Limit;
import dev.minos.checker.internal.normal.Finding;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What an engine may still spend on one key: time, memory and steps. Engines call {@link #step} inside every loop that
 * can grow and {@link #reserve} before they grow a table, so neither a deadline nor the memory cap can be overrun by a
 * single long step. Instances are for one thread.
 */
public final class SearchBudget {
    /** Thrown when a search has to give up. */
    public static final class Exceeded extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final @Nullable Limit limit;

        public Exceeded(Limit limit) {
            super(limit.reason(), null, false, false);
            this.limit = limit;
        }

        /** Creates the exception for a cause that no option changes. */
        public Exceeded(String reason) {
            super(reason, null, false, false);
            this.limit = null;
        }

        /** Returns the reason, in words that fit after "because". */
        public String reason() {
            return String.valueOf(getMessage());
        }

        /** Returns the UNKNOWN finding that results from giving up. */
        public Finding finding() {
            return limit == null ? Finding.unknown(reason()) : Finding.unknown(limit);
        }
    }

    private static final int STEPS_BETWEEN_LOOKS = 1024;

    private final LongSupplier nanos;
    private final long deadline;
    private final @Nullable Cutoff cutoff;
    private final long bytesAllowed;
    private long bytesUsed;
    private final long stepsGiven;
    private long stepsLeft;
    private int untilLook = STEPS_BETWEEN_LOOKS;

    private SearchBudget(LongSupplier nanos, long deadline, long bytesAllowed, long steps, @Nullable Cutoff cutoff) {
        this.cutoff = cutoff;
        this.nanos = nanos;
        this.deadline = deadline;
        this.bytesAllowed = bytesAllowed;
        this.stepsGiven = steps;
        this.stepsLeft = steps;
    }

    /** Returns a budget without limits on time, memory or steps. */
    public static SearchBudget unlimited() {
        return new SearchBudget(() -> 0, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, null);
    }

    /** Returns a budget with a deadline and a memory limit. The deadline is a moment of the clock {@code nanos}. */
    public static SearchBudget until(LongSupplier nanos, long deadline, long bytes) {
        return new SearchBudget(nanos, deadline, bytes, Long.MAX_VALUE, null);
    }

    /** Returns a budget that has only a time limit, which starts now. */
    public static SearchBudget of(Duration timeout) {
        long start = System.nanoTime();
        return until(() -> System.nanoTime() - start, TimeUnit.NANOSECONDS.convert(timeout), Long.MAX_VALUE);
    }

    /** Returns a copy that also ends when {@code shared} passes. A null cutoff never passes. */
    public SearchBudget withCutoff(@Nullable Cutoff shared) {
        return new SearchBudget(nanos, deadline, bytesAllowed - bytesUsed, stepsLeft, shared);
    }

    /**
     * Reports that this key is violated, which starts the cutoff of the other keys. Returns the budget for minimising
     * the counterexample: a tenth of the time that is left, or less if there is a cutoff.
     */
    public SearchBudget violationFound(long decidingNanos) {
        long now = nanos.getAsLong();
        long allowed = (deadline - now) / 10;
        if (cutoff != null) {
            cutoff.start(now);
            allowed = Math.min(allowed, cutoff.minimizingNanos(decidingNanos));
        }
        return new SearchBudget(nanos, now + allowed, bytesAllowed - bytesUsed, Long.MAX_VALUE, null);
    }

    /** Returns a budget with this deadline, the memory that is left, and at most {@code steps} steps. */
    public SearchBudget withSteps(long steps) {
        return new SearchBudget(nanos, deadline, bytesAllowed - bytesUsed, steps, cutoff);
    }

    /**
     * Returns a budget for a last attempt, with at most {@code steps} steps. It lasts at least {@code moreNanos} from
     * now, even if this budget's deadline is nearer.
     */
    public SearchBudget atLeast(long moreNanos, long steps) {
        long soonest = nanos.getAsLong() + moreNanos;
        long later = deadline == Long.MAX_VALUE || deadline - soonest > 0 ? deadline : soonest;
        return new SearchBudget(nanos, later, bytesAllowed - bytesUsed, steps, null);
    }

    /** Returns how many steps were taken. */
    public long steps() {
        return stepsGiven - Math.max(0, stepsLeft);
    }

    /**
     * Charges the steps that were taken within a budget derived from this one.
     *
     * @throws Exceeded when nothing is left
     */
    public void spend(long steps) {
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw new Exceeded(Limit.STEPS);
        }
    }

    /**
     * Charges one step of a search, and reads the clock now and then.
     *
     * @throws Exceeded when nothing is left
     */
    public void step() {
        if (--stepsLeft < 0) {
            throw new Exceeded(Limit.STEPS);
        }
        if (--untilLook == 0) {
            untilLook = STEPS_BETWEEN_LOOKS;
            look();
        }
    }

    /** Throws {@link Exceeded} if the deadline or the cutoff has passed, or the thread is interrupted. */
    public void look() {
        long now = nanos.getAsLong();
        if (now - deadline > 0 && deadline != Long.MAX_VALUE) {
            throw new Exceeded(Limit.TIME);
        }
        if (cutoff != null && cutoff.hasPassed(now)) {
            throw new Exceeded(Limit.GRACE_PERIOD);
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new Exceeded("the check was cancelled");
        }
    }

    /**
     * Reserves memory before a table grows by so many bytes.
     *
     * @throws Exceeded when the bytes exceed the limit, or time is over
     */
    public void reserve(long bytes) {
        look();
        bytesUsed += bytes;
        if (bytesUsed > bytesAllowed) {
            throw new Exceeded(Limit.MEMORY);
        }
    }

    /**
     * Reserves memory before arrays of so many bytes are replaced by copies of twice the size. Both exist while they
     * are copied.
     *
     * @throws Exceeded when there is no room for both, or time is over
     */
    public void reserveDoubling(long bytes) {
        reserve(2 * bytes);
        bytesUsed -= bytes;
    }
}
