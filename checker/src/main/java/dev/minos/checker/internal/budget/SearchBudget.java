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
 * single long step. One thread.
 */
public final class SearchBudget {
    /** The search has to give up. */
    public static final class Exceeded extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final @Nullable Limit limit;

        public Exceeded(Limit limit) {
            super(limit.reason(), null, false, false);
            this.limit = limit;
        }

        /** For a cause that no option changes. */
        public Exceeded(String reason) {
            super(reason, null, false, false);
            this.limit = null;
        }

        /** Words that fit after "because". */
        public String reason() {
            return String.valueOf(getMessage());
        }

        /** The UNKNOWN that results. */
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

    /** Time, memory and steps without end. */
    public static SearchBudget unlimited() {
        return new SearchBudget(() -> 0, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, null);
    }

    /** {@code deadline} is a moment of {@code nanos}. */
    public static SearchBudget until(LongSupplier nanos, long deadline, long bytes) {
        return new SearchBudget(nanos, deadline, bytes, Long.MAX_VALUE, null);
    }

    /** Only a time limit, from now on. */
    public static SearchBudget of(Duration timeout) {
        long start = System.nanoTime();
        return until(() -> System.nanoTime() - start, TimeUnit.NANOSECONDS.convert(timeout), Long.MAX_VALUE);
    }

    /** The same budget, which also ends when {@code shared} passes; null never does. */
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

    /** The same deadline and memory, at most {@code steps} steps. */
    public SearchBudget withSteps(long steps) {
        return new SearchBudget(nanos, deadline, bytesAllowed - bytesUsed, steps, cutoff);
    }

    /** At least {@code moreNanos} from now, even if the deadline is nearer, and at most {@code steps}: for a last look. */
    public SearchBudget atLeast(long moreNanos, long steps) {
        long soonest = nanos.getAsLong() + moreNanos;
        long later = deadline == Long.MAX_VALUE || deadline - soonest > 0 ? deadline : soonest;
        return new SearchBudget(nanos, later, bytesAllowed - bytesUsed, steps, null);
    }

    /** How many steps were taken. */
    public long steps() {
        return stepsGiven - Math.max(0, stepsLeft);
    }

    /**
     * Steps that were taken within a budget made of this one.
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
     * One step of a search. Looks at the clock now and then.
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

    /** Looks at the clock now. */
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
     * Before a table grows by so many bytes.
     *
     * @throws Exceeded when they are not there, or time is over
     */
    public void reserve(long bytes) {
        look();
        bytesUsed += bytes;
        if (bytesUsed > bytesAllowed) {
            throw new Exceeded(Limit.MEMORY);
        }
    }

    /**
     * Before arrays of so many bytes are replaced by copies of twice the size: both exist while they are copied.
     *
     * @throws Exceeded when there is no room for both, or time is over
     */
    public void reserveDoubling(long bytes) {
        reserve(2 * bytes);
        bytesUsed -= bytes;
    }
}
