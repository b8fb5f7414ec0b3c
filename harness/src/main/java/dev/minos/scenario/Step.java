package dev.minos.scenario;

import dev.minos.fault.Schedules;
import dev.minos.fault.internal.language.Trigger;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of a fault schedule: wait, then hold the faults, then heal them in reverse order.
 *
 * @param faults lines as {@code dev.minos.fault.Fault} prints them; none is a step that only waits
 * @param drawn how faults are chosen at random from the lines during {@code hold}; null holds all of them all the time
 * @param until prolongs the hold, or the wait of a step without faults; null if the step has a fixed length
 * @param on the event for which the faults wait after {@code before}; null if they do not
 * @param reach what the faults must cause; the step lasts until they have
 */
public record Step(
        Duration before,
        List<String> faults,
        Duration hold,
        @Nullable Drawn drawn,
        @Nullable Until until,
        @Nullable Trigger on,
        List<Condition> reach) {
    public Step {
        if (before.isNegative() || hold.isNegative()) {
            throw new IllegalArgumentException("a duration must not be negative");
        }
        if (drawn != null && until != null) {
            throw new IllegalArgumentException("a step with a pattern has a fixed length");
        }
        if (on != null && (drawn != null || faults.isEmpty())) {
            throw new IllegalArgumentException("a step with a trigger needs faults and has no pattern");
        }
        if (!reach.isEmpty() && (on != null || drawn != null || faults.isEmpty())) {
            throw new IllegalArgumentException("a step with conditions needs faults and has no trigger or pattern");
        }
        reach = List.copyOf(reach);
        faults = List.copyOf(faults);
    }

    /** A step of a fixed length. */
    public Step(Duration before, List<String> faults, Duration hold) {
        this(before, faults, hold, null);
    }

    /** A step without a pattern, a trigger or conditions. */
    public Step(Duration before, List<String> faults, Duration hold, @Nullable Until until) {
        this(before, faults, hold, null, until, null, List.of());
    }

    /** A schedule pattern and its rhythm; the run's seed determines the rest. */
    public record Drawn(Schedules.Pattern pattern, Schedules.Rhythm rhythm) {}

    /**
     * A condition that lets a phase last as long as the machine and the store need. The phase ends when its own time is
     * over and the condition holds, or at the limit. Reaching the limit is not an error.
     *
     * @param writes how many writes must be both invoked and acknowledged during the phase
     * @param within the limit, from the start of the phase
     */
    public record Until(int writes, Duration within) {
        public Until {
            if (writes < 1 || within.isNegative() || within.isZero()) {
                throw new IllegalArgumentException("the number of writes and the limit must be positive");
            }
        }
    }

    /** The shortest time that the step takes. */
    public Duration length() {
        return before.plus(on == null ? Duration.ZERO : on.delay()).plus(hold);
    }
}
